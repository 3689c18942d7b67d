//! Every bound of the rules, one constant each. They all fit 32 bits.

/// Places of a seating plan: seats and the capacity of areas together.
pub const PLAN_PLACES_MAX: u32 = 100_000;
/// Sections, rows, areas and categories of a plan.
pub const PLAN_SECTIONS_MAX: usize = 2_000;
/// Rows of a plan.
pub const PLAN_ROWS_MAX: usize = 20_000;
/// Areas of a plan.
pub const PLAN_AREAS_MAX: usize = 1_000;
/// Price categories of a plan.
pub const PLAN_CATEGORIES_MAX: usize = 200;
/// Characters of a place id or a label.
pub const LABEL_CHARS_MAX: usize = 64;
/// Characters of a name or a title.
pub const NAME_CHARS_MAX: usize = 200;
/// Characters of a longer text (description, reason).
pub const TEXT_CHARS_MAX: usize = 20_000;
/// Venues, events, plans and API keys of one organization, each.
pub const CATALOGUE_MAX: usize = 10_000;
/// Characters of an organization's own page for an e-mail: mail programs cut off what is longer.
pub const TEMPLATE_HTML_CHARS_MAX: usize = 100_000;
/// Showtimes of one organization.
pub const SHOWTIMES_MAX: usize = 20_000;
/// Pictures of one organization.
pub const IMAGES_MAX: usize = 10_000;
/// Widths of one picture.
pub const FILES_PER_IMAGE_MAX: usize = 8;
/// Pictures of one event.
pub const IMAGES_PER_EVENT_MAX: usize = 20;
/// A picture that nothing shows is kept for so long, in ms.
pub const UNUSED_IMAGE_KEPT_MS: u64 = 86_400_000;
/// Questions of an event.
pub const QUESTIONS_MAX: usize = 20;
/// Characters of a question.
pub const QUESTION_CHARS_MAX: usize = 500;
/// Choices that a question offers.
pub const CHOICES_MAX: usize = 50;
/// Characters of an answer.
pub const ANSWER_CHARS_MAX: usize = 500;
/// Showtimes that one command makes.
pub const SERIES_MAX: usize = 500;
/// Price tiers of a showtime.
pub const TIERS_MAX: usize = 100;
/// Largest price or fee, in minor units.
pub const AMOUNT_MAX: i64 = 1_000_000_000;
/// Ticket types of a price tier.
pub const TICKET_TYPES_MAX: usize = 20;
/// Characters of a ticket type's description.
pub const TICKET_TYPE_TEXT_CHARS_MAX: usize = 500;
/// Early prices of a ticket type.
pub const EARLY_PRICES_MAX: usize = 10;
/// Named fees of a showtime. With the highest of everything a hold of 100 places costs less than 10¹⁴ minor units.
pub const FEES_MAX: usize = 10;
/// Taxes of a showtime.
pub const TAXES_MAX: usize = 10;
/// How often the prices of a showtime that was on sale can change: what was in force once is kept for receipts.
pub const PRICES_KEPT_MAX: u32 = 1_000;
/// Vouchers of one organization.
pub const VOUCHERS_MAX: usize = 100_000;
/// Vouchers made by one command.
pub const VOUCHERS_PER_COMMAND_MAX: usize = 1_000;
/// Fewest characters of a voucher's code.
pub const VOUCHER_CODE_CHARS_MIN: usize = 3;
/// Most characters of a voucher's code.
pub const VOUCHER_CODE_CHARS_MAX: usize = 32;
/// Events, showtimes, tiers and ticket types that a voucher is narrowed to, each.
pub const VOUCHER_SCOPE_MAX: usize = 100;
/// Highest limit of a voucher's uses.
pub const VOUCHER_USES_MAX: u32 = 1_000_000;

