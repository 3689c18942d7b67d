//! All limits and default values of this crate, one constant each. Limits on counts fit in 32 bits.
//!
//! Unless its comment says otherwise, a command that would exceed a limit is rejected. Limits on the work of one `Tick`
//! only split the work: the rest is done by later ticks.

mod front_of_house;
mod holds;
mod imports;
mod lines;
mod renewal;
pub use front_of_house::*;
pub use holds::*;
pub use imports::*;
pub use lines::*;
pub use renewal::*;

/// Places in a seating plan, counting seats and the capacity of areas.
pub const PLAN_PLACES_MAX: u32 = 100_000;
pub const PLAN_SECTIONS_MAX: usize = 2_000;
pub const PLAN_ROWS_MAX: usize = 20_000;
pub const PLAN_AREAS_MAX: usize = 1_000;
pub const PLAN_CATEGORIES_MAX: usize = 200;
/// Characters of a place id or a label.
pub const LABEL_CHARS_MAX: usize = 64;
/// Characters of a name or a title.
pub const NAME_CHARS_MAX: usize = 200;
/// Characters of a longer text (description, reason).
pub const TEXT_CHARS_MAX: usize = 20_000;
/// The most customers up to which staff can add or import more. A sale is never refused for this.
pub const CUSTOMERS_MAX: usize = 2_000_000;
pub const CUSTOMER_EMAILS_MAX: usize = 50;
/// Customers in one household.
pub const HOUSEHOLD_MAX: usize = 20;
pub const CUSTOMER_TAGS_MAX: usize = 50;
/// For notes, access needs and a segment's filter.
pub const CUSTOMER_TEXT_CHARS_MAX: usize = 5_000;
/// The most records that make up one customer.
pub const MERGED_RECORDS_MAX: usize = 50;
pub const NOT_DUPLICATES_MAX: usize = 200;
pub const CONSENT_CHARS_MAX: usize = 1_000;
/// How many answers about one channel are kept for a customer.
pub const CONSENTS_KEPT_MAX: usize = 10;
pub const SAVED_FILTERS_MAX: usize = 100;
/// The most rows in one command.
pub const IMPORTED_CUSTOMERS_MAX: usize = 500;
/// The most older orders and reservations that one tick links to customers.
pub const LINKED_PER_TICK_MAX: usize = 200;
/// The most languages that a text can be translated into.
pub const LANGUAGES_MAX: usize = 5;
/// The most names that an organization can translate into one language.
pub const TRANSLATIONS_MAX: usize = 300;
/// The most links from an organization's pages to its website.
pub const LINKS_MAX: usize = 6;
pub const LINK_URL_CHARS_MAX: usize = 500;
/// The further text of a legal notice.
pub const LEGAL_NOTICE_CHARS_MAX: usize = 5_000;
/// Venues, events, plans and API keys per organization. Each kind is counted separately.
pub const CATALOGUE_MAX: usize = 10_000;
/// Characters in the HTML of an e-mail template. Mail clients truncate longer e-mails.
pub const TEMPLATE_HTML_CHARS_MAX: usize = 100_000;
/// Showtimes of an organization that have not begun.
pub const SHOWTIMES_MAX: usize = 20_000;
/// With the past ones. Forty slots a day reach this in 68 years.
pub const ALL_SHOWTIMES_MAX: usize = 1_000_000;
pub const IMAGES_MAX: usize = 10_000;
/// Files per image, one for each width.
pub const FILES_PER_IMAGE_MAX: usize = 8;
/// Images per event.
pub const IMAGES_PER_EVENT_MAX: usize = 20;
/// How long an image without references is kept before it is purged: a day.
pub const UNUSED_IMAGE_KEPT_MS: u64 = 86_400_000;
pub const QUESTIONS_MAX: usize = 20;
pub const QUESTION_CHARS_MAX: usize = 500;
/// Choices per question.
pub const CHOICES_MAX: usize = 50;
pub const ANSWER_CHARS_MAX: usize = 500;
/// Showtimes that one command can create.
pub const SERIES_MAX: usize = 500;
pub const TIERS_MAX: usize = 100;
/// Largest price or fee, in minor units.
pub const AMOUNT_MAX: i64 = 1_000_000_000;
pub const TICKET_TYPES_MAX: usize = 20;
pub const TICKET_TYPE_TEXT_CHARS_MAX: usize = 500;
pub const EARLY_PRICES_MAX: usize = 10;
/// Named fees per showtime. With this and the other price limits at their maximum, a hold of 100 places costs less than
/// 10¹⁴ minor units, so sums cannot overflow an `i64`.
pub const FEES_MAX: usize = 10;
pub const TAXES_MAX: usize = 10;
/// How many times the prices of a showtime can change once it has been on sale. Old prices are kept for receipts.
pub const PRICES_KEPT_MAX: u32 = 1_000;
pub const VOUCHERS_MAX: usize = 100_000;
/// Vouchers made by one command.
pub const VOUCHERS_PER_COMMAND_MAX: usize = 1_000;
pub const VOUCHER_CODE_CHARS_MIN: usize = 3;
pub const VOUCHER_CODE_CHARS_MAX: usize = 32;
/// Length of each list in a voucher's scope: events, showtimes, tiers and ticket types.
pub const VOUCHER_SCOPE_MAX: usize = 100;
/// The highest usage limit that a voucher can have.
pub const VOUCHER_USES_MAX: u32 = 1_000_000;

