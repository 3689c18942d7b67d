//! What each command is in the words of the audit log, looked up before it is carried out: what it removes has a name then.
//! The only list of what is written down; whoever adds a command decides here.

use crate::accounts::{Purpose, Role};
use crate::audit::{Action, CLUSTER};
use crate::catalogue::ShowtimeState;
use crate::command::{
    Actor, BeginSession, ChangeMerchant, ChangeWallet, ChangeWebhook, Command, FollowLink, MerchantChange, Overrides,
    Pay, PlaceOrder, RefundOrder, SetRole, UpdateShowtime, WalletChange, WebhookChange,
};
use crate::contacts::ContactId;
use crate::holds::HoldState;
use crate::ids::{BlockId, ClientId, EventId, GrantId, HoldId, OrderId, OrganizationId, ShowtimeId, UserId, VenueId};
use crate::merchants::Mode;
use crate::rules_version;
use crate::state::State;

/// A deed before it is done.
pub(crate) struct Draft {
    /// In whose rows it is written.
    pub(super) whose: Vec<OrganizationId>,
    /// Who, if it is not whoever asks.
    pub(super) actor: Option<Actor>,
    pub(super) action: Action,
    pub(super) object: Box<str>,
    pub(super) name: Box<str>,
    pub(super) count: u32,
}

/// Of a thing of an organization.
fn of(organization: OrganizationId, action: Action, object: impl ToString + Copy) -> Draft {
    let object = object.to_string().into();
    Draft { whose: vec![organization], actor: None, action, object, name: Box::default(), count: 0 }
}

/// Of somebody with an account: where the user works, and in the cluster's row if she or he runs it. What buyers do with
/// their accounts is nobody's business.
fn about(state: &State, user: UserId, action: Action) -> Draft {
    let known = state.user(user);
    let works = known.into_iter().flat_map(|user| user.roles.iter().map(|(organization, _)| *organization));
    let runs = known.filter(|user| user.is_operator).map(|_| CLUSTER);
    Draft { whose: works.chain(runs).collect(), ..of(CLUSTER, action, user) }
}

impl Draft {
    fn named(self, name: &str) -> Self {
        Self { name: name.into(), ..self }
    }

    fn counting(self, count: usize) -> Self {
        Self { count: count as u32, ..self }
    }

    fn by(self, user: UserId) -> Self {
        Self { actor: Some(Actor::User(user)), ..self }
    }
}

impl State {
    fn title(&self, event: EventId) -> &str {
        self.event(event).map_or("", |event| &event.details.title)
    }

    fn title_of(&self, showtime: ShowtimeId) -> &str {
        self.showtime(showtime).map_or("", |showtime| self.title(showtime.event))
    }

    fn venue_name(&self, venue: VenueId) -> &str {
        self.venue(venue).map_or("", |venue| &venue.details.name)
    }
}