/// Length of a hold unless the showtime says otherwise, in ms.
pub const HOLD_TTL_MS: u64 = 300_000;
/// Shortest hold, in ms.
pub const HOLD_TTL_MIN_MS: u64 = 30_000;
/// Longest hold, in ms.
pub const HOLD_TTL_MAX_MS: u64 = 7_200_000;
/// Extensions of a hold unless the showtime says otherwise.
pub const EXTENSIONS: u8 = 1;
/// Most extensions a showtime may allow.
pub const EXTENSIONS_MAX: u8 = 3;
/// Extensions end this long after the hold was placed (or at its TTL, whichever is longer), in ms.
pub const EXTENDED_UNTIL_MS: u64 = 1_800_000;
/// Places of one order unless the showtime says otherwise.
pub const PLACES_PER_ORDER: u32 = 10;
/// Most places a showtime may allow in one order; also the most in one hold or one block command of a buyer.
pub const PLACES_PER_ORDER_MAX: u32 = 100;
/// Highest limit of the places of a showtime that one buyer may have over all orders.
pub const PLACES_PER_BUYER_MAX: u32 = 10_000;
/// The orphan rule holds until so many per cent of the places are gone, unless staff say otherwise: the last tenth of a
/// house is sold in singles anyway.
pub const ORPHAN_RULE_UNTIL_PERCENT: u8 = 90;
/// Places in one block command of staff: bounds its time in apply (2 ms).
pub const PLACES_PER_BLOCK_MAX: usize = 5_000;
/// Time for paying an order unless the showtime says otherwise, in ms.
pub const PAYMENT_TIME_MS: u64 = 600_000;
/// Shortest time for paying, in ms.
pub const PAYMENT_TIME_MIN_MS: u64 = 10_000;
/// Longest time for paying, in ms.
pub const PAYMENT_TIME_MAX_MS: u64 = 7_200_000;
/// Tickets that one command moves to other places: bounds its time in apply (2 ms).
pub const RESEATS_MAX: usize = 200;
/// How often a ticket can be passed on.
pub const TRANSFERS_PER_TICKET_MAX: u16 = 20;
/// Characters of what staff note of an order, and of a briefing.
pub const NOTE_CHARS_MAX: usize = 2_000;
/// Scans that are kept with a ticket.
pub const SCANS_PER_TICKET_MAX: usize = 32;
/// Steps of an order's history: further ones are not told.
pub const ORDER_STEPS_MAX: usize = 400;
/// A showtime that is moved by so much is another date: whoever has tickets for it may give them back.
pub const OTHER_DATE_MS: u64 = 3 * 3_600_000;
/// Refunds of an order.
pub const REFUNDS_PER_ORDER_MAX: usize = 100;
/// Characters of what a buyer reads at the payment provider.
pub const PAYMENT_DESCRIPTION_CHARS_MAX: usize = 200;
/// An order that was never paid is forgotten so long after its time for paying ended, in ms: whoever placed it has learned
/// of its end, and a request repeated under its key is no longer known either.
pub const UNPAID_KEPT_MS: u64 = 86_400_000;
/// Such orders that are kept; of more the oldest go sooner. Anybody can place orders and not pay: about 1 KB each.
pub const UNPAID_KEPT_MAX: usize = 100_000;
/// Times that a refund is asked for anew after the provider failed, and names of its attempts that are remembered.
pub const REFUND_ATTEMPTS_MAX: usize = 20;
/// Orders that one `Tick` refunds of showtimes that were cancelled, and tickets of them: bounds its time in apply (2 ms).
pub const REFUNDED_PER_TICK_MAX: usize = 20;
/// See [`REFUNDED_PER_TICK_MAX`].
pub const TICKETS_REFUNDED_PER_TICK_MAX: usize = 400;
/// Refunds of an organization that the provider has not taken yet, beyond which such refunds wait: it is not asked for ten
/// thousand at once.
pub const REFUNDS_UNDER_WAY_MAX: usize = 200;
/// Characters of a reason: why a payment was declined, a task is in trouble, a refund was made.
pub const REASON_CHARS_MAX: usize = 500;
/// Characters of an address that the provider sends a buyer to, of its names for things, and of what it gave to pay with.
pub const PROVIDER_TEXT_CHARS_MAX: usize = 2_000;
/// Holds that one order takes over.
pub const HOLDS_PER_ORDER_MAX: usize = 20;
/// Blocks of one showtime.
pub const BLOCKS_PER_SHOWTIME_MAX: usize = 10_000;

