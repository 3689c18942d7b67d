//! The command table: one row for each command, with everything that the cluster needs to know about it.
//!
//! - number: the command's tag in the log. Never changed or reused; the gaps belong to `legacy::commands`.
//! - payload: the struct with the command's name, or a `Box` of it.
//! - reply: the type that `rule` returns, and therefore that an HTTP handler receives.
//! - `rule`: the expression that applies the command.
//! - `since`: the rules version that introduced the command. Older binaries cannot decode the command, so it is
//!   rejected until all nodes support that version.
//! - `priority`: which commands a busy cluster accepts first.
//! - `weight`: the command's share of a log entry, out of [`ENTRY_WEIGHT_MAX`].
//! - `audit`: the audit entry to write if the command succeeds.
//! - `lost`: what happens if a restore loses the command. See [`Loss`].
//!
//! Not audited: actions of buyers or of the cluster itself, and actions that have their own history, such as scans.

use std::sync::Arc;

use super::Priority::{InProgress, New, Tick};
use super::define::commands;
#[cfg_attr(not(test), expect(clippy::wildcard_imports, reason = "the table names every payload"))]
use super::{ENTRY_WEIGHT_MAX as ALONE, *};
use crate::catalogue::blocks::{self, Block};
use crate::catalogue::images::{self, Image};
use crate::catalogue::plans::Plan;
use crate::catalogue::{self, Event, Showtime, Venue, example};
use crate::command::reply::{
    Erased, GrantStatus, ImportTotals, LinkOutcome, NewVouchers, Reserved, SendProgress, Ticked,
};
use crate::customers;
use crate::customers::importing::RowOutcome;
use crate::finance::bank_transfers::credits::{Credit, CreditImportTotals};
use crate::finance::books::invoices::Invoice;
use crate::finance::books::tills::Till;
use crate::finance::donations::{self, Fund};
use crate::finance::gift_vouchers::importing::GiftOutcome;
use crate::finance::gift_vouchers::{self, Gift, gift_changes, shop, withdrawal};
use crate::finance::tasks::{self, Task};
use crate::finance::terminations;
use crate::finance::{bank_transfers, books, lost_sales, merchants, payments, refunds};
use crate::identity::audit::drafts::{self, account_entry, entry};
use crate::identity::audit::{self, Action as A, AuditLog};
use crate::identity::openid::{self, Client};
use crate::identity::{accounts, api_keys, given_access, organizations, privacy};
use crate::ids::{
    CustomerId, EntryId, KeyId, LinkId, MailingId, MembershipId, OrderId, OrganizationId, PlanId, SessionId,
    ShowtimeId, SigningKeyId, UserId,
};
use crate::integrations::webhooks::{self, Webhook};
use crate::messages::templates::TemplateId;
use crate::messages::{self, contacts, mailings, sale_alerts};
use crate::operations::backups::lost_changes::Loss::{self, Harmless, Listed, Offered, Repeated, Sale};
use crate::operations::backups::lost_changes::{self, LossTopic as T};
use crate::operations::{backups, certificates};
use crate::rules_version::{
    ARCHIVE, ARCHIVE_GAPS, ATTENDEES, AUDITED_EXPORTS, BACKUPS, BALANCES, BOOKS, BRIEFINGS, BULK_BLOCKS, CERTIFICATES,
    CHANGE_FEED, CORRECTIONS, CUSTOMERS, DATE_MISMATCH, EXCHANGES, FIRST_RULES_VERSION as FIRST, FRONT_OF_HOUSE,
    HOLD_CHANGES, HOLDER_TRANSFERS, LETTERS, LOST_CHANGES, LOST_SALES, MAIL_SERVER, MAKERS, MEMBERSHIPS, MERCHANTS,
    MESSAGES, NAMED_CREDIT, NAMED_LOSSES, ONE_LINK, ORDER_LINES, PACKAGES, PERIODS, PRICE_DEFAULTS, PROMOTER_LINKS,
    QUEUES, RECONCILIATION, REMOTE_PAYMENTS, REPLACED_ORDERS, SENDING_PAUSES, SET_TIME, SHOWTIME_CHANGES, TERMINATIONS,
    UPDATED_BOOKINGS, WAITLISTS, WHOLE_IMPORTS, WITHDRAWALS,
};
use crate::selling::door::{self, Scanned};
use crate::selling::extras::{self, Extra};
use crate::selling::holds::{self, Hold};
use crate::selling::memberships::{self, schemes::Scheme};
use crate::selling::orders::{self, Order};
use crate::selling::packages::renewal::Answer;
use crate::selling::packages::{self, Package};
use crate::selling::promo_codes::{self, Voucher};
use crate::selling::queues::{self, JoinOutcome};
use crate::selling::waitlist::{self, Entry, Waitlist};
use crate::selling::{imports, reservations, wallets, widget};
use crate::time::tick;

