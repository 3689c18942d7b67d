//! The ways in which a command can conflict with the state.

use super::table::reasons;
use crate::finance::books::invoice_details::MissingDetails;
use crate::ids::OrganizationId;

reasons! {
    /// Why a command conflicts with the current state. Append-only.
    Conflict:
    ShowtimeHasOrders => "the showtime has orders: cancel it instead",
    ShowtimeHasHolds => "somebody is buying tickets for the showtime right now",
    ShowtimeHasWaitlist => "people have joined the waitlist of the showtime: cancel it instead",
    CodeUsed => "this code has already been used: wait for the next one"
        was "this code was used already: wait for the next",
    CodeRequired => "a code from the second factor is required"
        was "a code of the second factor is needed",
    SecondFactorExists => "this account already has a second factor: turn it off first"
        was "there is a second factor already: turn it off first",
    NoSecondFactor => "this account has no second factor"
        was "there is no second factor",
    AlreadyMember => "this address already belongs to a member: change the member's role instead"
        was "a member of the organization has this address: change the role instead",
    AlreadyInvited => "this address has already been invited: withdraw that invitation first"
        was "this address is invited already: take that invitation back first",
    LinkIdTaken => "a link with this id exists",
    AddressTaken => "this address already belongs to another account"
        was "another account has this address",
    LastOwner => "this is the organization's last owner: make somebody else an owner first"
        was "this is the organization's last owner: make somebody else one first",
    NotAnOwner => "only an owner can transfer ownership"
        was "only an owner can hand the organization over",
    AlreadyOwner => "this member is already an owner"
        was "this is the owner already",
    PasskeyExists => "this passkey has already been added"
        was "this passkey is there already",
    PasskeyResponseUsed => "this passkey response has already been used"
        was "this was signed before",
    PasswordChanged => "the password has been changed in the meantime"
        was "the password was changed meanwhile",
    SessionIdTaken => "a session with this id exists",
    UserIdTaken => "a user with this id exists",
    LastOwnerOf { organization: OrganizationId } =>
        "this is the last owner of {organization}: make somebody else an owner first"
        was "this is the last owner of {organization}: make somebody else one first",
    TicketTransferred => "the ticket has been transferred to somebody else",
    TicketRefunded => "the ticket has been refunded"
        was "the ticket was given back",
    TicketUsed => "the ticket has already been used"
        was "the ticket was used already",
    TooManyTransfers => "the ticket has reached the limit of transfers and cannot be transferred again"
        was "the ticket was passed on as often as it may be",
    AlreadyOnSale => "tickets are already on sale",
    TooManyAlerts => "too many people have already signed up for this e-mail",
    BlockIdTaken => "a block with this id exists",
    PlanHasShowtimes => "showtimes use the seating plan: move them to another one first",
    PlanHasOrders => "earlier orders need the seating plan to name their seats",
    EventIdTaken => "an event with this id exists",
    EventPublished => "a published event cannot become a draft again"
        was "an event that was published cannot be a draft again",
    EventHasShowtimes => "the event still has showtimes"
        was "the event has showtimes",
    ShowtimeIdTaken => "a showtime with this id exists",
    TooManyPriceChanges { max: u32 } => "the prices of a showtime can change {max} times at most",
    ShowtimeCancelled => "a cancelled showtime cannot be put on sale again",
    ShowtimeInUse => "a showtime with held, sold or blocked places cannot become a draft again"
        was "a showtime with places held, sold or blocked cannot be a draft again",
    CurrencyInUse => "the currency of a showtime with places held or sold cannot change",
    VenueIdTaken => "a venue with this id exists",
    VenueHasPlans => "the venue still has seating plans"
        was "the venue has seating plans",
    PlanIdTaken => "a plan with this id exists",
    ExampleExists => "the organization already has an example",
    NoExample => "the organization has no example",
    ExampleShowtimeTooLarge => "the showtime has too many orders to be deleted by itself: remove the whole example",
    HoldIdTaken => "a hold with this id exists",
    HoldReleased => "the hold was released",
    HoldAlreadyOrdered => "the hold has already become an order"
        was "an order took the hold over",
    NoExtensionLeft => "the hold cannot be extended again"
        was "the hold has no extension left",
    ImageIdTaken => "an image with this id exists",
    ClientIdTaken => "a client with this id exists",
    GrantIdTaken => "a grant with this id exists",
    WrongVerifier => "the code was issued for a different code_verifier or redirect_uri"
        was "the code was given for another verifier or redirect_uri",
    TooManyRefreshes => "the token has been refreshed too often: sign in again"
        was "refreshed too often",
    SigningKeyIdTaken => "a signing key with this id exists",
    SigningKeyPending => "another new key is about to be used: try again after that"
        was "another key is published and will sign soon: change it after that",
    TooManySigningKeys => "tokens signed with too many different keys are still valid: try again in a few minutes"
        was "tokens of too many keys are under way: change it in some minutes",
    TooManyUnsubscribed => "too many people have unsubscribed",
    MessageAlreadySent => "the e-mail has already been sent: send the order's tickets again instead"
        was "the letter was sent: have its order's tickets sent anew instead",
    NoValidTickets => "the order has no valid tickets"
        was "the order has no tickets, or no longer",
    NoEmailAddress => "the order has no e-mail address: add one first"
        was "the order has no e-mail address: give it one first",
    TicketsBeingSent => "the tickets are already being sent"
        was "they are about to be sent",
    NoTemplateDraft => "there is no draft to publish",
    DefaultTemplateInUse => "the original is already in use",
    ImportOutdated { wrong: usize } => "{wrong} tickets do not fit any more: check them again",
    OrderIdTaken => "an order with this id exists",
    OrderClosed => "the order is closed, so only staff can change it"
        was "the order is over: only staff change it",
    TooManyChanges => "the order has reached the limit of changes and cannot be changed again"
        was "the order was changed as often as it may be",
    TicketWithoutSeat => "one of the tickets has been refunded and no longer has a seat"
        was "a ticket was given back: it has no place any more",
    OrganizationIdTaken => "an organization with this id exists",
    TooManyTicketKeys => "the ticket key has reached the limit of changes and cannot be changed again"
        was "the ticket key was changed as often as it can be",
    ApiKeyIdTaken => "an API key with this id exists",
    OrderBeingPaid => "the order is being paid at the moment: cancel it afterwards"
        was "the order is being paid at this moment: cancel it afterwards",
    TiersInUse => "price_tiers in use keep their ids and order; add new ones at the end",
    NothingToRefund => "there is nothing to refund: the order has not been paid, or has already been refunded"
        was "there is nothing to refund: the order is not paid, or was refunded",
    TooManyRefunds => "the order has reached the limit of partial refunds"
        was "the order has been refunded in as many parts as there may be",
    RefundIdTaken => "a refund with this id exists",
    AlreadyRefunded => "one of the tickets has already been refunded"
        was "a ticket was given back already",
    RefundSent => "the money has already been sent: resolve the task once everything is settled"
        was "the money went already: resolve the task when all is settled",
    TooManyRefundAttempts =>
        "the refund has failed too many times: return the money in another way, then resolve the task"
        was "it was tried as often as may be: give the money back in another way, then resolve the task",
    ShowtimeNotCancelled =>
        "only a cancelled showtime can be refunded as a whole: cancel it first, or refund its orders one by one"
        was "only a cancelled showtime is refunded as a whole: cancel it first, or refund orders one by one",
    RefundsInProgress => "its refunds are already in progress"
        was "its refunds are under way",
    MailingsNeedUpgrade => "messages will work once all nodes run the new version",
    MailingIdTaken => "a message with this id exists",
    TooManyAnnouncements { max: usize } => "at most {max} messages can be sent for one showtime",
    TaskInProgress => "the task is still in progress: there is nothing to resolve yet"
        was "the task is being carried out: there is nothing to resolve yet",
    IntentCannotBeMarkedDone =>
        "if the payment intent exists, Usher will find it: resolve the task as not done, or retry it"
        was "an intent that was made is found by itself; resolve as not done, or retry",
    IntentNotCancelled =>
        "a payment intent that has not been cancelled can still be paid: cancel it at the provider and resolve the \
         task as done. If it has been paid, retry the task, and Usher will find the payment"
        was "an intent that is not cancelled may still bring money: cancel it at the provider and resolve as done; \
             if its money came, retry: it is found by itself",
    VoucherIdTaken => "a voucher with this id exists",
    VoucherCodeTaken { code: Box<str> } => "there is already a voucher with the code {code}"
        was "there is a voucher with the code {code}",
    VoucherEnded => "the voucher has ended",
    PublicSaleOpen => "people can be invited to a date only before its public sale opens",
    NobodyWaiting => "nobody is waiting",
    WaitlistsNeedUpgrade => "waitlists will work once all nodes run the new version",
    EntryIdTaken => "an entry with this id exists",
    WaitlistClosed => "the waitlist is closed",
    WaitlistFull => "the waitlist is full",
    EntryNotWaiting => "this entry is no longer waiting and cannot be changed",
    PeopleWaiting => "people are already waiting, and they keep their place in line",
    OfferNeedsWaitingEntry => "seats can be offered only to people who are still waiting",
    TillAlreadyOpen => "you already have an open till: close it first",
    DeskInUse { clerk: Box<str> } => "{clerk} still has a till open at this desk",
    TillClosed => "this till has been closed",
    TillChanged => "money has gone in or out of this till in the meantime: compare the amounts again",
    NotEnoughCash => "there is not enough cash in the till: put some in first, or choose another way to pay",
    NothingToPayOut => "this refund is not waiting to be paid out",
    NothingUnpaid => "nothing is left to pay on this order",
    MoreThanUnpaid => "this is more than is still unpaid on the invoice",
    TooManyInstalments => "this order has had too many part payments: the rest must be paid in full",
    GiftBalanceTooLow => "there is not enough left on this gift voucher",
    GiftCodeTaken => "there is already a gift voucher with this code",
    SellerMissing => "enter your name and address in the invoice settings first",
    NothingToInvoice => "this order is unpaid, free or fully refunded, so there is nothing to invoice",
    HoldIsOffer => "these seats have been offered to somebody on the waitlist",
    TooManyReissues => "this ticket has had too many new codes",
    BankTransferNotOffered =>
        "this order cannot be paid by bank transfer: choose another way to pay",
    TooManyUnpaid => "earlier orders with this e-mail address are still waiting for their transfers: pay or cancel those first",
    OrderAwaitsNoTransfer => "this order is not paid by bank transfer or on invoice, or it is in another currency",
    CreditSettled => "this credit has already been dealt with",
    GiftsNotOffered => "gift vouchers are not sold online here",
    GiftInUse => "this gift voucher has been used, so it cannot be given back",
    PaymentKeysMissing => "save a secret key and a webhook secret for this mode first",
    NewAccountNeedsBothKeys => "a Stripe account that is new here needs both its secret key and its webhook secret",
    QueueNotOpen => "the queue for this showtime is not open",
    QueueRequired => "there is a queue for this showtime, and it is not your turn",
    QueueAllowanceExceeded => "that would be more places than one turn in the queue allows",
    WebhookIdTaken => "a webhook with this id exists",
    WebhookOff => "this webhook is off: switch it on first",
    GiftBlocked => "this gift voucher is blocked",
    GiftNotBlocked => "this gift voucher is not blocked",
    GiftVoided => "this gift voucher has been voided",
    GiftReplaced => "this gift voucher has been replaced: use the new code",
    GiftReserved => "an unpaid order has reserved part of this gift voucher: cancel it, or wait until it is paid",
    GiftBoughtOnline => "this gift voucher was bought online: refund its order instead",
    GiftSaleNotReversible => "this balance did not come from a sale at the desk alone: choose how to pay it out",
    TillsStillOpen => "a till is still open: close all tills first",
    OtherRegisterInUse =>
        "this desk has no tills and takes no cash, cards or gift vouchers: use your other register",
    RefundReducesInvoice => "this refund reduces the unpaid invoice first: only money that was received can be paid out",
    NotRecordedByHand => "only payments, payouts and cash movements that staff recorded by hand can be corrected",
    PostingReversed => "this entry has already been reversed",
    SaleNotReversible => "a sale cannot be reversed: refund it, or change its payment method",
    MethodNotChangeable => "the payment method of this entry cannot be changed",
    InvoiceSettled => "part of this invoice has been paid or refunded, so it has to stay an invoice",
    InvoiceIncomplete { missing: MissingDetails } => "the invoice would not be valid without: {missing}",
    MonthNotOver => "a month can be closed only when it is over",
    MonthOutOfOrder => "months are closed in order: only the month after the last closed one can be closed",
    MonthHasOpenTills => "close the tills that were opened in this month or earlier first",
    MonthHasExample => "remove the example data first: its sales would stay in the books for good",
    MonthChanged => "something has just been posted in this month: check its figures and close it again",
    CreditUncertain => "this credit may repeat an earlier one: answer that question first",
    CreditReturned => "part of this credit is marked as sent back: undo that first",
    NothingToUndo => "this credit has changed, so that correction no longer applies",
    CreditsChanged => "other credits were added at the same time: import the file again",
    CounterpartChanged => "the earlier record has changed, so that answer no longer applies",
    TransferAlreadyCounted =>
        "a bank credit of this amount already counts for this order: if there is a second transfer, import its statement",
    PaymentHasOtherParts => "the earlier payment is more than this one transfer: correct it on its order first",
    PaymentOnStatement => "a bank statement has confirmed this payment: undo the assignment of its bank credit first",
    TimeChanged => "the time has just been set: look at it again",
    TimeOutOfRange => "the time must be between 1970 and 9999",
    SalesClosed => "sales are closed until an operator opens them, because the box office was restored from a backup",
    SalesAlreadyOpen => "sales are already open",
    NoRightOfWithdrawal => "only the purchase of a gift voucher can be withdrawn from, not that of tickets for a date",
    NothingToWithdraw => "this order has already been cancelled or refunded",
    WithdrawalTooLate => "the period for withdrawing from this purchase is over",
    CreditIsReversal => "the bank took this money back, so it cannot pay an order: undo the assignment of the credit",
    ClusterReplaced => "this cluster has been replaced by one that was restored from its backup: use that one",
    OtherClusterRunning => "the old cluster has run since the restore: open sales with --replace, or with --copy",
    NotRestored => "this cluster has not been restored from a backup",
    LostSaleNotRestorable => "this sale cannot be restored now: the list of lost sales says why",
    LostSaleNotRefundable => "this sale cannot be refunded from the list: restore it first, or dismiss it",
    PreviewOutdated => "something has changed since the preview: look at it again",
    ChangePending => "another change of this showtime is waiting: undo it, or let it take effect first",
    UndoTooLate => "this change has already taken effect, or has been undone",
    ScheduleChangeMixed => "a change that reaches customers can only have the state, the times and the reason",
    ShowtimeListedTwice => "a showtime can be listed only once in a change",
    QuotaExceeded { name: Box<str>, left: u32 } => "not enough tickets of the type {name} are left: only {left}",
    EmailOfOtherCustomer => "another customer has this e-mail address: merge the two, or use another address",
    CustomerMerged => "this customer has been merged into another",
    SameCustomer => "a customer cannot be merged with itself",
    ConsentRequestOutdated => "this link is out of date, because there has been a newer request or answer",
    DifferenceChanged => "the difference has changed since the preview: look at it again",
    TicketExchanged => "the ticket has been exchanged for another",
    TicketReturned => "the ticket has been returned for resale",
    NotSoldOut => "a ticket can only be returned for resale once its price tier is sold out",
    ResaleClosed => "this showtime is no longer on sale",
    NotReturned => "this ticket is not waiting to be sold again",
    ChoiceNotPossible => "buyers can only be offered a choice while the showtime is cancelled or postponed and its \
        refunds have not begun, and they can only keep their tickets if it is postponed",
    SegmentOutdated => "these records have expired or have already been archived",
    PaymentDisputed => "nothing is paid out while a payment of this order is disputed, because the bank may return it too",
    GiftWithheld => "this credit cannot be used while the payment that it came from is disputed",
    NothingToWriteOff => "this order has no chargeback to write off",
    RefundedOtherwise => "the lower price goes back the way that the order was paid, so nothing is paid out",
    OwnReturn => "the same customer has returned this place: take that ticket back, or choose another place",
    ResalePrice => "a returned place is only sold at the full price: choose that without a code, or another place",
    NotBookedSinceMerge => "only what was booked since the merge can be moved to the other customer",
    GiftAlreadyRepaid => "the gift voucher that made this payment has already got it back",
    OrdersGivenUp => "the seating plan cannot be changed, because orders of this showtime are lost from the archive",
    LostExchange => "an exchange of this order is listed under lost sales: the box office has to settle that first",
    PackageIdTaken => "a package with this id already exists",
    PackageInUse => "this package has season tickets or holds, so it must keep its showtimes and stay visible: close it \
        instead",
    PackageDateUnpublished { title: Box<str> } => "{title} must be published, and its showtime must not be a draft, \
        before the package can go on sale",
    PackageQueued => "one of the showtimes has a queue at the moment, so only the box office can sell this package",
    ShowtimeInPackage => "the showtime is part of a package: take it out of that first",
    SeasonTicketUnpaid => "this season ticket has not been paid for yet",
    SeasonTicketRefunded => "all tickets of this season ticket have been refunded: sell a new one instead",
    SeasonSeatTaken => "the seat belongs to another season ticket now",
    TooManyCards => "the card of this season ticket has been replaced too often",
    NotTransferred => "this ticket has not been transferred",
    RenewalBusy => "this package is still being rolled over: try again in a moment",
    RenewalOpen => "subscribers have already been invited on these terms",
    RenewalOfDraft => "put the package on sale first; its sales period keeps new subscribers out until then",
    ContinuingWithoutInvoices => "continuing subscriptions are invoiced, so set up invoices first",
    SwapsTooEarly => "the swap round begins when the time for answers is over",
    NotContinuing => "only a running subscription that renews by itself can be cancelled",
    RightNotOpen => "this cannot be done with the subscription as it stands now",
    RightInLostSale => "this subscription has already been renewed; the box office has yet to restore that order",
    RightSeatOutOfUse => "a seat is not in the plan, or is blocked on most dates",
    RightSeatTaken => "a seat belongs to somebody else",
    RightWithoutPrice => "the package has no price for a seat",
    RightWithoutSubstitute => "a seat is out of use on one date, and nothing like it is free there",
    RightWithoutCustomer => "there is no customer to send the invoice to: sell these seats at the desk",
    WishesTooLate => "the time for asking for other seats is over",
    PauseNotAllowed => "only a subscriber of the last season can pause",
    AlreadyWaitingForPackage => "this customer is already on the package's waitlist",
    ExtraSoldOut { extra: Box<str>, left: u32 } => "not enough of {extra} is left: {left}",
    ExtraNotOnSale { extra: Box<str> } => "{extra} can no longer be ordered for this performance",
    ExtraWithoutTicket => "extras can only be ordered with a valid ticket for their performance",
    FundClosed => "this fund does not take donations at the moment",
    NothingToDonate => "only a refund that would be paid back in money can be donated",
    LineAlreadyRefunded => "that is more than is left of this line",
    TicketCannotCollect => "this ticket is no longer valid",
    NothingToCollect => "nothing has been ordered with this ticket",
    AlreadyCollected => "this has already been handed out",
    SchemeNotSold => "this membership is not on sale",
    AllowanceUsed => "the membership's tickets for this performance have been used",
    MembershipIdTaken => "a membership with this id exists already",
    GiftMembershipUsed => "this gift has already been activated, or is no longer valid",
    MembershipNotActive => "that cannot be done to a membership that is unpaid, over or without a member",
    MemberNumberTaken => "another member has this number",
    OtherMemberNumber { number: Box<str> } => "this customer is a member already, with the number {number}",
    NoTicketsToPickUp => "the order has no valid tickets that could wait at the box office",
    PresaleTicketsKept => "tickets were bought in this subscription's presale, so it can only be cancelled for the end \
        of the season",
    MemberJoinsByTransfer => "this address belongs to a member: use the member's link, or pay by card",
    CustomerNumberTaken => "another customer has this number",
    HouseholdFull { max: usize } => "a household can have up to {max} customers",
    OtherHousehold => "these customers are in different households: take one of them out first",
    SharedAddress => "several customers share this e-mail address: choose one of them",
    TerminationNeedsStaff => "this notice cannot be carried out automatically: staff have to deal with it",
    TooManyTerminations => "too many notices have been sent: write to the organization instead",
    LostChangeNotRepeatable => "this cannot be done with the lost change as it stands now",
    RolloverAwaitsLostSales => "a restore has lost sales of this package: restore or refund them first",
    ExtensionTooEarly => "the hold has just been extended",
    OthersWaiting => "the hold cannot be extended again while others are waiting for places",
    DateMismatch => "sales are closed, because cluster time is more than a day from the clock of every machine: an \
        operator has to correct the clocks, or confirm the date with `usher cluster time`",
    DataOfCopy => "this is the data of a copy, which cannot become the real box office: restore a backup of the real one",
    OrderAlreadyPaid => "the order has been paid, so it cannot be replaced",
    RefundChanged => "the refund is not the one that was shown: read the notice again",
    NotAdmitted => "the ticket has not been admitted",
    OnlyForHolders => "this showtime is only for holders of a pass or for members, who book under their own address",
    OneTicketEach { left: u32 } => "this showtime has one ticket for each pass or member, and you have {left} left",
    NoValidTicket => "tickets can be added only to an order that has a valid one: start a new sale",
    TillRequired => "this organization uses tills: open yours before you take or pay out cash",
    NetworkLimit => "too many places have been held from your network without being paid for: pay for those, or try \
        again in a few minutes",
    GiftBalanceDiffers => "this gift voucher was imported before, with another balance",
    SaleWithoutTill => "this payment was recorded without a till, so it cannot become cash: undo it or cancel the sale, \
        and record the cash in your till",
    GiftMaybeImported => "this balance was imported before, for somebody of this name or somebody who has been erased",
    SubscriberErased => "the subscriber's data has been erased, so the season ticket cannot be brought back",
    AccessEnded => "your role, key or app no longer allows this",
}
