//! Building blocks for the `audit` column of the command table. A draft is made before the command is applied, so that
//! it can still read the name of a record that the command deletes.

use smallvec::SmallVec;

use crate::catalogue::ShowtimeState;
use crate::command::{
    self, Access, Actor, ChangeMerchant, ChangeWallet, ChangeWebhook, FollowLink, MerchantChange, Overrides, Pay,
    PlaceOrder, RefundOrder, WalletChange, WebhookChange,
};
use crate::finance::books::ledger::PostingId;
use crate::finance::merchants::Mode;
use crate::identity::accounts::{LinkPurpose, Role};
use crate::identity::audit::changes::FieldChange;
use crate::identity::audit::{Action, AuditLog};
use crate::ids::{BlockId, ClientId, EventId, GrantId, HoldId, OrganizationId, ShowtimeId, UserId, VenueId};
use crate::messages::contacts::ContactId;
use crate::rules_version;
use crate::selling::holds::HoldState;
use crate::state::State;
use crate::time::Span;

/// An audit entry that is written if its command succeeds.
pub(crate) struct Draft {
    pub(crate) logs: SmallVec<AuditLog, 2>,
    /// Overrides the request's actor.
    pub(crate) actor: Option<Actor>,
    pub(crate) action: Action,
    pub(crate) object: Box<str>,
    pub(crate) name: Box<str>,
    pub(crate) count: u32,
    pub(crate) changes: Vec<FieldChange>,
}

pub(crate) fn entry(log: impl Into<AuditLog>, action: Action, object: impl ToString + Copy) -> Draft {
    let object = object.to_string().into();
    Draft {
        logs: [log.into()].into(),
        actor: None,
        action,
        object,
        name: Box::default(),
        count: 0,
        changes: Vec::new(),
    }
}

/// An entry for the log of each of the user's organizations, and for the cluster's log if the user is an operator. For
/// a user who is neither a member nor an operator, nothing is logged.
pub(crate) fn account_entry(state: &State, user: UserId, action: Action) -> Draft {
    let account = state.user(user);
    let organization_logs =
        account.into_iter().flat_map(|user| user.roles.iter().map(|(organization, _)| AuditLog::from(*organization)));
    let cluster_log = account.filter(|user| user.is_operator).map(|_| AuditLog::Cluster);
    Draft { logs: organization_logs.chain(cluster_log).collect(), ..entry(AuditLog::Cluster, action, user) }
}

impl Draft {
    pub(crate) fn named(self, name: &str) -> Self {
        Self { name: name.into(), ..self }
    }

    pub(crate) fn with_count(self, count: usize) -> Self {
        Self { count: count as u32, ..self }
    }

    pub(crate) fn by(self, user: UserId) -> Self {
        Self { actor: Some(Actor::User(user)), ..self }
    }
}

impl State {
    pub fn event_title(&self, event: EventId) -> &str {
        self.event(event).map_or("", |event| &event.details.title)
    }

    pub(crate) fn showtime_title(&self, showtime: ShowtimeId) -> &str {
        self.showtime(showtime).map_or("", |showtime| self.event_title(showtime.event))
    }

    pub(crate) fn organization_name(&self, id: OrganizationId) -> &str {
        self.organization(id).map_or("", |organization| &organization.name)
    }

    pub(crate) fn venue_name(&self, venue: VenueId) -> &str {
        self.venue(venue).map_or("", |venue| &venue.details.name)
    }
}

/// The entry for a correction. Its object is the posting's order, or else its till, or else the posting itself.
pub(crate) fn correction(state: &State, id: PostingId, action: Action, reason: &str) -> Draft {
    let posting = state.posting(id);
    let order = posting.and_then(|posting| posting.kind.order()).map(|order| order.to_string());
    let till = || posting.and_then(|posting| posting.till).map(|till| till.to_string());
    entry(id.organization, action, &order.or_else(till).unwrap_or_else(|| id.to_string())).named(reason)
}

pub(crate) fn places_blocked(state: &State, c: &command::BlockPlaces) -> Draft {
    let places = c.seats.len() + c.areas.iter().map(|area| area.quantity as usize).sum::<usize>();
    entry(c.organization, Action::PlacesBlocked, c.showtime).named(state.showtime_title(c.showtime)).with_count(places)
}

pub(crate) fn places_unblocked(state: &State, c: &command::UnblockPlaces) -> Draft {
    let places = block_size(state, c.id);
    entry(c.organization, Action::PlacesUnblocked, c.showtime)
        .named(state.showtime_title(c.showtime))
        .with_count(places)
}

