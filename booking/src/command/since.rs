//! Which rules a command came with: an older program cannot read it, so it is not logged before these are in force.

use crate::command::{Command, Pay};
use crate::rules_version;
use crate::rules_version::FIRST_RULES_VERSION;

impl Command {
    /// The rules version that it came with: an older program cannot read it, so it is not logged before these rules are in
    /// force.
    #[expect(clippy::too_many_lines, reason = "one list: whoever adds a command decides here")]
    pub fn since(&self) -> u32 {
        match self {
            Self::JoinWaitlist(_)
            | Self::ConfirmEntry(_)
            | Self::ChangeEntry(_)
            | Self::LeaveWaitlist(_)
            | Self::SetWaitlist(_)
            | Self::OfferSeats(_) => rules_version::WAITLISTS,
            Self::SaveTemplate(_)
            | Self::UseTemplate(_)
            | Self::ResetTemplate(_)
            | Self::ReportTemplate(_)
            | Self::TryTemplate(_)
            | Self::AskAlert(_)
            | Self::Subscribe(_)
            | Self::SetQuietHours(_)
            | Self::DelayOffer(_)
            | Self::ChangeContact(_)
            | Self::SetImageLook(_)
            | Self::InviteWaiting(_)
            | Self::SetVenueNotes(_)
            | Self::SendMessage(_)
            | Self::StopMessage(_)
            | Self::SetMessages(_)
            | Self::SetVenueViews(_)
            | Self::EraseBuyer(_)
            | Self::SetRetention(_)
            | Self::ImportOrders(_)
            | Self::SendImported(_)
            | Self::DeleteShowtime(_)
            | Self::DeletePlan(_)
            | Self::MakeExample(_)
            | Self::RemoveExample(_) => rules_version::MESSAGES,
            Self::SetBriefing(_) => rules_version::BRIEFINGS,
            Self::CreateEventWithIntervals(..) | Self::UpdateEventWithIntervals(..) => rules_version::INTERVALS,
            Self::PlaceOrder(order) if order.pay == Pay::Free => rules_version::FREE_ORDERS,
            Self::PlaceOrder(order) if matches!(order.pay, Pay::Desk(_)) => rules_version::BOOKS,
            Self::PlaceStaffHold(_)
            | Self::Reserve(_)
            | Self::PayOut(_)
            | Self::PayInvoice(_)
            | Self::ReissueTickets(_)
            | Self::OpenTill(_)
            | Self::MoveCash(_)
            | Self::CloseTill(_)
            | Self::SellGift(_)
            | Self::SetInvoicing(_)
            | Self::IssueInvoice(_)
            | Self::SetReportSchedule(_) => rules_version::BOOKS,
            Self::PlaceOrder(order) if matches!(order.pay, Pay::Remote { .. }) => rules_version::REMOTE_PAYMENTS,
            Self::SetBankAccount(_)
            | Self::ImportCredits(_)
            | Self::RecordCredit(_)
            | Self::DecideCredit(_)
            | Self::SetGiftShop(_)
            | Self::OrderGift(_)
            | Self::RefundToGift(_) => rules_version::REMOTE_PAYMENTS,
            Self::TransferHeldTicket(_) => rules_version::HOLDER_TRANSFERS,
            Self::ChangeMerchant(_) | Self::ReportDispute(_) => rules_version::MERCHANTS,
            Self::SetQueue(_)
            | Self::JoinQueue(_)
            | Self::MoveQueue(_)
            | Self::PlaceQueuedHold(_)
            | Self::AskQueueLink(_) => rules_version::QUEUES,
            Self::ChangeWebhook(_)
            | Self::ReportDelivery(_)
            | Self::SetSites(_)
            | Self::ChangeWallet(_)
            | Self::ChangePass(_) => rules_version::CHANGE_FEED,
            Self::Tick
            | Self::RaiseRulesVersion(_)
            | Self::CreateOrganization(_)
            | Self::CreateApiKey(_)
            | Self::RevokeApiKey(_)
            | Self::CreateVenue(_)
            | Self::UpdateVenue(_)
            | Self::DeleteVenue(_)
            | Self::ImportPlan(_)
            | Self::CreateEvent(_)
            | Self::UpdateEvent(_)
            | Self::DeleteEvent(_)
            | Self::CreateShowtime(_)
            | Self::UpdateShowtime(_)
            | Self::BlockPlaces(_)
            | Self::UnblockPlaces(_)
            | Self::PlaceHold(_)
            | Self::ExtendHold(_)
            | Self::ReleaseHold(_)
            | Self::PlaceOrder(_)
            | Self::AddImage(_)
            | Self::CreateVouchers(_)
            | Self::UpdateVoucher(_)
            | Self::DeleteVoucher(_)
            | Self::CreateShowtimes(_)
            | Self::CancelOrder(_)
            | Self::RefundOrder(_)
            | Self::ReportPayment(_)
            | Self::ReportRefund(_)
            | Self::ReportTrouble(_)
            | Self::RetryTask(_)
            | Self::ResolveTask(_)
            | Self::RefundShowtime(_)
            | Self::ScanTicket(_)
            | Self::TransferTicket(_)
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
            | Self::RemovePasskey(_) => FIRST_RULES_VERSION,
        }
    }
}
