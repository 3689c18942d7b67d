//! The ways in which the values of a command can break a rule.

use super::table::reasons;

reasons! {
    /// Why a value is not allowed. Append-only.
    Violation:
    Empty { member: Box<str> } => "{member} must not be empty",
    TooLong { member: Box<str>, max: usize } => "{member} must have at most {max} characters",
    // The numbers are boxed, because the largest variant determines the size of every idempotency record.
    OutOfRange { member: Box<str>, min: Box<i128>, max: Box<i128>, value: Box<i128> } =>
        "{member} must be {min} to {max}, not {value}",
    WrongCount { of: Box<str>, min: usize, max: usize, count: usize } =>
        "the number of {of} must be {min} to {max}, not {count}",
    OrganizationLimit { of: Box<str>, max: usize } => "an organization can have at most {max} {of}",
    TierQuantity { id: Box<str>, min: u32, max: u32, wanted: u32 } =>
        "the price tier {id} is sold in quantities of {min} to {max}, not {wanted}"
        was "of the price tier {id} {min} to {max} are sold together, not {wanted}",
    TicketTypeQuantity { id: Box<str>, min: u32, max: u32, wanted: u32 } =>
        "the ticket type {id} is sold in quantities of {min} to {max}, not {wanted}"
        was "of the ticket type {id} {min} to {max} are sold together, not {wanted}",
    PasswordRequired => "password is required"
        was "password is needed",
    TooManyMemberships { max: usize } => "a user can be a member of at most {max} organizations",
    NotAnEmailAddress { member: Box<str> } => "{member} must be an e-mail address",
    PasskeyTooLarge { max: usize } => "a passkey's id and key have at most {max} bytes",
    TooManyPasskeys { max: usize } => "an account has at most {max} passkeys",
    NameRequired => "name is required"
        was "name is needed",
    TooManyUsers { max: usize } => "there can be at most {max} users",
    ObjectNotAnId => "object must be an id",
    EmptyBlock => "a block needs at least one place",
    TooManyBlocks { max: usize } => "a showtime can have at most {max} blocks"
        was "a showtime can have {max} blocks",
    DuplicateQuestion { id: Box<str> } => "two questions have the id {id}",
    BadChoice { choice: Box<str> } => "the choice {choice} appears twice, or has spaces before or after it"
        was "the choice {choice} is there twice, or has blanks around it",
    EndsBeforeStart => "ends_at must be after starts_at",
    SaleEndsBeforeStart => "on_sale_until must be after on_sale_from",
    BadCountry => "country must be a code of two capital letters, such as DE",
    BadTimeZone => "zone must be an IANA time zone, such as Europe/Berlin",
    DuplicateView { section: Box<str> } => "there are two views from the section {section}",
    BadPhone => "phone must be a number in international form, such as +49 151 23456789",
    BadBrowserAddress => "notifications cannot be sent to this browser address or key",
    DuplicatePlace => "a place appears twice"
        was "a place is named twice",
    DuplicateArea => "an area appears twice"
        was "an area is named twice",
    EmptyHold => "a hold needs at least one place",
    QuantitiesDiffer => "the quantities of best_available.ticket_types must add up to quantity",
    TooManyTicketTypes => "there are more ticket types than places"
        was "more ticket types are named than places",
    PlaceWithoutPrice => "a place has no price tier in this showtime",
    ImageWidthsNotAscending => "the files of an image must be of growing width",
    FocusOutOfRange => "the focus of a picture must be 0 to 100 per cent from its left and top",
    TooManyItems { member: Box<str>, max: usize } => "{member} can have at most {max} items",
    UnsafeUri { member: Box<str>, uri: Box<str> } =>
        "{member} must each be https://…, http:// only to this computer (127.0.0.1, [::1], localhost), or an app's \
         own scheme with a dot in it (com.example.app:/…), without spaces and without #: {uri}",
    ScopeNotAllowed { client: Box<str>, scope: Box<str> } => "{client} may not ask for {scope}",
    NonceTooLong { max: usize } => "nonce can have at most {max} bytes",
    BadSigningKey { bits: usize, bytes: usize } =>
        "a signing key cannot have {bits} bits, or {bytes} bytes when it is sealed"
        was "a signing key of {bits} bits, or sealed in {bytes} bytes",
    QuietHoursTooLong { hours: u64 } => "quiet hours can last at most {hours} hours",
    AnswersClosed => "the showtime has begun, so only staff can change answers"
        was "the showtime has begun: only staff change answers now",
    ChangeNeedsStaff => "only staff can change an order's e-mail address and note"
        was "only staff change an order's e-mail address and its note",
    BuyerRemoved => "the buyer's name and e-mail address can be changed but not removed"
        was "the buyer's name and e-mail address can be changed, not taken away",
    WrongNumberOfHolds { max: usize } => "an order needs 1 to {max} holds",
    MixedCurrencies => "all holds of an order must have the same currency"
        was "the holds of one order must have one currency",
    NotFree => "this order is not free: its price has changed",
    DuplicateHold => "a hold appears twice"
        was "a hold is named twice",
    LimitNeedsStaff => "only staff can exceed the limit of tickets for each buyer"
        was "only staff let a buyer have more places than one may have",
    DuplicateTicket => "a ticket appears twice"
        was "a ticket is named twice",
    NoScopes => "scopes must name at least one scope",
    DuplicateTier { id: Box<str> } => "two price_tiers have the id {id}",
    UnknownCategory { name: Box<str> } => "the plan has no category {name}",
    CategoryInTwoTiers { name: Box<str> } => "two price_tiers cover the category {name}",
    DuplicateTicketType { tier: Box<str>, id: Box<str> } => "two ticket_types of the tier {tier} have the id {id}",
    EarlyPricesOutOfOrder { early: Box<str> } => "{early} must each end later than the one before"
        was "{early} must end one after the other",
    DuplicateFee { name: Box<str> } => "two fees have the name {name}",
    TaxWithoutBase { name: Box<str> } => "the tax {name} must be on tickets, on fees, or on both",
    DuplicateTax { name: Box<str> } => "two taxes have the name {name}",
    MixedTaxes { what: Box<str> } => "taxes on {what} must all be included in prices, or all on top of them",
    UsedTicketRefund => "used tickets cannot be refunded"
        was "a ticket that was used cannot be given back",
    NotRefundable => "tickets for this event are not refundable"
        was "tickets of this event cannot be given back",
    RefundTooLate => "it is too late to refund tickets for this showtime"
        was "it is too late to give tickets of this showtime back",
    MultilineSubject => "subject must be a single line",
    VoucherWithoutEffect => "a voucher must have a discount, unlock ticket types, or open a block",
    VoucherEndsBeforeStart => "valid_until must be after valid_from",
    DuplicateCode => "a code appears twice"
        was "a code is named twice",
    BadVoucherCode { min: usize, max: usize } => "code must be {min} to {max} letters A-Z, digits, - and _",
    TooManyForVoucher { most: u32 } => "the voucher covers at most {most} tickets",
    VoucherNeedsEmail => "buyer.email is required, because the voucher has a limit for each buyer"
        was "buyer.email is needed: the voucher may be used so many times by one buyer",
    BadExtraDate => "the extra date must be a different showtime of the same event",
    InvitationTooShort => "until must be at least an hour from now",
    InvitationTooLate { minutes: u64 } => "until must be at least {minutes} minutes before the public sale opens",
    NoQuantity => "quantity must be at least 1",
    UntilInThePast => "until must be in the future",
    NoSuitableTicket => "no suitable ticket is that cheap, or sold in that quantity",
    TendersDiffer { sum: i64, due: i64 } => "the tenders add up to {sum}, but {due} is due",
    SeveralTendersOpen => "only one tender can leave out its amount",
    DuplicateTender => "cash and each gift voucher can be named only once",
    MethodNotAllowed => "this way to pay cannot be used here",
    GiftInOtherCurrency => "this gift voucher is in another currency",
    DifferenceNeedsReason => "the counted cash differs from the expected cash: give a reason",
    DeadlinePassed => "the reservation would already have ended: choose a later time",
    DeadlineAfterShow => "a reservation cannot be kept until after the show",
    ReceiptNumberMissing => "enter the number of the receipt from the other register",
    SameTenders => "this is how it is recorded already",
    ReplacementNotAllowed => "only a payment for an invoice can be replaced by another",
    UnknownCountry { member: Box<str> } => "{member} must be a country code of ISO 3166, such as DE",
    EveryTypeHasQuota { tier: Box<str> } => "{tier} needs one public ticket type without a quota: its places limit that one",
    QuotasDiffer { id: Box<str> } => "the ticket type {id} must have the same quota in all tiers, which share it",
    WaiverNeedsDesk => "only a sale at the box office can have free places or waived fees",
    CustomerWithoutContact => "an imported customer needs an e-mail address, a phone number or a postal address",
    NotExchangeable => "these tickets cannot be exchanged online: ask the box office",
    ExchangeTooLate => "it is too late to exchange these tickets online",
    TooManyExchanges => "this order cannot be exchanged any more often",
    ExchangeTarget => "these tickets cannot be exchanged for that event",
    ExchangeCount => "an exchange needs as many new places as old tickets",
    ExchangeNeedsStaff => "only staff can set the terms of an exchange, or settle it at the box office",
    SameTicketType => "the ticket already has this ticket type",
    ChoiceDeadline => "the deadline for choosing must be between an hour and 365 days from now",
    ResaleNotOffered => "tickets for this event cannot be returned for resale",
    DuplicateVat { what: Box<str> } => "only one tax on {what} can be VAT",
    HoldForExchange => "these places are held for an exchange, and cannot be used for anything else",
    CompanionWithoutSpace => "each companion's ticket needs a wheelchair space for the same showtime",
    OnlyCompanionTypes { tier: Box<str> } => "{tier} needs one public ticket type that is not for companions",
    NotAWebAddress { member: Box<str> } => "{member} must be an address that begins with https:// or http://",
    PackageShowtimeTwice => "a showtime can be in a package only once",
    PackageCurrency => "all showtimes and prices of a package must have the same currency",
    PackageOfExamples => "example data cannot be part of a package",
    PackageWeights => "weights must name every showtime of the package and no other, and cannot all be 0",
    PackageTierUnknown { tier: Box<str> } => "none of the showtimes has the price tier {tier}",
    PackageTierMissing { tier: Box<str>, title: Box<str> } => "{title} has no price tier like {tier}: give one of its \
        tiers that name",
    PackageTypeUnknown { id: Box<str> } => "none of the showtimes has the ticket type {id}: give the price a name to \
        make it the package's own",
    PackagePriceTwice { tier: Box<str> } => "{tier} has two prices for one ticket type",
    PackageWithVoucher => "a voucher cannot be used for a package or its tickets",
    PackageWithFreePlaces => "a package cannot have free places: give it away as a complimentary order of its own",
    PackageHold => "the hold of a package cannot be changed, reserved, used for an exchange or take blocked places",
    OneEveningAtATime => "the evenings of a season ticket can only be exchanged one at a time",
    TooManyReturns => "you must keep more than half of the evenings of a season ticket",
    RenewalDeadlines => "the deadline for answers must be in the future, and the swap round cannot end before it",
    RolloverSharesDate => "a package can only be rolled over into one with other showtimes",
    RightTypeUnknown { name: Box<str> } => "the package has no ticket type {name} for this seat",
    WishUnsuitable => "wished seats must be side by side, on sale in the package, and have as many wheelchair spaces as \
        the present ones",
    WishAlreadyMet => "a wish must be for other seats than the present ones",
    ExtraNamesTwice => "an extra names a variant or an event twice",
    UnknownVariant { extra: Box<str> } => "choose one of the variants that {extra} has, if it has any",
    OneExtraPerTicket { extra: Box<str> } => "{extra} is limited to one for each ticket",
    DuplicateLine => "an extra, a fund or a line is named twice",
    HoldWithExtras => "extras cannot be part of a reservation, an exchange or a package's hold: add them to the order",
    AdditionNeedsExtras => "an order that adds to another needs extras, and cannot have holds",
    LinesWithExample => "extras, donations and gift vouchers cannot be sold together with example data",
    GiftBoughtWithGift => "an order that buys a gift voucher cannot be paid with another",
    LineNeedsPayment => "donations and gift vouchers cannot be on invoice or complimentary",
    DonationAndCredit => "a refund can be donated or become credit, but not both",
    LineNotConvertible => "a donation or a gift voucher can only be refunded as money",
    PresaleTwice => "a promo code, a scheme or a package has two presales",
    PresaleNotEarlier => "a presale must open before the general sale, which needs a time of its own",
    MembershipTwice => "an order can join each scheme only once",
    JoiningWithoutMembership => "these places were held for a new member, so they can only be ordered together with the membership",
    MemberWithoutContact => "a member needs an e-mail address, or a name and a phone number",
    MembershipEnd => "a membership must end after it starts, and within 100 years",
    CompanionAlone => "a companion's free ticket needs another ticket for the same performance",
    ReleasePassed => "the places would be released at once: choose a time closer to the start",
    DeadlineAfterStart => "the deadline for answers and the swap round must end before the package's next showtime",
    CardDifferenceNeedsReason => "the card terminal's total differs from the card payments: give a card_reason",
    StepPrice => "an early price with a number of tickets must be below the regular price, and differ from the others",
    PassOfSeveralEvents => "a pass is for showtimes of one event, and cannot be continuing",
    OnlyForCode => "a showtime can be only for members or for holders of a package, not for a promo code",
    InvoiceNeedsName => "an invoice needs somebody who owes it: add the buyer's name to the order first",
    GiftListedTwice => "an earlier row has this code",
    GiftWithoutOwner => "an imported gift voucher needs a code or a customer",
}

