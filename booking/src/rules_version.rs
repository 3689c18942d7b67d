//! The rules version that introduced each feature.
//!
//! All nodes must apply the log identically, so a change in behaviour or in stored bytes takes effect only when the
//! rules version in the state has reached the feature's constant. The leader raises the version once every cluster
//! member supports it.

/// The newest rules version that this binary supports.
pub const RULES_VERSION: u32 = 14;
/// Every log starts under this version, whichever binary reads it.
pub const FIRST_RULES_VERSION: u32 = 1;
/// Older rules only replay old logs: no request is accepted until this version is in force.
pub const OLDEST_WRITABLE_RULES: u32 = 13;

pub const WAITLISTS: u32 = 2;
/// A refunded seat that a voucher took from a block returns to that block.
pub const BLOCK_RETURNS: u32 = 2;
/// The holder of a transferred ticket can transfer it again, and is notified when the ticket becomes void.
pub const HOLDER_TRANSFERS: u32 = 2;
pub const FREE_ORDERS: u32 = 2;
/// Templates, mailings and channels other than e-mail; also erasure, imports, sample data and venue notes.
pub const MESSAGES: u32 = 3;
/// The reason for a rejection is recorded as a value instead of a sentence.
pub const REASONS: u32 = 4;
pub const BRIEFINGS: u32 = 4;
/// The ledger, tills, gift vouchers, invoices and reservations.
pub const BOOKS: u32 = 5;
/// Paying by bank transfer, and buying or paying with gift vouchers online.
pub const REMOTE_PAYMENTS: u32 = 6;
/// Organizations' own Stripe accounts, and disputes.
pub const MERCHANTS: u32 = 6;
pub const QUEUES: u32 = 7;
/// The change feed, webhooks, wallet passes and the widget's sites.
pub const CHANGE_FEED: u32 = 8;
/// Records and commands can have [`Added`](crate::Added) fields, which replace the forms in `legacy`.
pub const ADDED_FIELDS: u32 = 9;
/// Reversing entries, one balance per order, chargebacks, provider fees and payouts, and closing a month.
pub const CORRECTIONS: u32 = 9;
/// The leader records when a mail server or gateway accepts no messages.
pub const SENDING_PAUSES: u32 = 9;
/// Owners get an e-mail when the IBAN changes.
pub const IBAN_NOTICES: u32 = 9;
/// Cluster time can be set forward and back.
pub const SET_TIME: u32 = 9;
/// Continuous backup, closed sales and a new series of invoice numbers after a restore, and payment references.
pub const BACKUPS: u32 = 9;
/// The cluster stores the TLS certificates that it obtains by ACME.
pub const CERTIFICATES: u32 = 9;
/// An operator can save a mail server.
pub const MAIL_SERVER: u32 = 9;
/// No two orders have the same booking reference.
pub const BOOKING_REFERENCES: u32 = 10;
/// Buyers can withdraw from the purchase of a gift voucher.
pub const WITHDRAWALS: u32 = 10;
/// Buyers who have not paid yet, and people with a reservation, are told of a new date or a postponement.
pub const SCHEDULE_NOTICES: u32 = 10;
/// Erasing an address also removes every message to it, and its finished waitlist entries.
pub const OUTBOX_ERASURE: u32 = 10;
/// The places of a hold can be changed in one command.
pub const HOLD_CHANGES: u32 = 10;
/// An amount off the order is given once, however many of its holds have the voucher.
pub const ORDER_DISCOUNTS: u32 = 10;
/// Transfers count on the bank's booking day, and a month is compared with the bank and the payment provider.
pub const RECONCILIATION: u32 = 10;
/// Invoices keep net prices, list levies apart from VAT, and know every country.
pub const INVOICE_LINES: u32 = 10;
/// A till's float can be corrected.
pub const FLOAT_CORRECTIONS: u32 = 10;
/// A restored cluster replaces the old one, lists the sales that it has lost, and numbers its closings in a new series.
pub const LOST_SALES: u32 = 10;
/// No text messages are queued for a number that has replied STOP.
pub const STOPPED_TEXTS: u32 = 10;
/// The roles of the box office and the accountant.
pub const LIMITED_ROLES: u32 = 10;
/// Owners are told when Stripe's keys, the bank account's holder or the retention period change.
pub const SETTING_NOTICES: u32 = 10;
/// An event's figures can be shared by a link.
pub const PROMOTER_LINKS: u32 = 10;
/// Audit entries list the fields that were changed.
pub const AUDIT_CHANGES: u32 = 10;
/// Several showtimes change in one command after a preview, and a change of their schedule can be undone.
pub const SHOWTIME_CHANGES: u32 = 10;
/// Places are blocked and released for several showtimes in one command.
pub const BULK_BLOCKS: u32 = 10;
/// An organization has default fees and taxes.
pub const PRICE_DEFAULTS: u32 = 10;
/// A refund that has failed at the provider can be paid out at the desk.
pub const FAILED_REFUND_PAYOUTS: u32 = 10;
/// Orders and reservations are linked to customers.
pub const CUSTOMERS: u32 = 10;
/// Exchanges, returns for resale, and a choice for the buyers of a showtime that is called off.
pub const EXCHANGES: u32 = 10;
/// Old records move to the archive, and past showtimes do not count against the quota.
pub const ARCHIVE: u32 = 10;
/// A late payment does not take a voucher beyond its limits of uses.
pub const LATE_VOUCHER_LIMITS: u32 = 11;
/// Tickets store their terms, and exchanges and reservations keep them.
pub const TERMS: u32 = 11;
/// Limits count what a buyer has or can take back, and not what an exchange gives up.
pub const RESULT_LIMITS: u32 = 11;
/// A ticket for a showtime that is called off is refunded with its share of the order's charges.
pub const CALLED_OFF_CHARGES: u32 = 11;
/// Every way of repaying asks the order's balance, so that money goes back once and to whoever paid it.
pub const BALANCES: u32 = 11;
/// Credit names its customer, and undoing a merge can correct what was booked and spent meanwhile.
pub const NAMED_CREDIT: u32 = 11;
/// A returned ticket is repaid only when one more place is sold.
pub const NET_RESALE: u32 = 11;
/// A refund to a gift voucher counts in the till of the clerk who makes it.
pub const CREDIT_IN_TILLS: u32 = 11;
/// An invoice that an exchange replaces keeps its due date, and is not issued while it lacks a detail.
pub const REPLACED_INVOICES: u32 = 11;
/// A transfer that arrived before a refund pays the invoice as it was on that day.
pub const EARLY_TRANSFERS: u32 = 11;
/// An order that awaits a transfer keeps its other showtimes when one is cancelled.
pub const REDUCED_ORDERS: u32 = 11;
/// A lost order that has one seat twice is not restored.
pub const LOST_SEATS_ONCE: u32 = 11;
/// Joining a waitlist just after sales have opened does not pass over those who were waiting.
pub const OPENING_ALLOCATION: u32 = 11;
/// Seats stay set aside for a party on a waitlist while an allocation is unfinished.
pub const KEPT_SET_ASIDE: u32 = 11;
/// Exchanges, disputes and failed refunds that a restore has lost are booked again, and erasures and refusals repeated.
pub const LOST_CHANGES: u32 = 11;
/// Orders with gift vouchers, exchange orders or unsold returns are archived.
pub const ARCHIVED_GIFTS: u32 = 11;
/// A segment of the archive that no node has can be given up.
pub const ARCHIVE_GAPS: u32 = 11;
/// A refusal of marketing outlasts an erasure and a change of address, and counts even in a row that is not imported.
pub const KEPT_REFUSALS: u32 = 11;
/// Somebody without an e-mail address is recognised however their name and phone number are written.
pub const CONTACT_MATCHING: u32 = 11;
/// New contact details of a customer or an account reach their upcoming bookings.
pub const UPDATED_BOOKINGS: u32 = 11;
/// An erasure also reaches the reason for a waiver, and the replies that are recorded for idempotency keys.
pub const ERASED_COPIES: u32 = 11;
/// Exports of customers and of a whole organization are audited.
pub const AUDITED_EXPORTS: u32 = 11;
/// Somebody who asks for their tickets by e-mail is also sent their credit.
pub const CREDIT_LOOKUPS: u32 = 11;
/// Packages and season tickets, and undoing the transfer of a ticket.
pub const PACKAGES: u32 = 11;
/// Orders have lines for extras, donations and gift vouchers.
pub const ORDER_LINES: u32 = 11;
/// Memberships and presales.
pub const MEMBERSHIPS: u32 = 11;
/// The list of people to ring, tickets that wait at the box office, and blocks that release themselves.
pub const FRONT_OF_HOUSE: u32 = 11;
/// An order keeps the campaign whose link led to it.
pub const CAMPAIGNS: u32 = 11;
/// Every companion needs a paid ticket of their own, and a promised price includes no benefit that has ended.
pub const BENEFIT_CONDITIONS: u32 = 12;
/// A ticket for a postponed showtime is exchanged without charges, also if there is no choice.
pub const POSTPONED_EXCHANGES: u32 = 12;
/// A subscription's savings and presales end when it is cancelled, and it is not sold for a single date.
pub const SEASON_CONDITIONS: u32 = 12;
/// Nobody gains by buying their own return, and an evening is repaid only when its tier has no other free place.
pub const REAL_RESALES: u32 = 12;
/// A promo code's limit holds for all the places that it opens a presale for.
pub const PRESALE_LIMITS: u32 = 12;
/// The price of a gift voucher is never refunded to a gift voucher.
pub const GIFT_REFUNDS_AS_MONEY: u32 = 12;
/// The refunds that the provider has refused during a dispute are sent again when it is won.
pub const REFUNDS_AFTER_DISPUTES: u32 = 12;
/// Free places that are equally dear go to an order's showtimes in turns.
pub const FREE_PLACES_IN_TURNS: u32 = 12;
/// A buyer is told that they owe for an order because the credit that paid for it has gone back to its owner.
pub const RESTORED_CREDIT_NOTICE: u32 = 12;
/// Customers have a number, a salutation and a title, and those of a household can share an e-mail address.
pub const HOUSEHOLDS: u32 = 12;
/// One link makes a device known, and a new address ends the links that went to the old one.
pub const ONE_LINK: u32 = 12;
/// A customer's membership periods follow each other and end at midnight at the house, and invoices name them.
pub const PERIODS: u32 = 12;
/// A waitlist's offer has its customer's benefits as a member.
pub const MEMBER_OFFERS: u32 = 12;
/// A donation that is charged back leaves the donations in the books.
pub const DONATION_CHARGEBACKS: u32 = 12;
/// Notices of withdrawal and cancellation are recorded, and a buyer can withdraw from a membership.
pub const TERMINATIONS: u32 = 12;
/// What cannot be e-mailed is kept as a letter to post.
pub const LETTERS: u32 = 12;
/// A seat right lapses or is invoiced only after its holder has been told, and a higher price needs their yes.
pub const TOLD_SUBSCRIBERS: u32 = 12;
/// A renewal keeps its seats through a postponement, an undone sale and a late transfer.
pub const KEPT_SEATS: u32 = 12;
/// The wallet pass of a season ticket has all its dates.
pub const SEASON_PASSES: u32 = 12;
/// Each season ticket pays its own exchange fee, invoices name the package, and a subscription that was cancelled for
/// the end of its season can still be ended at once.
pub const SEASON_TERMS: u32 = 12;
/// What a restore has lost is listed by name, and rights, customers and memberships follow their restored orders.
pub const NAMED_LOSSES: u32 = 12;
/// A rollover passes over those who have the package already, and a later deadline has its own reminder.
pub const RENEWED_ONCE: u32 = 12;
/// Subscribers who have paid elsewhere are imported with their season tickets, and an import that is repeated undoes
/// nothing that staff have done since.
pub const MOVING_IN: u32 = 12;
/// A hold can be extended ten times while nobody is waiting.
pub const MORE_TIME: u32 = 12;
/// The best seats have a restricted view only if no others will do.
pub const CLEAR_VIEW: u32 = 12;
/// The leader sets a queue's exact admission rate, and its speed is measured anew when staff change the pace.
pub const PACED_QUEUES: u32 = 12;
/// The time to pay begins when the provider's page is ready.
pub const TIME_FROM_PAGE: u32 = 12;
/// A restored cluster stores when its sales were opened, and whether as a copy.
pub const COPIES: u32 = 13;
/// Nothing is sold while every clock is more than a day from cluster time.
pub const DATE_MISMATCH: u32 = 13;
/// A holder is told when their ticket is taken back, and owners when a webhook is switched off.
pub const LOSS_NOTICES: u32 = 13;
/// The deadlines of a renewal are before the package's next performance.
pub const DEADLINE_BEFORE_START: u32 = 13;
/// A till closes with a difference from the card terminal only if a reason is given, and on the card payments
/// that were confirmed.
pub const CARD_REASONS: u32 = 13;
/// A promo code needs no other effect than opening a presale.
pub const PRESALE_ONLY_CODES: u32 = 13;
/// Replacing a customer's links also reaches archived orders, and takes former addresses off their orders.
pub const FORMER_ADDRESSES: u32 = 13;
/// A ticket whose list price is nothing has no fees.
pub const FREE_WITHOUT_FEES: u32 = 13;
/// A waitlist offer stands again if its order ends unpaid before the offer does.
pub const STANDING_OFFERS: u32 = 13;
/// A hold can take the place of an unpaid order.
pub const REPLACED_ORDERS: u32 = 13;
/// Whoever's places read differently after a command is told, and a change of the schedule is undone as a whole.
pub const CHANGE_NOTICES: u32 = 13;
/// A draft that is cancelled or postponed stays private.
pub const PRIVATE_DRAFTS: u32 = 13;
/// A plan can be another plan with other capacities, for some showtimes only.
pub const OWN_CAPACITIES: u32 = 13;
/// A ticket at a tier's only price has the tier's default type once it has several.
pub const FIRST_TYPES: u32 = 13;
/// A donation that was charged back is not owed, so nothing is set off against it or taken for it.
pub const UNOWED_DONATIONS: u32 = 13;
/// The rest of an invoice can be written off.
pub const WRITE_OFFS: u32 = 13;
/// A credit note has the number prefix of its own day, and a corrected invoice keeps its deadline.
pub const CORRECTED_INVOICES: u32 = 13;
/// The period of each bank statement is kept, and a month lists the gaps between them.
pub const STATEMENT_PERIODS: u32 = 13;
/// Leaving test mode voids what was bought in it.
pub const VOIDED_TEST_SALES: u32 = 13;
/// Staff are shown the payment methods that Stripe refuses.
pub const REFUSED_METHODS: u32 = 13;
/// Automatic erasure waits until nothing is owed either way.
pub const ERASURE_AWAITS_MONEY: u32 = 13;
/// A refund that was made at the provider is not booked a second time.
pub const DASHBOARD_REFUNDS: u32 = 13;
/// A right follows its party's season tickets and purchases, and a cancelled subscription keeps its presale.
pub const FOLLOWING_RIGHTS: u32 = 13;
/// A notice can be about any subscription or membership, has one e-mail, and cannot be blocked by strangers.
pub const WHOLE_NOTICES: u32 = 13;
/// Guests are added from a list, an admission can be undone, and a reissued ticket has a new number.
pub const ATTENDEES: u32 = 13;
/// A buyer with another name changes nothing on the record of their address, and joins its household only by paying.
pub const OWN_RECORDS: u32 = 13;
/// A clerk can extend a hold as often as they need.
pub const DESK_EXTENSIONS: u32 = 13;
/// Staff can add tickets to an order, as an exchange without old tickets.
pub const ADDED_TICKETS: u32 = 13;
/// A clerk needs a till for cash once the organization has had one, and an invoice needs a name.
pub const REQUIRED_TILLS: u32 = 13;
/// One network cannot keep a showtime's places in baskets and unpaid orders.
pub const NETWORK_LIMITS: u32 = 13;
/// An account signs its known devices out too, and an organization signs out only those that no other knows.
pub const DEVICE_SIGN_OUTS: u32 = 13;
/// A lost order whose refund was donated is restored with the donation, even if it has no tickets left.
pub const LOST_DONATIONS: u32 = 13;
/// The character set of a bank's files is remembered.
pub const BANK_CHARSETS: u32 = 13;
/// An import brings debts, gift vouchers and people who have only a name, and completes its earlier orders.
pub const WHOLE_IMPORTS: u32 = 13;
/// A queue learns how soon admitted people hold seats, and keeps none for those who will not come.
pub const QUEUE_TURNOUT: u32 = 13;
/// A waitlist offers a seat that is no longer set aside to its whole line, also when somebody has only joined.
pub const RETURNED_SET_ASIDE: u32 = 13;
/// A mailing follows an order to its corrected address only if that address has not got it already.
pub const CORRECTED_RECIPIENTS: u32 = 13;
/// The change feed has what else happens to an order in the command that renumbers its seats.
pub const RENUMBERED_CHANGES: u32 = 13;
/// A package can be a pass.
pub const PASSES: u32 = 13;
/// The hash of an audit entry covers the entry's changed fields.
pub const HASHED_AUDIT_CHANGES: u32 = 14;
/// API keys, webhooks, apps, invitations and promoter links record their maker, and end with the maker's role.
pub const MAKERS: u32 = 14;
