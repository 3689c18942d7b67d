//! Formats rejections for the scenario language.

use booking::Rejection;

use super::{Runner, clock};

impl Runner {
    pub(super) fn rejection(&mut self, rejection: &Rejection) -> String {
        match rejection {
            Rejection::NotFound(resource) => format!("not-found {}", format!("{resource:?}").to_lowercase()),
            Rejection::SeatsTaken(seats) => format!("seats-taken {}", self.seat_ids(seats)),
            Rejection::NotEnoughPlaces { wanted, free } => format!("not-enough-places {free} of {wanted}"),
            Rejection::OrphanSeat { suggestion } => format!("orphan-seat, instead {}", self.seat_ids(suggestion)),
            Rejection::NotOnSale { from_ms: None } => "not-on-sale".to_owned(),
            Rejection::NotOnSale { from_ms: Some(at) } => format!("not-on-sale before {}", clock(*at)),
            Rejection::HoldExpired(id) => format!("hold-expired {}", self.holds.name('H', id.0)),
            Rejection::Conflicting(reason) => format!("conflict: {reason}"),
            Rejection::VersionConflict { .. } => "version-conflict".to_owned(),
            Rejection::TooManyPlaces { max } => format!("too-many-places, {max} at most"),
            Rejection::BadPlan(reason) => format!("invalid-plan: {reason}"),
            Rejection::Violating(reason) => format!("rule-violated: {reason}"),
            Rejection::IdempotencyKeyReused => "idempotency-key-reused".to_owned(),
            Rejection::Archived(_) => "archived".to_owned(),
            Rejection::PlanChanged => "plan-changed".to_owned(),
            Rejection::VoucherInvalid => "voucher-invalid".to_owned(),
            Rejection::VoucherUsedUp { by_buyer: false } => "voucher-used-up".to_owned(),
            Rejection::VoucherUsedUp { by_buyer: true } => "voucher-used-up by the buyer".to_owned(),
            Rejection::PlacesInUse { lost, repriced, areas } => {
                format!(
                    "places-in-use, lost {}, repriced {}, areas {areas:?}",
                    self.seat_ids(lost),
                    self.seat_ids(repriced)
                )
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
            Rejection::PackageDate(refusal) => format!("package-date {:?}", refusal.fault),
            Rejection::SeatsFree => "seats-free".to_owned(),
            Rejection::TooManyForBuyer { max, has, .. } => format!("too-many-for-buyer, {max} at most, {has} already"),
        }
    }
}