/// The deed that a command is; none if it is none of those that are written down.
#[expect(clippy::too_many_lines, reason = "one table, a line for each command")]
pub(crate) fn draft(state: &State, command: &Command) -> Option<Draft> {
    Some(match command {
        Command::CreateOrganization(c) => of(CLUSTER, Action::OrganizationCreated, c.id).named(&c.name),
        Command::CreateApiKey(c) => of(c.organization, Action::KeyCreated, c.id).named(&c.name),
        Command::RevokeApiKey(c) => {
            of(c.organization, Action::KeyRevoked, c.id).named(state.api_key(c.id).map_or("", |key| &key.name))
        }
        Command::CreateVenue(c) => of(c.organization, Action::VenueCreated, c.id).named(&c.details.name),
        Command::UpdateVenue(c) => of(c.organization, Action::VenueChanged, c.id).named(&c.details.name),
        Command::DeleteVenue(c) => {
            of(c.organization, Action::VenueDeleted, c.id).named(state.venue(c.id).map_or("", |v| &v.details.name))
        }
        Command::ImportPlan(plan) => of(plan.organization, Action::PlanImported, plan.id).named(&plan.name),
        Command::CreateEvent(c) => of(c.organization, Action::EventCreated, c.id).named(&c.details.title),
        Command::CreateEventWithIntervals(c, _) => {
            of(c.organization, Action::EventCreated, c.id).named(&c.details.title)
        }
        Command::UpdateEvent(c) => of(c.organization, Action::EventChanged, c.id).named(&c.details.title),
        Command::UpdateEventWithIntervals(c, _) => {
            of(c.organization, Action::EventChanged, c.id).named(&c.details.title)
        }
        Command::DeleteEvent(c) => of(c.organization, Action::EventDeleted, c.id).named(state.title(c.id)),
        Command::CreateShowtime(c) => {
            of(c.organization, Action::ShowtimesCreated, c.id).named(state.title(c.event)).counting(1)
        }
        Command::CreateShowtimes(c) => {
            of(c.organization, Action::ShowtimesCreated, c.event).named(state.title(c.event)).counting(c.times.len())
        }
        Command::UpdateShowtime(c) => showtime(state, c),
        Command::BlockPlaces(c) => {
            let places = c.seats.len() + c.areas.iter().map(|area| area.quantity as usize).sum::<usize>();
            of(c.organization, Action::PlacesBlocked, c.showtime).named(state.title_of(c.showtime)).counting(places)
        }
        Command::UnblockPlaces(c) => {
            let places = blocked(state, c.id);
            of(c.organization, Action::PlacesUnblocked, c.showtime).named(state.title_of(c.showtime)).counting(places)
        }
        Command::AddImage(c) => of(c.organization, Action::ImageAdded, c.id),
        Command::CreateVouchers(c) => {
            of(c.organization, Action::VouchersCreated, c.first).named(&c.details.note).counting(c.codes.len())
        }
        Command::UpdateVoucher(c) => of(c.organization, Action::VoucherChanged, c.id).named(&c.details.note),
        Command::DeleteVoucher(c) => {
            let note = state.voucher(c.id).map_or("", |voucher| &voucher.details.note);
            of(c.organization, Action::VoucherDeleted, c.id).named(note)
        }
        Command::PlaceOrder(c) => sale(state, c)?,
        Command::ExtendHold(c) => hold(state, c.organization?, c.id, Action::HoldExtended)?,
        Command::ReleaseHold(c) => hold(state, c.organization?, c.id, Action::HoldReleased)?,
        Command::UpdateOrder(c) => of(c.organization?, Action::OrderChanged, c.order),
        Command::ChangeContact(c) => match c.id {
            ContactId::Order(order) => of(c.organization?, Action::OrderChanged, order),
            ContactId::Entry(_) => return None,
        },
        Command::CancelOrder(c) => of(c.organization?, Action::OrderCancelled, c.order),
        Command::RefundOrder(c) => refund(c)?,
        Command::RefundToGift(c) => refund(&c.refund)?,
        Command::RefundShowtime(c) => {
            of(c.organization, Action::ShowtimeRefunded, c.showtime).named(state.title_of(c.showtime))
        }
        Command::TransferTicket(c) => of(c.organization?, Action::TicketTransferred, c.ticket),
        Command::RetryTask(c) => of(c.organization, Action::TaskRetried, c.id),
        Command::ResolveTask(c) => of(c.organization, Action::TaskResolved, c.id).named(&c.note),
        Command::RotateTicketKey(c) => of(c.organization, Action::TicketKeyChanged, c.organization),
        Command::Invite(c) => of(c.organization, Action::MemberInvited, c.id).named(named(Some(c.role))),
        Command::RevokeInvitation(c) => of(c.organization, Action::InvitationRevoked, c.id),
        Command::FollowLink(c) => followed(state, c)?,
        Command::BeginSession(BeginSession { user, .. }) => about(state, *user, Action::SignedIn).by(*user),
        Command::EndSessions(c) => about(state, c.user, Action::SignedOut),
        Command::SetPassword(c) if c.renewed => return None,
        Command::SetPassword(c) => about(state, c.user, Action::PasswordSet),
        Command::UpdateUser(c) => about(state, c.user, Action::AccountChanged),
        Command::DeleteUser(c) => about(state, c.user, Action::AccountDeleted),
        Command::SetRole(SetRole { organization, user, role }) => {
            let action = if role.is_some() { Action::MemberChanged } else { Action::MemberRemoved };
            of(*organization, action, user).named(named(*role))
        }
        Command::TransferOwnership(c) => of(c.organization, Action::OwnershipTransferred, c.to),
        Command::SetOperator(c) => {
            of(CLUSTER, if c.is_operator { Action::OperatorAdded } else { Action::OperatorRemoved }, c.user)
        }
        Command::SetSecondFactor(c) => about(state, c.user, Action::SecondFactorSet),
        Command::RemoveSecondFactor(c) => {
            let mut draft = about(state, c.user, Action::SecondFactorRemoved);
            // An operator's deed, also if the user works nowhere.
            if c.proof.is_none() && !draft.whose.contains(&CLUSTER) {
                draft.whose.push(CLUSTER);
            }
            draft
        }
        Command::AddPasskey(c) => about(state, c.user, Action::PasskeyAdded),
        Command::RemovePasskey(c) => about(state, c.user, Action::PasskeyRemoved),
        Command::AddSigningKey(c) => of(CLUSTER, Action::SigningKeyAdded, c.id),
        Command::CreateClient(c) => of(c.organization, Action::ClientCreated, c.id).named(&c.details.name),
        Command::UpdateClient(c) => of(c.organization, Action::ClientChanged, c.id).named(&c.details.name),
        Command::DeleteClient(c) => of(c.organization, Action::ClientDeleted, c.id).named(state.program(c.id)),
        Command::Authorize(c) => {
            let user = state.session(c.session)?.user;
            let program = about(state, user, Action::ProgramAllowed).named(state.program(c.client));
            Draft { object: c.client.to_string().into(), ..program }
        }
        Command::RedeemCode(c) => reused(state, c.client, c.id)?,
        Command::RefreshGrant(c) => reused(state, c.client, c.id)?,
        Command::EndGrant(c) => {
            let grant = state.grant(c.id).filter(|_| c.user.is_some())?;
            let program = about(state, grant.user, Action::ProgramEnded).named(state.program(grant.client));
            Draft { object: grant.client.to_string().into(), ..program }
        }
        Command::UpdateOrganization(c) => of(c.id, Action::OrganizationChanged, c.id).named(&c.name),
        Command::Reseat(c) => of(c.organization, Action::TicketsMoved, c.showtime)
            .named(state.title_of(c.showtime))
            .counting(c.moves.len()),
        Command::SendTickets(c) => of(c.organization, Action::TicketsSent, c.order),
        Command::RetryLetter(c) => {
            // Staff may do it since there are messages.
            let whose =
                state.mail(c.id).and_then(|mail| mail.organization).filter(|_| state.follows(rules_version::MESSAGES));
            let retried = of(CLUSTER, Action::LetterRetried, c.id);
            Draft { whose: whose.into_iter().chain([CLUSTER]).collect(), ..retried }
        }
        Command::SetWaitlist(c) => {
            of(c.organization, Action::WaitlistChanged, c.showtime).named(state.title_of(c.showtime))
        }
        Command::OfferSeats(c) => of(c.organization, Action::SeatsOffered, c.entry),
        Command::SetQuietHours(c) => of(c.organization, Action::QuietHoursChanged, c.organization),
        Command::InviteWaiting(c) => of(c.organization, Action::WaitlistInvited, c.from).named(state.title_of(c.from)),
        Command::SetBriefing(c) => {
            of(c.organization, Action::ShowtimeChanged, c.showtime).named(state.title_of(c.showtime))
        }
        Command::SetVenueNotes(c) => of(c.organization, Action::VenueChanged, c.venue).named(state.venue_name(c.venue)),
        Command::SetVenueViews(c) => of(c.organization, Action::VenueChanged, c.venue).named(state.venue_name(c.venue)),
        Command::LeaveWaitlist(c) => of(c.organization?, Action::EntryRemoved, c.id),
        Command::UseTemplate(c) => of(c.id.organization, Action::TemplateUsed, c.id),
        Command::ResetTemplate(id) => of(id.organization, Action::TemplateReset, id),
        Command::SendMessage(c) => of(c.organization, Action::MessageSent, c.showtime)
            .named(state.title_of(c.showtime))
            .counting(c.message.people as usize),
        Command::StopMessage(c) => {
            let showtime = state.rounds.get(c.id)?.showtime;
            of(c.organization, Action::MessageStopped, showtime).named(state.title_of(showtime))
        }
        // Only that it was done, and once.
        Command::EraseBuyer(c) if c.after == OrderId(0) => of(c.organization, Action::BuyerErased, c.organization),
        Command::ChangeMerchant(c) => merchant(c)?,
        Command::SetRetention(c) => of(c.organization, Action::RetentionChanged, c.organization),
        Command::ImportOrders(c) => of(c.organization, Action::OrdersImported, c.first)
            .named(&c.source)
            .counting(c.orders.iter().map(|order| order.tickets.len()).sum()),
        Command::SendImported(c) if !c.goes_on => of(c.organization, Action::ImportedTicketsSent, c.organization),
        Command::SetMessages(c) => of(c.organization, Action::MessagesChanged, c.organization),
        Command::DeleteShowtime(c) => of(c.organization, Action::ShowtimeDeleted, c.id).named(state.title_of(c.id)),
        Command::DeletePlan(c) => {
            of(c.organization, Action::PlanDeleted, c.id).named(state.plan(c.id).map_or("", |plan| &plan.name))
        }
        Command::MakeExample(c) => {
            of(c.organization, Action::ExampleMade, c.venue.id).named(&c.venue.details.name).counting(c.events.len())
        }
        Command::RemoveExample(c) => {
            // Asked for once more, it is under way.
            let example = state.example(c.organization).filter(|example| example.removing.is_none())?;
            let orders = state.extent_of(example).orders;
            let name = state.venue_name(example.venue);
            of(c.organization, Action::ExampleRemoved, example.venue).named(name).counting(orders)
        }
        Command::PlaceStaffHold(c) => {
            let Overrides { before_sale, after_sale, group } = c.overrides;
            let used = [(before_sale, "before_sale"), (after_sale, "after_sale"), (group, "group")];
            let used: Vec<&str> = used.into_iter().filter_map(|(is_used, name)| is_used.then_some(name)).collect();
            of(c.organization, Action::HoldOverridden, c.hold.showtime).named(&used.join(", "))
        }
        Command::Reserve(c) => hold(state, c.organization, c.hold, Action::SeatsReserved)?,
        Command::PayOut(c) => of(c.organization, Action::RefundPaidOut, c.order),
        Command::PayInvoice(c) => of(c.organization, Action::InvoicePaid, c.order),
        Command::ReissueTickets(c) => of(c.organization, Action::TicketsReissued, c.order).counting(c.tickets.len()),
        Command::OpenTill(c) => of(c.organization, Action::TillOpened, c.id).named(&c.desk),
        Command::MoveCash(c) => of(c.organization, Action::CashMoved, c.till).named(&c.reason),
        Command::CloseTill(c) => of(c.organization, Action::TillClosed, c.till).named(&state.till(c.till)?.desk),
        Command::SellGift(c) => of(c.organization, Action::GiftSold, c.gift.id),
        Command::SetInvoicing(c) => of(c.organization, Action::InvoicingChanged, c.organization),
        Command::IssueInvoice(c) => of(c.organization, Action::InvoiceIssued, c.order),
        Command::SetReportSchedule(c) => of(c.organization, Action::ReportScheduleChanged, c.organization),
        Command::SetBankAccount(c) => {
            of(c.organization, Action::BankAccountChanged, c.organization).named(&c.account.iban)
        }
        Command::ImportCredits(c) => {
            of(c.organization, Action::StatementImported, c.organization).counting(c.credits.len())
        }
        Command::RecordCredit(c) => of(c.organization, Action::CreditDecided, c.id),
        Command::DecideCredit(c) => of(c.organization, Action::CreditDecided, c.credit),
        Command::SetGiftShop(c) => of(c.organization, Action::GiftShopChanged, c.organization),
        Command::SetQueue(c) => of(c.organization, Action::QueueChanged, c.showtime).named(state.title_of(c.showtime)),
        Command::ChangeWebhook(c) => webhook(state, c)?,
        Command::ChangeWallet(c) => wallet(c)?,
        Command::SetSites(c) => of(c.organization, Action::SitesChanged, c.organization).counting(c.origins.len()),
        Command::ReportAction(c) => match c.user {
            Some(user) => about(state, user, c.action),
            None => of(CLUSTER, c.action, &c.object),
        },
        // What the cluster does by itself, what buyers do, what has a history of its own, what nobody else gets to see, how pictures are
        // cropped.
        Command::Tick
        | Command::RaiseRulesVersion(_)
        | Command::MarkKeysUsed(_)
        | Command::ForgetDeeds(_)
        | Command::PlaceHold(_)
        | Command::ScanTicket(_)
        | Command::TransferHeldTicket(_)
        | Command::ReportPayment(_)
        | Command::ReportRefund(_)
        | Command::ReportDispute(_)
        | Command::ReportTrouble(_)
        | Command::AskLink(_)
        | Command::TrySecondFactor(_)
        | Command::ReportLetter(_)
        | Command::FindOrders(_)
        | Command::JoinWaitlist(_)
        | Command::ConfirmEntry(_)
        | Command::ChangeEntry(_)
        | Command::SaveTemplate(_)
        | Command::ReportTemplate(_)
        | Command::TryTemplate(_)
        | Command::AskAlert(_)
        | Command::Subscribe(_)
        | Command::DelayOffer(_)
        | Command::EraseBuyer(_)
        | Command::OrderGift(_)
        | Command::JoinQueue(_)
        | Command::MoveQueue(_)
        | Command::PlaceQueuedHold(_)
        | Command::AskQueueLink(_)
        | Command::ReportDelivery(_)
        | Command::ChangePass(_)
        | Command::SendImported(_)
        | Command::SetImageLook(_) => return None,
    })
}