/// Default limit of places per order; a showtime can override it.
pub const PLACES_PER_ORDER: u32 = 10;
/// The highest limit of places per order that a showtime can set.
pub const PLACES_PER_ORDER_MAX: u32 = 100;
/// The highest limit of places per buyer, over all orders, that a showtime can set.
pub const PLACES_PER_BUYER_MAX: u32 = 10_000;
/// By default the orphan rule applies until this percentage of places is taken. The last tenth of a venue mostly sells
/// as single seats anyway.
pub const ORPHAN_RULE_UNTIL_PERCENT: u8 = 90;
/// Places per block command. Keeps the time to apply the command under about 2 ms.
pub const PLACES_PER_BLOCK_MAX: usize = 5_000;
/// The most seats and areas that one command blocks or releases, over all its showtimes.
pub const BULK_BLOCK_PLACES_MAX: usize = 200_000;
/// The most reasons, each with its places, in one such command.
pub const BULK_BLOCK_REASONS_MAX: usize = 100;
/// Default time to pay for an order; a showtime can override it.
pub const PAYMENT_TIME_MS: u64 = 600_000;
pub const PAYMENT_TIME_MIN_MS: u64 = 10_000;
pub const PAYMENT_TIME_MAX_MS: u64 = 7_200_000;
/// Tickets that one command can move to other places. Keeps the time to apply the command under about 2 ms.
pub const RESEATS_MAX: usize = 200;
/// How many times a ticket can be transferred or reissued.
pub const TRANSFERS_PER_TICKET_MAX: u16 = 20;
/// Characters in a staff note on an order, and in a briefing.
pub const NOTE_CHARS_MAX: usize = 2_000;
/// Scans that are kept with a ticket. Beyond this the oldest is dropped, unsuccessful scans first.
pub const SCANS_PER_TICKET_MAX: usize = 32;
/// Steps in an order's history. Further steps are not recorded.
pub const ORDER_STEPS_MAX: usize = 400;
/// If a showtime is moved by at least this much, it counts as a different date and buyers may return their tickets.
pub const NEW_DATE_THRESHOLD_MS: u64 = 3 * 3_600_000;
pub const REFUNDS_PER_ORDER_MAX: usize = 100;
pub const EXCHANGES_PER_ORDER_MAX: usize = 50;
/// The most exchanges that an event's rule can allow.
pub const BUYER_EXCHANGES_MAX: u8 = 20;
/// Void tickets count too.
pub const TICKETS_PER_ORDER_MAX: usize = 13_000;
/// How long the buyers of a showtime that is called off can be given to choose.
pub const CHOICE_MIN_MS: u64 = DAY_MS / 24;
pub const CHOICE_MAX_MS: u64 = 365 * DAY_MS;
/// Characters in the description that the buyer sees on the payment provider's page. A longer description is truncated.
pub const PAYMENT_DESCRIPTION_CHARS_MAX: usize = 200;
/// How long an unpaid order is kept after its payment deadline. By then the buyer has seen that the order failed, and
/// its idempotency record has expired too.
pub const UNPAID_KEPT_MS: u64 = 86_400_000;
/// Expired unpaid orders that are kept; beyond this the oldest are purged early. Anybody can place orders without
/// paying, and each takes about 1 KB.
pub const UNPAID_KEPT_MAX: usize = 100_000;
/// How many times a failed refund can be retried. The provider's id of each earlier attempt is kept.
pub const REFUND_ATTEMPTS_MAX: usize = 20;
/// Orders of a cancelled showtime that one `Tick` refunds. Keeps the time to apply the tick under about 2 ms.
pub const REFUNDED_PER_TICK_MAX: usize = 20;
/// Tickets of a cancelled showtime that one `Tick` refunds, so that a batch of large orders stays short too.
pub const TICKETS_REFUNDED_PER_TICK_MAX: usize = 400;
/// Refunds of a cancelled showtime pause while the organization has this many refunds that the provider has not
/// accepted yet, so that the provider is not sent thousands at once.
pub const REFUNDS_PENDING_MAX: usize = 200;
/// Characters in a reason, such as for a declined payment, a failing task or a refund. Longer error messages are
/// truncated.
pub const REASON_CHARS_MAX: usize = 500;
/// Characters in a URL, id or token that is exchanged with the payment provider.
pub const PROVIDER_TEXT_CHARS_MAX: usize = 2_000;
/// Holds that can be combined into one order.
pub const HOLDS_PER_ORDER_MAX: usize = 20;
/// The same, with each date of a package counted.
pub const PARTS_PER_SALE_MAX: usize = 240;
pub const PACKAGES_MAX: usize = 2_000;
pub const PACKAGE_SHOWTIMES_MAX: usize = 60;
pub const PACKAGE_PRICES_MAX: usize = 200;
/// For staff. Buyers are bound by the showtimes' limits for one order.
pub const SEASON_TICKETS_PER_HOLD_MAX: u32 = 100;
/// How often the card of a season ticket can be replaced.
pub const CARDS_PER_SEASON_TICKET_MAX: u16 = 100;
/// How long a showtime without an end stays on a card as the next evening.
pub const EVENING_MS: u64 = 6 * 3_600_000;
/// Wallet passes that one `Tick` moves on to their next evening.
pub const CARDS_PER_TICK_MAX: usize = 100;
pub const BLOCKS_PER_SHOWTIME_MAX: usize = 10_000;

