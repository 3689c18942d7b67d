//! A sample of each reason why a rule says no.

use booking::catalogue::completeness::Gap;
use booking::command::CreateOrganization;
use booking::rejection::{AnswerFault, Conflict, PlanDefect, Violation};
use booking::{Command, Idempotency, Rejection, Thing};

use super::{EVENT, HOLD, Pinned, SHOW};
use crate::house::{House, SHOP};

pub(super) fn rejections() -> Vec<Rejection> {
    vec![
        Rejection::NotFound(Thing::Organization),
        Rejection::SeatsTaken(vec![1, 2]),
        Rejection::NotEnoughPlaces { wanted: 3, free: 2 },
        Rejection::OrphanSeat { suggestion: vec![4] },
        Rejection::NotOnSale { from_ms: Some(5) },
        Rejection::HoldExpired(HOLD),
        Rejection::Conflict("c".into()),
        Rejection::VersionConflict { version: 6 },
        Rejection::TooManyPlaces { max: 7 },
        Rejection::InvalidPlan("p".into()),
        Rejection::RuleViolated("r".into()),
        Rejection::IdempotencyKeyReused,
        Rejection::PlanChanged,
        Rejection::VoucherInvalid,
        Rejection::VoucherUsedUp { by_buyer: true },
        Rejection::PlacesInUse { lost: [1].into(), repriced: [2].into(), areas: [3].into() },
        Rejection::EventIncomplete(vec![Gap::Title, Gap::Prices(SHOW), Gap::Unpriced(SHOW, "c".into())]),
        Rejection::AnswerWrong { event: EVENT, question: "q".into(), ticket: Some(1), why: "w".into() },
        Rejection::TooManyForBuyer { showtime: SHOW, max: 4, has: 3 },
        Rejection::TooManyTries { until_ms: 6 },
        Rejection::SeatsFree,
        Rejection::Conflicting(Conflict::HoldReleased),
        Rejection::Violating(Violation::TooLong { member: "m".into(), max: 2 }),
        Rejection::BadPlan(PlanDefect::NothingToSell),
        Rejection::BadAnswer { event: EVENT, question: "q".into(), ticket: Some(1), why: AnswerFault::Required },
    ]
}

/// Pins every reason with the sentence that older rules record for it.
pub(super) fn pin_reasons(pinned: &mut Pinned) {
    for why in Conflict::samples() {
        pinned.pin_with("Conflict", &why, &why.first_wording());
    }
    for why in Violation::samples() {
        pinned.pin_with("Violation", &why, &why.first_wording());
    }
    for why in AnswerFault::samples() {
        pinned.pin_with("AnswerFault", &why, &why.first_wording());
    }
    for why in PlanDefect::samples() {
        pinned.pin_with("PlanDefect", &why, &why.first_wording());
    }
}

#[test]
fn older_rules_record_the_sentence_and_newer_ones_the_value() {
    let again = || Command::CreateOrganization(CreateOrganization { id: SHOP, name: "Shop".into() });
    let mark = |key| Some(Idempotency { key, fingerprint: key, minted: false });
    let sentence = Err(Rejection::Conflict("an organization with this id exists".into()));
    let mut house = House::new_under(3);
    assert_eq!(house.apply(again(), mark(1)).reply, sentence);
    house.must(Command::RaiseRulesVersion(4));
    assert_eq!(house.apply(again(), mark(1)).reply, sentence, "a repeated request gets its first answer");
    assert_eq!(house.apply(again(), mark(2)).reply, Err(Conflict::OrganizationIdTaken.into()));
}

pub(super) fn things() -> Vec<Thing> {
    vec![
        Thing::Organization,
        Thing::ApiKey,
        Thing::Venue,
        Thing::Plan,
        Thing::Event,
        Thing::Showtime,
        Thing::Block,
        Thing::Hold,
        Thing::Order,
        Thing::Ticket,
        Thing::Place,
        Thing::Tier,
        Thing::Section,
        Thing::Image,
        Thing::TicketType,
        Thing::Voucher,
        Thing::Payment,
        Thing::Refund,
        Thing::Task,
        Thing::User,
        Thing::Session,
        Thing::Link,
        Thing::Client,
        Thing::Grant,
        Thing::Letter,
        Thing::Passkey,
        Thing::Entry,
        Thing::Till,
        Thing::Gift,
        Thing::Credit,
        Thing::Webhook,
        Thing::Delivery,
    ]
}