commands! {
    |state, cx, actor, c|

    /// Advances the cluster time and runs the work that is due, such as expiring holds in idle showtimes.
    0 Tick -> Ticked {
        rule: tick::run(state, cx),
        since: FIRST, priority: Tick, weight: ALONE,
        audit: None,
        lost: Harmless,
    }
    /// Raises the rules version, once every node supports it.
    1 RaiseRulesVersion(u32) -> () {
        rule: state.raise_rules_version(cx, *c)?,
        since: FIRST, priority: New, weight: 1,
        audit: None,
        lost: Harmless,
    }
    2 CreateOrganization(CreateOrganization) -> OrganizationId {
        rule: organizations::create(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(AuditLog::Cluster, A::OrganizationCreated, c.id).named(&c.name),
        lost: Listed(T::Settings),
    }
    3 CreateApiKey(CreateApiKey) -> KeyId {
        rule: api_keys::create(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::KeyCreated, c.id).named(&c.name),
        lost: Listed(T::Accounts),
    }
    4 RevokeApiKey(RevokeApiKey) -> KeyId {
        rule: api_keys::revoke(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::KeyRevoked, c.id).named(state.api_key(c.id).map_or("", |key| &key.name)),
        lost: Repeated(T::Access),
    }
    5 CreateVenue(CreateVenue) -> Arc<Venue> {
        rule: catalogue::venues::create(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::VenueCreated, c.id).named(&c.details.name),
        lost: Listed(T::Programme),
    }
    /// Replaces a venue's details.
    6 UpdateVenue(UpdateVenue) -> Arc<Venue> {
        rule: catalogue::venues::update(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::VenueChanged, c.id).named(&c.details.name),
        lost: Listed(T::Programme),
    }
    /// Deletes a venue that has no plans.
    7 DeleteVenue(DeleteVenue) -> () {
        rule: catalogue::venues::delete(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::VenueDeleted, c.id).named(state.venue_name(c.id)),
        lost: Listed(T::Programme),
    }
    8 ImportPlan(Arc<Plan>) -> PlanId {
        rule: catalogue::venues::import_plan(state, cx, c)?,
        since: FIRST, priority: New, weight: ALONE,
        audit: entry(c.organization, A::PlanImported, c.id).named(&c.name),
        lost: Listed(T::Programme),
    }
    9 CreateEvent(CreateEvent) -> Arc<Event> {
        rule: catalogue::events::create(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::EventCreated, c.id).named(&c.details.title),
        lost: Listed(T::Programme),
    }
    /// Replaces an event's details.
    10 UpdateEvent(UpdateEvent) -> Arc<Event> {
        rule: catalogue::events::update(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::EventChanged, c.id).named(&c.details.title),
        lost: Listed(T::Programme),
    }
    /// Deletes an event that has no showtimes.
    11 DeleteEvent(DeleteEvent) -> () {
        rule: catalogue::events::delete(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::EventDeleted, c.id).named(state.event_title(c.id)),
        lost: Listed(T::Programme),
    }
    12 CreateShowtime(Box<CreateShowtime>) -> Arc<Showtime> {
        rule: catalogue::showtimes::create(state, cx, c)?,
        since: FIRST, priority: New, weight: ALONE,
        audit: entry(c.organization, A::ShowtimesCreated, c.id).named(state.event_title(c.event)).with_count(1),
        lost: Listed(T::Programme),
    }
    /// Replaces a showtime's details, and migrates its places if the plan changes.
    13 UpdateShowtime(Box<UpdateShowtime>) -> Arc<Showtime> {
        rule: catalogue::showtimes::update(state, cx, c)?,
        since: FIRST, priority: New, weight: ALONE,
        audit: drafts::showtime(state, c.organization, c.id, c.details.state),
        lost: Listed(T::Performances),
    }
    /// Takes places off sale.
    14 BlockPlaces(BlockPlaces) -> Arc<Block> {
        rule: blocks::block(state, cx, c)?,
        since: FIRST, priority: New, weight: 64,
        audit: drafts::places_blocked(state, c),
        lost: Listed(T::Blocks),
    }
    /// Removes a block and puts its places back on sale.
    15 UnblockPlaces(UnblockPlaces) -> Arc<Block> {
        rule: blocks::unblock(state, cx, c)?,
        since: FIRST, priority: InProgress, weight: 64,
        audit: drafts::places_unblocked(state, c),
        lost: Listed(T::Blocks),
    }
    /// Holds places for a buyer until a deadline.
    16 PlaceHold(PlaceHold) -> Arc<Hold> {
        rule: holds::place(state, cx, actor, c)?,
        since: FIRST, priority: c.priority(), weight: c.weight(),
        audit: drafts::hold_overridden(c),
        lost: Harmless,
    }
    17 ExtendHold(ExtendHold) -> Arc<Hold> {
        rule: holds::extend(state, cx, c)?,
        since: FIRST, priority: InProgress, weight: 1,
        audit: drafts::hold(state, c.organization?, c.id, A::HoldExtended),
        lost: Harmless,
    }
    /// Ends a hold and frees its places.
    18 ReleaseHold(ReleaseHold) -> Arc<Hold> {
        rule: holds::release(state, cx, c)?,
        since: FIRST, priority: InProgress, weight: 1,
        audit: drafts::hold(state, c.organization?, c.id, A::HoldReleased),
        lost: if state.reservation(c.id).is_some() { Repeated(T::Reservations) } else { Harmless },
    }
    /// Turns holds into an order.
    19 PlaceOrder(Box<PlaceOrder>) -> Arc<Order> {
        rule: books::register::check_order(state, c).and_then(|()| orders::placing::place(state, cx, actor, c))?,
        since: c.pay.since(), priority: InProgress, weight: 4,
        audit: drafts::sale(state, c),
        lost: Sale,
    }
    /// Registers an image whose files are already stored on a majority of the nodes.
    20 AddImage(AddImage) -> Arc<Image> {
        rule: images::add(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::ImageAdded, c.id),
        lost: Listed(T::Programme),
    }
    /// Creates vouchers that differ only in their codes, all or none.
    21 CreateVouchers(Box<CreateVouchers>) -> NewVouchers {
        rule: promo_codes::create(state, cx, c)?,
        since: FIRST, priority: New, weight: ALONE,
        audit: entry(c.organization, A::VouchersCreated, c.first).named(&c.details.note).with_count(c.codes.len()),
        lost: Listed(T::PromoCodes),
    }
    /// Replaces a voucher's details.
    22 UpdateVoucher(Box<UpdateVoucher>) -> Arc<Voucher> {
        rule: promo_codes::update(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::VoucherChanged, c.id).named(&c.details.note),
        lost: Listed(T::PromoCodes),
    }
    23 DeleteVoucher(DeleteVoucher) -> () {
        rule: promo_codes::delete(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: drafts::voucher_deleted(state, c),
        lost: Listed(T::PromoCodes),
    }
    /// Creates a series of showtimes, all or none.
    24 CreateShowtimes(Box<CreateShowtimes>) -> Box<[ShowtimeId]> {
        rule: catalogue::series::create(state, cx, c)?,
        since: FIRST, priority: New, weight: ALONE,
        audit: entry(c.organization, A::ShowtimesCreated, c.event).named(state.event_title(c.event)).with_count(c.times.len()),
        lost: Listed(T::Programme),
    }
    /// Cancels an order, and refunds it if it was paid.
    25 CancelOrder(CancelOrder) -> Arc<Order> {
        rule: payments::reports::cancel(state, cx, actor, c)?,
        since: FIRST, priority: InProgress, weight: 1,
        audit: entry(c.organization?, A::OrderCancelled, c.order),
        lost: Sale,
    }
    26 RefundOrder(Box<RefundOrder>) -> Arc<Order> {
        rule: refunds::refund(state, cx, actor, c)?,
        since: FIRST, priority: InProgress, weight: if c.gift.is_some() { 4 } else { 1 },
        audit: drafts::refund(c),
        lost: Sale,
    }
    /// Records the provider's report about a payment.
    27 ReportPayment(Box<ReportPayment>) -> Arc<Order> {
        rule: payments::reports::report(state, cx, actor, c)?,
        since: FIRST, priority: InProgress, weight: 1,
        audit: None,
        lost: Sale,
    }
    /// Records the provider's report about a refund.
    28 ReportRefund(Box<ReportRefund>) -> Arc<Order> {
        rule: refunds::reports::report(state, cx, actor, c)?,
        since: FIRST, priority: InProgress, weight: 1,
        audit: None,
        lost: Sale,
    }
    /// Records why an attempt at a task failed.
    29 ReportTaskError(ReportTaskError) -> () {
        rule: tasks::report_error(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: None,
        lost: Harmless,
    }
    /// Retries a task immediately.
    30 RetryTask(RetryTask) -> Arc<Task> {
        rule: tasks::retry(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::TaskRetried, c.id),
        lost: Sale,
    }
    /// Closes a failing task by hand, with the outcome that staff have established.
    31 ResolveTask(ResolveTask) -> Arc<Task> {
        rule: tasks::resolve(state, cx, actor, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::TaskResolved, c.id).named(&c.note),
        lost: Sale,
    }
    /// Starts refunding all tickets of a cancelled showtime, in batches.
    32 RefundShowtime(RefundShowtime) -> Arc<Showtime> {
        rule: refunds::showtime::begin(state, cx, actor, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::ShowtimeRefunded, c.showtime).named(state.showtime_title(c.showtime)),
        lost: Listed(T::Performances),
    }
    33 ScanTicket(ScanTicket) -> Box<Scanned> {
        rule: door::scan(state, cx, actor, c)?,
        since: FIRST, priority: InProgress, weight: 1,
        audit: None,
        lost: Listed(T::Scans),
    }
    34 TransferTicket(Box<TransferTicket>) -> Arc<Order> {
        rule: door::transfer(state, cx, actor, c)?,
        since: FIRST, priority: InProgress, weight: 1,
        audit: entry(c.organization?, A::TicketTransferred, c.ticket),
        lost: Repeated(T::TicketCodes),
    }
    /// Switches to a new key for signing ticket codes.
    35 RotateTicketKey(RotateTicketKey) -> OrganizationId {
        rule: organizations::rotate_ticket_key(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::TicketKeyChanged, c.organization),
        lost: Repeated(T::Access),
    }
    /// Changes an order's buyer details, answers or staff note.
    36 UpdateOrder(Box<UpdateOrder>) -> Arc<Order> {
        rule: orders::editing::update(state, cx, actor, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization?, A::OrderChanged, c.order),
        lost: if c.organization.is_some() { Listed(T::OrderDetails) } else { Repeated(T::OrderDetails) },
    }
    /// Sends a link for sign-up, password reset or a change of e-mail address.
    37 AskLink(AskLink) -> LinkId {
        rule: accounts::links::request(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: None,
        lost: Harmless,
    }
    38 Invite(Invite) -> LinkId {
        rule: accounts::links::invite(state, cx, c)?,
        since: c.role.since(), priority: New, weight: 1,
        audit: drafts::invited(c),
        lost: Listed(T::Accounts),
    }
    39 RevokeInvitation(RevokeInvitation) -> () {
        rule: accounts::links::revoke(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::InvitationRevoked, c.id),
        lost: Repeated(T::Access),
    }
    /// Uses up a link and carries out its purpose.
    40 FollowLink(Box<FollowLink>) -> LinkOutcome {
        rule: accounts::links::follow(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: drafts::link_followed(state, c),
        lost: if c.is_invitation(state) { Listed(T::Accounts) }
            else if c.resets(state).is_some() { Repeated(T::Access) }
            else { Offered(T::Accounts) },
    }
    /// Signs a user in.
    41 BeginSession(BeginSession) -> SessionId {
        rule: accounts::sessions::begin(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: account_entry(state, c.user, A::SignedIn).by(c.user),
        lost: Harmless,
    }
    /// Ends one of a user's sessions, or all of them.
    42 EndSessions(EndSessions) -> () {
        rule: accounts::sessions::end(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: account_entry(state, c.user, A::SignedOut),
        lost: Repeated(T::Access),
    }
    43 SetPassword(SetPassword) -> UserId {
        rule: accounts::users::set_password(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: (!c.is_rehash).then(|| account_entry(state, c.user, A::PasswordSet)),
        lost: if c.is_rehash { Harmless } else { Repeated(T::Access) },
    }
    /// Changes a user's display name.
    44 UpdateUser(UpdateUser) -> UserId {
        rule: accounts::users::update(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: account_entry(state, c.user, A::AccountChanged),
        lost: Repeated(T::Accounts),
    }
    /// Deletes a user and erases their personal data.
    45 DeleteUser(DeleteUser) -> Option<UserId> {
        rule: accounts::users::delete(state, cx, actor, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: account_entry(state, c.user, A::AccountDeleted),
        lost: Repeated(T::Erasures),
    }
    /// Changes a member's role, or removes the member.
    46 SetRole(SetRole) -> UserId {
        rule: accounts::staff::set_role(state, cx, c)?,
        since: c.role.map_or(FIRST, accounts::Role::since), priority: New, weight: 1,
        audit: drafts::role_set(c),
        lost: if c.takes_rights(state) { Repeated(T::Access) } else { Listed(T::Accounts) },
    }
    /// Grants or revokes a user's operator rights.
    47 SetOperator(SetOperator) -> UserId {
        rule: accounts::staff::set_operator(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: drafts::operator_set(c),
        lost: if c.is_operator { Listed(T::Accounts) } else { Repeated(T::Access) },
    }
    /// Publishes a key that tokens will be signed with.
    48 AddSigningKey(Box<AddSigningKey>) -> SigningKeyId {
        rule: openid::signing::add(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(AuditLog::Cluster, A::SigningKeyAdded, c.id),
        lost: Harmless,
    }
    49 CreateClient(Box<CreateClient>) -> Arc<Client> {
        rule: openid::clients::create(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::ClientCreated, c.id).named(&c.details.name),
        lost: Listed(T::Accounts),
    }
    /// Replaces a client's details.
    50 UpdateClient(Box<UpdateClient>) -> Arc<Client> {
        rule: openid::clients::update(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::ClientChanged, c.id).named(&c.details.name),
        lost: Listed(T::Accounts),
    }
    /// Deletes a client and all its grants.
    51 DeleteClient(DeleteClient) -> () {
        rule: openid::clients::delete(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::ClientDeleted, c.id).named(state.client_name(c.id)),
        lost: Repeated(T::Access),
    }
    /// Authorizes a client to act for a user, by creating a grant with an authorization code.
    52 Authorize(Box<Authorize>) -> GrantStatus {
        rule: openid::grants::authorize(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: drafts::client_authorized(state, c),
        lost: Harmless,
    }
    /// Exchanges an authorization code for tokens.
    53 RedeemCode(RedeemCode) -> GrantStatus {
        rule: openid::grants::redeem(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: drafts::token_reused(state, c.client, c.id),
        lost: Harmless,
    }
    /// Exchanges a refresh token for the next one.
    54 RefreshGrant(RefreshGrant) -> GrantStatus {
        rule: openid::grants::refresh(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: drafts::token_reused(state, c.client, c.id),
        lost: Harmless,
    }
    55 EndGrant(EndGrant) -> () {
        rule: openid::grants::end(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: drafts::grant_revoked(state, c),
        lost: Repeated(T::Access),
    }
    /// Changes an organization's name and branding.
    56 UpdateOrganization(Box<UpdateOrganization>) -> OrganizationId {
        rule: organizations::update(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.id, A::OrganizationChanged, c.id).named(&c.name),
        lost: Listed(T::Settings),
    }
    /// Moves tickets to other places of their showtime, all or none.
    57 Reseat(Box<Reseat>) -> () {
        rule: orders::reseating::reseat(state, cx, actor, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::TicketsMoved, c.showtime)
            .named(state.showtime_title(c.showtime))
            .with_count(c.moves.len()),
        lost: Listed(T::SeatChanges),
    }
    /// Records the outcome of sending a message.
    58 ReportMessage(ReportMessage) -> () {
        rule: messages::report(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: None,
        lost: Harmless,
    }
    /// Queues a failed message again.
    59 RetryMessage(RetryMessage) -> () {
        rule: messages::retry(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: drafts::message_retried(state, c),
        lost: Harmless,
    }
    /// Sends an order's tickets to its buyer again.
    60 SendTickets(SendTickets) -> Arc<Order> {
        rule: messages::orders::resend_tickets(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::TicketsSent, c.order),
        lost: Harmless,
    }
    /// Sends an e-mail with a link to the orders that were placed with the recipient's address.
    61 FindOrders(FindOrders) -> () {
        rule: messages::orders::send_order_links(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: None,
        lost: Harmless,
    }
    /// Counts an attempt to enter a user's second factor, for rate limiting.
    62 TrySecondFactor(UserId) -> () {
        rule: accounts::second_factor::count_attempt(state, cx, *c)?,
        since: FIRST, priority: New, weight: 1,
        audit: None,
        lost: Harmless,
    }
    63 SetSecondFactor(SetSecondFactor) -> UserId {
        rule: accounts::second_factor::set(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: account_entry(state, c.user, A::SecondFactorSet),
        lost: Repeated(T::Accounts),
    }
    64 RemoveSecondFactor(RemoveSecondFactor) -> UserId {
        rule: accounts::second_factor::remove(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: drafts::second_factor_removed(state, c),
        lost: Repeated(T::Access),
    }
    65 TransferOwnership(TransferOwnership) -> UserId {
        rule: accounts::staff::transfer(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: entry(c.organization, A::OwnershipTransferred, c.to),
        lost: Listed(T::Accounts),
    }
    /// Updates the time at which these API keys were last used. Nodes send this in batches.
    66 MarkKeysUsed(Vec<KeyId>) -> () {
        rule: api_keys::mark_used(state, cx, c),
        since: FIRST, priority: New, weight: 1,
        audit: None,
        lost: Harmless,
    }
    /// Adds an audit entry for an action that has no command of its own, such as taking a backup.
    67 ReportAction(ReportAction) -> () {
        rule: audit::report(c)?,
        since: FIRST, priority: New, weight: 1,
        audit: drafts::action_reported(state, c),
        lost: Harmless,
    }
    /// Removes audit entries older than this time, in ms.
    68 PurgeAuditEntries(u64) -> () {
        rule: audit::purge(state, cx, *c),
        since: FIRST, priority: New, weight: 1,
        audit: None,
        lost: Harmless,
    }
    69 AddPasskey(Box<AddPasskey>) -> UserId {
        rule: accounts::passkeys::add(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: account_entry(state, c.user, A::PasskeyAdded),
        lost: Offered(T::Accounts),
    }
    70 RemovePasskey(RemovePasskey) -> UserId {
        rule: accounts::passkeys::remove(state, cx, c)?,
        since: FIRST, priority: New, weight: 1,
        audit: account_entry(state, c.user, A::PasskeyRemoved),
        lost: Repeated(T::Access),
    }
    71 JoinWaitlist(Box<JoinWaitlist>) -> Arc<Entry> {
        rule: waitlist::joining::join(state, cx, c)?,
        since: WAITLISTS, priority: New, weight: 4,
        audit: None,
        lost: Repeated(T::Waitlists),
    }
    /// Confirms the e-mail address of a waitlist entry.
    72 ConfirmEntry(EntryId) -> Arc<Entry> {
        rule: waitlist::joining::confirm(state, cx, *c)?,
        since: WAITLISTS, priority: New, weight: 4,
        audit: None,
        lost: Repeated(T::Waitlists),
    }
    /// Changes the preferences of a waitlist entry.
    73 ChangeEntry(Box<ChangeEntry>) -> Arc<Entry> {
        rule: waitlist::joining::change_preferences(state, cx, c)?,
        since: WAITLISTS, priority: New, weight: 16,
        audit: None,
        lost: Repeated(T::Waitlists),
    }
    74 LeaveWaitlist(LeaveWaitlist) -> Arc<Entry> {
        rule: waitlist::joining::leave(state, cx, c)?,
        since: WAITLISTS, priority: InProgress, weight: 1,
        audit: entry(c.organization?, A::EntryRemoved, c.id),
        lost: Repeated(T::Refusals),
    }
    75 SetWaitlist(SetWaitlist) -> Arc<Waitlist> {
        rule: waitlist::joining::set(state, cx, c)?,
        since: WAITLISTS, priority: New, weight: 16,
        audit: entry(c.organization, A::WaitlistChanged, c.showtime).named(state.showtime_title(c.showtime)),
        lost: Listed(T::Waitlists),
    }
    /// Offers seats to a waitlist entry ahead of its turn.
    76 OfferSeats(OfferSeats) -> Arc<Entry> {
        rule: waitlist::allocation::offer(state, cx, c)?,
        since: WAITLISTS, priority: New, weight: 16,
        audit: entry(c.organization, A::SeatsOffered, c.entry),
        lost: Listed(T::Waitlists),
    }
    /// Transfers a ticket on behalf of the person to whom it was last transferred.
    77 TransferHeldTicket(Box<TransferHeldTicket>) -> Arc<Order> {
        rule: door::transfer_held(state, cx, actor, c)?,
        since: HOLDER_TRANSFERS, priority: InProgress, weight: 1,
        audit: None,
        lost: Repeated(T::TicketCodes),
    }
    /// Saves a draft of an organization's custom e-mail template.
    78 SaveTemplate(Box<SaveTemplate>) -> () {
        rule: messages::templates::save(state, cx, c)?,
        since: c.id.occasion.since(), priority: New, weight: 1,
        audit: None,
        lost: Listed(T::Messages),
    }
    /// Activates the draft of an e-mail template.
    79 UseTemplate(UseTemplate) -> () {
        rule: messages::templates::publish(state, cx, c)?,
        since: c.id.occasion.since(), priority: New, weight: 1,
        audit: entry(c.id.organization, A::TemplateUsed, c.id),
        lost: Listed(T::Messages),
    }
    80 ResetTemplate(TemplateId) -> () {
        rule: messages::templates::reset(state, cx, *c)?,
        since: c.occasion.since(), priority: New, weight: 1,
        audit: entry(c.organization, A::TemplateReset, c),
        lost: Listed(T::Messages),
    }
    /// Records that a custom e-mail template failed to render.
    81 ReportTemplate(ReportTemplate) -> () {
        rule: messages::templates::report_error(state, cx, c),
        since: MESSAGES, priority: New, weight: 1,
        audit: None,
        lost: Harmless,
    }
    /// Sends a test e-mail from a template to its author.
    82 TryTemplate(TryTemplate) -> () {
        rule: messages::templates::send_test(state, cx, c)?,
        since: c.id.occasion.since(), priority: New, weight: 1,
        audit: None,
        lost: Harmless,
    }
    /// Registers an alert for when tickets go on sale.
    83 AskAlert(Box<AskAlert>) -> () {
        rule: sale_alerts::register(state, cx, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: None,
        lost: Repeated(T::Waitlists),
    }
    /// Unsubscribes an e-mail address from optional messages, or subscribes it again.
    84 Subscribe(Subscribe) -> () {
        rule: messages::consent::subscribe(state, cx, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: None,
        lost: if c.subscribed { Offered(T::Customers) } else { Repeated(T::Refusals) },
    }
    /// Sets the hours in which non-urgent e-mails are held back.
    85 SetQuietHours(SetQuietHours) -> () {
        rule: messages::quiet::set(state, cx, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: entry(c.organization, A::QuietHoursChanged, c.organization),
        lost: Listed(T::Settings),
    }
    /// Extends a waitlist offer whose e-mail is delayed, so that the recipient still has the full time to respond.
    86 DelayOffer(DelayOffer) -> () {
        rule: waitlist::delaying::delay(state, cx, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: None,
        lost: Harmless,
    }
    /// Changes the phone number or the push subscriptions of an order or waitlist entry.
    87 ChangeContact(Box<ChangeContact>) -> () {
        rule: contacts::updates::change(state, cx, c)?,
        since: MESSAGES, priority: InProgress, weight: 1,
        audit: drafts::contact_changed(c),
        lost: match c.change {
            ContactChange::Phone(None) | ContactChange::RemoveBrowser(_) => Repeated(T::Refusals),
            ContactChange::Phone(Some(_)) | ContactChange::AddBrowser(_) => Repeated(T::OrderDetails),
        },
    }
    /// Sets an image's background colours and focus point.
    88 SetImageStyle(SetImageStyle) -> () {
        rule: images::style::set(state, cx, actor, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: None,
        lost: Listed(T::Programme),
    }
    /// Starts inviting a whole waitlist to an extra date, in batches.
    89 InviteWaiting(InviteWaiting) -> () {
        rule: waitlist::inviting::invite(state, cx, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: entry(c.organization, A::WaitlistInvited, c.from).named(state.showtime_title(c.from)),
        lost: Listed(T::Waitlists),
    }
    90 SetVenueNotes(Box<SetVenueNotes>) -> () {
        rule: catalogue::notes::set(state, cx, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: entry(c.organization, A::VenueChanged, c.venue).named(state.venue_name(c.venue)),
        lost: Listed(T::Programme),
    }
    91 SendAnnouncement(Box<SendAnnouncement>) -> MailingId {
        rule: mailings::staff::send(state, cx, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: entry(c.organization, A::AnnouncementSent, c.showtime)
            .named(state.showtime_title(c.showtime))
            .with_count(c.announcement.recipient_count as usize),
        lost: Listed(T::Messages),
    }
    92 StopAnnouncement(StopAnnouncement) -> MailingId {
        rule: mailings::staff::stop(state, cx, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: drafts::announcement_stopped(state, c),
        lost: Repeated(T::Messages),
    }
    /// Changes an organization's settings for automatic messages.
    93 SetMessages(SetMessages) -> () {
        rule: mailings::staff::set(state, cx, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: entry(c.organization, A::MessagesChanged, c.organization),
        lost: Listed(T::Settings),
    }
    /// Replaces the images of the views from a venue's sections.
    94 SetVenueViews(Box<SetVenueViews>) -> () {
        rule: catalogue::views::set(state, cx, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: entry(c.organization, A::VenueChanged, c.venue).named(state.venue_name(c.venue)),
        lost: Listed(T::Programme),
    }
    /// Erases a buyer's personal data in one organization, one batch of orders per command.
    95 EraseBuyer(EraseBuyer) -> Erased {
        rule: privacy::erase(state, cx, actor, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: (c.after == OrderId(0)).then(|| entry(c.organization, A::BuyerErased, c.organization)),
        lost: if c.after == OrderId(0) { Repeated(T::Erasures) } else { Harmless },
    }
    /// Sets how long an organization keeps buyers' personal data.
    96 SetRetention(SetRetention) -> () {
        rule: privacy::set(state, cx, actor, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: entry(c.organization, A::RetentionChanged, c.organization),
        lost: Listed(T::Settings),
    }
    /// Imports orders that were sold in another ticket system, all or none.
    97 ImportOrders(Box<ImportOrders>) -> ImportTotals {
        rule: imports::import(state, cx, actor, c)?,
        since: MESSAGES, priority: New, weight: ALONE,
        audit: drafts::orders_imported(c),
        lost: Listed(T::ImportedTickets),
    }
    /// Sends the buyers of imported orders their new tickets, one batch per command.
    98 SendImported(SendImported) -> SendProgress {
        rule: imports::send_tickets(state, cx, c)?,
        since: MESSAGES, priority: New, weight: 64,
        audit: (!c.is_continuation).then(|| entry(c.organization, A::ImportedTicketsSent, c.organization)),
        lost: Listed(T::ImportedTickets),
    }
    /// Deletes a showtime that has no orders, active holds or waitlist entries.
    99 DeleteShowtime(DeleteShowtime) -> () {
        rule: catalogue::deletion::delete_showtime(state, cx, c)?,
        since: MESSAGES, priority: New, weight: ALONE,
        audit: entry(c.organization, A::ShowtimeDeleted, c.id).named(state.showtime_title(c.id)),
        lost: Listed(T::Programme),
    }
    /// Deletes a seating plan that no showtime or order uses.
    100 DeletePlan(DeletePlan) -> () {
        rule: catalogue::deletion::delete_plan(state, cx, c)?,
        since: MESSAGES, priority: New, weight: 1,
        audit: entry(c.organization, A::PlanDeleted, c.id).named(state.plan(c.id).map_or("", |plan| &plan.name)),
        lost: Listed(T::Programme),
    }
    /// Fills an organization with example data, all or nothing.
    101 MakeExample(Box<MakeExample>) -> () {
        rule: example::create(state, cx, actor, c)?,
        since: MESSAGES, priority: New, weight: ALONE,
        audit: entry(c.organization, A::ExampleMade, c.venue.id).named(&c.venue.details.name).with_count(c.events.len()),
        lost: Listed(T::Programme),
    }
    /// Starts removing the example data and everything that was added to it, in batches.
    102 RemoveExample(RemoveExample) -> () {
        rule: example::removal::begin(state, cx, actor, c)?,
        since: MESSAGES, priority: New, weight: ALONE,
        audit: drafts::example_removed(state, c),
        lost: Listed(T::Programme),
    }
    /// Replaces a showtime's briefing for the staff at the doors.
    103 SetBriefing(SetBriefing) -> () {
        rule: catalogue::briefings::set(state, cx, c)?,
        since: BRIEFINGS, priority: New, weight: 1,
        audit: entry(c.organization, A::ShowtimeChanged, c.showtime).named(state.showtime_title(c.showtime)),
        lost: Listed(T::Programme),
    }
    /// Turns a hold into a reservation under a buyer's name, or changes an existing reservation.
    107 Reserve(Box<Reserve>) -> Reserved {
        rule: reservations::reserve(state, cx, actor, c)?,
        since: BOOKS, priority: InProgress, weight: 4,
        audit: drafts::hold(state, c.organization, c.hold, A::SeatsReserved),
        lost: Listed(T::Reservations),
    }
    108 PayOut(Box<PayOut>) -> Arc<Order> {
        rule: books::settlement::pay_out(state, cx, actor, c)?,
        since: BOOKS, priority: InProgress, weight: 4,
        audit: entry(c.organization, A::RefundPaidOut, c.order),
        lost: Sale,
    }
    /// Takes a payment for an order on invoice.
    109 PayInvoice(Box<PayInvoice>) -> Arc<Order> {
        rule: books::settlement::pay_invoice(state, cx, actor, c)?,
        since: BOOKS, priority: InProgress, weight: 4,
        audit: entry(c.organization, A::InvoicePaid, c.order),
        lost: Sale,
    }
    /// Gives tickets new codes; the old ones no longer work.
    110 ReissueTickets(ReissueTickets) -> Arc<Order> {
        rule: orders::reissuing::reissue(state, cx, actor, c)?,
        since: BOOKS, priority: InProgress, weight: 4,
        audit: entry(c.organization, A::TicketsReissued, c.order).with_count(c.tickets.len()),
        lost: Repeated(T::TicketCodes),
    }
    111 OpenTill(Box<OpenTill>) -> Arc<Till> {
        rule: books::tills::open(state, cx, actor, c)?,
        since: BOOKS, priority: New, weight: 1,
        audit: entry(c.organization, A::TillOpened, c.id).named(&c.desk),
        lost: Listed(T::Tills),
    }
    /// Puts cash into a till, or takes it out.
    112 MoveCash(MoveCash) -> Arc<Till> {
        rule: books::tills::move_cash(state, cx, actor, c)?,
        since: BOOKS, priority: New, weight: 1,
        audit: entry(c.organization, A::CashMoved, c.till).named(&c.reason),
        lost: Listed(T::Tills),
    }
    /// Closes a till permanently.
    113 CloseTill(Box<CloseTill>) -> Arc<Till> {
        rule: books::tills::close(state, cx, actor, c)?,
        since: BOOKS, priority: New, weight: 1,
        audit: entry(c.organization, A::TillClosed, c.till).named(&state.till(c.till)?.desk),
        lost: Listed(T::Tills),
    }
    114 SellGift(Box<SellGift>) -> Arc<Gift> {
        rule: gift_vouchers::sell(state, cx, actor, c)?,
        since: BOOKS, priority: New, weight: 1,
        audit: entry(c.organization, A::GiftSold, c.gift.id),
        lost: Sale,
    }
    115 SetInvoicing(Box<SetInvoicing>) -> () {
        rule: books::invoices::set(state, cx, c)?,
        since: BOOKS, priority: New, weight: 1,
        audit: entry(c.organization, A::InvoicingChanged, c.organization),
        lost: Listed(T::Settings),
    }
    /// Issues an invoice for an order, or corrects it.
    116 IssueInvoice(Box<IssueInvoice>) -> Arc<Invoice> {
        rule: books::invoices::issue(state, cx, c)?,
        since: BOOKS, priority: New, weight: 16,
        audit: entry(c.organization, A::InvoiceIssued, c.order),
        lost: Listed(T::Invoices),
    }
    /// Changes the recipients and the timing of an organization's report.
    117 SetReportSchedule(Box<SetReportSchedule>) -> () {
        rule: books::schedule::set(state, cx, c)?,
        since: BOOKS, priority: New, weight: 1,
        audit: entry(c.organization, A::ReportScheduleChanged, c.organization),
        lost: Listed(T::Settings),
    }
    /// Changes an organization's bank account and its terms for transfers.
    118 SetBankAccount(Box<SetBankAccount>) -> () {
        rule: bank_transfers::set(state, cx, actor, c)?,
        since: REMOTE_PAYMENTS, priority: New, weight: 16,
        audit: entry(c.organization, A::BankAccountChanged, c.organization).named(&c.account.iban),
        lost: Listed(T::Settings),
    }
    /// Imports the credits of a bank statement, and pays the orders that they reference.
    119 ImportCredits(ImportCredits) -> CreditImportTotals {
        rule: bank_transfers::credits::import(state, cx, actor, c)?,
        since: REMOTE_PAYMENTS, priority: New, weight: ALONE,
        audit: entry(c.organization, A::StatementImported, c.organization).with_count(c.credits.len()),
        lost: Listed(T::Bank),
    }
    /// Records a transfer that staff have seen in the bank account.
    120 RecordCredit(Box<RecordCredit>) -> Arc<Credit> {
        rule: bank_transfers::credits::record(state, cx, actor, c)?,
        since: REMOTE_PAYMENTS, priority: InProgress, weight: 4,
        audit: entry(c.organization, A::CreditDecided, c.id),
        lost: Listed(T::Bank),
    }
    /// Assigns a credit to an order, ignores it, or marks its remainder as returned.
    121 DecideCredit(Box<DecideCredit>) -> Arc<Credit> {
        rule: bank_transfers::credits::decide(state, cx, actor, c)?,
        since: REMOTE_PAYMENTS, priority: InProgress, weight: 4,
        audit: entry(c.organization, A::CreditDecided, c.credit),
        lost: Listed(T::Bank),
    }
    /// Changes which gift vouchers an organization sells online.
    122 SetGiftShop(Box<SetGiftShop>) -> () {
        rule: shop::set(state, cx, c)?,
        since: REMOTE_PAYMENTS, priority: New, weight: 1,
        audit: entry(c.organization, A::GiftShopChanged, c.organization),
        lost: Listed(T::Settings),
    }
    123 OrderGift(Box<OrderGift>) -> Arc<Order> {
        rule: shop::order(state, cx, actor, c)?,
        since: REMOTE_PAYMENTS, priority: New, weight: 1,
        audit: None,
        lost: Sale,
    }
    125 ChangeMerchant(Box<ChangeMerchant>) -> () {
        rule: merchants::change(state, cx, actor, c)?,
        since: c.change.since(), priority: New, weight: 1,
        audit: drafts::merchant(c),
        lost: if matches!(c.change, MerchantChange::SaveKeys { .. } | MerchantChange::SetMode(_)) { Listed(T::Settings) }
            else { Harmless },
    }
    /// Records the provider's report about a dispute.
    126 ReportDispute(Box<ReportDispute>) -> () {
        rule: merchants::disputes::report(state, cx, c)?,
        since: MERCHANTS, priority: InProgress, weight: 1,
        audit: None,
        lost: Sale,
    }
    /// Sets up or adjusts the queue of a showtime.
    127 SetQueue(Box<SetQueue>) -> () {
        rule: queues::set(state, cx, c)?,
        since: QUEUES, priority: New, weight: 1,
        audit: entry(c.organization, A::QueueChanged, c.showtime).named(state.showtime_title(c.showtime)),
        lost: Listed(T::Programme),
    }
    /// Adds people to a queue and gives them their numbers.
    128 JoinQueue(JoinQueue) -> Box<[JoinOutcome]> {
        rule: queues::join(state, cx, c)?,
        since: QUEUES, priority: New, weight: (4 + c.people.len() / 4).min(ALONE.into()) as u16,
        audit: None,
        lost: Harmless,
    }
    /// Draws a queue's lottery when it is due, and admits as many people as the admission rate allows.
    129 MoveQueue(MoveQueue) -> () {
        rule: queues::advance_queue(state, cx, c)?,
        since: QUEUES, priority: New, weight: 16,
        audit: None,
        lost: Harmless,
    }
    /// Sends a link for joining a queue.
    131 AskQueueLink(Box<AskQueueLink>) -> () {
        rule: queues::send_link(state, cx, c)?,
        since: QUEUES, priority: New, weight: 1,
        audit: None,
        lost: Harmless,
    }
    /// Creates, changes, tests or deletes a webhook.
    132 ChangeWebhook(Box<ChangeWebhook>) -> Option<Arc<Webhook>> {
        rule: webhooks::change(state, cx, c)?,
        since: CHANGE_FEED, priority: New, weight: if c.change == WebhookChange::Resend(None) { ALONE } else { 1 },
        audit: drafts::webhook(state, c),
        lost: match c.change {
            WebhookChange::Delete | WebhookChange::NewSecret(_) => Repeated(T::Access),
            WebhookChange::Create { .. } | WebhookChange::Update { .. } => Listed(T::Settings),
            WebhookChange::Reseal { .. } | WebhookChange::Test | WebhookChange::Resend(_) => Harmless,
        },
    }
    /// Records the outcome of a webhook request.
    133 ReportDelivery(ReportDelivery) -> () {
        rule: webhooks::deliveries::report(state, cx, c),
        since: CHANGE_FEED, priority: New, weight: 1,
        audit: None,
        lost: Harmless,
    }
    /// Sets the websites that may embed an organization's widget.
    134 SetSites(SetSites) -> () {
        rule: widget::set(state, cx, c)?,
        since: CHANGE_FEED, priority: New, weight: 1,
        audit: entry(c.organization, A::SitesChanged, c.organization).with_count(c.origins.len()),
        lost: Listed(T::Settings),
    }
    /// Saves or removes an organization's credentials for Apple Wallet or Google Wallet.
    135 ChangeWallet(Box<ChangeWallet>) -> () {
        rule: wallets::change(state, cx, c)?,
        since: CHANGE_FEED, priority: New, weight: 1,
        audit: drafts::wallet(c),
        lost: Listed(T::Settings),
    }
    /// Adds or removes a wallet pass, or records the outcome of updating it.
    136 ChangePass(Box<ChangePass>) -> () {
        rule: wallets::change_pass(state, cx, c)?,
        since: CHANGE_FEED, priority: New, weight: 1,
        audit: None,
        lost: Harmless,
    }
    /// Posts the fees and payouts of an organization's own account at the payment provider.
    137 ImportBalance(Box<ImportBalance>) -> () {
        rule: merchants::balance::import(state, cx, c)?,
        since: CORRECTIONS, priority: New, weight: ALONE,
        audit: None,
        lost: Harmless,
    }
    /// Blocks, unblocks, replaces or voids a gift voucher.
    138 ChangeGift(Box<ChangeGift>) -> Arc<Gift> {
        rule: gift_changes::change(state, cx, actor, c)?,
        since: CORRECTIONS, priority: New, weight: 1,
        audit: drafts::gift(c),
        lost: Sale,
    }
    /// Sets whether payments on site are taken at another cash register.
    139 SetDeskSettings(SetDeskSettings) -> () {
        rule: books::register::set(state, cx, c)?,
        since: CORRECTIONS, priority: New, weight: 1,
        audit: drafts::desk_settings(c),
        lost: Listed(T::Settings),
    }
    /// Reverses a payment, payout or cash movement that staff recorded by hand.
    140 ReversePosting(Box<ReversePosting>) -> () {
        rule: books::corrections::reverse(state, cx, actor, c)?,
        since: CORRECTIONS, priority: InProgress, weight: 4,
        audit: drafts::correction(state, c.posting, A::PostingReversed, &c.reason),
        lost: Listed(T::Corrections),
    }
    /// Changes the payment method of a sale, payment or payout at the desk.
    141 ChangeMethod(Box<ChangeMethod>) -> () {
        rule: books::corrections::change_method(state, cx, actor, c)?,
        since: CORRECTIONS, priority: InProgress, weight: 4,
        audit: drafts::correction(state, c.posting, A::MethodChanged, &c.reason),
        lost: Listed(T::Corrections),
    }
    /// Changes an organization's accounting settings.
    142 SetAccounting(Box<SetAccounting>) -> () {
        rule: books::accounting::set(state, cx, c)?,
        since: CORRECTIONS, priority: New, weight: 1,
        audit: entry(c.organization, A::AccountingChanged, c.organization),
        lost: Listed(T::Settings),
    }
    /// Closes a month for good.
    143 CloseMonth(Box<CloseMonth>) -> () {
        rule: books::months::close(state, cx, actor, c)?,
        since: CORRECTIONS, priority: New, weight: ALONE,
        audit: entry(c.organization, A::MonthClosed, c.organization).named(&c.report.period.month.to_string()),
        lost: Listed(T::Months),
    }
    /// Imports the lines of a bank statement, each with the verdict whether an earlier statement has listed it.
    144 ImportStatement(ImportStatement) -> () {
        rule: bank_transfers::statements::import(state, cx, actor, c)?,
        since: CORRECTIONS, priority: New, weight: ALONE,
        audit: entry(c.organization, A::StatementImported, c.organization).with_count(c.lines.len()),
        lost: Listed(T::Bank),
    }
    /// Says whether a credit is the same transfer as an earlier record.
    145 AnswerCredit(Box<AnswerCredit>) -> Arc<Credit> {
        rule: bank_transfers::questions::answer(state, cx, actor, c)?,
        since: CORRECTIONS, priority: InProgress, weight: 4,
        audit: entry(c.organization, A::CreditDecided, c.credit),
        lost: Listed(T::Bank),
    }
    /// Reverses a credit, or undoes a decision about it.
    146 CorrectCredit(Box<CorrectCredit>) -> Arc<Credit> {
        rule: bank_transfers::corrections::correct(state, cx, actor, c)?,
        since: CORRECTIONS, priority: InProgress, weight: 4,
        audit: entry(c.organization, A::CreditCorrected, c.credit).named(&c.reason),
        lost: Listed(T::Bank),
    }
    /// Saves what the columns of a bank's CSV files mean.
    147 SetColumnMapping(Box<SetColumnMapping>) -> () {
        rule: bank_transfers::statements::set_mapping(state, cx, c)?,
        since: CORRECTIONS, priority: New, weight: 1,
        audit: entry(c.organization, A::BankColumnsChanged, c.organization),
        lost: Listed(T::Settings),
    }
    /// Records that sending is paused on a channel, or has resumed.
    148 ReportPause(ReportPause) -> () {
        rule: messages::pauses::report(state, cx, c)?,
        since: SENDING_PAUSES, priority: New, weight: 1,
        audit: None,
        lost: Harmless,
    }
    /// Sets cluster time forward or back.
    149 SetTime(SetTime) -> () {
        rule: crate::time::set(state, cx, c)?,
        since: SET_TIME, priority: InProgress, weight: ALONE,
        audit: drafts::time_set(c.by_ms),
        lost: Harmless,
    }
    /// Sets up the continuous backup or turns it off, or records its verification.
    150 ChangeBackup(Box<ChangeBackup>) -> () {
        rule: backups::change(state, cx, c)?,
        since: BACKUPS, priority: InProgress, weight: 1,
        audit: backups::audit(c),
        lost: if matches!(c.0, BackupChange::Set(_) | BackupChange::TurnOff) { Listed(T::Settings) } else { Harmless },
    }
    /// Records that the state was restored from a backup. It is applied offline, and never proposed.
    151 MarkRestored(MarkRestored) -> () {
        rule: backups::restore::mark(state, cx, c),
        since: BACKUPS, priority: New, weight: 1,
        audit: entry(AuditLog::Cluster, A::BackupRestored, ""),
        lost: Harmless,
    }
    /// Opens sales after a restore.
    152 OpenSales(OpenSales) -> () {
        rule: backups::restore::open_sales(state, cx)?,
        since: BACKUPS, priority: InProgress, weight: ALONE,
        audit: entry(AuditLog::Cluster, A::SalesOpened, ""),
        lost: Harmless,
    }
    /// Queues messages that a restore has set aside.
    153 SendSetAside(SendSetAside) -> () {
        rule: backups::restore::send_set_aside(state, cx)?,
        since: BACKUPS, priority: New, weight: ALONE,
        audit: entry(AuditLog::Cluster, A::SetAsideSent, ""),
        lost: Harmless,
    }
    /// Records how an order for a TLS certificate goes.
    154 ChangeCertificate(Box<ChangeCertificate>) -> () {
        rule: certificates::change(state, cx, c)?,
        since: CERTIFICATES, priority: InProgress, weight: 16,
        audit: None,
        lost: Harmless,
    }
    /// Saves the mail server, or removes it.
    155 ChangeMailServer(Box<ChangeMailServer>) -> () {
        rule: messages::mail_server::change(state, cx, c)?,
        since: MAIL_SERVER, priority: InProgress, weight: 1,
        audit: messages::mail_server::audit(c),
        lost: Listed(T::Settings),
    }
    /// Replaces the places of an active hold, without freeing those that stay.
    156 ChangeHold(Box<ChangeHold>) -> Arc<Hold> {
        rule: holds::change::change(state, cx, actor, c)?,
        since: HOLD_CHANGES, priority: InProgress, weight: c.wanted.weight().max(4),
        audit: drafts::hold_changed(state, c),
        lost: if c.organization.is_some() && state.reservation(c.wanted.id).is_some() {
            Listed(T::Reservations)
        } else {
            Harmless
        },
    }
    /// Withdraws from the purchase of a gift voucher.
    157 WithdrawOrder(WithdrawOrder) -> Arc<Order> {
        rule: withdrawal::withdraw(state, cx, actor, c)?,
        since: WITHDRAWALS, priority: InProgress, weight: 1,
        audit: entry(c.organization?, A::OrderCancelled, c.order),
        lost: Sale,
    }
    /// E-mails a buyer the links for withdrawing.
    158 SendWithdrawalLinks(SendWithdrawalLinks) -> () {
        rule: withdrawal::send_links(state, cx, c)?,
        since: WITHDRAWALS, priority: New, weight: 1,
        audit: None,
        lost: Harmless,
    }
    /// Notes the last day of a bank statement that has been imported.
    159 RecordStatementEnd(RecordStatementEnd) -> () {
        rule: bank_transfers::periods::record(state, cx, c)?,
        since: RECONCILIATION, priority: New, weight: 1,
        audit: None,
        lost: Listed(T::Bank),
    }
    /// Opens sales as the successor of other clusters or as a copy, or records that this cluster was replaced.
    160 ChangeSuccession(Box<ChangeSuccession>) -> () {
        rule: backups::succession::change(state, cx, c)?,
        since: LOST_SALES, priority: InProgress, weight: ALONE,
        audit: backups::succession::audit(c),
        lost: Harmless,
    }
    /// Lists an order or refunds that a restore has lost.
    161 AddLostSale(Box<AddLostSale>) -> () {
        rule: lost_sales::finding::add(state, cx, c)?,
        since: LOST_SALES, priority: InProgress, weight: 16,
        audit: None,
        lost: Harmless,
    }
    /// Restores, refunds or dismisses a lost sale.
    162 DecideLostSale(Box<DecideLostSale>) -> () {
        rule: lost_sales::deciding::decide(state, cx, actor, c)?,
        since: LOST_SALES, priority: InProgress, weight: 16,
        audit: entry(c.organization, lost_sales::deciding::action(c.decision), c.order),
        lost: Sale,
    }
    /// Starts the search for lost sales again, or records its progress.
    163 ChangeLostSalesSearch(Box<ChangeLostSalesSearch>) -> () {
        rule: lost_sales::search::change(state, cx, c)?,
        since: c.0.since(), priority: InProgress, weight: 1,
        audit: None,
        lost: Harmless,
    }
    /// Creates or revokes the link to an event's figures.
    164 SetPromoterLink(SetPromoterLink) -> () {
        rule: catalogue::events::set_promoter_link(state, cx, c)?,
        since: PROMOTER_LINKS, priority: New, weight: 1,
        audit: drafts::promoter_link(state, c),
        lost: if c.is_on { Listed(T::Accounts) } else { Repeated(T::Access) },
    }
    /// Changes several showtimes as previewed, or none. `audit::drafts` has an entry for each.
    165 ChangeShowtimes(Box<ChangeShowtimes>) -> () {
        rule: catalogue::changes::apply(state, cx, actor, c)?,
        since: SHOWTIME_CHANGES, priority: New, weight: ALONE,
        audit: None,
        lost: Listed(T::Performances),
    }
    /// Undoes a pending change, or ends its wait. `audit::drafts` has an entry for each showtime.
    166 DecideShowtimeChange(DecideShowtimeChange) -> () {
        rule: catalogue::changes::pending::decide(state, cx, c)?,
        since: SHOWTIME_CHANGES, priority: InProgress, weight: ALONE,
        audit: None,
        lost: Listed(T::Performances),
    }
    /// Blocks or releases places at several showtimes. `audit::drafts` has an entry for each.
    167 ChangeBlocks(Box<ChangeBlocks>) -> () {
        rule: blocks::bulk::change(state, cx, c)?,
        since: BULK_BLOCKS, priority: New, weight: ALONE,
        audit: None,
        lost: Listed(T::Blocks),
    }
    168 SetPriceDefaults(Box<SetPriceDefaults>) -> () {
        rule: organizations::set_price_defaults(state, cx, c)?,
        since: PRICE_DEFAULTS, priority: New, weight: 1,
        audit: entry(c.organization, A::OrganizationChanged, c.organization).named(state.organization_name(c.organization)),
        lost: Listed(T::Settings),
    }
    169 CreateCustomer(Box<CreateCustomer>) -> CustomerId {
        rule: customers::editing::create(state, cx, c)?,
        since: CUSTOMERS, priority: New, weight: 4,
        audit: entry(c.organization, A::CustomerCreated, c.organization),
        lost: Listed(T::Customers),
    }
    170 ChangeCustomer(Box<ChangeCustomer>) -> () {
        rule: customers::editing::change(state, cx, c)?,
        since: CUSTOMERS, priority: New, weight: 16,
        audit: customers::editing::audit(c),
        lost: if c.is_by_staff_only() { c.loss_for_staff(state) }
            else if c.is_refusal() { Repeated(T::Refusals) }
            else { Offered(T::Customers) },
    }
    /// Erases a customer, and some of its orders. It is repeated until none are left.
    171 EraseCustomer(EraseCustomer) -> Erased {
        rule: customers::erasure::erase(state, cx, actor, c)?,
        since: CUSTOMERS, priority: New, weight: ALONE,
        audit: entry(c.organization, A::CustomerErased, c.id),
        lost: Repeated(T::Erasures),
    }
    172 ImportCustomers(ImportCustomers) -> Box<[RowOutcome]> {
        rule: customers::importing::import(state, cx, c)?,
        since: CUSTOMERS, priority: New, weight: ALONE,
        audit: entry(c.organization, A::CustomersImported, c.organization).with_count(c.rows.len()),
        lost: if c.refusals().is_some() { Repeated(T::Refusals) } else { Listed(T::Customers) },
    }
    173 SetCustomerSettings(SetCustomerSettings) -> () {
        rule: customers::settings::set(state, cx, c)?,
        since: CUSTOMERS, priority: New, weight: 4,
        audit: entry(c.organization, A::CustomerSettingsChanged, c.organization),
        lost: Listed(T::Settings),
    }
    174 ExchangeTickets(Box<ExchangeTickets>) -> Arc<Order> {
        rule: crate::selling::exchanges::completing::exchange(state, cx, actor, c)?,
        since: EXCHANGES, priority: InProgress, weight: 16,
        audit: entry(c.staff?.organization, A::TicketsExchanged, c.order),
        lost: Sale,
    }
    /// Returns tickets for resale, or takes them back.
    175 SetResale(SetResale) -> Arc<Order> {
        rule: refunds::resale::set(state, cx, actor, c)?,
        since: EXCHANGES, priority: InProgress, weight: 16,
        audit: entry(c.organization?, if c.is_returned { A::TicketReturned } else { A::TicketTakenBack }, c.ticket),
        lost: Repeated(T::Returns),
    }
    176 OfferChoice(Box<OfferChoice>) -> Arc<Showtime> {
        rule: refunds::choice::offer(state, cx, c)?,
        since: EXCHANGES, priority: New, weight: 1,
        audit: entry(c.organization, A::ChoiceOffered, c.showtime).named(state.showtime_title(c.showtime)),
        lost: Listed(T::Performances),
    }
    177 ArchiveRecords(Box<ArchiveRecords>) -> () {
        rule: crate::operations::archive::moving::archive(state, cx, c)?,
        since: ARCHIVE, priority: New, weight: ALONE,
        audit: None,
        lost: Harmless,
    }
    178 ArchiveOrders(Box<ArchiveOrders>) -> () {
        rule: crate::operations::archive::orders::archive(state, cx, c)?,
        since: ARCHIVE, priority: New, weight: ALONE,
        audit: None,
        lost: Harmless,
    }
    179 RecallOrders(Box<RecallOrders>) -> () {
        rule: crate::operations::archive::orders::recall(state, &mut cx.journal, c),
        since: ARCHIVE, priority: InProgress, weight: ALONE,
        audit: None,
        lost: Harmless,
    }
    180 WriteOffChargeback(WriteOffChargeback) -> Arc<Order> {
        rule: merchants::disputes::write_off(state, cx, actor, c)?,
        since: BALANCES, priority: New, weight: 4,
        audit: entry(c.organization, A::OrderChanged, c.order),
        lost: Listed(T::Corrections),
    }
    /// Separates two customers, and corrects what was booked and spent while they were one.
    181 UndoMerge(Box<UndoMerge>) -> () {
        rule: customers::separating::undo_merge(state, cx, actor, c)?,
        since: NAMED_CREDIT, priority: New, weight: ALONE,
        audit: entry(c.organization, A::CustomersUnmerged, c.id),
        lost: Listed(T::Customers),
    }
    /// What rules 11 had in place of `AddLostChange`.
    182 RepeatLost(Box<RepeatLost>) -> () {
        rule: lost_changes::repeating::repeat(state, cx, c)?,
        since: LOST_CHANGES, priority: InProgress, weight: ALONE,
        audit: None,
        lost: c.command.loss(state),
    }
    /// Gives up a segment of the archive that no node has.
    183 GiveUpSegment(GiveUpSegment) -> () {
        rule: crate::operations::archive::gaps::give_up(state, cx, c)?,
        since: ARCHIVE_GAPS, priority: New, weight: 1,
        audit: crate::operations::archive::gaps::audit(state, c),
        lost: Listed(T::Settings),
    }
    /// Changes a customer's details, and the contact details of its upcoming bookings.
    184 EditCustomerAndBookings(Box<EditCustomerAndBookings>) -> () {
        rule: customers::bookings::edit(state, cx, actor, c)?,
        since: UPDATED_BOOKINGS, priority: New, weight: ALONE,
        audit: entry(c.organization, A::CustomerChanged, c.id),
        lost: if state.loses_address(c.id, &c.details) { Repeated(T::Customers) } else { Listed(T::Customers) },
    }
    /// Adds an audit entry for a download of personal data.
    185 ReportExport(ReportExport) -> () {
        rule: state.organization(c.organization).map(drop).ok_or(Rejection::NotFound(crate::Resource::Organization))?,
        since: AUDITED_EXPORTS, priority: New, weight: 1,
        audit: drafts::export_reported(c),
        lost: Harmless,
    }
    186 CreatePackage(Box<CreatePackage>) -> Arc<Package> {
        rule: packages::create(state, cx, c)?,
        since: PACKAGES, priority: New, weight: ALONE,
        audit: entry(c.organization, A::PackageCreated, c.id).named(&c.details.name),
        lost: Listed(T::Programme),
    }
    187 UpdatePackage(Box<UpdatePackage>) -> Arc<Package> {
        rule: packages::update(state, cx, c)?,
        since: PACKAGES, priority: New, weight: ALONE,
        audit: entry(c.organization, A::PackageChanged, c.id).named(&c.details.name),
        lost: Listed(T::Programme),
    }
    188 DeletePackage(DeletePackage) -> () {
        rule: packages::delete(state, cx, c)?,
        since: PACKAGES, priority: New, weight: ALONE,
        audit: entry(c.organization, A::PackageDeleted, c.id).named(state.package_name(c.id)),
        lost: Listed(T::Programme),
    }
    /// Holds the same places on all remaining dates of a package, and replies with the hold of the first.
    189 HoldPackage(Box<HoldPackage>) -> Arc<Hold> {
        rule: packages::holding::hold(state, cx, actor, c)?,
        since: PACKAGES, priority: New, weight: 64,
        audit: drafts::hold_overridden(&c.wanted),
        lost: Harmless,
    }
    /// Gives a season ticket a new card, and voids the old one.
    190 ReplaceCard(ReplaceCard) -> () {
        rule: packages::season_tickets::replace_card(state, cx, c)?,
        since: PACKAGES, priority: InProgress, weight: 4,
        audit: entry(c.organization?, A::CardReplaced, c.id),
        lost: Repeated(T::TicketCodes),
    }
    /// Ends a season ticket, or brings it back.
    191 SetSeasonTicket(SetSeasonTicket) -> () {
        rule: packages::season_tickets::set(state, cx, c)?,
        since: PACKAGES, priority: New, weight: 4,
        audit: entry(c.organization, if c.is_ended { A::SeasonTicketEnded } else { A::SeasonTicketReinstated }, c.id),
        lost: Repeated(T::OrderDetails),
    }
    /// Gives a transferred ticket back to its buyer.
    192 UndoTransfer(UndoTransfer) -> Arc<Order> {
        rule: door::undo_transfer(state, cx, actor, c)?,
        since: PACKAGES, priority: InProgress, weight: 1,
        audit: entry(c.organization?, A::TransferUndone, c.ticket),
        lost: Repeated(T::TicketCodes),
    }
    /// Rolls a package over, opens its renewal, or ends its swap round.
    193 ChangeRenewal(Box<ChangeRenewal>) -> () {
        rule: packages::renewal::change(state, cx, c)?,
        since: PACKAGES, priority: New, weight: ALONE,
        audit: entry(c.organization, A::RenewalChanged, c.package).named(state.package_name(c.package)),
        lost: Listed(T::Programme),
    }
    194 ImportSubscribers(Box<ImportSubscribers>) -> Box<[RowOutcome]> {
        rule: packages::renewal::importing::import(state, cx, c)?,
        since: PACKAGES, priority: New, weight: ALONE,
        audit: entry(c.organization, A::SubscribersImported, c.package).named(state.package_name(c.package)),
        lost: Listed(T::Programme),
    }
    /// Holds a right's places for the checkout.
    195 HoldRight(Box<HoldRight>) -> Arc<Hold> {
        rule: packages::renewal::keeping::hold(state, cx, c)?,
        since: PACKAGES, priority: New, weight: 64,
        audit: None,
        lost: Harmless,
    }
    196 AnswerRight(Box<AnswerRight>) -> () {
        rule: packages::renewal::answers::answer(state, cx, actor, c)?,
        since: c.answer.since(), priority: InProgress, weight: 64,
        audit: entry(c.organization?, A::RightAnswered, c.right),
        lost: if c.answer == Answer::Continue { Sale } else { Repeated(T::OrderDetails) },
    }
    /// Gives rights their seats anew, all or none: one chain of the swap round, or an offer by staff.
    197 MoveRights(Box<MoveRights>) -> () {
        rule: packages::renewal::moving::move_rights(state, cx, c)?,
        since: PACKAGES, priority: New, weight: ALONE,
        audit: entry(c.organization, A::RightsMoved, c.package).named(state.package_name(c.package)),
        lost: Repeated(T::OrderDetails),
    }
    198 WaitForPackage(Box<WaitForPackage>) -> () {
        rule: packages::renewal::waitlist::join(state, cx, c)?,
        since: PACKAGES, priority: New, weight: 4,
        audit: entry(c.organization, A::PackageWaitlistJoined, c.package).named(state.package_name(c.package)),
        lost: Repeated(T::OrderDetails),
    }
    199 CancelSubscription(Box<CancelSubscription>) -> () {
        rule: packages::cancelling::cancel(state, cx, actor, c)?,
        since: PACKAGES, priority: InProgress, weight: 64,
        audit: entry(c.organization?, A::SubscriptionCancelled, c.season_ticket),
        lost: Repeated(T::OrderDetails),
    }
    200 SetExtra(Box<SetExtra>) -> Arc<Extra> {
        rule: extras::set(state, cx, c)?,
        since: ORDER_LINES, priority: New, weight: 16,
        audit: entry(c.organization, A::ExtraSaved, c.id).named(&c.details.name),
        lost: Listed(T::Programme),
    }
    201 SetFund(Box<SetFund>) -> Arc<Fund> {
        rule: donations::set(state, cx, c)?,
        since: ORDER_LINES, priority: New, weight: 1,
        audit: entry(c.organization, A::FundSaved, c.id).named(&c.details.name),
        lost: Listed(T::Settings),
    }
    /// Marks the extras that go with a ticket as handed out, or undoes that.
    202 CollectExtras(Box<CollectExtras>) -> Box<[(OrderId, u16)]> {
        rule: extras::collecting::collect(state, cx, actor, c)?,
        since: ORDER_LINES, priority: InProgress, weight: 4,
        audit: None,
        lost: Listed(T::Scans),
    }
    203 SetScheme(Box<SetScheme>) -> Arc<Scheme> {
        rule: memberships::schemes::set(state, cx, c)?,
        since: MEMBERSHIPS, priority: New, weight: 16,
        audit: entry(c.organization, A::SchemeSaved, c.id).named(&c.details.name),
        lost: Listed(T::Programme),
    }
    204 GrantMembership(Box<GrantMembership>) -> MembershipId {
        rule: memberships::staff::grant(state, cx, c)?,
        since: MEMBERSHIPS, priority: New, weight: 4,
        audit: entry(c.organization, A::MembershipGranted, c.id).named(state.scheme_name(c.scheme)),
        lost: Listed(T::Customers),
    }
    205 ChangeMembership(Box<ChangeMembership>) -> () {
        rule: memberships::staff::change(state, cx, c)?,
        since: c.change.since(), priority: New, weight: 4,
        audit: entry(c.organization, memberships::staff::audit_action(c.change), c.id),
        lost: if c.change == MembershipChange::SendCard { Harmless } else { Repeated(T::Customers) },
    }
    /// Starts a membership that was bought as a gift.
    206 ActivateMembership(Box<ActivateMembership>) -> () {
        rule: memberships::buying::activate(state, cx, c)?,
        since: MEMBERSHIPS, priority: New, weight: 4,
        audit: None,
        lost: Repeated(T::Customers),
    }
    207 ImportMembers(Box<ImportMembers>) -> Box<[RowOutcome]> {
        rule: memberships::staff::import(state, cx, c)?,
        since: MEMBERSHIPS, priority: New, weight: ALONE,
        audit: entry(c.organization, A::MembersImported, c.scheme).named(state.scheme_name(c.scheme)),
        lost: Listed(T::Customers),
    }
    208 SendMemberLink(Box<SendMemberLink>) -> () {
        rule: memberships::notices::send_link(state, cx, c)?,
        since: MEMBERSHIPS, priority: New, weight: 4,
        audit: None,
        lost: Harmless,
    }
    /// Ticks a party off a showtime's call list, or undoes that.
    209 SetRung(Box<SetRung>) -> () {
        rule: crate::selling::calls::set_rung(state, cx, actor, c)?,
        since: FRONT_OF_HOUSE, priority: New, weight: 1,
        audit: None,
        lost: Listed(T::OrderDetails),
    }
    210 SetPickup(Box<SetPickup>) -> Arc<Order> {
        rule: orders::pickup::set(state, cx, actor, c)?,
        since: FRONT_OF_HOUSE, priority: InProgress, weight: 1,
        audit: None,
        lost: Listed(T::OrderDetails),
    }
    211 AskSignInLink(Box<AskSignInLink>) -> () {
        rule: accounts::known_devices::ask(state, cx, c)?,
        since: ONE_LINK, priority: New, weight: 1,
        audit: None,
        lost: Harmless,
    }
    212 FollowSignInLink(Box<FollowSignInLink>) -> SessionId {
        rule: accounts::known_devices::follow(state, cx, c)?,
        since: ONE_LINK, priority: New, weight: 1,
        audit: None,
        lost: Harmless,
    }
    /// Ends links that were e-mailed, and sends new ones.
    213 ReplaceLinks(Box<ReplaceLinks>) -> () {
        rule: customers::mailed_links::replace(state, cx, c)?,
        since: ONE_LINK, priority: New, weight: ALONE,
        audit: customers::mailed_links::audit(c),
        lost: Repeated(T::Access),
    }
    /// Records how far the clock at the house is ahead of UTC.
    214 SetUtcOffset(SetUtcOffset) -> () {
        rule: organizations::set_utc_offset(state, cx, c)?,
        since: PERIODS, priority: InProgress, weight: 1,
        audit: None,
        lost: Harmless,
    }
    /// Records and acknowledges a notice of withdrawal or cancellation.
    215 DeclareTermination(Box<DeclareTermination>) -> crate::ids::TerminationId {
        rule: terminations::declare(state, cx, actor, c)?,
        since: TERMINATIONS, priority: New, weight: 64,
        audit: None,
        lost: Repeated(T::OrderDetails),
    }
    216 ChangeTermination(Box<ChangeTermination>) -> () {
        rule: terminations::change(state, cx, actor, c)?,
        since: c.change.since(), priority: InProgress, weight: 64,
        audit: entry(c.organization?, A::TerminationChanged, c.id),
        lost: Repeated(T::OrderDetails),
    }
    /// Ticks letters off the list to post, or undoes that.
    217 PostLetters(Box<PostLetters>) -> () {
        rule: messages::letters::post(state, cx, c)?,
        since: LETTERS, priority: New, weight: ALONE,
        audit: None,
        lost: Listed(T::Messages),
    }
    /// Lists a change that a restore has lost, and may repeat it. What it repeats writes its own audit entry.
    218 AddLostChange(Box<AddLostChange>) -> () {
        rule: lost_changes::add(state, cx, c)?,
        since: NAMED_LOSSES, priority: InProgress, weight: if c.change.steps.0.is_empty() { 1 } else { ALONE },
        audit: None,
        lost: Listed(c.change.topic),
    }
    219 DecideLostChange(DecideLostChange) -> () {
        rule: lost_changes::decide(state, cx, actor, c)?,
        since: NAMED_LOSSES, priority: InProgress, weight: ALONE,
        audit: None,
        lost: Harmless,
    }
    /// Closes sales because the clocks deny the date, or opens them again.
    220 ReportDateMismatch(ReportDateMismatch) -> () {
        rule: crate::time::set_date_mismatch(state, cx, c.0),
        since: DATE_MISMATCH, priority: InProgress, weight: ALONE,
        audit: None,
        lost: Harmless,
    }
    /// Cancels an unpaid order and holds other places instead, or does neither.
    221 ReplaceOrder(Box<ReplaceOrder>) -> Arc<Hold> {
        rule: holds::replacing::replace(state, cx, actor, c)?,
        since: REPLACED_ORDERS, priority: InProgress, weight: 16,
        audit: drafts::hold_overridden(&c.hold),
        lost: Sale,
    }
    222 UndoAdmission(UndoAdmission) -> () {
        rule: door::undo_admission(state, cx, c)?,
        since: ATTENDEES, priority: InProgress, weight: 1,
        audit: entry(c.organization, A::AdmissionUndone, c.ticket),
        lost: Listed(T::Scans),
    }
    223 AddGuests(Box<AddGuests>) -> () {
        rule: door::guests::add(state, cx, actor, c)?,
        since: ATTENDEES, priority: New, weight: ALONE,
        audit: entry(c.organization, A::GuestsAdded, c.showtime).named(state.showtime_title(c.showtime))
            .with_count(c.guests.len()),
        lost: Sale,
    }
    224 ImportGifts(ImportGifts) -> Box<[GiftOutcome]> {
        rule: gift_vouchers::importing::import(state, cx, actor, c)?,
        since: WHOLE_IMPORTS, priority: New, weight: ALONE,
        audit: entry(c.organization, A::GiftsImported, c.organization).with_count(c.rows.len()),
        lost: Listed(T::Customers),
    }
    /// Makes an owner the maker of keys and other access. A restore repeats the removal of the former maker, so it has
    /// to repeat this too, or the keys would end.
    225 TakeOverAccess(TakeOverAccess) -> () {
        rule: given_access::take_over(state, cx, c)?,
        since: MAKERS, priority: New, weight: 16,
        audit: entry(c.organization, A::AccessTakenOver, c.organization).with_count(c.ids.len()),
        lost: Repeated(T::Access),
    }
}
