//! The state of the box office and the only way it changes: `apply`.
//! Deliberately not here: rules (one file each), reading (`state/reading`), I/O, clocks, threads. Apply cannot fail.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::accounts::links;
use crate::accounts::sessions;
use crate::accounts::users;
use crate::accounts::{factor, members, passkeys};
use crate::admission;
use crate::alerts;
use crate::audit;
use crate::bank::{self, Bank, credits};
use crate::blocks;
use crate::books::{Books, following, gifts, invoices, schedule, settling, shop, tills};
use crate::catalogue::{briefings, deleting, events, intervals, notes, series, showtimes, venues, views};
use crate::change::{Applied, Change, Reply};
use crate::command::{Command, Proposal};
use crate::contacts;
use crate::example;
use crate::holds::{self, HoldState};
use crate::idempotency::{Answer, Answers};
use crate::ids::ShowtimeId;
use crate::images;
use crate::issuer::clients;
use crate::issuer::grants;
use crate::issuer::signing;
use crate::letters;
use crate::letters::consent;
use crate::letters::quiet;
use crate::letters::templates;
use crate::limits;
use crate::merchants::{self, Merchants, disputes};
use crate::moving;
use crate::notices::{self, Notices};
use crate::orders::{awaits, desk, placing, reissuing, reseating};
use crate::organizations;
use crate::payments::reports;
use crate::privacy;
use crate::queues::{self, Queues};
use crate::refunds;
use crate::rejection::Rejection;
use crate::reservations;
use crate::rounds;
use crate::rules_version;
use crate::rules_version::FIRST_RULES_VERSION;
use crate::sites;
use crate::store::digest::Digest;
use crate::store::record::RecordKey;
use crate::store::table::Journal;
use crate::tasks::{self};
use crate::vouchers;
use crate::waitlist::extra::ExtraDates;
use crate::waitlist::sharing::{self, CameBack};
use crate::waitlist::{Waitlists, delaying, inviting, joining};
use crate::wallets::{self, Wallets};
use crate::webhooks::{self, Webhooks, deliveries};
use crate::{accounts, catalogue, inventory, issuer, keys, orders};

mod reading;

/// Where a proposal stands in the log: the entry and its place in it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Position {
    /// Log index of the entry.
    pub index: u64,
    /// Number of the proposal in the entry, below 4,096.
    pub offset: u32,
}

/// Time, versions and counters.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Meta {
    /// Cluster time of the last proposal, in ms.
    pub now_ms: u64,
    /// Rules version in force.
    pub rules_version: u32,
    /// Distinguishes a restored backup from the cluster it was taken of.
    pub epoch: u64,
    /// Serial number of the newest owner of places.
    pub serial: u64,
}

impl Default for Meta {
    fn default() -> Self {
        Self { now_ms: 0, rules_version: FIRST_RULES_VERSION, epoch: 1, serial: 0 }
    }
}

/// What a rule works with besides the state.
pub(crate) struct Context {
    pub(crate) now_ms: u64,
    pub(crate) at: Position,
    pub(crate) answer_key: Option<u128>,
    pub(crate) changes: Vec<Change>,
    pub(crate) journal: Journal,
    /// Tasks that this proposal put into the outbox so far.
    pub(crate) tasks_made: usize,
    /// Refunds that it made by itself so far.
    pub(crate) refunds_made: usize,
    /// Letters that it wrote so far.
    pub(crate) mails_made: usize,
    /// Tickets that it issued so far.
    pub(crate) tickets_made: usize,
    /// Offers to those on waitlists that it made so far.
    pub(crate) offers_made: usize,
    /// Postings that it made so far.
    pub(crate) postings_made: u32,
    /// Showtimes whose free places are to be shared out before it ends, with those that it freed.
    pub(crate) to_share: BTreeMap<ShowtimeId, CameBack>,
}

