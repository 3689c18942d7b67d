//! The command table: one row for each command, with all that the cluster needs to know about it.
//!
//! | column | meaning |
//! |---|---|
//! | number | its index in the log. Never changed or reused; the gaps belong to `legacy::commands` |
//! | payload | the struct with the command's name, or a `Box` of it |
//! | reply | what the rule returns, and therefore what a handler receives |
//! | `rule` | applies it |
//! | `since` | the rules version that brought it; older programs cannot read it, so it waits for them |
//! | `priority` | what a busy cluster accepts first |
//! | `weight` | its share of a log entry; see [`ENTRY_WEIGHT_MAX`] |
//! | `audit` | the audit entry to write if it succeeds |
//!
//! Not audited: what buyers or the cluster itself do, and what has a history of its own, such as scans.

use std::sync::Arc;

use super::Priority::{InProgress, New, Tick};
use super::define::commands;
#[cfg_attr(not(test), expect(clippy::wildcard_imports, reason = "the table names every payload"))]
use super::{ENTRY_WEIGHT_MAX as ALONE, *};
use crate::admission::Scanned;
use crate::audit::drafts::{self, account_entry, entry};
use crate::audit::{Action as A, AuditLog};
use crate::bank::credits::{Credit, Tally};
use crate::blocks::Block;
use crate::books::gifts::Gift;
use crate::books::invoices::Invoice;
use crate::books::tills::Till;
use crate::catalogue::{Event, Showtime, Venue};
use crate::holds::Hold;
use crate::ids::{
    EntryId, KeyId, LinkId, OrderId, OrganizationId, PlanId, RoundId, SessionId, ShowtimeId, SigningKeyId, UserId,
};
use crate::images::Image;
use crate::issuer::Client;
use crate::letters::templates::TemplateId;
use crate::orders::Order;
use crate::plan::Plan;
use crate::queues::Joined;
use crate::reply::{Erased, GrantStatus, ImportTotals, LinkOutcome, NewVouchers, Reserved, SendProgress, Ticked};
use crate::rules_version::{
    BOOKS, BRIEFINGS, CHANGE_FEED, FIRST_RULES_VERSION as FIRST, HOLDER_TRANSFERS, MERCHANTS, MESSAGES, QUEUES,
    REMOTE_PAYMENTS, WAITLISTS,
};
use crate::tasks::Task;
use crate::vouchers::Voucher;
use crate::waitlist::{Entry, Waitlist};
use crate::webhooks::Webhook;
use crate::{
    accounts, admission, alerts, audit, bank, blocks, books, catalogue, contacts, example, holds, images, issuer, keys,
    letters, merchants, moving, orders, organizations, payments, privacy, queues, refunds, reservations, rounds, sites,
    tasks, vouchers, waitlist, wallets, webhooks,
};