fn named(role: Option<Role>) -> &'static str {
    Role::NAMES.iter().find(|(one, _)| Some(*one) == role).map_or("", |(_, name)| name)
}

fn wallet(c: &ChangeWallet) -> Option<Draft> {
    let action = match c.change {
        WalletChange::Save { .. } => Action::WalletSaved,
        WalletChange::Remove => Action::WalletRemoved,
        WalletChange::Reseal { .. } => return None,
    };
    Some(of(c.id.organization, action, c.id.organization).named(c.id.platform.name()))
}

/// Named by its host, because the rest of a URL often contains a secret.
fn webhook(state: &State, c: &ChangeWebhook) -> Option<Draft> {
    let known = state.webhook(c.id).map_or("", |webhook| &webhook.settings.url);
    let (action, url) = match &c.change {
        WebhookChange::Create { settings, .. } => (Action::WebhookCreated, &*settings.url),
        WebhookChange::Update { settings, .. } => (Action::WebhookChanged, &*settings.url),
        WebhookChange::NewSecret(_) => (Action::WebhookChanged, known),
        WebhookChange::Delete => (Action::WebhookDeleted, known),
        WebhookChange::Reseal { .. } | WebhookChange::Test | WebhookChange::Resend(_) => return None,
    };
    Some(of(c.organization, action, c.id).named(url.split(['/', '?']).nth(2).unwrap_or_default()))
}