/// All records, grouped by the module that owns them. Each module keeps its tables private and offers functions to
/// read and change them. A clone is cheap (copy on write in chunks), which is how snapshots are taken.
#[derive(Debug, Clone, Default)]
pub struct State {
    pub(crate) meta: Meta,
    /// Digest of all records but `meta`.
    pub(crate) digest: Digest,
    pub(crate) organizations: organizations::Organizations,
    pub(crate) api_keys: keys::ApiKeys,
    pub(crate) privacy: privacy::Privacy,
    pub(crate) examples: example::Examples,
    pub(crate) sites: sites::WidgetSites,
    pub(crate) catalogue: catalogue::Catalogue,
    pub(crate) images: images::Images,
    pub(crate) inventories: inventory::Inventories,
    pub(crate) blocks: blocks::Blocks,
    pub(crate) holds: holds::Holds,
    pub(crate) reservations: reservations::Reservations,
    pub(crate) orders: orders::Orders,
    pub(crate) vouchers: vouchers::Vouchers,
    pub(crate) imports: moving::Imports,
    pub(crate) books: Books,
    pub(crate) bank: Bank,
    pub(crate) answers: Answers,
    pub(crate) tasks: tasks::Tasks,
    pub(crate) accounts: accounts::Accounts,
    pub(crate) issuer: issuer::Issuer,
    pub(crate) audit: audit::AuditLogs,
    pub(crate) letters: letters::Letters,
    pub(crate) contacts: contacts::Contacts,
    pub(crate) alerts: alerts::Alerts,
    pub(crate) rounds: rounds::Rounds,
    pub(crate) waitlists: Waitlists,
    pub(crate) extra_dates: ExtraDates,
    pub(crate) merchants: Merchants,
    pub(crate) queues: Queues,
    pub(crate) notices: Notices,
    pub(crate) webhooks: Webhooks,
    pub(crate) wallets: Wallets,
}

impl State {
    /// Carries out one proposal: the only way the state changes. A rejection changes nothing but its recorded answer
    /// (and what time alone had already decided: holds that are due expire first).
    pub fn apply(&mut self, at: Position, proposal: &Proposal) -> Applied {
        let request = &proposal.request;
        // Invariant: cluster time never decreases along the log, whatever a leader stamped.
        self.meta.now_ms = self.meta.now_ms.max(proposal.at_ms);
        // Room for what a sale needs, so that the lists do not grow step by step.
        let mut touched = Vec::with_capacity(16);
        touched.push(RecordKey::Meta);
        let mut cx = Context {
            now_ms: self.meta.now_ms,
            at,
            answer_key: request.idempotency.map(|mark| mark.key),
            changes: Vec::with_capacity(8),
            journal: Journal { digest: self.digest, touched, replaced: Vec::new() },
            tasks_made: 0,
            refunds_made: 0,
            mails_made: 0,
            tickets_made: 0,
            offers_made: 0,
            postings_made: 0,
            to_share: BTreeMap::new(),
        };
        self.answers.clear(&mut cx.journal, cx.now_ms);
        holds::forget_ended(self, &mut cx);
        awaits::forget_unpaid(self, &mut cx);
        images::forget_unused(self, &mut cx);
        sessions::forget_ended(self, &mut cx);
        links::forget_ended(self, &mut cx);
        letters::forget_old(self, &mut cx);
        notices::forget_old(self, &mut cx);
        wallets::forget_old(self, &mut cx);
        if let Some(found) = request.idempotency.and_then(|mark| self.answers.answer_to(mark, cx.now_ms)) {
            let (reply, replayed) = found.map_or_else(|r| (Err(r), false), |answer| (answer.reply.clone(), true));
            return self.applied(cx, reply, replayed);
        }
        let draft = audit::drafts::draft(self, &request.command);
        let reply = self.dispatch(&mut cx, request.actor, &request.command);
        let reply =
            if self.follows(rules_version::REASONS) { reply } else { reply.map_err(Rejection::for_older_rules) };
        sharing::settle(self, &mut cx);
        following::changes(self, &mut cx, request.actor, &request.command);
        if let Some(draft) = draft {
            audit::write(self, &mut cx, request, draft, &reply);
        }
        if let Some(mark) = request.idempotency
            && !matches!(reply, Err(Rejection::PlanChanged))
        {
            let (until_ms, lasting) = if mark.minted {
                (cx.now_ms + limits::IDEMPOTENCY_MINTED_MS, false)
            } else {
                answer_kept(&request.command, &reply, cx.now_ms)
            };
            let fingerprint = mark.fingerprint;
            let answer = Answer { fingerprint, until_ms, lasting, index: at.index, reply: reply.clone() };
            self.answers.record(&mut cx.journal, mark.key, answer);
        }
        self.applied(cx, reply, false)
    }

