//! The actions that the audit log records.

use serde::{Deserialize, Serialize};

macro_rules! actions {
    ($($(#[$doc:meta])* $name:ident = $text:literal,)*) => {
        /// The action of an audit entry. Append-only.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        pub enum Action {
            $($(#[$doc])* $name,)*
        }

        impl Action {
            pub const ALL: &'static [Self] = &[$(Self::$name,)*];

            /// The action's name in the API.
            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$name => $text,)*
                }
            }
        }
    };
}

actions! {
    OrganizationCreated = "organization_created",
    KeyCreated = "key_created",
    KeyRevoked = "key_revoked",
    VenueCreated = "venue_created",
    VenueChanged = "venue_changed",
    VenueDeleted = "venue_deleted",
    PlanImported = "plan_imported",
    EventCreated = "event_created",
    EventChanged = "event_changed",
    EventDeleted = "event_deleted",
    ShowtimesCreated = "showtimes_created",
    ShowtimeChanged = "showtime_changed",
    ShowtimeCancelled = "showtime_cancelled",
    PlacesBlocked = "places_blocked",
    PlacesUnblocked = "places_unblocked",
    ImageAdded = "image_added",
    VouchersCreated = "vouchers_created",
    VoucherChanged = "voucher_changed",
    VoucherDeleted = "voucher_deleted",
    /// A sale at the box office.
    OrderSold = "order_sold",
    /// Complimentary tickets were issued.
    OrderGiven = "order_given",
    /// An order's buyer details or note were changed.
    OrderChanged = "order_changed",
    /// Staff cancelled an order for its buyer.
    OrderCancelled = "order_cancelled",
    OrderRefunded = "order_refunded",
    /// Staff started refunding all tickets of a showtime.
    ShowtimeRefunded = "showtime_refunded",
    /// Staff transferred a ticket for its buyer.
    TicketTransferred = "ticket_transferred",
    TaskRetried = "task_retried",
    /// Staff closed a failing task by hand.
    TaskResolved = "task_resolved",
    /// The key that signs ticket codes was rotated.
    TicketKeyChanged = "ticket_key_changed",
    MemberInvited = "member_invited",
    InvitationRevoked = "invitation_revoked",
    MemberJoined = "member_joined",
    /// A member's role was changed.
    MemberChanged = "member_changed",
    /// A member was removed, or left.
    MemberRemoved = "member_removed",
    OwnershipTransferred = "ownership_transferred",
    SignedIn = "signed_in",
    /// A user ended one session or all of them.
    SignedOut = "signed_out",
    PasswordSet = "password_set",
    /// A user's name or e-mail address was changed.
    AccountChanged = "account_changed",
    AccountDeleted = "account_deleted",
    SecondFactorSet = "second_factor_set",
    SecondFactorRemoved = "second_factor_removed",
    OperatorAdded = "operator_added",
    OperatorRemoved = "operator_removed",
    /// A key for signing tokens was published.
    SigningKeyAdded = "signing_key_added",
    ClientCreated = "client_created",
    ClientChanged = "client_changed",
    ClientDeleted = "client_deleted",
    /// A user authorized an OAuth client to act for them.
    ClientAuthorized = "program_allowed",
    /// A user revoked an OAuth client's authorization.
    GrantRevoked = "program_ended",
    /// An authorization code or refresh token was presented twice. It may have been stolen, so its grant was revoked.
    TokenReused = "token_reused",
    /// Too many wrong passwords were tried for an account.
    PasswordGuessed = "password_guessed",
    /// Too many second-factor codes were tried after a correct password.
    CodeGuessed = "code_guessed",
    NodeAdded = "node_added",
    NodeRemoved = "node_removed",
    /// A node became a voter.
    NodePromoted = "node_promoted",
    LeaderMoved = "leader_moved",
    /// A full backup was taken.
    BackupTaken = "backup_taken",
    /// The organization's name or branding was changed.
    OrganizationChanged = "organization_changed",
    /// Tickets were moved to other places.
    TicketsMoved = "tickets_moved",
    /// An order's tickets were sent to its buyer again.
    TicketsSent = "tickets_sent",
    /// A failed message was queued again.
    MessageRetried = "letter_retried",
    PasskeyAdded = "passkey_added",
    PasskeyRemoved = "passkey_removed",
    /// A node was taken out of service.
    NodeDrained = "node_drained",
    /// A node was put back into service.
    NodeResumed = "node_resumed",
    /// Staff placed an order that the buyer pays for online.
    OrderPlaced = "order_placed",
    /// Staff extended a buyer's hold.
    HoldExtended = "hold_extended",
    /// Staff released a buyer's hold.
    HoldReleased = "hold_released",
    WaitlistChanged = "waitlist_changed",
    /// Staff offered seats to a waitlist entry ahead of its turn.
    SeatsOffered = "seats_offered",
    /// Staff removed an entry from a waitlist.
    EntryRemoved = "waitlist_entry_removed",
    /// A custom e-mail template was activated.
    TemplateUsed = "template_used",
    /// An e-mail template was reset to the default.
    TemplateReset = "template_reset",
    QuietHoursChanged = "quiet_hours_changed",
    /// A whole waitlist was invited to an extra date.
    WaitlistInvited = "waitlist_invited",
    /// An announcement was sent to ticket holders.
    AnnouncementSent = "message_sent",
    /// The sending of an announcement was stopped.
    AnnouncementStopped = "message_stopped",
    /// The settings for automatic messages were changed.
    MessagesChanged = "messages_changed",
    /// A buyer's personal data was erased.
    BuyerErased = "buyer_erased",
    /// The retention period for buyers' personal data was changed.
    RetentionChanged = "retention_changed",
    /// Orders were imported from another ticket system.
    OrdersImported = "orders_imported",
    /// The buyers of imported orders were sent their new tickets.
    ImportedTicketsSent = "imported_tickets_sent",
    ShowtimeDeleted = "showtime_deleted",
    PlanDeleted = "plan_deleted",
    /// The organization was filled with example data.
    ExampleMade = "example_made",
    ExampleRemoved = "example_removed",
    /// Staff held seats outside the sale period, or beyond the limits for a group.
    HoldOverridden = "hold_overridden",
    /// A reservation was made or changed.
    SeatsReserved = "seats_reserved",
    /// A refund was paid out at the desk.
    RefundPaidOut = "refund_paid_out",
    /// A payment was taken for an order on invoice.
    InvoicePaid = "invoice_paid",
    /// Tickets were given new codes.
    TicketsReissued = "tickets_reissued",
    TillOpened = "till_opened",
    /// Cash was put into a till or taken out.
    CashMoved = "cash_moved",
    TillClosed = "till_closed",
    GiftSold = "gift_sold",
    /// An invoice was issued or corrected.
    InvoiceIssued = "invoice_issued",
    InvoicingChanged = "invoice_settings_changed",
    ReportScheduleChanged = "report_schedule_changed",
    /// The bank account or the terms for transfers were changed.
    BankAccountChanged = "bank_account_changed",
    StatementImported = "bank_statement_imported",
    /// Staff recorded a bank credit, or decided what it is for.
    CreditDecided = "bank_credit_decided",
    /// The settings for selling gift vouchers online were changed.
    GiftShopChanged = "gift_shop_changed",
    /// Keys for a Stripe account were saved.
    PaymentKeysSaved = "payment_keys_saved",
    /// The account that receives new online payments was changed.
    PaymentModeChanged = "payment_mode_changed",
    /// A showtime's queue was set up or adjusted.
    QueueChanged = "queue_changed",
    WebhookCreated = "webhook_created",
    /// A webhook or its secret was changed.
    WebhookChanged = "webhook_changed",
    WebhookDeleted = "webhook_deleted",
    /// The list of websites that may embed the widget was changed.
    SitesChanged = "sites_changed",
    /// Credentials for Apple Wallet or Google Wallet were saved.
    WalletSaved = "wallet_saved",
    /// Credentials for Apple Wallet or Google Wallet were removed.
    WalletRemoved = "wallet_removed",
    GiftBlocked = "gift_blocked",
    GiftUnblocked = "gift_unblocked",
    GiftReplaced = "gift_replaced",
    GiftVoided = "gift_voided",
    /// Cash and tills were switched off, in favour of another cash register.
    OtherRegisterOn = "other_register_on",
    OtherRegisterOff = "other_register_off",
    /// A payment, payout or cash movement was reversed.
    PostingReversed = "posting_reversed",
    MethodChanged = "payment_method_changed",
    AccountingChanged = "accounting_settings_changed",
    MonthClosed = "month_closed",
    /// A bank credit was reversed, or a decision about it was undone.
    CreditCorrected = "bank_credit_corrected",
    /// The column mapping for a bank's CSV files was saved or removed.
    BankColumnsChanged = "bank_columns_changed",
    /// Somebody was invited to become a member and an operator.
    OperatorInvited = "operator_invited",
    /// Cluster time was set forward, by an operator or by the cluster itself.
    TimeSetForward = "time_set_forward",
    TimeSetBack = "time_set_back",
    BackupSetUp = "backup_set_up",
    BackupTurnedOff = "backup_turned_off",
    BackupRestored = "backup_restored",
    /// Sales were opened after a restore.
    SalesOpened = "sales_opened",
    /// Messages that a restore had set aside were queued.
    SetAsideSent = "set_aside_sent",
    /// A machine fetched the cluster secret and the settings with a join token.
    JoinTokenUsed = "join_token_used",
    MailServerSet = "mail_server_set",
    MailServerTurnedOff = "mail_server_turned_off",
    HoldChanged = "hold_changed",
    /// The cluster found its successor in the backup, and stopped selling.
    ClusterReplaced = "cluster_replaced",
    LostSaleRestored = "lost_sale_restored",
    LostSaleRefunded = "lost_sale_refunded",
    LostSaleDismissed = "lost_sale_dismissed",
    LostSaleReopened = "lost_sale_reopened",
    PromoterLinkCreated = "promoter_link_created",
    PromoterLinkRevoked = "promoter_link_revoked",
    ShowtimeChangeUndone = "showtime_change_undone",
    /// A change took effect before its time for undoing was over.
    ShowtimeChangeCompleted = "showtime_change_completed",
    CustomerCreated = "customer_created",
    CustomerChanged = "customer_changed",
    CustomersMerged = "customers_merged",
    CustomersUnmerged = "customers_unmerged",
    CustomerErased = "customer_erased",
    CustomersImported = "customers_imported",
    CustomerSettingsChanged = "customer_settings_changed",
    TicketsExchanged = "tickets_exchanged",
    TicketReturned = "ticket_returned",
    TicketTakenBack = "ticket_taken_back",
    ChoiceOffered = "choice_offered",
    ArchiveGivenUp = "archive_given_up",
    CustomersExported = "customers_exported",
    OrganizationExported = "organization_exported",
    PackageCreated = "package_created",
    PackageChanged = "package_changed",
    PackageDeleted = "package_deleted",
    SeasonTicketEnded = "season_ticket_ended",
    SeasonTicketReinstated = "season_ticket_reinstated",
    CardReplaced = "card_replaced",
    TransferUndone = "transfer_undone",
    RenewalChanged = "renewal_changed",
    SubscribersImported = "subscribers_imported",
    RightAnswered = "right_answered",
    SubscriptionCancelled = "subscription_cancelled",
    RightsMoved = "rights_moved",
    PackageWaitlistJoined = "package_waitlist_joined",
    ExtraSaved = "extra_saved",
    FundSaved = "fund_saved",
    SchemeSaved = "membership_scheme_saved",
    MembershipGranted = "membership_granted",
    MembershipChanged = "membership_changed",
    MembershipEnded = "membership_ended",
    MembersImported = "members_imported",
    LinksReplaced = "links_replaced",
    TerminationChanged = "termination_changed",
    /// This action and the following ones describe only changes that a restore has lost.
    TicketsScanned = "tickets_scanned",
    ExtrasCollected = "extras_collected",
    WaitlistJoined = "waitlist_joined",
    WaitlistEntryChanged = "waitlist_entry_changed",
    AlertRequested = "alert_requested",
    ConsentGiven = "consent_given",
    ConsentRefused = "consent_refused",
    TemplateSaved = "template_saved",
    ImageChanged = "image_changed",
    MembershipActivated = "membership_activated",
    PartyRung = "party_rung",
    PickupChanged = "pickup_changed",
    TerminationDeclared = "termination_declared",
    LettersPosted = "letters_posted",
    RightBroughtBack = "right_brought_back",
    AccountCreated = "account_created",
    RolledOver = "rolled_over",
    SwapRoundEnded = "swap_round_ended",
    AdmissionUndone = "admission_undone",
    GuestsAdded = "guests_added",
    GiftsImported = "gifts_imported",
    AccessTakenOver = "access_taken_over",
}
