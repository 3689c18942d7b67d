//! What can be done, as the audit log names it.

use serde::{Deserialize, Serialize};

macro_rules! actions {
    ($($(#[$doc:meta])* $name:ident = $text:literal,)*) => {
        /// What somebody did. Append-only.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        pub enum Action {
            $($(#[$doc])* $name,)*
        }

        impl Action {
            /// All actions.
            pub const ALL: &'static [Self] = &[$(Self::$name,)*];

            /// What it is called in the API.
            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$name => $text,)*
                }
            }
        }
    };
}

actions! {
    /// Made an organization.
    OrganizationCreated = "organization_created",
    /// Made an API key.
    KeyCreated = "key_created",
    /// Ended an API key.
    KeyRevoked = "key_revoked",
    /// Made a venue.
    VenueCreated = "venue_created",
    /// Changed a venue.
    VenueChanged = "venue_changed",
    /// Removed a venue.
    VenueDeleted = "venue_deleted",
    /// Took a seating plan in.
    PlanImported = "plan_imported",
    /// Made an event.
    EventCreated = "event_created",
    /// Changed an event.
    EventChanged = "event_changed",
    /// Removed an event.
    EventDeleted = "event_deleted",
    /// Made showtimes.
    ShowtimesCreated = "showtimes_created",
    /// Changed a showtime.
    ShowtimeChanged = "showtime_changed",
    /// Cancelled a showtime.
    ShowtimeCancelled = "showtime_cancelled",
    /// Took places off sale.
    PlacesBlocked = "places_blocked",
    /// Gave places of a block back.
    PlacesUnblocked = "places_unblocked",
    /// Took a picture in.
    ImageAdded = "image_added",
    /// Made vouchers.
    VouchersCreated = "vouchers_created",
    /// Changed a voucher.
    VoucherChanged = "voucher_changed",
    /// Ended a voucher.
    VoucherDeleted = "voucher_deleted",
    /// Sold places at the box office.
    OrderSold = "order_sold",
    /// Gave places away.
    OrderGiven = "order_given",
    /// Changed an order's buyer or note.
    OrderChanged = "order_changed",
    /// Gave an order up for its buyer.
    OrderCancelled = "order_cancelled",
    /// Gave tickets of an order back.
    OrderRefunded = "order_refunded",
    /// Gave all tickets of a showtime back.
    ShowtimeRefunded = "showtime_refunded",
    /// Passed a ticket on for its buyer.
    TicketTransferred = "ticket_transferred",
    /// Had a task tried again.
    TaskRetried = "task_retried",
    /// Ended a task by what was found out.
    TaskResolved = "task_resolved",
    /// Changed the key of ticket codes.
    TicketKeyChanged = "ticket_key_changed",
    /// Invited a member.
    MemberInvited = "member_invited",
    /// Took an invitation back.
    InvitationRevoked = "invitation_revoked",
    /// Became a member.
    MemberJoined = "member_joined",
    /// Changed what a member is.
    MemberChanged = "member_changed",
    /// Removed a member, or left.
    MemberRemoved = "member_removed",
    /// Made another member owner instead.
    OwnershipTransferred = "ownership_transferred",
    /// Signed in.
    SignedIn = "signed_in",
    /// Signed out, somewhere or everywhere.
    SignedOut = "signed_out",
    /// Set a password.
    PasswordSet = "password_set",
    /// Changed a name or an address.
    AccountChanged = "account_changed",
    /// Removed an account.
    AccountDeleted = "account_deleted",
    /// Set a second factor up.
    SecondFactorSet = "second_factor_set",
    /// Turned a second factor off.
    SecondFactorRemoved = "second_factor_removed",
    /// Made a user an operator.
    OperatorAdded = "operator_added",
    /// Made an operator an ordinary user.
    OperatorRemoved = "operator_removed",
    /// Published a key that signs tokens.
    SigningKeyAdded = "signing_key_added",
    /// Registered a program.
    ClientCreated = "client_created",
    /// Changed what is known of a program.
    ClientChanged = "client_changed",
    /// Removed a program.
    ClientDeleted = "client_deleted",
    /// Let a program act for oneself.
    ProgramAllowed = "program_allowed",
    /// Let it act no longer.
    ProgramEnded = "program_ended",
    /// Showed a code or a refresh token that was used: two have it. What came of it ended.
    TokenReused = "token_reused",
    /// Tried too many passwords for an account.
    PasswordGuessed = "password_guessed",
    /// Knew the password and tried too many codes of the second factor.
    CodeGuessed = "code_guessed",
    /// Took a node into the cluster.
    NodeAdded = "node_added",
    /// Took a node out of the cluster.
    NodeRemoved = "node_removed",
    /// Let a node vote.
    NodePromoted = "node_promoted",
    /// Made another node leader.
    LeaderMoved = "leader_moved",
    /// Took a backup with everything in it.
    BackupTaken = "backup_taken",
    /// Changed what the organization is called, or how it looks.
    OrganizationChanged = "organization_changed",
    /// Moved tickets to other places.
    TicketsMoved = "tickets_moved",
    /// Had the tickets of an order sent to its buyer anew.
    TicketsSent = "tickets_sent",
    /// Had a letter sent that was not.
    LetterRetried = "letter_retried",
    /// Added a passkey.
    PasskeyAdded = "passkey_added",
    /// Removed a passkey.
    PasskeyRemoved = "passkey_removed",
    /// Took a node out of service.
    NodeDrained = "node_drained",
    /// Took a node back into service.
    NodeResumed = "node_resumed",
    /// Took places for a buyer who pays online.
    OrderPlaced = "order_placed",
    /// Prolonged the hold of a buyer.
    HoldExtended = "hold_extended",
    /// Ended the hold of a buyer.
    HoldReleased = "hold_released",
    /// Changed how a waitlist works.
    WaitlistChanged = "waitlist_changed",
    /// Offered somebody on a waitlist seats before it was their turn.
    SeatsOffered = "seats_offered",
    /// Took somebody off a waitlist.
    EntryRemoved = "waitlist_entry_removed",
    /// Put own words for an e-mail into use.
    TemplateUsed = "template_used",
    /// Went back to the product's words for an e-mail.
    TemplateReset = "template_reset",
    /// Changed when no e-mails go out that can wait.
    QuietHoursChanged = "quiet_hours_changed",
    /// Invited everybody on a waitlist to an extra date.
    WaitlistInvited = "waitlist_invited",
    /// Wrote to people with tickets.
    MessageSent = "message_sent",
    /// Sent no more of such a message.
    MessageStopped = "message_stopped",
    /// Changed what the organization says by itself.
    MessagesChanged = "messages_changed",
    /// What an organization knew of a buyer was erased.
    BuyerErased = "buyer_erased",
    /// How long personal data of buyers is kept was changed.
    RetentionChanged = "retention_changed",
    /// Took orders in from another ticket system.
    OrdersImported = "orders_imported",
    /// Had buyers of such orders sent their new tickets.
    ImportedTicketsSent = "imported_tickets_sent",
    /// Removed a showtime.
    ShowtimeDeleted = "showtime_deleted",
    /// Removed a seating plan.
    PlanDeleted = "plan_deleted",
    /// Filled the organization with an example.
    ExampleMade = "example_made",
    /// Removed the example.
    ExampleRemoved = "example_removed",
    /// Held seats outside the sale period, or for a group.
    HoldOverridden = "hold_overridden",
    /// Made or changed a reservation.
    SeatsReserved = "seats_reserved",
    /// Handed the money of a refund over.
    RefundPaidOut = "refund_paid_out",
    /// Took money for an order on invoice.
    InvoicePaid = "invoice_paid",
    /// Gave tickets new codes.
    TicketsReissued = "tickets_reissued",
    /// Opened a till.
    TillOpened = "till_opened",
    /// Put cash into a till, or took it out.
    CashMoved = "cash_moved",
    /// Closed a till.
    TillClosed = "till_closed",
    /// Sold a gift voucher.
    GiftSold = "gift_sold",
    /// Issued or corrected an invoice.
    InvoiceIssued = "invoice_issued",
    /// Changed the invoice settings.
    InvoicingChanged = "invoice_settings_changed",
    /// Changed who is sent reports.
    ReportScheduleChanged = "report_schedule_changed",
    /// Changed the bank account, or the terms for transfers.
    BankAccountChanged = "bank_account_changed",
    /// Imported credits of a bank statement.
    StatementImported = "bank_statement_imported",
    /// Recorded a transfer, or said what one is for.
    CreditDecided = "bank_credit_decided",
    /// Changed which gift vouchers are sold online.
    GiftShopChanged = "gift_shop_changed",
    /// Saved keys for a Stripe account.
    PaymentKeysSaved = "payment_keys_saved",
    /// Changed where new online payments go.
    PaymentModeChanged = "payment_mode_changed",
    /// Set up or steered the queue of a showtime.
    QueueChanged = "queue_changed",
    /// Added a webhook.
    WebhookCreated = "webhook_created",
    /// Changed a webhook or its secret.
    WebhookChanged = "webhook_changed",
    /// Deleted a webhook.
    WebhookDeleted = "webhook_deleted",
    /// Changed which websites may embed the widget.
    SitesChanged = "sites_changed",
    /// Saved credentials for Apple Wallet or Google Wallet.
    WalletSaved = "wallet_saved",
    /// Removed them.
    WalletRemoved = "wallet_removed",
}