pub(super) fn blocks_changed(state: &State, c: &command::ChangeBlocks) -> Vec<Draft> {
    if c.check(state).is_err() {
        return Vec::new();
    }
    let action = if c.is_release { Action::PlacesUnblocked } else { Action::PlacesBlocked };
    let drafts = c.showtimes.iter().map(|id| {
        let count = c.templates.iter().map(|places| state.block_effect(*id, places, c.is_release).changed()).sum();
        Draft { count, ..entry(c.organization, action, id).named(state.showtime_title(*id)) }
    });
    drafts.filter(|draft| draft.count > 0).collect()
}

pub(crate) fn gift(c: &command::ChangeGift) -> Draft {
    let action = match c.change {
        command::GiftChange::Block => Action::GiftBlocked,
        command::GiftChange::Unblock => Action::GiftUnblocked,
        command::GiftChange::Replace(_) => Action::GiftReplaced,
        command::GiftChange::VoidAndPayOut(_) | command::GiftChange::VoidSale => Action::GiftVoided,
    };
    entry(c.organization, action, c.gift).named(&c.reason)
}

pub(crate) fn invited(c: &command::Invite) -> Draft {
    let draft = entry(c.organization, Action::MemberInvited, c.id).named(role_name(Some(c.role)));
    if c.as_operator.is_none() {
        return draft;
    }
    Draft { logs: [c.organization.into(), AuditLog::Cluster].into(), action: Action::OperatorInvited, ..draft }
}

pub(crate) fn desk_settings(c: &command::SetDeskSettings) -> Draft {
    let action = if c.uses_other_register { Action::OtherRegisterOn } else { Action::OtherRegisterOff };
    entry(c.organization, action, c.organization)
}

pub(crate) fn voucher_deleted(state: &State, c: &command::DeleteVoucher) -> Draft {
    let note = state.voucher(c.id).map_or("", |voucher| &voucher.details.note);
    entry(c.organization, Action::VoucherDeleted, c.id).named(note)
}

pub(crate) fn second_factor_removed(state: &State, c: &command::RemoveSecondFactor) -> Draft {
    let mut draft = account_entry(state, c.user, Action::SecondFactorRemoved);
    // Without a proof, an operator removed the factor, so this is logged even if the user is not a member anywhere.
    if c.proof.is_none() && !draft.logs.contains(&AuditLog::Cluster) {
        draft.logs.push(AuditLog::Cluster);
    }
    draft
}

pub(crate) fn client_authorized(state: &State, c: &command::Authorize) -> Option<Draft> {
    let user = state.session(c.session)?.user;
    let draft = account_entry(state, user, Action::ClientAuthorized).named(state.client_name(c.client));
    Some(Draft { object: c.client.to_string().into(), ..draft })
}

pub(crate) fn grant_revoked(state: &State, c: &command::EndGrant) -> Option<Draft> {
    let grant = state.grant(c.id).filter(|_| c.user.is_some())?;
    let draft = account_entry(state, grant.user, Action::GrantRevoked).named(state.client_name(grant.client));
    Some(Draft { object: grant.client.to_string().into(), ..draft })
}

pub(crate) fn message_retried(state: &State, c: &command::RetryMessage) -> Draft {
    // Before rules version 3, only operators could retry a message, so under those rules the entry goes into the
    // cluster's log alone.
    let owner =
        state.message(c.id).and_then(|message| message.organization).filter(|_| state.follows(rules_version::MESSAGES));
    let retried = entry(AuditLog::Cluster, Action::MessageRetried, c.id);
    Draft { logs: owner.map(AuditLog::from).into_iter().chain([AuditLog::Cluster]).collect(), ..retried }
}

pub(crate) fn announcement_stopped(state: &State, c: &command::StopAnnouncement) -> Option<Draft> {
    let showtime = state.mailings.get(c.id)?.showtime;
    Some(entry(c.organization, Action::AnnouncementStopped, showtime).named(state.showtime_title(showtime)))
}

pub(crate) fn example_removed(state: &State, c: &command::RemoveExample) -> Option<Draft> {
    // A repeated request is not logged again.
    let example = state.example(c.organization).filter(|example| example.removal.is_none())?;
    let orders = state.example_counts(example).orders;
    let name = state.venue_name(example.venue);
    Some(entry(c.organization, Action::ExampleRemoved, example.venue).named(name).with_count(orders))
}

pub(crate) fn role_set(c: &command::SetRole) -> Draft {
    let action = if c.role.is_some() { Action::MemberChanged } else { Action::MemberRemoved };
    entry(c.organization, action, c.user).named(role_name(c.role))
}