    fn applied(&mut self, mut cx: Context, reply: Result<Reply, Rejection>, replayed: bool) -> Applied {
        notices::write(self, &mut cx);
        self.digest = cx.journal.digest;
        Applied { reply, replayed, changes: cx.changes, touched: cx.journal.touched }
    }

    #[expect(clippy::too_many_lines, reason = "one table, a line for each command")]
    fn dispatch(
        &mut self,
        cx: &mut Context,
        actor: crate::command::Actor,
        command: &Command,
    ) -> Result<Reply, Rejection> {
        match command {
            Command::Tick => {
                signing::forget_ended(self, cx);
                Ok(holds::tick(self, cx))
            }
            Command::RaiseRulesVersion(version) => Ok(self.raise_rules_version(cx, *version)),
            Command::CreateOrganization(c) => organizations::create(self, cx, c),
            Command::CreateApiKey(c) => keys::create(self, cx, c),
            Command::RevokeApiKey(c) => keys::revoke(self, cx, c),
            Command::CreateVenue(c) => venues::create(self, cx, c),
            Command::UpdateVenue(c) => venues::update(self, cx, c),
            Command::DeleteVenue(c) => venues::delete(self, cx, c),
            Command::ImportPlan(plan) => venues::import_plan(self, cx, plan),
            Command::CreateEvent(c) => events::create(self, cx, c),
            Command::UpdateEvent(c) => events::update(self, cx, c),
            Command::CreateEventWithIntervals(c, count) => intervals::create(self, cx, c, *count),
            Command::UpdateEventWithIntervals(c, count) => intervals::update(self, cx, c, *count),
            Command::DeleteEvent(c) => events::delete(self, cx, c),
            Command::CreateShowtime(c) => showtimes::create(self, cx, c),
            Command::UpdateShowtime(c) => showtimes::update(self, cx, c),
            Command::BlockPlaces(c) => blocks::block(self, cx, c),
            Command::UnblockPlaces(c) => blocks::unblock(self, cx, c),
            Command::PlaceHold(c) => holds::place(self, cx, actor, c),
            Command::ExtendHold(c) => holds::extend(self, cx, c),
            Command::ReleaseHold(c) => holds::release(self, cx, c),
            Command::PlaceOrder(c) => placing::place(self, cx, actor, c),
            Command::AddImage(c) => images::add(self, cx, c),
            Command::CreateVouchers(c) => vouchers::create(self, cx, c),
            Command::UpdateVoucher(c) => vouchers::update(self, cx, c),
            Command::DeleteVoucher(c) => vouchers::delete(self, cx, c),
            Command::CreateShowtimes(c) => series::create(self, cx, c),
            Command::CancelOrder(c) => reports::cancel(self, cx, actor, c),
            Command::RefundOrder(c) => refunds::refund(self, cx, actor, c, None),
            Command::ReportPayment(c) => reports::report(self, cx, actor, c),
            Command::ReportRefund(c) => refunds::reports::report(self, cx, actor, c),
            Command::ChangeMerchant(c) => merchants::change(self, cx, c),
            Command::ReportDispute(c) => disputes::report(self, cx, c),
            Command::ReportTrouble(c) => tasks::report_trouble(self, cx, c),
            Command::RetryTask(c) => tasks::retry(self, cx, c),
            Command::ResolveTask(c) => tasks::resolve(self, cx, actor, c),
            Command::ScanTicket(c) => admission::scan(self, cx, actor, c),
            Command::TransferTicket(c) => admission::transfer(self, cx, actor, c),
            Command::TransferHeldTicket(c) => admission::transfer_held(self, cx, actor, c),
            Command::RotateTicketKey(c) => organizations::rotate_ticket_key(self, cx, c),
            Command::UpdateOrder(c) => desk::update(self, cx, actor, c),
            Command::RefundShowtime(c) => refunds::showtime::begin(self, cx, actor, c),
            Command::AskLink(c) => links::ask(self, cx, c),
            Command::Invite(c) => links::invite(self, cx, c),
            Command::RevokeInvitation(c) => links::revoke(self, cx, c),
            Command::FollowLink(c) => links::follow(self, cx, c),
            Command::BeginSession(c) => sessions::begin(self, cx, c),
            Command::EndSessions(c) => sessions::end(self, cx, c),
            Command::SetPassword(c) => users::set_password(self, cx, c),
            Command::UpdateUser(c) => users::update(self, cx, c),
            Command::DeleteUser(c) => users::delete(self, cx, actor, c),
            Command::SetRole(c) => members::set_role(self, cx, c),
            Command::SetOperator(c) => members::set_operator(self, cx, c),
            Command::AddSigningKey(c) => signing::add(self, cx, c),
            Command::CreateClient(c) => clients::create(self, cx, c),
            Command::UpdateClient(c) => clients::update(self, cx, c),
            Command::DeleteClient(c) => clients::delete(self, cx, c),
            Command::Authorize(c) => grants::authorize(self, cx, c),
            Command::RedeemCode(c) => grants::redeem(self, cx, c),
            Command::RefreshGrant(c) => grants::refresh(self, cx, c),
            Command::EndGrant(c) => grants::end(self, cx, c),
            Command::UpdateOrganization(c) => organizations::update(self, cx, c),
            Command::Reseat(c) => reseating::reseat(self, cx, actor, c),
            Command::ReportLetter(c) => letters::report(self, cx, c),
            Command::RetryLetter(c) => letters::retry(self, cx, c),
            Command::SendTickets(c) => letters::orders::send(self, cx, c),
            Command::FindOrders(c) => letters::orders::ask(self, cx, c),
            Command::TrySecondFactor(user) => factor::count_try(self, cx, *user),
            Command::SetSecondFactor(c) => factor::set(self, cx, c),
            Command::AddPasskey(c) => passkeys::add(self, cx, c),
            Command::RemovePasskey(c) => passkeys::remove(self, cx, c),
            Command::RemoveSecondFactor(c) => factor::remove(self, cx, c),
            Command::TransferOwnership(c) => members::transfer(self, cx, c),
            Command::MarkKeysUsed(keys) => Ok(keys::mark_used(self, cx, keys)),
            Command::ReportAction(c) => audit::report(c),
            Command::ForgetDeeds(until_ms) => Ok(audit::forget(self, cx, *until_ms)),
            Command::JoinWaitlist(c) => joining::join(self, cx, c),
            Command::ConfirmEntry(id) => joining::confirm(self, cx, *id),
            Command::ChangeEntry(c) => joining::wish(self, cx, c),
            Command::LeaveWaitlist(c) => joining::leave(self, cx, c),
            Command::SetWaitlist(c) => joining::set(self, cx, c),
            Command::OfferSeats(c) => sharing::offer(self, cx, c),
            Command::SaveTemplate(c) => templates::save(self, cx, c),
            Command::UseTemplate(c) => templates::put_into_use(self, cx, c),
            Command::ResetTemplate(id) => templates::reset(self, cx, *id),
            Command::ReportTemplate(c) => Ok(templates::report(self, cx, c)),
            Command::TryTemplate(c) => templates::send_trial(self, cx, c),
            Command::AskAlert(c) => alerts::ask(self, cx, c),
            Command::Subscribe(c) => consent::subscribe(self, cx, c),
            Command::SetQuietHours(c) => quiet::set(self, cx, c),
            Command::DelayOffer(c) => delaying::delay(self, cx, c),
            Command::ChangeContact(c) => contacts::changing::change(self, cx, c),
            Command::SetImageLook(c) => images::looks::set(self, cx, actor, c),
            Command::InviteWaiting(c) => inviting::invite(self, cx, c),
            Command::SetBriefing(c) => briefings::set(self, cx, c),
            Command::SetVenueNotes(c) => notes::set(self, cx, c),
            Command::SetVenueViews(c) => views::set(self, cx, c),
            Command::EraseBuyer(c) => privacy::erase(self, cx, actor, c),
            Command::SetRetention(c) => privacy::set(self, cx, c),
            Command::ImportOrders(c) => moving::import(self, cx, actor, c),
            Command::SendImported(c) => moving::send(self, cx, c),
            Command::SendMessage(c) => rounds::staff::send(self, cx, c),
            Command::StopMessage(c) => rounds::staff::stop(self, cx, c),
            Command::SetMessages(c) => rounds::staff::set(self, cx, c),
            Command::DeleteShowtime(c) => deleting::delete_showtime(self, cx, c),
            Command::DeletePlan(c) => deleting::delete_plan(self, cx, c),
            Command::MakeExample(c) => example::make(self, cx, actor, c),
            Command::RemoveExample(c) => example::removing::begin(self, cx, actor, c),
            Command::PlaceStaffHold(c) => holds::place_for_staff(self, cx, actor, c),
            Command::Reserve(c) => reservations::reserve(self, cx, actor, c),
            Command::PayOut(c) => settling::pay_out(self, cx, actor, c),
            Command::PayInvoice(c) => settling::pay_invoice(self, cx, actor, c),
            Command::ReissueTickets(c) => reissuing::reissue(self, cx, actor, c),
            Command::OpenTill(c) => tills::open(self, cx, actor, c),
            Command::MoveCash(c) => tills::move_cash(self, cx, actor, c),
            Command::CloseTill(c) => tills::close(self, cx, actor, c),
            Command::SellGift(c) => gifts::sell(self, cx, actor, c),
            Command::SetInvoicing(c) => invoices::set(self, cx, c),
            Command::IssueInvoice(c) => invoices::issue(self, cx, c),
            Command::SetReportSchedule(c) => schedule::set(self, cx, c),
            Command::SetBankAccount(c) => bank::set(self, cx, c),
            Command::ImportCredits(c) => credits::import(self, cx, actor, c),
            Command::RecordCredit(c) => credits::record(self, cx, actor, c),
            Command::DecideCredit(c) => credits::decide(self, cx, actor, c),
            Command::SetGiftShop(c) => shop::set(self, cx, c),
            Command::OrderGift(c) => shop::order(self, cx, actor, c),
            Command::RefundToGift(c) => refunds::refund(self, cx, actor, &c.refund, Some(&c.gift)),
            Command::SetQueue(c) => queues::set(self, cx, c),
            Command::JoinQueue(c) => queues::join(self, cx, c),
            Command::MoveQueue(c) => queues::move_on(self, cx, c),
            Command::PlaceQueuedHold(c) => holds::place_queued(self, cx, actor, c),
            Command::AskQueueLink(c) => queues::ask_link(self, cx, c),
            Command::ChangeWebhook(c) => webhooks::change(self, cx, c),
            Command::ReportDelivery(c) => Ok(deliveries::report(self, cx, c)),
            Command::SetSites(c) => sites::set(self, cx, c),
            Command::ChangeWallet(c) => wallets::change(self, cx, c),
            Command::ChangePass(c) => wallets::change_pass(self, cx, c),
        }
    }