/// Names the account and the mode, and nothing of the keys.
fn merchant(c: &ChangeMerchant) -> Option<Draft> {
    let draft = |action| of(c.organization, action, c.organization);
    match &c.change {
        MerchantChange::SaveKeys { mode, reference, .. } => {
            Some(draft(Action::PaymentKeysSaved).named(&format!("{reference} ({})", mode.name())))
        }
        MerchantChange::Sell(mode) => Some(draft(Action::PaymentModeChanged).named(mode.map_or("off", Mode::name))),
        MerchantChange::Heard { .. } | MerchantChange::Reseal { .. } => None,
    }
}

fn blocked(state: &State, id: BlockId) -> usize {
    let places =
        |areas: &[crate::command::AreaQuantity]| areas.iter().map(|area| area.quantity as usize).sum::<usize>();
    state.block(id).map_or(0, |block| block.seats.len() + places(&block.areas))
}

fn showtime(state: &State, c: &UpdateShowtime) -> Draft {
    let was = state.showtime(c.id).map(|showtime| showtime.details.state);
    let cancelled = c.details.state == ShowtimeState::Cancelled && was != Some(ShowtimeState::Cancelled);
    let action = if cancelled { Action::ShowtimeCancelled } else { Action::ShowtimeChanged };
    of(c.organization, action, c.id).named(state.title_of(c.id))
}