pub(crate) fn contact_changed(c: &command::ChangeContact) -> Option<Draft> {
    match c.id {
        ContactId::Order(order) => Some(entry(c.organization?, Action::OrderChanged, order)),
        ContactId::Entry(_) => None,
    }
}

pub(crate) fn action_reported(state: &State, c: &command::ReportAction) -> Draft {
    c.user.map_or_else(|| entry(AuditLog::Cluster, c.action, &c.object), |user| account_entry(state, user, c.action))
}

pub(crate) fn export_reported(c: &command::ReportExport) -> Draft {
    let action = if c.is_whole { Action::OrganizationExported } else { Action::CustomersExported };
    entry(c.organization, action, c.organization).with_count(c.customers as usize)
}

pub(crate) fn operator_set(c: &command::SetOperator) -> Draft {
    entry(AuditLog::Cluster, if c.is_operator { Action::OperatorAdded } else { Action::OperatorRemoved }, c.user)
}

pub(crate) fn orders_imported(c: &command::ImportOrders) -> Draft {
    entry(c.organization, Action::OrdersImported, c.first)
        .named(&c.source)
        .with_count(c.orders.iter().map(|order| order.tickets.len()).sum())
}

/// Only holds for which staff overrode a rule are logged.
pub(crate) fn hold_overridden(c: &command::PlaceHold) -> Option<Draft> {
    let Some(Access::Staff { organization, overrides }) = c.access.as_deref() else { return None };
    let Overrides { before_sale, after_sale, group, blocked } = *overrides;
    let used =
        [(before_sale, "before_sale"), (after_sale, "after_sale"), (group, "group"), (blocked.is_some(), "blocked")];
    let used: Vec<&str> = used.into_iter().filter_map(|(is_used, name)| is_used.then_some(name)).collect();
    Some(entry(*organization, Action::HoldOverridden, c.showtime).named(&used.join(", ")))
}

pub(crate) fn hold_changed(state: &State, c: &command::ChangeHold) -> Option<Draft> {
    hold_overridden(&c.wanted).or_else(|| hold(state, c.organization?, c.wanted.id, Action::HoldChanged))
}

pub(crate) fn role_name(role: Option<Role>) -> &'static str {
    Role::NAMES.iter().find(|(candidate, _)| Some(*candidate) == role).map_or("", |(_, name)| name)
}

pub(crate) fn wallet(c: &ChangeWallet) -> Option<Draft> {
    let action = match c.change {
        WalletChange::Save { .. } => Action::WalletSaved,
        WalletChange::Remove => Action::WalletRemoved,
        WalletChange::Reseal { .. } => return None,
    };
    Some(entry(c.id.organization, action, c.id.organization).named(c.id.platform.name()))
}

/// The entry names only the webhook's host, because the rest of a URL often contains a secret.
pub(crate) fn webhook(state: &State, c: &ChangeWebhook) -> Option<Draft> {
    let current_url = state.webhook(c.id).map_or("", |webhook| &webhook.settings.url);
    let (action, url) = match &c.change {
        WebhookChange::Create { settings, .. } => (Action::WebhookCreated, &*settings.url),
        WebhookChange::Update { settings, .. } => (Action::WebhookChanged, &*settings.url),
        WebhookChange::NewSecret(_) => (Action::WebhookChanged, current_url),
        WebhookChange::Delete => (Action::WebhookDeleted, current_url),
        WebhookChange::Reseal { .. } | WebhookChange::Test | WebhookChange::Resend(_) => return None,
    };
    Some(entry(c.organization, action, c.id).named(url.split(['/', '?']).nth(2).unwrap_or_default()))
}

/// The entry names the Stripe account and the mode, and never contains the API keys.
pub(crate) fn merchant(c: &ChangeMerchant) -> Option<Draft> {
    let draft = |action| entry(c.organization, action, c.organization);
    match &c.change {
        MerchantChange::SaveKeys { mode, reference, .. } => {
            Some(draft(Action::PaymentKeysSaved).named(&format!("{reference} ({})", mode.name())))
        }
        MerchantChange::SetMode(mode) => Some(draft(Action::PaymentModeChanged).named(mode.map_or("off", Mode::name))),
        MerchantChange::WebhookReceived { .. }
        | MerchantChange::Reseal { .. }
        | MerchantChange::AccountChecked { .. }
        | MerchantChange::SessionAccepted { .. }
        | MerchantChange::MethodsRefused { .. }
        | MerchantChange::RefundDelayed { .. } => None,
    }
}