/// Users in all.
pub const USERS_MAX: usize = 1_000_000;
/// Organizations that a user works for.
pub const ROLES_PER_USER_MAX: usize = 50;
/// Members of an organization, and invitations that nobody has followed yet.
pub const MEMBERS_MAX: usize = 1_000;
/// Sessions of a user: a further one ends the oldest.
pub const SESSIONS_PER_USER_MAX: usize = 20;
/// A session ends after this long, in ms: 30 days.
pub const SESSION_MS: u64 = 2_592_000_000;
/// Links of a kind to one address that can be followed: nobody's letter box is filled by others.
pub const LINKS_PER_ADDRESS_MAX: usize = 3;
/// A link to an account can be followed for this long, in ms: half an hour.
pub const LINK_MS: u64 = 1_800_000;
/// The same of an invitation: a week.
pub const INVITATION_MS: u64 = 604_800_000;
/// Letters are kept for this long, in ms: 30 days.
pub const MAIL_KEPT_MS: u64 = 2_592_000_000;
/// Letters kept in all, about 300 bytes each; beyond it the oldest go first, those that wait to be sent last.
pub const MAILS_MAX: usize = 100_000;
/// A letter that was not sent within this is given up, in ms: two days.
pub const MAIL_TRIED_MS: u64 = 172_800_000;
/// Letters to a showtime's buyers that one `Tick` writes, and orders that it looks at: bounds its time in apply (2 ms).
pub const TOLD_PER_TICK_MAX: usize = 100;
/// Whoever asked is told that tickets go on sale so long before, in ms: half an hour.
pub const ALERT_AHEAD_MS: u64 = 1_800_000;
/// People who are told that the sale of one showtime opens.
pub const ALERTS_PER_SHOWTIME_MAX: usize = 200_000;
/// People who are told that any sale opens, some 200 bytes each.
pub const ALERTS_MAX: usize = 1_000_000;
/// Nobody is told that a sale opens while so many letters wait to be sent: half of those that are kept.
pub const MAILS_WAITING_MAX: usize = MAILS_MAX / 2;
/// Addresses that have unsubscribed from an organization, some 100 bytes each.
pub const UNSUBSCRIBED_MAX: usize = 2_000_000;
/// Quiet hours last so long at most, in ms: 16 hours. What waits for their end must go out within [`MAIL_TRIED_MS`].
pub const QUIET_MAX_MS: u64 = 57_600_000;
/// Letters with the way to what was bought that somebody may have sent to one address within [`ORDERS_ASKED_MS`].
pub const ORDERS_ASKED_MAX: usize = 3;
/// See [`ORDERS_ASKED_MAX`], in ms: an hour.
pub const ORDERS_ASKED_MS: u64 = 3_600_000;
/// Orders that such a letter names, of the newest with the address that are looked at.
pub const ORDERS_FOUND_MAX: usize = 20;
/// See [`ORDERS_FOUND_MAX`].
pub const ORDERS_LOOKED_AT_MAX: usize = 200;
/// A showtime is over so long after it began, in ms, as far as finding its tickets goes: a day.
pub const OVER_AFTER_MS: u64 = 86_400_000;
/// People are reminded so many hours before a show unless staff say otherwise.
pub const REMINDER_HOURS: u16 = 24;
/// The most, in hours: two weeks.
pub const REMINDER_HOURS_MAX: u16 = 336;
/// Whoever got tickets, or news of a date, within this is not reminded of it, in ms: four hours.
pub const JUST_TOLD_MS: u64 = 14_400_000;
/// Doors open so many minutes before a show at most.
pub const DOORS_MINUTES_MAX: u16 = 360;
/// People are thanked so long after a show began, in ms: a day.
pub const THANKED_AFTER_MS: u64 = 86_400_000;
/// And no later than this, in ms: three days.
pub const THANKED_UNTIL_MS: u64 = 259_200_000;
/// Characters of a message to people with tickets.
pub const MESSAGE_CHARS_MAX: usize = 5_000;
/// Such messages about one showtime.
pub const MESSAGES_PER_SHOWTIME_MAX: usize = 50;
/// People in line for a showtime.
pub const WAITING_MAX: usize = 100_000;
/// Entries on all waitlists, some 400 bytes each.
pub const ENTRIES_MAX: usize = 1_000_000;
/// An offer from a waitlist stands for this long unless staff say otherwise, in ms: two hours.
pub const OFFER_MS: u64 = 7_200_000;
/// The shortest, in ms: ten minutes.
pub const OFFER_MIN_MS: u64 = 600_000;
/// The longest, in ms: three days.
pub const OFFER_MAX_MS: u64 = 259_200_000;
/// Seats are kept back for a party on a waitlist for this long, in ms: an hour.
pub const PARTY_KEPT_MS: u64 = 3_600_000;
/// Whoever joined a waitlist confirms that within this, in ms: two days.
pub const UNCONFIRMED_KEPT_MS: u64 = 172_800_000;
/// An entry that came to its end is forgotten after this, in ms: 30 days.
pub const ENTRY_KEPT_MS: u64 = 2_592_000_000;
/// Whoever joins a waitlist again gets the link to their entry at most once in this, in ms: ten minutes.
pub const LINK_AGAIN_MS: u64 = 600_000;
/// The newest letters that are looked through for such a link.
pub const LETTERS_LOOKED_AT_MAX: usize = 2_000;
/// Offers that one command makes to those on a waitlist, different wishes that it looks for in vain, and people whose turn it is:
/// bounds its time in apply (5 ms).
pub const OFFERS_PER_COMMAND_MAX: u32 = 40;
/// See [`OFFERS_PER_COMMAND_MAX`].
pub const SEARCHES_PER_COMMAND_MAX: usize = 50;
/// See [`OFFERS_PER_COMMAND_MAX`].
pub const ENTRIES_LOOKED_AT_MAX: usize = 2_000;
/// An offer at an extra date stands for this long at least, in ms: an hour.
pub const EXTRA_OFFER_MIN_MS: u64 = 3_600_000;
/// Such offers end this long before the public sale begins, or sooner if buyers have longer to pay, in ms: an hour.
pub const BEFORE_SALE_MS: u64 = 3_600_000;
/// Intervals of an event.
pub const INTERVALS_MAX: u8 = 9;
/// Characters of each note about a venue.
pub const VENUE_NOTE_CHARS_MAX: usize = 1_000;
/// Sections of a venue with a picture of the view: the largest arenas have some 150.
pub const VIEWS_PER_VENUE_MAX: usize = 300;
/// Bits of a signing key's modulus.
pub const SIGNING_KEY_BITS: std::ops::RangeInclusive<usize> = 2_048..=4_096;
/// Bytes of a signing key's sealed private part.
pub const SEALED_KEY_BYTES_MAX: usize = 4_096;
/// Signing keys of which tokens can be good at a time.
pub const SIGNING_KEYS_MAX: usize = 4;
/// A signing key is published this long before it signs, in ms: three times what others may keep the published keys for.
pub const SIGNING_KEY_AHEAD_MS: u64 = 900_000;
/// An access token is good for this long, in ms: ten minutes.
pub const ACCESS_TOKEN_MS: u64 = 600_000;
/// Clocks of whoever checks tokens may differ by this, in ms.
pub const TOKEN_LEEWAY_MS: u64 = 60_000;
/// Programs that an organization registers.
pub const CLIENTS_MAX: usize = 100;
/// Addresses of a program that users are sent back to, and as many that they are sent to from signing out.
pub const CLIENT_URIS_MAX: usize = 20;
/// Characters of each.
pub const CLIENT_URI_CHARS_MAX: usize = 500;
/// Programs that a user lets act in one session, or one program so often: a further one ends the oldest.
pub const GRANTS_PER_SESSION_MAX: usize = 20;
/// A code can be redeemed for this long, in ms (RFC 6749 section 4.1.2 wants ten minutes at most).
pub const CODE_MS: u64 = 60_000;
/// Bytes of a nonce.
pub const NONCE_BYTES_MAX: usize = 500;
/// The refresh token before the last gives the last one again for this long, in ms: its answer may have been lost.
pub const REFRESH_REPEAT_MS: u64 = 60_000;
/// The use of an API key is kept once in this, in ms: an hour.
pub const KEY_USED_EACH_MS: u64 = 3_600_000;
/// A code of a second factor is of so many ms (RFC 6238 section 5.2).
pub const CODE_STEP_MS: u64 = 30_000;
/// Recovery codes of a second factor.
pub const RECOVERY_CODES: u32 = 10;
/// Codes of a second factor that can be tried at once; then one in [`CODE_PAUSE_MS`]. Whoever has the password guesses one of
/// a million, of which three are good, 290 times a day at most: a chance of one in 1,100.
pub const CODE_TRIES: u64 = 10;
/// See [`CODE_TRIES`], in ms.
pub const CODE_PAUSE_MS: u64 = 300_000;
/// Passkeys of an account.
pub const PASSKEYS_MAX: usize = 10;
/// Bytes of a passkey's name by its device (`WebAuthn`: 1,023), and of its key.
pub const PASSKEY_BYTES_MAX: usize = 1_023;
/// Events that an example comes with.
pub const EXAMPLE_EVENTS_MAX: usize = 10;
/// Orders that an example comes with.
pub const EXAMPLE_SALES_MAX: usize = 200;
/// Orders, holds, entries on waitlists and showtimes of an example that are removed with one tick.
pub const EXAMPLE_REMOVED_PER_TICK_MAX: usize = 100;
/// After this long (ms) it is looked again whether the payment provider has given back what was paid for an example.
pub const EXAMPLE_LOOKED_AT_EACH_MS: u64 = 5_000;
/// Longest time for which personal data of buyers is kept after a show by rule, in months.
pub const RETENTION_MONTHS_MAX: u8 = 120;
/// Orders that one `Tick` looks at for buyers to be forgotten: bounds its time in apply.
pub const FORGOTTEN_PER_TICK_MAX: usize = 100;
/// Orders that one command looks at for somebody who is to be erased: some 2 ms in apply.
pub const ORDERS_SEARCHED_MAX: usize = 2_000;
/// Orders that one command takes what is personal out of, or gives to an account.
pub const ORDERS_REWRITTEN_MAX: usize = 500;
/// What was done is kept in so many deeds of an organization, some 300 bytes each; of more the oldest go.
pub const DEEDS_MAX: u64 = 100_000;
/// Deeds that one command forgets.
pub const DEEDS_FORGOTTEN_MAX: usize = 500;
/// Characters of a password's hash.
pub const PASSWORD_HASH_CHARS_MAX: usize = 200;