/// Sales by staff: somebody takes the money, gives the places away, or takes them for whom they belong to.
fn sale(state: &State, c: &PlaceOrder) -> Option<Draft> {
    let action = match c.pay {
        Pay::Cash | Pay::Desk(_) => Action::OrderSold,
        Pay::Comp => Action::OrderGiven,
        Pay::Online { .. } | Pay::Free | Pay::Remote { .. } => Action::OrderPlaced,
    };
    let overridden = if c.beyond_limit && state.follows(rules_version::BOOKS) { "beyond_limit" } else { "" };
    Some(of(c.organization?, action, c.id).named(overridden))
}

fn refund(c: &RefundOrder) -> Option<Draft> {
    Some(of(c.organization?, Action::OrderRefunded, c.order).counting(c.tickets.len()).named(&c.reason))
}

/// What staff do to the hold of somebody else; whoever bears its token is its holder.
fn hold(state: &State, organization: OrganizationId, id: HoldId, action: Action) -> Option<Draft> {
    let hold = state.hold(id).filter(|hold| hold.state == HoldState::Active)?;
    Some(of(organization, action, id).named(state.title_of(hold.showtime)).counting(hold.places.count() as usize))
}

/// Whoever follows a link is nobody before, and the link's user after.
fn followed(state: &State, c: &FollowLink) -> Option<Draft> {
    let link = state.link(c.link)?;
    let known = state.user_by_address(&link.email).map(|user| user.id);
    Some(match link.purpose {
        Purpose::Account => about(state, known?, Action::PasswordSet).by(known?),
        Purpose::Address(user) => about(state, user, Action::AccountChanged).by(user),
        Purpose::Invitation(organization, role) => {
            let user = known.unwrap_or(c.user);
            of(organization, Action::MemberJoined, user).named(named(Some(role))).by(user)
        }
    })
}

/// Written down only if it ends the grant.
fn reused(state: &State, client: ClientId, grant: GrantId) -> Option<Draft> {
    let organization = state.client(client)?.organization;
    Some(of(organization, Action::TokenReused, grant).named(state.program(client)))
}

impl State {
    fn program(&self, id: ClientId) -> &str {
        self.client(id).map_or("", |client| &client.details.name)
    }
}