fn block_size(state: &State, id: BlockId) -> usize {
    let places = |areas: &[command::AreaQuantity]| areas.iter().map(|area| area.quantity as usize).sum::<usize>();
    state.block(id).map_or(0, |block| block.seats.len() + places(&block.areas))
}

pub(crate) fn showtime(state: &State, organization: OrganizationId, id: ShowtimeId, new: ShowtimeState) -> Draft {
    let was = state.showtime(id).map(|showtime| showtime.details.state);
    let cancelled = new == ShowtimeState::Cancelled && was != Some(ShowtimeState::Cancelled);
    let action = if cancelled { Action::ShowtimeCancelled } else { Action::ShowtimeChanged };
    entry(organization, action, id).named(state.showtime_title(id))
}

pub(super) fn showtimes_changed(state: &State, c: &command::ChangeShowtimes) -> Vec<Draft> {
    let drafts = c.showtimes.iter().filter_map(|(id, details)| {
        let changes = super::compare_showtimes(&state.showtime(*id)?.details, details);
        Some(Draft { changes, ..showtime(state, c.organization, *id, details.state) })
    });
    drafts.collect()
}

pub(super) fn change_decided(state: &State, c: &command::DecideShowtimeChange) -> Vec<Draft> {
    let action = if c.is_undone { Action::ShowtimeChangeUndone } else { Action::ShowtimeChangeCompleted };
    let showtimes = state.pending_changes().filter(|(_, pending)| pending.change == c.change);
    showtimes.map(|(one, _)| entry(c.organization, action, one.id).named(state.showtime_title(one.id))).collect()
}

/// The entry for an order placed by staff: a sale at the desk, a comp, or an order that the buyer pays for remotely.
pub(crate) fn sale(state: &State, c: &PlaceOrder) -> Option<Draft> {
    let action = match c.pay {
        Pay::Cash | Pay::Desk(_) => Action::OrderSold,
        Pay::Comp => Action::OrderGiven,
        Pay::Online { .. } | Pay::Free | Pay::Remote { .. } => Action::OrderPlaced,
    };
    let overridden = if c.beyond_limit && state.follows(rules_version::BOOKS) { "beyond_limit" } else { "" };
    Some(entry(c.organization?, action, c.id).named(overridden))
}

pub(crate) fn refund(c: &RefundOrder) -> Option<Draft> {
    Some(entry(c.organization?, Action::OrderRefunded, c.order).with_count(c.tickets.len()).named(&c.reason))
}

/// The entry for an action by staff on a hold; `None` if the hold is not active. Actions with the hold's own token are
/// not logged.
pub(crate) fn hold(state: &State, organization: OrganizationId, id: HoldId, action: Action) -> Option<Draft> {
    let hold = state.hold(id).filter(|hold| hold.state == HoldState::Active)?;
    Some(
        entry(organization, action, id)
            .named(state.showtime_title(hold.showtime))
            .with_count(hold.places.count() as usize),
    )
}

/// The request that follows a link is anonymous, so the entry is attributed to the link's user.
pub(crate) fn link_followed(state: &State, c: &FollowLink) -> Option<Draft> {
    let link = state.link(c.link)?;
    let existing = state.user_by_address(&link.email).map(|user| user.id);
    Some(match link.purpose {
        LinkPurpose::Account => account_entry(state, existing?, Action::PasswordSet).by(existing?),
        LinkPurpose::SignIn => return None,
        LinkPurpose::Address(user) => account_entry(state, user, Action::AccountChanged).by(user),
        LinkPurpose::Invitation(organization, role) => {
            let user = existing.unwrap_or(c.user);
            entry(organization, Action::MemberJoined, user).named(role_name(Some(role))).by(user)
        }
    })
}

/// This entry is written only if the command revokes the grant.
pub(crate) fn token_reused(state: &State, client: ClientId, grant: GrantId) -> Option<Draft> {
    let organization = state.client(client)?.organization;
    Some(entry(organization, Action::TokenReused, grant).named(state.client_name(client)))
}

impl State {
    pub(crate) fn client_name(&self, id: ClientId) -> &str {
        self.client(id).map_or("", |client| &client.details.name)
    }
}

pub(crate) fn time_set(by_ms: i64) -> Draft {
    let action = if by_ms < 0 { Action::TimeSetBack } else { Action::TimeSetForward };
    entry(AuditLog::Cluster, action, "").named(&Span(by_ms.unsigned_abs()).to_string())
}

pub(crate) fn promoter_link(state: &State, c: &command::SetPromoterLink) -> Draft {
    let action = if c.is_on { Action::PromoterLinkCreated } else { Action::PromoterLinkRevoked };
    entry(c.organization, action, c.event).named(state.event_title(c.event))
}