/// Users in the whole cluster.
pub const USERS_MAX: usize = 1_000_000;
/// Organizations that a user can be a member of.
pub const ROLES_PER_USER_MAX: usize = 50;
/// Members plus open invitations per organization.
pub const STAFF_MAX: usize = 1_000;
/// API keys, webhooks, apps, invitations and report links that an owner can take over in one request.
pub const ACCESS_TAKEN_OVER_MAX: usize = 1_000;
/// Sessions per user. A further sign-in ends the oldest session.
pub const SESSIONS_PER_USER_MAX: usize = 20;
/// Lifetime of a session: 30 days.
pub const SESSION_MS: u64 = 2_592_000_000;
/// How long a sign-in link makes a device known: 400 days, which is the longest that browsers keep a cookie.
pub const KNOWN_DEVICE_MS: u64 = 34_560_000_000;
/// Pending links with the same purpose per e-mail address, so that nobody can flood another person's inbox. Further
/// requests succeed but send nothing.
pub const LINKS_PER_ADDRESS_MAX: usize = 3;
/// Lifetime of an e-mailed account link: half an hour.
pub const LINK_MS: u64 = 1_800_000;
/// Lifetime of an invitation: a week.
pub const INVITATION_MS: u64 = 604_800_000;
/// How long messages are kept: 30 days.
pub const MESSAGE_KEPT_MS: u64 = 2_592_000_000;
/// How long a letter is kept, whether it was posted or not.
pub const LETTER_KEPT_MS: u64 = 90 * DAY_MS;
/// How long an e-mail may wait before it is listed as a letter.
pub const EMAIL_AWAITED_MS: u64 = DAY_MS;
/// Letters that are listed, printed or ticked off at once.
pub const LETTERS_AT_ONCE_MAX: usize = 10_000;
/// Messages kept in the cluster, at about 300 bytes each. Beyond this the oldest are evicted, unsent ones last.
pub const MESSAGES_MAX: usize = 100_000;
/// How long sending a message is retried before it is given up: two days.
pub const MESSAGE_RETRY_MS: u64 = 172_800_000;
/// Messages that one `Tick` creates for a batch of recipients, and orders that it scans for those recipients. Keeps the
/// time to apply the tick under about 2 ms.
pub const MESSAGES_PER_TICK_MAX: usize = 100;
/// How long before a sale opens its alerts are sent: half an hour.
pub const ALERT_AHEAD_MS: u64 = 1_800_000;
/// Subscriptions to the on-sale alert of one showtime.
pub const ALERTS_PER_SHOWTIME_MAX: usize = 200_000;
/// Subscriptions to on-sale alerts in the whole cluster, at about 200 bytes each.
pub const ALERTS_MAX: usize = 1_000_000;
/// On-sale alerts pause while this many messages are waiting to be sent.
pub const MESSAGES_WAITING_MAX: usize = MESSAGES_MAX / 2;
/// The length of each text in the settings of a saved mail server.
pub const MAIL_TEXT_CHARS_MAX: usize = 256;
pub const MAIL_SECRET_BYTES_MAX: usize = 1_024;
/// The highest limit of e-mails per minute, hour or day. A new leader counts them in the outbox, which keeps that many.
pub const MAIL_QUOTA_MAX: u32 = 50_000;
pub const MAIL_CONNECTIONS_MAX: u16 = 64;
/// Records of an address having unsubscribed from an organization, at about 100 bytes each.
pub const UNSUBSCRIBED_MAX: usize = 2_000_000;
/// The longest period of quiet hours: 16 hours. Delayed messages must still go out within [`MESSAGE_RETRY_MS`].
pub const QUIET_MAX_MS: u64 = 57_600_000;
/// E-mails with links to a buyer's orders that are sent to one address within [`ORDER_LOOKUP_WINDOW_MS`]. Further
/// requests succeed but send nothing.
pub const ORDER_LOOKUPS_MAX: usize = 3;
/// The window for [`ORDER_LOOKUPS_MAX`]: an hour.
pub const ORDER_LOOKUP_WINDOW_MS: u64 = 3_600_000;
/// Orders that are listed for one order lookup. Older orders are left out.
pub const ORDER_LOOKUP_RESULTS_MAX: usize = 20;
/// How many of an e-mail address's newest orders a lookup examines. Older orders are ignored.
pub const ORDERS_SCANNED_MAX: usize = 200;
/// How long after its start a showtime counts as over, for order lookups and reservations: a day.
pub const SHOWTIME_OVER_AFTER_MS: u64 = 86_400_000;
/// How many hours before a show the reminder is sent by default.
pub const REMINDER_HOURS: u16 = 24;
/// The earliest that a reminder can be sent: two weeks before the show.
pub const REMINDER_HOURS_MAX: u16 = 336;
/// No reminder is sent to people who got their tickets, or an e-mail about a new date, within this time: four hours.
pub const RECENTLY_NOTIFIED_MS: u64 = 14_400_000;
/// The earliest that doors can open, in minutes before the show.
pub const DOORS_MINUTES_MAX: u16 = 360;
/// How long after the start of a show the thank-you e-mail is sent: a day.
pub const THANKS_DELAY_MS: u64 = 86_400_000;
/// A thank-you mailing that is delayed until this long after the start is skipped: three days.
pub const THANKS_DELAY_MAX_MS: u64 = 259_200_000;
/// Characters in an announcement to ticket holders.
pub const ANNOUNCEMENT_CHARS_MAX: usize = 5_000;
pub const ANNOUNCEMENTS_PER_SHOWTIME_MAX: usize = 50;
/// People waiting on the waitlist of one showtime.
pub const WAITING_MAX: usize = 100_000;
/// Entries on all waitlists, at about 400 bytes each.
pub const ENTRIES_MAX: usize = 1_000_000;
/// Default lifetime of a waitlist offer: two hours.
pub const OFFER_MS: u64 = 7_200_000;
/// The shortest lifetime of an offer that staff can set: ten minutes.
pub const OFFER_MIN_MS: u64 = 600_000;
/// The longest lifetime of an offer that staff can set: three days.
pub const OFFER_MAX_MS: u64 = 259_200_000;
/// How long seats are set aside for a party on a waitlist: an hour.
pub const SET_ASIDE_MS: u64 = 3_600_000;
/// Time to confirm the e-mail address after joining a waitlist: two days.
pub const UNCONFIRMED_KEPT_MS: u64 = 172_800_000;
/// How long a finished waitlist entry is kept: 30 days.
pub const ENTRY_KEPT_MS: u64 = 2_592_000_000;
/// Joining the same waitlist again resends the e-mail with the entry's link, at most once in this time: ten minutes.
pub const LINK_RESEND_INTERVAL_MS: u64 = 600_000;
/// How many of the newest messages are searched to find out whether a waitlist entry's link was sent within
/// [`LINK_RESEND_INTERVAL_MS`].
pub const MESSAGES_SCANNED_MAX: usize = 2_000;
/// Waitlist offers that one command makes; later ticks make the rest. Together with [`SEARCHES_PER_COMMAND_MAX`] and
/// [`ENTRIES_SCANNED_MAX`], this keeps the time to apply a command under about 5 ms.
pub const OFFERS_PER_COMMAND_MAX: u32 = 40;
/// Unsuccessful seat searches, one for each distinct set of preferences, that one command makes for a waitlist. A later
/// tick continues the allocation.
pub const SEARCHES_PER_COMMAND_MAX: usize = 50;
/// Waitlist entries that one command examines. A later tick continues the allocation.
pub const ENTRIES_SCANNED_MAX: usize = 2_000;
/// The shortest lifetime of an offer at an extra date: an hour.
pub const EXTRA_OFFER_MIN_MS: u64 = 3_600_000;
/// Offers at an extra date end at least this long before its public sale opens: an hour. If the showtime's time to pay
/// is longer, that time applies instead.
pub const BEFORE_SALE_MS: u64 = 3_600_000;
/// Intervals (breaks in the performance) per event.
pub const INTERVALS_MAX: u8 = 9;
/// Characters of each note about a venue.
pub const VENUE_NOTE_CHARS_MAX: usize = 1_000;
/// Sections of a venue that have an image of the view. The largest arenas have about 150 sections.
pub const VIEWS_PER_VENUE_MAX: usize = 300;
/// Bits of a signing key's modulus.
pub const SIGNING_KEY_BITS: std::ops::RangeInclusive<usize> = 2_048..=4_096;
/// Bytes of a signing key's sealed private part.
pub const SEALED_KEY_BYTES_MAX: usize = 4_096;
/// Signing keys whose tokens can be valid at the same time.
pub const SIGNING_KEYS_MAX: usize = 4;
/// How long a signing key is published before it is used: three times as long as clients may cache the key set.
pub const SIGNING_KEY_AHEAD_MS: u64 = 900_000;
/// Lifetime of an access token: ten minutes.
pub const ACCESS_TOKEN_MS: u64 = 600_000;
/// Clock skew that is allowed for when tokens are verified.
pub const TOKEN_LEEWAY_MS: u64 = 60_000;
/// OAuth clients per organization.
pub const CLIENTS_MAX: usize = 100;
/// Redirect URIs per client. The same limit applies to its post-logout URIs.
pub const CLIENT_URIS_MAX: usize = 20;
/// Characters in a redirect URI.
pub const CLIENT_URI_CHARS_MAX: usize = 500;
/// Grants per session, over all clients. A further grant ends the oldest.
pub const GRANTS_PER_SESSION_MAX: usize = 20;
/// Lifetime of an authorization code (RFC 6749 section 4.1.2 recommends ten minutes at most).
pub const AUTHORIZATION_CODE_MS: u64 = 60_000;
pub const NONCE_BYTES_MAX: usize = 500;
/// For this long, the previous refresh token returns the current one again, in case the response was lost.
pub const REFRESH_REPEAT_MS: u64 = 60_000;
/// The use of an API key is recorded at most once in this time: an hour.
pub const KEY_USAGE_INTERVAL_MS: u64 = 3_600_000;
/// The time step of TOTP codes (RFC 6238 section 5.2).
pub const TOTP_STEP_MS: u64 = 30_000;
pub const RECOVERY_CODES: u32 = 10;
/// Second-factor codes that can be tried in a burst; after that, one per [`TOTP_RETRY_INTERVAL_MS`]. Three codes in a
/// million are valid, so an attacker who has the password and guesses 290 times a day has a daily chance of one in
/// 1,100.
pub const TOTP_ATTEMPTS: u64 = 10;
/// The time after which one more of the [`TOTP_ATTEMPTS`] becomes available.
pub const TOTP_RETRY_INTERVAL_MS: u64 = 300_000;
pub const PASSKEYS_MAX: usize = 10;
/// Bytes in a passkey's credential id (`WebAuthn` allows 1,023), and in its public key.
pub const PASSKEY_BYTES_MAX: usize = 1_023;
/// Events in an organization's example data.
pub const EXAMPLE_EVENTS_MAX: usize = 10;
/// Orders in an organization's example data.
pub const EXAMPLE_SALES_MAX: usize = 200;
/// Orders, holds, waitlist entries and showtimes of the example data that one tick removes.
pub const EXAMPLE_REMOVED_PER_TICK_MAX: usize = 100;
/// How often the removal of example data checks whether the payment provider has finished its refunds.
pub const EXAMPLE_POLL_INTERVAL_MS: u64 = 5_000;
/// The longest retention period for buyers' personal data that staff can set.
pub const RETENTION_MONTHS_MAX: u8 = 120;
/// Orders that one `Tick` checks for personal data past its retention period, so that the tick stays short.
pub const ANONYMIZED_PER_TICK_MAX: usize = 100;
/// Orders that one command searches for a buyer who is being erased, which takes about 2 ms. Further commands search
/// the rest.
pub const ORDERS_SEARCHED_MAX: usize = 2_000;
/// Orders that one command anonymizes or links to an account. If more are left, the command has to be repeated.
pub const ORDERS_REWRITTEN_MAX: usize = 500;
/// Audit entries per organization, at about 300 bytes each. Beyond this the oldest are evicted.
pub const AUDIT_ENTRIES_MAX: u64 = 100_000;
/// Changed fields in one audit entry. Any further ones are summed up as `other`.
pub const AUDIT_CHANGES_MAX: usize = 40;
/// Showtimes in one previewed change.
pub const CHANGED_SHOWTIMES_MAX: usize = 1_000;
/// Seats of all the new plans in one such change, which bounds the time that it takes to apply.
pub const CHANGED_SEATS_MAX: usize = 2_000_000;
/// How long a cancellation, a postponement or a new date can be undone.
pub const UNDO_MS: u64 = 600_000;
/// Audit entries that one purge command removes. The rest are left for the next one.
pub const AUDIT_ENTRIES_EVICTED_MAX: usize = 500;
pub const PASSWORD_HASH_CHARS_MAX: usize = 200;