/// Tickets of another ticket system that one command takes in: the season of a house. It keeps others waiting once, for a moment.
pub const IMPORTED_TICKETS_MAX: usize = 20_000;
/// Of one order.
pub const IMPORTED_PER_ORDER_MAX: usize = 1_000;
/// Showtimes that they are for.
pub const IMPORTED_SHOWTIMES_MAX: usize = 1_000;

/// Holds that one `Tick` expires.
pub const EXPIRED_PER_TICK_MAX: usize = 1_000;
/// Ended holds, and old idempotency records, that one proposal clears away.
pub const CLEARED_PER_PROPOSAL_MAX: usize = 64;
/// An ended hold is still known for this long, in ms.
pub const ENDED_HOLD_KEPT_MS: u64 = 300_000;
/// Ended holds kept in all; beyond it the oldest go first.
pub const ENDED_HOLDS_MAX: usize = 300_000;
/// An answer to a hold is repeated until so long after the hold ended, in ms.
pub const IDEMPOTENCY_HOLD_MS: u64 = 300_000;
/// Answers to orders and staff actions are repeated for this long, in ms.
pub const IDEMPOTENCY_MS: u64 = 86_400_000;
/// Answers under a key that the node itself minted, in ms: longer than any retry of its own.
pub const IDEMPOTENCY_MINTED_MS: u64 = 60_000;
/// Idempotency records kept of those for a day, and of all others; beyond it those that end soonest go first.
pub const IDEMPOTENCY_MAX: usize = 1_000_000;

