//! What a customer can do, and why the search leaves the other commands out.

use crate::holdings::Place;
use crate::houses::Kind;

/// Orders and tickets are named by their positions.
#[derive(Debug, Clone)]
pub(crate) enum Move {
    /// As a member, if the house has a scheme. The first order joins it.
    Buy(Vec<Place>),
    BuyWithCredit(Vec<Place>),
    /// Buys a gift voucher in the same order.
    BuyWithVoucher(Vec<Place>),
    Subscribe,
    /// The house cancels the first date, and offers a choice.
    CallOff,
    Change {
        order: usize,
        tickets: Vec<usize>,
        how: Change,
    },
}

#[derive(Debug, Clone)]
pub(crate) enum Change {
    Exchange(Vec<Place>),
    /// Leaves the payment of the difference unfinished.
    ExchangeUnpaid(Vec<Place>),
    ExchangeWithCredit(Vec<Place>),
    Pay,
    Retype(Kind),
    Refund,
    RefundAsCredit,
    /// Cancels the whole order.
    GiveUp,
    /// Withdraws from the purchase of a gift voucher.
    Withdraw,
    Return,
    TakeBack,
    /// The second address buys the seat.
    BuyReturned,
    /// The second address holds the seat, so that it cannot be taken back at once.
    HoldReturned,
    /// The second address gives up its hold.
    Release,
    PassOn,
    UndoPassingOn,
    /// Cancels the subscription at once.
    Cancel,
}

impl Move {
    pub(crate) fn name(&self) -> &'static str {
        match self {
            Self::Buy(_) => "buy",
            Self::BuyWithCredit(_) => "buy with credit",
            Self::BuyWithVoucher(_) => "buy with voucher",
            Self::Subscribe => "subscribe",
            Self::CallOff => "call off",
            Self::Change { how, .. } => match how {
                Change::Exchange(_) => "exchange",
                Change::ExchangeUnpaid(_) => "exchange unpaid",
                Change::ExchangeWithCredit(_) => "exchange with credit",
                Change::RefundAsCredit => "refund as credit",
                Change::GiveUp => "give up",
                Change::Withdraw => "withdraw",
                Change::Pay => "pay",
                Change::Retype(_) => "change type",
                Change::Refund => "refund",
                Change::Return => "return",
                Change::TakeBack => "take back",
                Change::BuyReturned => "buy returned",
                Change::HoldReturned => "hold returned",
                Change::Release => "release",
                Change::PassOn => "pass on",
                Change::UndoPassingOn => "undo passing on",
                Change::Cancel => "cancel",
            },
        }
    }
}

/// The commands that a customer can send, but that no move does, with the reason.
pub(crate) const EXCUSED: [(&str, &str); 9] = [
    (
        "it withdraws and cancels as the moves do, and `rules` tests that it sets a membership's savings off",
        "DeclareTermination ChangeTermination",
    ),
    ("it prices its places as a new hold does", "ChangeHold ReplaceOrder"),
    ("it sells the same gift voucher as `PlaceOrder` does", "OrderGift"),
    ("it only moves a ticket between people who have not paid for it", "TransferHeldTicket"),
    ("it starts a membership that somebody has paid for", "ActivateMembership"),
    ("it needs a next season, and `rules` has a random test of renewals", "HoldRight AnswerRight WaitForPackage"),
    (
        "it only decides who may hold places, and for how long",
        "ExtendHold JoinWaitlist ConfirmEntry ChangeEntry LeaveWaitlist JoinQueue AskQueueLink",
    ),
    (
        "it changes no place and no price",
        "UpdateOrder ReissueTickets ReplaceCard ChangePass SendTickets FindOrders SendWithdrawalLinks \
         SendMemberLink AskAlert Subscribe ChangeContact ChangeCustomer",
    ),
    (
        "it concerns only an account",
        "AskLink FollowLink BeginSession EndSessions SetPassword UpdateUser DeleteUser Authorize RedeemCode \
         RefreshGrant EndGrant TrySecondFactor SetSecondFactor RemoveSecondFactor AddPasskey RemovePasskey \
         AskSignInLink FollowSignInLink",
    ),
];

/// The commands that only staff, operators or the cluster itself send.
pub(crate) const NOT_BY_CUSTOMERS: &str = "\
    Tick RaiseRulesVersion CreateOrganization CreateApiKey RevokeApiKey CreateVenue UpdateVenue DeleteVenue \
    ImportPlan CreateEvent UpdateEvent DeleteEvent CreateShowtime UpdateShowtime BlockPlaces UnblockPlaces \
    AddImage CreateVouchers UpdateVoucher DeleteVoucher CreateShowtimes ReportRefund ReportTaskError \
    RetryTask ResolveTask RefundShowtime ScanTicket RotateTicketKey Invite RevokeInvitation SetRole \
    SetOperator AddSigningKey CreateClient UpdateClient DeleteClient UpdateOrganization Reseat ReportMessage \
    RetryMessage TransferOwnership TakeOverAccess \
    MarkKeysUsed ReportAction PurgeAuditEntries SetWaitlist OfferSeats \
    SaveTemplate UseTemplate ResetTemplate ReportTemplate TryTemplate SetQuietHours DelayOffer SetImageStyle \
    InviteWaiting SetVenueNotes SendAnnouncement StopAnnouncement SetMessages SetVenueViews EraseBuyer \
    SetRetention ImportOrders SendImported DeleteShowtime DeletePlan MakeExample RemoveExample SetBriefing \
    Reserve PayOut PayInvoice OpenTill MoveCash CloseTill SellGift SetInvoicing IssueInvoice \
    SetReportSchedule SetBankAccount ImportCredits RecordCredit DecideCredit SetGiftShop ChangeMerchant \
    ReportDispute SetQueue MoveQueue ChangeWebhook ReportDelivery SetSites ChangeWallet ImportBalance \
    ChangeGift SetDeskSettings ReversePosting ChangeMethod SetAccounting CloseMonth ImportStatement \
    AnswerCredit CorrectCredit SetColumnMapping ReportPause SetTime ChangeBackup MarkRestored OpenSales \
    SendSetAside ChangeCertificate ChangeMailServer RecordStatementEnd ChangeSuccession AddLostSale \
    DecideLostSale ChangeLostSalesSearch SetPromoterLink ChangeShowtimes DecideShowtimeChange ChangeBlocks \
    SetPriceDefaults CreateCustomer EraseCustomer ImportCustomers SetCustomerSettings OfferChoice \
    ArchiveRecords ArchiveOrders RecallOrders WriteOffChargeback UndoMerge RepeatLost GiveUpSegment \
    AddGuests UndoAdmission ImportGifts \
    EditCustomerAndBookings ReportExport CreatePackage UpdatePackage DeletePackage SetSeasonTicket \
    ChangeRenewal ImportSubscribers MoveRights SetExtra SetFund CollectExtras SetScheme GrantMembership \
    ChangeMembership ImportMembers SetRung SetPickup ReplaceLinks SetUtcOffset PostLetters \
    AddLostChange DecideLostChange ReportDateMismatch";
