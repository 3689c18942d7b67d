//! Rejections in the words of scenarios.

use booking::Rejection;

use super::{Stage, clock};

impl Stage {
    pub(super) fn rejection(&mut self, rejection: &Rejection) -> String {
        match rejection {
            Rejection::NotFound(thing) => format!("not-found {}", format!("{thing:?}").to_lowercase()),
            Rejection::SeatsTaken(seats) => format!("seats-taken {}", self.ids(seats)),
            Rejection::NotEnoughPlaces { wanted, free } => format!("not-enough-places {free} of {wanted}"),
            Rejection::OrphanSeat { suggestion } => format!("orphan-seat, instead {}", self.ids(suggestion)),
            Rejection::NotOnSale { from_ms: None } => "not-on-sale".to_owned(),
            Rejection::NotOnSale { from_ms: Some(at) } => format!("not-on-sale before {}", clock(*at)),
            Rejection::HoldExpired(id) => format!("hold-expired {}", self.holds.name('H', id.0)),
            Rejection::Conflicting(what) => format!("conflict: {what}"),
            Rejection::VersionConflict { .. } => "version-conflict".to_owned(),
            Rejection::TooManyPlaces { max } => format!("too-many-places, {max} at most"),
            Rejection::BadPlan(what) => format!("invalid-plan: {what}"),
            Rejection::Violating(what) => format!("rule-violated: {what}"),
            Rejection::IdempotencyKeyReused => "idempotency-key-reused".to_owned(),
            Rejection::PlanChanged => "plan-changed".to_owned(),
            Rejection::VoucherInvalid => "voucher-invalid".to_owned(),
            Rejection::VoucherUsedUp { by_buyer: false } => "voucher-used-up".to_owned(),
            Rejection::VoucherUsedUp { by_buyer: true } => "voucher-used-up by the buyer".to_owned(),
            Rejection::PlacesInUse { lost, repriced, areas } => {
                format!("places-in-use, lost {}, repriced {}, areas {areas:?}", self.ids(lost), self.ids(repriced))
            }
            Rejection::TooManyTries { .. } => "too-many-tries".to_owned(),
            Rejection::EventIncomplete(gaps) => format!("event-incomplete {gaps:?}"),
            Rejection::BadAnswer { question, ticket, why, .. } => {
                format!("answer-wrong {question} {ticket:?}: {why}")
            }
            Rejection::Conflict(why)
            | Rejection::RuleViolated(why)
            | Rejection::InvalidPlan(why)
            | Rejection::AnswerWrong { why, .. } => format!("under older rules: {why}"),
            Rejection::SeatsFree => "seats-free".to_owned(),
            Rejection::TooManyForBuyer { max, has, .. } => format!("too-many-for-buyer, {max} at most, {has} already"),
        }
    }
}