/// Digits of a phone number in international form (ITU-T E.164): the country's, and the rest.
pub const PHONE_DIGITS_MIN: usize = 7;
/// See [`PHONE_DIGITS_MIN`].
pub const PHONE_DIGITS_MAX: usize = 15;
/// Text messages about an order: each costs money.
pub const TEXTS_PER_ORDER_MAX: usize = 20;
/// Phone numbers that the tickets of an order are sent to.
pub const PHONES_PER_ORDER_MAX: usize = 3;
/// Browsers that show notifications about an order or a place on a waitlist; a further one takes the place of the first.
pub const BROWSERS_PER_CONTACT_MAX: usize = 5;
/// Characters of the address where a push service takes notifications for a browser: those in use have some 200 to 600.
pub const ENDPOINT_CHARS_MAX: usize = 1_000;
/// Places of one hold or order when staff sell to a group.
pub const GROUP_PLACES_MAX: u32 = 500;
/// Open reservations of an organization. Moving or cancelling a showtime goes through all of its own in one command.
pub const RESERVATIONS_MAX: usize = 10_000;
/// How long before a reservation ends its reminder is sent at most, in ms: a day.
pub const RESERVATION_NOTICE_MS: u64 = 86_400_000;
/// With less notice than this there is no reminder, in ms: an hour.
pub const RESERVATION_NOTICE_MIN_MS: u64 = 3_600_000;
/// Ways in which one amount is paid.
pub const TENDERS_MAX: usize = 10;
/// Largest amount that staff enter at the desk, in minor units.
pub const TENDER_MAX: i64 = 1_000_000_000_000;
/// Largest coin that cash is rounded to, in minor units.
pub const CASH_STEP_MAX: i64 = 100_000;
/// Part payments of one order on invoice; the next one must pay the rest.
pub const INSTALMENTS_MAX: usize = 50;
/// Tills of an organization that are open at the same time.
pub const OPEN_TILLS_MAX: usize = 200;
/// Times that cash is put into one till or taken out.
pub const MOVEMENTS_MAX: usize = 200;
/// Kinds of notes and coins in a closing.
pub const DENOMINATIONS_MAX: usize = 40;
/// Notes or coins of one kind.
pub const COUNTED_MAX: u32 = 1_000_000;
/// Orders from before the ledger that one `Tick` posts: bounds its time in apply.
pub const POSTED_PER_TICK_MAX: usize = 500;
/// Invoices for one order, counting corrections.
pub const INVOICES_PER_ORDER_MAX: usize = 20;
/// Characters of an address on an invoice.
pub const ADDRESS_CHARS_MAX: usize = 500;
/// Lines of it.
pub const ADDRESS_LINES_MAX: usize = 8;
/// Characters before an invoice's number.
pub const INVOICE_PREFIX_CHARS_MAX: usize = 20;
/// Characters at the foot of an invoice.
pub const INVOICE_FOOTER_CHARS_MAX: usize = 1_000;
/// Days to pay an invoice.
pub const DUE_DAYS_MAX: u16 = 365;
/// Stripe accounts of an organization, counting each mode and those that it no longer sells with.
pub const MERCHANT_ACCOUNTS_MAX: usize = 16;
/// Bytes of a sealed key.
pub const SEALED_BYTES_MAX: usize = 512;
/// Disputes of one order.
pub const DISPUTES_PER_ORDER_MAX: usize = 16;
/// People who join one queue.
pub const QUEUE_PEOPLE_MAX: u32 = 1_000_000;
/// People in all queues together, until their sales end: about 100 bytes each.
pub const QUEUED_MAX: usize = 3_000_000;
/// People whom one command numbers, and whom one tick forgets.
pub const JOINERS_MAX: usize = 1_000;
/// People admitted from a queue per minute.
pub const QUEUE_PACE_MAX: u32 = 60_000;
/// The shortest turn in a queue, in seconds.
pub const TURN_S_MIN: u64 = 10;
/// The longest.
pub const TURN_S_MAX: u64 = 3_600;
/// How long before the opening people can join a queue: a week.
pub const GATHER_MINUTES_MAX: u64 = 10_080;
/// Addresses that a report is sent to.
pub const REPORT_READERS_MAX: usize = 10;
/// A day, in ms.
pub const DAY_MS: u64 = 86_400_000;
/// Gift vouchers that a buyer pays one order with.
pub const GIFTS_PER_ORDER_MAX: usize = 5;
/// Amounts that a gift shop suggests.
pub const GIFT_AMOUNTS_MAX: usize = 6;
/// Days to pay by bank transfer.
pub const TRANSFER_DAYS_MAX: u8 = 60;
/// Days that seats are kept after that.
pub const GRACE_DAYS_MAX: u8 = 14;
/// Orders of one e-mail address that wait for a transfer to one organization.
pub const TRANSFERS_PER_BUYER_MAX: usize = 3;
/// How long before a transfer is due its reminder is sent at most, in ms.
pub const TRANSFER_NOTICE_MS: u64 = 2 * DAY_MS;
/// How long an order whose transfer never arrived is kept for late money, in ms.
pub const UNTRANSFERRED_KEPT_MS: u64 = 90 * DAY_MS;
/// How long after an invoice was due its reminder is sent, in ms: money that was sent in time may still be on its way.
pub const INVOICE_GRACE_MS: u64 = 3 * DAY_MS;
/// Credits of a bank statement that one command takes in. Each may pay an order.
pub const CREDITS_PER_IMPORT_MAX: usize = 50;
/// Credits of an organization. They are kept for good, so that no file is ever imported twice.
pub const CREDITS_MAX: usize = 1_000_000;
/// References in the text of one credit.
pub const ORDERS_PER_CREDIT_MAX: usize = 10;
/// How long the name and account of a payer are kept, in ms; longer only while money has to go back.
pub const PAYER_KEPT_MS: u64 = 180 * DAY_MS;
/// How long the change feed keeps a change, in ms.
pub const NOTICE_KEPT_MS: u64 = 31 * DAY_MS;
/// Changes of all organizations together; of more, the oldest go sooner.
pub const NOTICES_MAX: usize = 3_000_000;
/// Webhooks of an organization.
pub const WEBHOOKS_MAX: usize = 10;
/// Characters of a webhook's URL.
pub const WEBHOOK_URL_CHARS_MAX: usize = 2_000;
/// Types of changes that a webhook names.
pub const WEBHOOK_TYPES_MAX: usize = 64;
/// How long a webhook's former secret signs beside the new one, in ms.
pub const WEBHOOK_FORMER_SECRET_MS: u64 = DAY_MS;
/// How long a delivery is retried, in ms.
pub const DELIVERY_TRIED_MS: u64 = 3 * DAY_MS;
/// Deliveries that wait for one webhook; one more switches it off.
pub const DELIVERIES_WAITING_MAX: u32 = 500_000;
/// Successful deliveries in a webhook's log. The others stay as long as their changes.
pub const DELIVERED_KEPT_MAX: u32 = 1_000;
/// Attempts that a delivery remembers.
pub const ATTEMPTS_KEPT_MAX: usize = 5;
/// Failed deliveries that one command sends again.
pub const RESENT_MAX: usize = 10_000;
/// Websites that may embed an organization's widget.
pub const SITES_MAX: usize = 50;
/// Characters of an origin: a scheme, a host of 253, and a port.
pub const ORIGIN_CHARS_MAX: usize = 270;
/// Apple devices on which one pass is kept up to date.
pub const DEVICES_PER_PASS_MAX: usize = 10;
/// Characters of an Apple device's push token.
pub const PUSH_TOKEN_CHARS_MAX: usize = 256;
/// How long after its show a pass is kept up to date, in ms.
pub const PASS_KEPT_MS: u64 = 7 * DAY_MS;
/// Characters of the reason why a pass could not be updated.
pub const PASS_TROUBLE_CHARS_MAX: usize = 400;