commands! {
    |state, cx, actor, c|

    /// Moves time on: expires what is due in showtimes that nobody touches.
    0 Tick -> Ticked {
        rule: holds::tick(state, cx),
        since: FIRST, priority: Tick, weight: ALONE,
        audit: None,
    }
    /// Raises the rules version, once every node supports it.
    1 RaiseRulesVersion(u32) -> () {
        rule: state.raise_rules_version(cx, *c),
        since: FIRST, priority: New, weight: 1,
        audit: None,
    }
    /// Makes an organization.
    2 CreateOrganization(CreateOrganization) -> OrganizationId {
        rule: organizations::create(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(AuditLog::Cluster, A::OrganizationCreated, c.id).named(&c.name),
    }
    /// Makes an API key.
    3 CreateApiKey(CreateApiKey) -> KeyId {
        rule: keys::create(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::KeyCreated, c.id).named(&c.name),
    }
    /// Ends an API key.
    4 RevokeApiKey(RevokeApiKey) -> KeyId {
        rule: keys::revoke(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::KeyRevoked, c.id).named(state.api_key(c.id).map_or("", |key| &key.name)),
    }
    /// Makes a venue.
    5 CreateVenue(CreateVenue) -> Arc<Venue> {
        rule: catalogue::venues::create(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::VenueCreated, c.id).named(&c.details.name),
    }
    /// Changes a venue.
    6 UpdateVenue(UpdateVenue) -> Arc<Venue> {
        rule: catalogue::venues::update(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::VenueChanged, c.id).named(&c.details.name),
    }
    /// Removes a venue without plans.
    7 DeleteVenue(DeleteVenue) -> () {
        rule: catalogue::venues::delete(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::VenueDeleted, c.id).named(state.venue_name(c.id)),
    }
    /// Takes a seating plan in.
    8 ImportPlan(Arc<Plan>) -> PlanId {
        rule: catalogue::venues::import_plan(state, cx, c)?,
        since: FIRST, priority: New, weight: ALONE,
        audit: entry(c.organization, A::PlanImported, c.id).named(&c.name),
    }
    /// Makes an event.
    9 CreateEvent(CreateEvent) -> Arc<Event> {
        rule: catalogue::events::create(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::EventCreated, c.id).named(&c.details.title),
    }
    /// Changes an event.
    10 UpdateEvent(UpdateEvent) -> Arc<Event> {
        rule: catalogue::events::update(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::EventChanged, c.id).named(&c.details.title),
    }
    /// Removes an event without showtimes.
    11 DeleteEvent(DeleteEvent) -> () {
        rule: catalogue::events::delete(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::EventDeleted, c.id).named(state.title(c.id)),
    }
    /// Makes a showtime.
    12 CreateShowtime(Box<CreateShowtime>) -> Arc<Showtime> {
        rule: catalogue::showtimes::create(state, cx, c)?,
        since: FIRST, priority: New, weight: ALONE,
        audit: entry(c.organization, A::ShowtimesCreated, c.id).named(state.title(c.event)).counting(1),
    }
    /// Changes a showtime.
    13 UpdateShowtime(Box<UpdateShowtime>) -> Arc<Showtime> {
        rule: catalogue::showtimes::update(state, cx, c)?,
        since: FIRST, priority: New, weight: ALONE,
        audit: drafts::showtime(state, c),
    }
    /// Takes places off sale.
    14 BlockPlaces(BlockPlaces) -> Arc<Block> {
        rule: blocks::block(state, cx, c)?,
        since: FIRST, priority: New, weight: 64,
        audit: drafts::places_blocked(state, c),
    }
    /// Gives places of a block back.
    15 UnblockPlaces(UnblockPlaces) -> Arc<Block> {
        rule: blocks::unblock(state, cx, c)?,
        since: FIRST, priority: InProgress, weight: 64,
        audit: drafts::places_unblocked(state, c),
    }
    /// Holds places.
    16 PlaceHold(PlaceHold) -> Arc<Hold> {
        rule: holds::place(state, cx, actor, c)?,
        since: FIRST, priority: c.priority(), weight: c.weight(),
        audit: drafts::hold_overridden(c),
    }
    /// Prolongs a hold.
    17 ExtendHold(ExtendHold) -> Arc<Hold> {
        rule: holds::extend(state, cx, c)?,
        since: FIRST, priority: InProgress, weight: 1,
        audit: drafts::hold(state, c.organization?, c.id, A::HoldExtended),
    }
    /// Gives a hold's places back.
    18 ReleaseHold(ReleaseHold) -> Arc<Hold> {
        rule: holds::release(state, cx, c)?,
        since: FIRST, priority: InProgress, weight: 1,
        audit: drafts::hold(state, c.organization?, c.id, A::HoldReleased),
    }
    /// Makes an order from holds.
    19 PlaceOrder(Box<PlaceOrder>) -> Arc<Order> {
        rule: orders::placing::place(state, cx, actor, c)?,
        since: c.pay.since(), priority: InProgress, weight: 4,
        audit: drafts::sale(state, c),
    }
    /// Takes a picture in, whose files a majority of the nodes has.
    20 AddImage(AddImage) -> Arc<Image> {
        rule: images::add(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::ImageAdded, c.id),
    }
    /// Makes vouchers that differ in their codes only, all or none.
    21 CreateVouchers(Box<CreateVouchers>) -> NewVouchers {
        rule: vouchers::create(state, cx, c)?,
        since: FIRST, priority: New, weight: ALONE,
        audit: entry(c.organization, A::VouchersCreated, c.first).named(&c.details.note).counting(c.codes.len()),
    }
    /// Changes a voucher.
    22 UpdateVoucher(Box<UpdateVoucher>) -> Arc<Voucher> {
        rule: vouchers::update(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::VoucherChanged, c.id).named(&c.details.note),
    }
    /// Ends a voucher.
    23 DeleteVoucher(DeleteVoucher) -> () {
        rule: vouchers::delete(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: drafts::voucher_deleted(state, c),
    }
    /// Makes several showtimes, all or none.
    24 CreateShowtimes(Box<CreateShowtimes>) -> Box<[ShowtimeId]> {
        rule: catalogue::series::create(state, cx, c)?,
        since: FIRST, priority: New, weight: ALONE,
        audit: entry(c.organization, A::ShowtimesCreated, c.event).named(state.title(c.event)).counting(c.times.len()),
    }
    /// Gives an order up.
    25 CancelOrder(CancelOrder) -> Arc<Order> {
        rule: payments::reports::cancel(state, cx, actor, c)?,
        since: FIRST, priority: InProgress, weight: 1,
        audit: entry(c.organization?, A::OrderCancelled, c.order),
    }
    /// Gives tickets of an order back.
    26 RefundOrder(Box<RefundOrder>) -> Arc<Order> {
        rule: refunds::refund(state, cx, actor, c)?,
        since: FIRST, priority: InProgress, weight: if c.gift.is_some() { 4 } else { 1 },
        audit: drafts::refund(c),
    }
    /// Tells what the provider says of a payment.
    27 ReportPayment(Box<ReportPayment>) -> Arc<Order> {
        rule: payments::reports::report(state, cx, actor, c)?,
        since: FIRST, priority: InProgress, weight: 1,
        audit: None,
    }
    /// Tells what the provider says of a refund.
    28 ReportRefund(Box<ReportRefund>) -> Arc<Order> {
        rule: refunds::reports::report(state, cx, actor, c)?,
        since: FIRST, priority: InProgress, weight: 1,
        audit: None,
    }
    /// Tells why a task is not done yet.
    29 ReportTrouble(ReportTrouble) -> () {
        rule: tasks::report_trouble(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: None,
    }
    /// Has a task tried again at once.
    30 RetryTask(RetryTask) -> Arc<Task> {
        rule: tasks::retry(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::TaskRetried, c.id),
    }
    /// Ends a task that is in trouble, by what staff found out.
    31 ResolveTask(ResolveTask) -> Arc<Task> {
        rule: tasks::resolve(state, cx, actor, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::TaskResolved, c.id).named(&c.note),
    }
    /// Gives all tickets of a cancelled showtime back, bit by bit.
    32 RefundShowtime(RefundShowtime) -> Arc<Showtime> {
        rule: refunds::showtime::begin(state, cx, actor, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::ShowtimeRefunded, c.showtime).named(state.title_of(c.showtime)),
    }
    /// Scans a ticket at a door.
    33 ScanTicket(ScanTicket) -> Box<Scanned> {
        rule: admission::scan(state, cx, actor, c)?,
        since: FIRST, priority: InProgress, weight: 1,
        audit: None,
    }
    /// Passes a ticket on to somebody else.
    34 TransferTicket(Box<TransferTicket>) -> Arc<Order> {
        rule: admission::transfer(state, cx, actor, c)?,
        since: FIRST, priority: InProgress, weight: 1,
        audit: entry(c.organization?, A::TicketTransferred, c.ticket),
    }
    /// Has new ticket codes signed with another key.
    35 RotateTicketKey(RotateTicketKey) -> OrganizationId {
        rule: organizations::rotate_ticket_key(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::TicketKeyChanged, c.organization),
    }
    /// Changes who buys, or what staff note of an order.
    36 UpdateOrder(Box<UpdateOrder>) -> Arc<Order> {
        rule: orders::desk::update(state, cx, actor, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization?, A::OrderChanged, c.order),
    }
    /// Sends a link to an account to whoever has an address.
    37 AskLink(AskLink) -> LinkId {
        rule: accounts::links::ask(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: None,
    }
    /// Sends somebody a link that makes a member.
    38 Invite(Invite) -> LinkId {
        rule: accounts::links::invite(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::MemberInvited, c.id).named(drafts::role_name(Some(c.role))),
    }
    /// Takes an invitation back.
    39 RevokeInvitation(RevokeInvitation) -> () {
        rule: accounts::links::revoke(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::InvitationRevoked, c.id),
    }
    /// Does what a link is for.
    40 FollowLink(Box<FollowLink>) -> LinkOutcome {
        rule: accounts::links::follow(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: drafts::followed(state, c),
    }
    /// Signs a user in.
    41 BeginSession(BeginSession) -> SessionId {
        rule: accounts::sessions::begin(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: account_entry(state, c.user, A::SignedIn).by(c.user),
    }
    /// Signs a user out.
    42 EndSessions(EndSessions) -> () {
        rule: accounts::sessions::end(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: account_entry(state, c.user, A::SignedOut),
    }
    /// Sets a user's password.
    43 SetPassword(SetPassword) -> UserId {
        rule: accounts::users::set_password(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: (!c.renewed).then(|| account_entry(state, c.user, A::PasswordSet)),
    }
    /// Changes what a user is called.
    44 UpdateUser(UpdateUser) -> UserId {
        rule: accounts::users::update(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: account_entry(state, c.user, A::AccountChanged),
    }
    /// Removes a user.
    45 DeleteUser(DeleteUser) -> Option<UserId> {
        rule: accounts::users::delete(state, cx, actor, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: account_entry(state, c.user, A::AccountDeleted),
    }
    /// Changes what a user is in an organization.
    46 SetRole(SetRole) -> UserId {
        rule: accounts::members::set_role(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: drafts::role_set(c),
    }
    /// Makes a user one who runs the cluster, or no longer.
    47 SetOperator(SetOperator) -> UserId {
        rule: accounts::members::set_operator(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: drafts::operator_set(c),
    }
    /// Publishes a key that tokens will be signed with.
    48 AddSigningKey(Box<AddSigningKey>) -> SigningKeyId {
        rule: issuer::signing::add(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(AuditLog::Cluster, A::SigningKeyAdded, c.id),
    }
    /// Registers a program.
    49 CreateClient(Box<CreateClient>) -> Arc<Client> {
        rule: issuer::clients::create(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::ClientCreated, c.id).named(&c.details.name),
    }
    /// Changes what is known of a program.
    50 UpdateClient(Box<UpdateClient>) -> Arc<Client> {
        rule: issuer::clients::update(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::ClientChanged, c.id).named(&c.details.name),
    }
    /// Removes a program, with all that users let it do.
    51 DeleteClient(DeleteClient) -> () {
        rule: issuer::clients::delete(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::ClientDeleted, c.id).named(state.program(c.id)),
    }
    /// Lets a program act for a user: gives it a code.
    52 Authorize(Box<Authorize>) -> GrantStatus {
        rule: issuer::grants::authorize(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: drafts::program_allowed(state, c),
    }
    /// Makes a code into tokens.
    53 RedeemCode(RedeemCode) -> GrantStatus {
        rule: issuer::grants::redeem(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: drafts::reused(state, c.client, c.id),
    }
    /// Makes a refresh token into the next.
    54 RefreshGrant(RefreshGrant) -> GrantStatus {
        rule: issuer::grants::refresh(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: drafts::reused(state, c.client, c.id),
    }
    /// Ends what a user let a program do.
    55 EndGrant(EndGrant) -> () {
        rule: issuer::grants::end(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: drafts::program_ended(state, c),
    }
    /// Changes what an organization is called and how it looks.
    56 UpdateOrganization(Box<UpdateOrganization>) -> OrganizationId {
        rule: organizations::update(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.id, A::OrganizationChanged, c.id).named(&c.name),
    }
    /// Moves tickets to other places of their showtime, all or none.
    57 Reseat(Box<Reseat>) -> () {
        rule: orders::reseating::reseat(state, cx, actor, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::TicketsMoved, c.showtime)
            .named(state.title_of(c.showtime))
            .counting(c.moves.len()),
    }
    /// Tells what came of sending a letter.
    58 ReportLetter(ReportLetter) -> () {
        rule: letters::report(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: None,
    }
    /// Has a letter sent that was not.
    59 RetryLetter(RetryLetter) -> () {
        rule: letters::retry(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: drafts::letter_retried(state, c),
    }
    /// Has the tickets of an order sent to its buyer anew.
    60 SendTickets(SendTickets) -> Arc<Order> {
        rule: letters::orders::send(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::TicketsSent, c.order),
    }
    /// Sends whoever reads an address the way to what was bought with it.
    61 FindOrders(FindOrders) -> () {
        rule: letters::orders::ask(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: None,
    }
    /// Counts a try to prove a user's second factor.
    62 TrySecondFactor(UserId) -> () {
        rule: accounts::factor::count_try(state, cx, *c)?,
        since: FIRST, priority: New, weight: 1,
        audit: None,
    }
    /// Sets a second factor up.
    63 SetSecondFactor(SetSecondFactor) -> UserId {
        rule: accounts::factor::set(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: account_entry(state, c.user, A::SecondFactorSet),
    }
    /// Turns a second factor off.
    64 RemoveSecondFactor(RemoveSecondFactor) -> UserId {
        rule: accounts::factor::remove(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: drafts::second_factor_removed(state, c),
    }
    /// Makes a member owner in place of another.
    65 TransferOwnership(TransferOwnership) -> UserId {
        rule: accounts::members::transfer(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::OwnershipTransferred, c.to),
    }
    /// Tells that API keys were used.
    66 MarkKeysUsed(Vec<KeyId>) -> () {
        rule: keys::mark_used(state, cx, c),
        since: FIRST, priority: New, weight: 1,
        audit: None,
    }
    /// Tells what was done outside the rules, for the audit log.
    67 ReportAction(ReportAction) -> () {
        rule: audit::report(c)?,
        since: FIRST, priority: New, weight: 1,
        audit: drafts::reported(state, c),
    }
    /// Forgets what was done before a time, in ms.
    68 ForgetDeeds(u64) -> () {
        rule: audit::forget(state, cx, *c),
        since: FIRST, priority: New, weight: 1,
        audit: None,
    }
    /// Adds a passkey.
    69 AddPasskey(Box<AddPasskey>) -> UserId {
        rule: accounts::passkeys::add(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: account_entry(state, c.user, A::PasskeyAdded),
    }
    /// Removes a passkey.
    70 RemovePasskey(RemovePasskey) -> UserId {
        rule: accounts::passkeys::remove(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: account_entry(state, c.user, A::PasskeyRemoved),
    }
    /// Puts somebody on a waitlist.
    71 JoinWaitlist(Box<JoinWaitlist>) -> Arc<Entry> {
        rule: waitlist::joining::join(state, cx, c)?,
        since: WAITLISTS, priority: New, weight: 4,
        audit: None,
    }
    /// Takes note that the address of an entry is its owner's.
    72 ConfirmEntry(EntryId) -> Arc<Entry> {
        rule: waitlist::joining::confirm(state, cx, *c)?,
        since: WAITLISTS, priority: New, weight: 4,
        audit: None,
    }
    /// Changes what somebody waits for.
    73 ChangeEntry(Box<ChangeEntry>) -> Arc<Entry> {
        rule: waitlist::joining::wish(state, cx, c)?,
        since: WAITLISTS, priority: New, weight: 16,
        audit: None,
    }
    /// Takes somebody off a waitlist.
    74 LeaveWaitlist(LeaveWaitlist) -> Arc<Entry> {
        rule: waitlist::joining::leave(state, cx, c)?,
        since: WAITLISTS, priority: InProgress, weight: 1,
        audit: entry(c.organization?, A::EntryRemoved, c.id),
    }
    /// Changes how a waitlist works.
    75 SetWaitlist(SetWaitlist) -> Arc<Waitlist> {
        rule: waitlist::joining::set(state, cx, c)?,
        since: WAITLISTS, priority: New, weight: 16,
        audit: entry(c.organization, A::WaitlistChanged, c.showtime).named(state.title_of(c.showtime)),
    }
    /// Offers somebody seats before it is their turn.
    76 OfferSeats(OfferSeats) -> Arc<Entry> {
        rule: waitlist::sharing::offer(state, cx, c)?,
        since: WAITLISTS, priority: New, weight: 16,
        audit: entry(c.organization, A::SeatsOffered, c.entry),
    }
    /// Transfers a ticket to somebody else, by whoever it was transferred to.
    77 TransferHeldTicket(Box<TransferHeldTicket>) -> Arc<Order> {
        rule: admission::transfer_held(state, cx, actor, c)?,
        since: HOLDER_TRANSFERS, priority: InProgress, weight: 1,
        audit: None,
    }
    /// Keeps a draft of an organization's own words for an e-mail.
    78 SaveTemplate(Box<SaveTemplate>) -> () {
        rule: letters::templates::save(state, cx, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: None,
    }
    /// Has such a draft sent from now on.
    79 UseTemplate(UseTemplate) -> () {
        rule: letters::templates::put_into_use(state, cx, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: entry(c.id.organization, A::TemplateUsed, c.id),
    }
    /// Goes back to the product's own words.
    80 ResetTemplate(TemplateId) -> () {
        rule: letters::templates::reset(state, cx, *c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: entry(c.organization, A::TemplateReset, c),
    }
    /// Tells that such words could not be sent.
    81 ReportTemplate(ReportTemplate) -> () {
        rule: letters::templates::report(state, cx, c),
        since: MESSAGES, priority: New, weight: 1,
        audit: None,
    }
    /// Sends such words to whoever writes them.
    82 TryTemplate(TryTemplate) -> () {
        rule: letters::templates::send_trial(state, cx, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: None,
    }
    /// Has somebody told when tickets go on sale.
    83 AskAlert(Box<AskAlert>) -> () {
        rule: alerts::ask(state, cx, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: None,
    }
    /// Unsubscribes somebody, or subscribes them again.
    84 Subscribe(Subscribe) -> () {
        rule: letters::consent::subscribe(state, cx, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: None,
    }
    /// Changes when no e-mails go out that can wait.
    85 SetQuietHours(SetQuietHours) -> () {
        rule: letters::quiet::set(state, cx, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: entry(c.organization, A::QuietHoursChanged, c.organization),
    }
    /// Gives somebody as long for an offer whose e-mail goes out later.
    86 DelayOffer(DelayOffer) -> () {
        rule: waitlist::delaying::delay(state, cx, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: None,
    }
    /// Changes how somebody is reached besides by e-mail.
    87 ChangeContact(Box<ChangeContact>) -> () {
        rule: contacts::changing::change(state, cx, c)?,
        since: MESSAGES, priority: InProgress, weight: 1,
        audit: drafts::contact_changed(c),
    }
    /// Says how pages show a picture.
    88 SetImageLook(SetImageLook) -> () {
        rule: images::looks::set(state, cx, actor, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: None,
    }
    /// Invites everybody on a waitlist to an extra date, bit by bit.
    89 InviteWaiting(InviteWaiting) -> () {
        rule: waitlist::inviting::invite(state, cx, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: entry(c.organization, A::WaitlistInvited, c.from).named(state.title_of(c.from)),
    }
    /// Says what visitors should know of a venue.
    90 SetVenueNotes(Box<SetVenueNotes>) -> () {
        rule: catalogue::notes::set(state, cx, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: entry(c.organization, A::VenueChanged, c.venue).named(state.venue_name(c.venue)),
    }
    /// Writes to people with tickets for a showtime.
    91 SendMessage(Box<SendMessage>) -> RoundId {
        rule: rounds::staff::send(state, cx, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: entry(c.organization, A::MessageSent, c.showtime)
            .named(state.title_of(c.showtime))
            .counting(c.message.people as usize),
    }
    /// Sends no more of a message.
    92 StopMessage(StopMessage) -> RoundId {
        rule: rounds::staff::stop(state, cx, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: drafts::message_stopped(state, c),
    }
    /// Changes what an organization says by itself.
    93 SetMessages(SetMessages) -> () {
        rule: rounds::staff::set(state, cx, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: entry(c.organization, A::MessagesChanged, c.organization),
    }
    /// Shows what one sees from the sections of a venue.
    94 SetVenueViews(Box<SetVenueViews>) -> () {
        rule: catalogue::views::set(state, cx, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: entry(c.organization, A::VenueChanged, c.venue).named(state.venue_name(c.venue)),
    }
    /// Erases what an organization knows of somebody, bit by bit.
    95 EraseBuyer(EraseBuyer) -> Erased {
        rule: privacy::erase(state, cx, actor, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: (c.after == OrderId(0)).then(|| entry(c.organization, A::BuyerErased, c.organization)),
    }
    /// Says how long an organization keeps personal data of buyers.
    96 SetRetention(SetRetention) -> () {
        rule: privacy::set(state, cx, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: entry(c.organization, A::RetentionChanged, c.organization),
    }
    /// Takes orders in that were sold in another ticket system, all or none.
    97 ImportOrders(Box<ImportOrders>) -> ImportTotals {
        rule: moving::import(state, cx, actor, c)?,
        since: MESSAGES, priority: New, weight: ALONE,
        audit: drafts::orders_imported(c),
    }
    /// Sends buyers of such orders their new tickets, bit by bit.
    98 SendImported(SendImported) -> SendProgress {
        rule: moving::send(state, cx, c)?,
        since: MESSAGES, priority: New, weight: 64,
        audit: (!c.goes_on).then(|| entry(c.organization, A::ImportedTicketsSent, c.organization)),
    }
    /// Removes a showtime that nobody has anything to do with.
    99 DeleteShowtime(DeleteShowtime) -> () {
        rule: catalogue::deleting::delete_showtime(state, cx, c)?,
        since: MESSAGES, priority: New, weight: ALONE,
        audit: entry(c.organization, A::ShowtimeDeleted, c.id).named(state.title_of(c.id)),
    }
    /// Removes a seating plan that nothing is on.
    100 DeletePlan(DeletePlan) -> () {
        rule: catalogue::deleting::delete_plan(state, cx, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: entry(c.organization, A::PlanDeleted, c.id).named(state.plan(c.id).map_or("", |plan| &plan.name)),
    }
    /// Fills an organization with an example, all or nothing.
    101 MakeExample(Box<MakeExample>) -> () {
        rule: example::make(state, cx, actor, c)?,
        since: MESSAGES, priority: New, weight: ALONE,
        audit: entry(c.organization, A::ExampleMade, c.venue.id).named(&c.venue.details.name).counting(c.events.len()),
    }
    /// Removes the example with whatever was done with it, bit by bit.
    102 RemoveExample(RemoveExample) -> () {
        rule: example::removing::begin(state, cx, actor, c)?,
        since: MESSAGES, priority: New, weight: ALONE,
        audit: drafts::example_removed(state, c),
    }
    /// Replaces what the doors of a showtime need to know.
    103 SetBriefing(SetBriefing) -> () {
        rule: catalogue::briefings::set(state, cx, c)?,
        since: BRIEFINGS, priority: New, weight: 1,
        audit: entry(c.organization, A::ShowtimeChanged, c.showtime).named(state.title_of(c.showtime)),
    }
    /// Keeps a hold under a name, or changes its reservation.
    107 Reserve(Box<Reserve>) -> Reserved {
        rule: reservations::reserve(state, cx, actor, c)?,
        since: BOOKS, priority: InProgress, weight: 4,
        audit: drafts::hold(state, c.organization, c.hold, A::SeatsReserved),
    }
    /// Hands the money of a refund over at the desk.
    108 PayOut(Box<PayOut>) -> Arc<Order> {
        rule: books::settling::pay_out(state, cx, actor, c)?,
        since: BOOKS, priority: InProgress, weight: 4,
        audit: entry(c.organization, A::RefundPaidOut, c.order),
    }
    /// Takes money for an order on invoice.
    109 PayInvoice(Box<PayInvoice>) -> Arc<Order> {
        rule: books::settling::pay_invoice(state, cx, actor, c)?,
        since: BOOKS, priority: InProgress, weight: 4,
        audit: entry(c.organization, A::InvoicePaid, c.order),
    }
    /// Gives tickets new codes; the old ones no longer work.
    110 ReissueTickets(ReissueTickets) -> Arc<Order> {
        rule: orders::reissuing::reissue(state, cx, actor, c)?,
        since: BOOKS, priority: InProgress, weight: 4,
        audit: entry(c.organization, A::TicketsReissued, c.order).counting(c.tickets.len()),
    }
    /// Opens the caller's till.
    111 OpenTill(Box<OpenTill>) -> Arc<Till> {
        rule: books::tills::open(state, cx, actor, c)?,
        since: BOOKS, priority: New, weight: 1,
        audit: entry(c.organization, A::TillOpened, c.id).named(&c.desk),
    }
    /// Puts cash into a till, or takes it out.
    112 MoveCash(MoveCash) -> Arc<Till> {
        rule: books::tills::move_cash(state, cx, actor, c)?,
        since: BOOKS, priority: New, weight: 1,
        audit: entry(c.organization, A::CashMoved, c.till).named(&c.reason),
    }
    /// Closes a till for good.
    113 CloseTill(Box<CloseTill>) -> Arc<Till> {
        rule: books::tills::close(state, cx, actor, c)?,
        since: BOOKS, priority: New, weight: 1,
        audit: entry(c.organization, A::TillClosed, c.till).named(&state.till(c.till)?.desk),
    }
    /// Sells a gift voucher.
    114 SellGift(Box<SellGift>) -> Arc<Gift> {
        rule: books::gifts::sell(state, cx, actor, c)?,
        since: BOOKS, priority: New, weight: 1,
        audit: entry(c.organization, A::GiftSold, c.gift.id),
    }
    /// Changes what an organization puts on its invoices.
    115 SetInvoicing(Box<SetInvoicing>) -> () {
        rule: books::invoices::set(state, cx, c)?,
        since: BOOKS, priority: New, weight: 1,
        audit: entry(c.organization, A::InvoicingChanged, c.organization),
    }
    /// Issues an invoice for an order, or corrects it.
    116 IssueInvoice(Box<IssueInvoice>) -> Arc<Invoice> {
        rule: books::invoices::issue(state, cx, c)?,
        since: BOOKS, priority: New, weight: 16,
        audit: entry(c.organization, A::InvoiceIssued, c.order),
    }
    /// Changes who is sent an organization's report.
    117 SetReportSchedule(Box<SetReportSchedule>) -> () {
        rule: books::schedule::set(state, cx, c)?,
        since: BOOKS, priority: New, weight: 1,
        audit: entry(c.organization, A::ReportScheduleChanged, c.organization),
    }
    /// Changes where an organization takes bank transfers, and on which terms.
    118 SetBankAccount(Box<SetBankAccount>) -> () {
        rule: bank::set(state, cx, c)?,
        since: REMOTE_PAYMENTS, priority: New, weight: 1,
        audit: entry(c.organization, A::BankAccountChanged, c.organization).named(&c.account.iban),
    }
    /// Takes in credits of a bank statement, and pays the orders that they name.
    119 ImportCredits(ImportCredits) -> Tally {
        rule: bank::credits::import(state, cx, actor, c)?,
        since: REMOTE_PAYMENTS, priority: New, weight: ALONE,
        audit: entry(c.organization, A::StatementImported, c.organization).counting(c.credits.len()),
    }
    /// Takes in a transfer that staff have seen in the account.
    120 RecordCredit(Box<RecordCredit>) -> Arc<Credit> {
        rule: bank::credits::record(state, cx, actor, c)?,
        since: REMOTE_PAYMENTS, priority: InProgress, weight: 4,
        audit: entry(c.organization, A::CreditDecided, c.id),
    }
    /// Says what a credit is for, or that it was sent back.
    121 DecideCredit(Box<DecideCredit>) -> Arc<Credit> {
        rule: bank::credits::decide(state, cx, actor, c)?,
        since: REMOTE_PAYMENTS, priority: InProgress, weight: 4,
        audit: entry(c.organization, A::CreditDecided, c.credit),
    }
    /// Changes which gift vouchers an organization sells online.
    122 SetGiftShop(Box<SetGiftShop>) -> () {
        rule: books::shop::set(state, cx, c)?,
        since: REMOTE_PAYMENTS, priority: New, weight: 1,
        audit: entry(c.organization, A::GiftShopChanged, c.organization),
    }
    /// Places an order for a gift voucher.
    123 OrderGift(Box<OrderGift>) -> Arc<Order> {
        rule: books::shop::order(state, cx, actor, c)?,
        since: REMOTE_PAYMENTS, priority: New, weight: 1,
        audit: None,
    }
    /// Changes an organization's own Stripe accounts.
    125 ChangeMerchant(Box<ChangeMerchant>) -> () {
        rule: merchants::change(state, cx, c)?,
        since: MERCHANTS, priority: New, weight: 1,
        audit: drafts::merchant(c),
    }
    /// Records what the provider says about a dispute.
    126 ReportDispute(Box<ReportDispute>) -> () {
        rule: merchants::disputes::report(state, cx, c)?,
        since: MERCHANTS, priority: InProgress, weight: 1,
        audit: None,
    }
    /// Sets up or steers the queue of a showtime.
    127 SetQueue(Box<SetQueue>) -> () {
        rule: queues::set(state, cx, c)?,
        since: QUEUES, priority: New, weight: 1,
        audit: entry(c.organization, A::QueueChanged, c.showtime).named(state.title_of(c.showtime)),
    }
    /// Gives people numbers in a queue.
    128 JoinQueue(JoinQueue) -> Box<[Joined]> {
        rule: queues::join(state, cx, c)?,
        since: QUEUES, priority: New, weight: (4 + c.people.len() / 4).min(ALONE.into()) as u16,
        audit: None,
    }
    /// Makes the draw of a queue when it is due, and admits as many as can be.
    129 MoveQueue(MoveQueue) -> () {
        rule: queues::move_on(state, cx, c)?,
        since: QUEUES, priority: New, weight: 16,
        audit: None,
    }
    /// Sends somebody a link to join a queue with.
    131 AskQueueLink(Box<AskQueueLink>) -> () {
        rule: queues::ask_link(state, cx, c)?,
        since: QUEUES, priority: New, weight: 1,
        audit: None,
    }
    /// Creates, changes, tests or deletes a webhook.
    132 ChangeWebhook(Box<ChangeWebhook>) -> Option<Arc<Webhook>> {
        rule: webhooks::change(state, cx, c)?,
        since: CHANGE_FEED, priority: New, weight: if c.change == WebhookChange::Resend(None) { ALONE } else { 1 },
        audit: drafts::webhook(state, c),
    }
    /// Records what came of a request to a webhook.
    133 ReportDelivery(ReportDelivery) -> () {
        rule: webhooks::deliveries::report(state, cx, c),
        since: CHANGE_FEED, priority: New, weight: 1,
        audit: None,
    }
    /// Lists the websites that may embed an organization's widget.
    134 SetSites(SetSites) -> () {
        rule: sites::set(state, cx, c)?,
        since: CHANGE_FEED, priority: New, weight: 1,
        audit: entry(c.organization, A::SitesChanged, c.organization).counting(c.origins.len()),
    }
    /// Saves or removes an organization's credentials for Apple Wallet or Google Wallet.
    135 ChangeWallet(Box<ChangeWallet>) -> () {
        rule: wallets::change(state, cx, c)?,
        since: CHANGE_FEED, priority: New, weight: 1,
        audit: drafts::wallet(c),
    }
    /// Adds or removes a pass, or records what came of updating it.
    136 ChangePass(Box<ChangePass>) -> () {
        rule: wallets::change_pass(state, cx, c)?,
        since: CHANGE_FEED, priority: New, weight: 1,
        audit: None,
    }
}