    fn raise_rules_version(&mut self, cx: &mut Context, version: u32) -> Reply {
        if version >= rules_version::BOOKS && !self.follows(rules_version::BOOKS) {
            following::open(self, cx);
        }
        if version >= rules_version::CHANGE_FEED && !self.follows(rules_version::CHANGE_FEED) {
            notices::open(self, cx);
        }
        // A node that does not know the version stops before it gets here (`raft::machine`).
        self.meta.rules_version = self.meta.rules_version.max(version);
        Reply::Done
    }

    /// Whether rules that came with a version are in force.
    pub(crate) fn follows(&self, version: u32) -> bool {
        self.meta.rules_version >= version
    }

    pub(crate) fn next_serial(&mut self) -> u64 {
        self.meta.serial += 1;
        self.meta.serial
    }
}

/// Until when (ms) the answer to a command is kept, for a key that the caller chose, and whether that is for a day.
fn answer_kept(command: &Command, reply: &Result<Reply, Rejection>, now_ms: u64) -> (u64, bool) {
    let is_hold = matches!(
        command,
        Command::PlaceHold(_)
            | Command::PlaceStaffHold(_)
            | Command::PlaceQueuedHold(_)
            | Command::ExtendHold(_)
            | Command::ReleaseHold(_)
    );
    if !is_hold {
        return (now_ms + limits::IDEMPOTENCY_MS, true);
    }
    let ends_at_ms = match reply {
        Ok(Reply::Hold(hold)) if hold.state == HoldState::Active => hold.expires_at_ms,
        Ok(_) | Err(_) => now_ms,
    };
    (ends_at_ms + limits::IDEMPOTENCY_HOLD_MS, false)
}