/// Holds and unpaid orders that one `Tick` expires.
pub const EXPIRED_PER_TICK_MAX: usize = 1_000;
/// Expired records of each kind, such as ended holds or idempotency records, that one proposal purges. Later proposals
/// purge the rest.
pub const PURGED_PER_PROPOSAL_MAX: usize = 64;
/// How long an ended hold can still be read.
pub const ENDED_HOLD_KEPT_MS: u64 = 300_000;
/// Ended holds kept in the cluster. Beyond this the oldest are evicted.
pub const ENDED_HOLDS_MAX: usize = 300_000;
/// How long the idempotency record of a hold command is kept after the hold ends.
pub const IDEMPOTENCY_HOLD_MS: u64 = 300_000;
/// How long the idempotency records of orders and staff actions are kept.
pub const IDEMPOTENCY_MS: u64 = 86_400_000;
/// How long the idempotency record is kept for a key that the node generated itself: longer than the node retries.
pub const IDEMPOTENCY_GENERATED_MS: u64 = 60_000;
/// Idempotency records, counted separately for those kept for a day and for all others. Beyond this, those that expire
/// soonest are evicted.
pub const IDEMPOTENCY_MAX: usize = 1_000_000;

/// The fewest digits in an international phone number (ITU-T E.164), including the country code.
pub const PHONE_DIGITS_MIN: usize = 7;
pub const PHONE_DIGITS_MAX: usize = 15;
/// Text messages per order, because each one costs money. Beyond this, no more are sent.
pub const TEXTS_PER_ORDER_MAX: usize = 20;
/// Phone numbers that the tickets of an order are sent to. A further number is saved, but the tickets are not sent to
/// it.
pub const PHONES_PER_ORDER_MAX: usize = 3;
/// Browsers that get push notifications about one order or waitlist entry. A further browser replaces the oldest.
pub const BROWSERS_PER_CONTACT_MAX: usize = 5;
/// Characters in the URL of a push endpoint. Real ones have about 200 to 600.
pub const ENDPOINT_CHARS_MAX: usize = 1_000;
/// Places of one hold or order when staff sell to a group.
pub const GROUP_PLACES_MAX: u32 = 500;
/// Open reservations per organization. Moving or cancelling a showtime updates all its reservations in one command.
pub const RESERVATIONS_MAX: usize = 10_000;
/// The earliest that a reminder is sent before a reservation ends: a day.
pub const RESERVATION_REMINDER_MS: u64 = 86_400_000;
/// No reminder is sent if it would come less than this before the reservation ends: an hour.
pub const RESERVATION_REMINDER_MIN_MS: u64 = 3_600_000;
/// How long a reservation has to stay unchanged before its holder is told of a change: two minutes.
pub const RESERVATION_SETTLED_MS: u64 = 120_000;
/// Tenders that one amount can be split into.
pub const TENDERS_MAX: usize = 10;
/// Largest amount that staff enter at the desk, in minor units.
pub const TENDER_MAX: i64 = 1_000_000_000_000;
/// Largest coin that cash is rounded to, in minor units.
pub const CASH_STEP_MAX: i64 = 100_000;
/// Part payments of one order on invoice. After this many, a payment must cover the whole outstanding amount.
pub const INSTALMENTS_MAX: usize = 50;
/// Tills of an organization that are open at the same time.
pub const OPEN_TILLS_MAX: usize = 200;
/// Cash deposits and withdrawals per till.
pub const MOVEMENTS_MAX: usize = 200;
/// Reversals and changes of payment method for one order, or for one posting that has no order.
pub const CORRECTIONS_MAX: usize = 100;
/// How many closings back a till looks for the cash that was left in its drawer.
pub const CLOSINGS_SEARCHED_MAX: usize = 2_000;
/// Denominations in the cash count that closes a till.
pub const DENOMINATIONS_MAX: usize = 40;
/// Notes or coins of one denomination in a cash count.
pub const COUNTED_MAX: u32 = 1_000_000;
/// Orders from before the ledger existed that one `Tick` posts, so that the tick stays short.
pub const POSTED_PER_TICK_MAX: usize = 500;
/// Invoices for one order, counting corrections.
pub const INVOICES_PER_ORDER_MAX: usize = 20;
/// Characters of an address on an invoice.
pub const ADDRESS_CHARS_MAX: usize = 500;
/// Lines of an address on an invoice.
pub const ADDRESS_LINES_MAX: usize = 8;
/// Characters in the prefix of invoice numbers.
pub const INVOICE_PREFIX_CHARS_MAX: usize = 20;
/// Characters in the reason why an invoice has no VAT.
pub const EXEMPTION_REASON_CHARS_MAX: usize = 300;
/// Characters at the foot of an invoice.
pub const INVOICE_FOOTER_CHARS_MAX: usize = 1_000;
/// Days to pay an invoice.
pub const DUE_DAYS_MAX: u16 = 365;
/// Stripe accounts per organization, counting test and live modes separately, and including accounts no longer in use.
pub const MERCHANT_ACCOUNTS_MAX: usize = 16;
/// The payment methods that a provider can refuse.
pub const PAYMENT_METHODS_MAX: usize = 100;
/// Bytes of a sealed secret, such as a Stripe key.
pub const SEALED_BYTES_MAX: usize = 512;
pub const DISPUTES_PER_ORDER_MAX: usize = 16;
/// Fees and payouts in one import from the payment provider.
pub const BALANCE_ENTRIES_MAX: usize = 1_000;
/// People who join one queue.
pub const QUEUE_PEOPLE_MAX: u32 = 1_000_000;
/// People in all queues together, until their sales end: about 100 bytes each.
pub const QUEUED_MAX: usize = 3_000_000;
/// People that one command adds to a queue. One tick purges as many.
pub const JOINERS_MAX: usize = 1_000;
/// People admitted from a queue per minute.
pub const ADMISSION_RATE_MAX: u32 = 60_000;
/// The shortest admission window of a queue, in seconds.
pub const ADMISSION_WINDOW_S_MIN: u64 = 10;
/// The longest admission window of a queue, in seconds.
pub const ADMISSION_WINDOW_S_MAX: u64 = 3_600;
/// The earliest that people can join a queue before the sale opens: a week.
pub const GATHER_MINUTES_MAX: u64 = 10_080;
/// E-mail addresses that a scheduled report is sent to.
pub const REPORT_RECIPIENTS_MAX: usize = 10;
/// The account numbers that an organization can set for DATEV.
pub const DATEV_ACCOUNTS_MAX: usize = 50;
/// The performances, events, people and payouts that a closed month names, together.
pub const MONTH_ROWS_MAX: usize = 45_000;
pub const DAY_MS: u64 = 86_400_000;
/// Gift vouchers that a buyer pays one order with.
pub const GIFTS_PER_ORDER_MAX: usize = 5;
/// Steps in a gift voucher's history, after which it cannot be blocked again. It can still be replaced or voided.
pub const GIFT_STEPS_MAX: usize = 100;
/// How often in a row a gift voucher can be replaced.
pub const GIFT_REPLACEMENTS_MAX: usize = 20;
/// Days after the delivery of a gift voucher in which its buyer may withdraw from the purchase.
pub const WITHDRAWAL_DAYS: u64 = 14;
/// Amounts that a gift shop suggests.
pub const GIFT_AMOUNTS_MAX: usize = 6;
/// Days to pay by bank transfer.
pub const TRANSFER_DAYS_MAX: u8 = 60;
/// Days that seats stay reserved after a bank transfer was due.
pub const GRACE_DAYS_MAX: u8 = 14;
/// Orders per e-mail address and organization that can await a bank transfer at the same time.
pub const TRANSFERS_PER_BUYER_MAX: usize = 3;
/// The earliest that a reminder is sent before a bank transfer is due.
pub const TRANSFER_REMINDER_MS: u64 = 2 * DAY_MS;
/// How long an order whose bank transfer never arrived is kept, in case the money comes late.
pub const UNTRANSFERRED_KEPT_MS: u64 = 90 * DAY_MS;
/// How long after an invoice's due date the reminder is sent. Money that was sent in time may still be on its way.
pub const INVOICE_GRACE_MS: u64 = 3 * DAY_MS;
/// Credits from a bank statement that one command imports. The limit is low because each credit may pay an order.
pub const CREDITS_PER_IMPORT_MAX: usize = 50;
/// Credits per organization. They are never deleted, so that no statement can be imported twice.
pub const CREDITS_MAX: usize = 1_000_000;
/// Order references in the text of one credit.
pub const ORDERS_PER_CREDIT_MAX: usize = 10;
/// Postings of one credit, after which it can no longer be corrected.
pub const POSTINGS_PER_CREDIT_MAX: usize = 40;
/// How long after staff recorded a transfer by hand the bank may book it.
pub const BOOKING_DELAY_MS: u64 = 7 * DAY_MS;
/// How long after a credit was counted a record by hand with the same amount is suspected of repeating it.
pub const RECORDING_DELAY_MS: u64 = 14 * DAY_MS;
/// Column mappings for bank statements, per organization.
pub const COLUMN_MAPPINGS_MAX: usize = 50;
/// Columns in such a mapping.
pub const STATEMENT_COLUMNS_MAX: usize = 256;
/// The most character sets that a bank's files may still be in.
pub const STATEMENT_CHARSETS_MAX: usize = 16;
/// How long a payer's name and bank account are kept. They are kept longer only while money is owed to the payer.
pub const PAYER_KEPT_MS: u64 = 180 * DAY_MS;
/// How long a change event stays in the feed.
pub const CHANGE_EVENT_KEPT_MS: u64 = 31 * DAY_MS;
/// Change events in memory, of all organizations together. Beyond this the oldest are evicted early.
pub const CHANGE_EVENTS_MAX: usize = 3_000_000;
pub const WEBHOOKS_MAX: usize = 10;
pub const WEBHOOK_URL_CHARS_MAX: usize = 2_000;
/// Event type patterns per webhook.
pub const WEBHOOK_TYPES_MAX: usize = 64;
/// How long a webhook's previous secret is still used to sign, alongside the new one.
pub const WEBHOOK_FORMER_SECRET_MS: u64 = DAY_MS;
/// How long a webhook delivery is retried before it is given up.
pub const DELIVERY_RETRY_MS: u64 = 3 * DAY_MS;
/// Deliveries that may wait for one webhook. Beyond this the webhook is disabled.
pub const DELIVERIES_WAITING_MAX: u32 = 500_000;
/// Successful deliveries in a webhook's log. Other deliveries stay as long as their change events.
pub const DELIVERED_KEPT_MAX: u32 = 1_000;
/// Attempts that are recorded per webhook delivery. Beyond this the oldest is dropped.
pub const ATTEMPTS_KEPT_MAX: usize = 5;
/// Failed deliveries that one command sends again. The others stay failed.
pub const RESENT_MAX: usize = 10_000;
/// Websites that may embed an organization's widget.
pub const SITES_MAX: usize = 50;
/// Characters of an origin: enough for a scheme, a host name of 253 characters and a port.
pub const ORIGIN_CHARS_MAX: usize = 270;
/// Apple devices on which one pass is kept up to date.
pub const DEVICES_PER_PASS_MAX: usize = 10;
/// Characters of an Apple device's push token.
pub const PUSH_TOKEN_CHARS_MAX: usize = 256;
/// How long after its show a wallet pass is kept up to date.
pub const PASS_KEPT_MS: u64 = 7 * DAY_MS;
/// Characters in the error message of a failed pass update. A longer message is truncated.
pub const PASS_ERROR_CHARS_MAX: usize = 400;
/// The end of the year 9999, in ms since 1970.
pub const TIME_MAX_MS: u64 = 253_402_300_799_999;
/// A longer step forward of cluster time is a leap, which is not taken on trust. A weekend without power is shorter.
pub const LEAP_MS: u64 = 3 * DAY_MS;
/// Nothing is sold while every clock is further than this from cluster time.
pub const DATE_MISMATCH_MS: u64 = DAY_MS;
/// How long after a leap nothing is erased because of it.
pub const LEAP_TRIAL_MS: u64 = 7 * DAY_MS;
/// Running holds and payments when cluster time is set. They all move in one command, so that none expires in between.
pub const DEADLINES_MOVED_MAX: usize = 100_000;
/// Records that one tick examines after cluster time was set back.
pub const REPAIRED_PER_TICK_MAX: usize = 1_000;