reasons! {
    /// What is wrong with a buyer's answer to a question. Append-only.
    AnswerFault:
    UnknownQuestion => "this question does not belong to the order"
        was "the order is not asked this",
    NotForATicket => "this question is asked once for the whole order: leave out ticket"
        was "it is asked once an order, not for a ticket",
    TicketMissing => "this question is asked for each ticket: add ticket"
        was "it is asked for each ticket: say for which",
    UnknownTicket => "the order has no such ticket",
    Required => "an answer is required"
        was "it must be answered",
    TooLong { max: usize } => "an answer can have at most {max} characters"
        was "an answer has at most {max} characters",
    NotAChoice { choices: Box<str> } => "the answer must be one of: {choices}"
        was "the answer is one of: {choices}",
    NotYesOrNo => "the answer must be yes or no"
        was "the answer is yes or no",
}

reasons! {
    /// Why a seating plan cannot be stored. Append-only.
    PlanDefect:
    TooLarge { of: Box<str>, count: usize, max: usize } => "the plan has {count} {of}, at most {max} are allowed",
    NothingToSell => "the plan has no place to sell",
    RowOutOfOrder { row: usize, label: Box<str> } => "row {row} ({label}) does not follow the row before it",
    RowTooLong { row: usize, label: Box<str> } => "row {row} ({label}) is too long",
    RowsAndSeatsDiffer => "rows and seats do not agree",
    BadSeatReference { id: Box<str> } => "seat {id} names a row or category that is not there",
    BadSeatId { seat: usize, max: usize } => "seat {seat} needs an id of 1 to {max} characters",
    BadSeatIndex => "the index of seat ids names a seat that is not there",
    DuplicateSeat { id: Box<str> } => "two seats have the id {id}",
    SeatsNotAdjacent { first: u32 } => "the seats from {first} on are not neighbours in one row"
        was "the seats from {first} on are no run of neighbours in a row",
    DuplicateArea { id: Box<str> } => "two areas have the id {id}",
    BadAreaId { area: usize, max: usize } => "area {area} needs an id of 1 to {max} characters",
    BadAreaReference { id: Box<str> } => "area {id} names a category or section that is not there",
}
