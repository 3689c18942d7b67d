//! How a busy cluster treats a command: what it weighs in the log, and whether it comes before others. Not who may ask for it
//! (`api`), nor how much is taken in all (`raft`).

use crate::command::{Command, WebhookChange};

/// What the commands of one log entry may weigh together.
pub const ENTRY_WEIGHT_MAX: u16 = 256;

/// What a command is to whoever sent it.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Errand {
    /// Nobody asks for anything: time moves on.
    Time,
    /// Carries on what somebody holds or owns already.
    GoesOn,
    /// Begins something.
    Begins,
}

impl Command {
    /// Whether it only moves time on: nobody asks for anything.
    pub fn is_time(&self) -> bool {
        self.handling().0 == Errand::Time
    }

    /// Whether it carries on what somebody holds or owns already: pays, extends, lets go, gets in, gives back, passes on.
    pub fn goes_on(&self) -> bool {
        self.handling().0 == Errand::GoesOn
    }

    /// How much of an entry's time it may take: [`ENTRY_WEIGHT_MAX`] fills one. Source: a hold takes some µs to apply, an
    /// entry may take 2 ms; what grows with a plan's size goes alone.
    pub fn weight(&self) -> u16 {
        self.handling().1
    }

    #[expect(clippy::too_many_lines, reason = "one list: whoever adds a command decides here")]
    fn handling(&self) -> (Errand, u16) {
        match self {
            Self::Tick => (Errand::Time, ENTRY_WEIGHT_MAX),
            Self::ImportPlan(_)
            | Self::CreateShowtime(_)
            | Self::CreateShowtimes(_)
            | Self::UpdateShowtime(_)
            | Self::CreateVouchers(_)
            | Self::ImportOrders(_)
            | Self::ImportCredits(_)
            | Self::MakeExample(_)
            | Self::RemoveExample(_)
            | Self::DeleteShowtime(_) => (Errand::Begins, ENTRY_WEIGHT_MAX),
            Self::ChangeWebhook(c) if c.change == WebhookChange::Resend(None) => (Errand::Begins, ENTRY_WEIGHT_MAX),
            Self::BlockPlaces(_) | Self::SendImported(_) => (Errand::Begins, 64),
            Self::UnblockPlaces(_) => (Errand::GoesOn, 64),
            Self::JoinQueue(c) => (Errand::Begins, (4 + c.people.len() / 4).min(ENTRY_WEIGHT_MAX.into()) as u16),
            Self::PlaceStaffHold(_)
            | Self::MoveQueue(_)
            | Self::IssueInvoice(_)
            | Self::SetWaitlist(_)
            | Self::OfferSeats(_)
            | Self::ChangeEntry(_) => (Errand::Begins, 16),
            Self::PlaceOrder(_)
            | Self::PlaceQueuedHold(_)
            | Self::Reserve(_)
            | Self::PayOut(_)
            | Self::PayInvoice(_)
            | Self::RecordCredit(_)
            | Self::DecideCredit(_)
            | Self::RefundToGift(_)
            | Self::ReissueTickets(_) => (Errand::GoesOn, 4),
            Self::JoinWaitlist(_) | Self::ConfirmEntry(_) => (Errand::Begins, 4),
            // Searched for once more if the pick was taken meanwhile; and a voucher may open a block of many places.
            Self::PlaceHold(hold) if hold.best.is_some() || hold.voucher.is_some() => (Errand::Begins, 4),
            Self::ExtendHold(_)
            | Self::ReleaseHold(_)
            | Self::CancelOrder(_)
            | Self::RefundOrder(_)
            | Self::ReportPayment(_)
            | Self::ReportRefund(_)
            | Self::ReportDispute(_)
            | Self::ScanTicket(_)
            | Self::TransferTicket(_)
            | Self::LeaveWaitlist(_)
            | Self::TransferHeldTicket(_)
            | Self::ChangeContact(_) => (Errand::GoesOn, 1),
            Self::RaiseRulesVersion(_)
            | Self::CreateOrganization(_)
            | Self::CreateApiKey(_)
            | Self::RevokeApiKey(_)
            | Self::CreateVenue(_)
            | Self::UpdateVenue(_)
            | Self::DeleteVenue(_)
            | Self::CreateEvent(_)
            | Self::UpdateEvent(_)
            | Self::CreateEventWithIntervals(..)
            | Self::UpdateEventWithIntervals(..)
            | Self::DeleteEvent(_)
            | Self::DeletePlan(_)
            | Self::PlaceHold(_)
            | Self::AddImage(_)
            | Self::UpdateVoucher(_)
            | Self::DeleteVoucher(_)
            | Self::ReportTrouble(_)
            | Self::RetryTask(_)
            | Self::ResolveTask(_)
            | Self::RefundShowtime(_)
            | Self::RotateTicketKey(_)
            | Self::UpdateOrder(_)
            | Self::AskLink(_)
            | Self::Invite(_)
            | Self::RevokeInvitation(_)
            | Self::FollowLink(_)
            | Self::BeginSession(_)
            | Self::EndSessions(_)
            | Self::SetPassword(_)
            | Self::UpdateUser(_)
            | Self::DeleteUser(_)
            | Self::SetRole(_)
            | Self::SetOperator(_)
            | Self::AddSigningKey(_)
            | Self::CreateClient(_)
            | Self::UpdateClient(_)
            | Self::DeleteClient(_)
            | Self::Authorize(_)
            | Self::RedeemCode(_)
            | Self::RefreshGrant(_)
            | Self::EndGrant(_)
            | Self::UpdateOrganization(_)
            | Self::Reseat(_)
            | Self::ReportLetter(_)
            | Self::RetryLetter(_)
            | Self::SendTickets(_)
            | Self::FindOrders(_)
            | Self::TrySecondFactor(_)
            | Self::SetSecondFactor(_)
            | Self::RemoveSecondFactor(_)
            | Self::TransferOwnership(_)
            | Self::MarkKeysUsed(_)
            | Self::ReportAction(_)
            | Self::ForgetDeeds(_)
            | Self::AddPasskey(_)
            | Self::RemovePasskey(_)
            | Self::SaveTemplate(_)
            | Self::UseTemplate(_)
            | Self::ResetTemplate(_)
            | Self::ReportTemplate(_)
            | Self::TryTemplate(_)
            | Self::AskAlert(_)
            | Self::Subscribe(_)
            | Self::SetQuietHours(_)
            | Self::DelayOffer(_)
            | Self::SetImageLook(_)
            | Self::InviteWaiting(_)
            | Self::SetBriefing(_)
            | Self::SetVenueNotes(_)
            | Self::SendMessage(_)
            | Self::StopMessage(_)
            | Self::SetMessages(_)
            | Self::SetVenueViews(_)
            | Self::EraseBuyer(_)
            | Self::SetRetention(_)
            | Self::ChangeMerchant(_)
            | Self::SetQueue(_)
            | Self::AskQueueLink(_)
            | Self::ChangeWebhook(_)
            | Self::ReportDelivery(_)
            | Self::SetSites(_)
            | Self::ChangeWallet(_)
            | Self::ChangePass(_)
            | Self::OpenTill(_)
            | Self::MoveCash(_)
            | Self::CloseTill(_)
            | Self::SellGift(_)
            | Self::SetInvoicing(_)
            | Self::SetBankAccount(_)
            | Self::SetGiftShop(_)
            | Self::OrderGift(_)
            | Self::SetReportSchedule(_) => (Errand::Begins, 1),
        }
    }
}