/// The length of a backup folder's path, and of each setting of a bucket.
pub const BACKUP_TEXT_CHARS_MAX: usize = 256;
pub const BACKUP_SECRETS_BYTES_MAX: usize = 1_024;
pub const BACKUP_KEEP_DAYS_MAX: u16 = 3_650;
/// How many messages that a restore has set aside are queued by one command.
pub const SET_ASIDE_SENT_MAX: usize = 2_000;
/// The changes that a restore has lost and that are listed. Any further ones are still repeated or counted.
pub const LOST_CHANGES_MAX: usize = 100_000;
/// How long they stay listed after the restore, or after the last search for lost sales.
pub const LOST_CHANGE_KEPT_MS: u64 = 90 * DAY_MS;
/// A restored order by transfer keeps its places for at least this long, so that its statement can be imported again.
pub const RESTORED_TRANSFER_KEPT_MS: u64 = 7 * DAY_MS;
/// How long a card payment that was under way in a backup keeps its places, unless sales are opened before.
pub const RESTORED_PAYMENT_KEPT_MS: u64 = 7 * DAY_MS;
/// The length of each text of a payment's reference, which is Stripe's limit for a metadata value.
pub const PAYMENT_REFERENCE_CHARS_MAX: usize = 500;

/// How many pairs of a domain and a certificate authority the cluster remembers.
pub const CERTIFICATES_MAX: usize = 4;
/// The length of a certificate's domain and URLs, and of the reason why an order has failed.
pub const CERTIFICATE_TEXT_CHARS_MAX: usize = 1_000;
pub const CERTIFICATE_CHAIN_BYTES_MAX: usize = 32 << 10;
pub const CERTIFICATE_KEY_BYTES_MAX: usize = 4 << 10;
/// Records in one archive segment, which one command removes from memory.
pub const SEGMENT_RECORDS_MAX: usize = 1_000;
/// The orders that one command archives or recalls.
pub const SEGMENT_ORDERS_MAX: usize = 500;
/// A recall takes no further order once it has this many tickets.
pub const RECALLED_TICKETS_MAX: usize = 4_000;
pub const RECALLED_KEYS_MAX: usize = 1_000;
/// How many orders are recalled ahead of their anonymization.
pub const RECALLED_FOR_RETENTION_MAX: usize = 2_000;
/// How long after its showtime a returned ticket is still repaid if its place is sold.
pub const RETURN_LAPSES_MS: u64 = 14 * DAY_MS;
