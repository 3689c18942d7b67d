//! Golden samples for every rejection and its reasons.

use booking::catalogue::completeness::Gap;
use booking::command::CreateOrganization;
use booking::command::rejection::{AnswerFault, Conflict, PlanDefect, Violation};
use booking::{Command, Idempotency, Rejection, Resource};

use super::{EVENT, HOLD, Pinned, SHOW};
use crate::fixture::{Fixture, SHOP};

pub(super) fn rejections() -> Vec<Rejection> {
    vec![
        Rejection::NotFound(Resource::Organization),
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
        Rejection::Archived(vec![booking::operations::archive::ArchiveKey::Showtime(SHOW)]),
    ]
}

/// Pins every reason together with the sentence that older rules versions record for it.
pub(super) fn pin_reasons(pinned: &mut Pinned) {
    for reason in Conflict::samples() {
        pinned.pin_with("Conflict", &reason, &reason.first_wording());
    }
    for reason in Violation::samples() {
        pinned.pin_with("Violation", &reason, &reason.first_wording());
    }
    for reason in AnswerFault::samples() {
        pinned.pin_with("AnswerFault", &reason, &reason.first_wording());
    }
    for reason in PlanDefect::samples() {
        pinned.pin_with("PlanDefect", &reason, &reason.first_wording());
    }
}

#[test]
fn older_rules_record_the_sentence_and_newer_ones_the_value() {
    let again = || Command::CreateOrganization(CreateOrganization { id: SHOP, name: "Shop".into() });
    let idempotency = |key| Some(Idempotency { key, fingerprint: key, minted: false });
    let sentence = Err(Rejection::Conflict("an organization with this id exists".into()));
    let mut fixture = Fixture::with_rules(3);
    assert_eq!(fixture.apply(again(), idempotency(1)).reply, sentence);
    fixture.must(Command::RaiseRulesVersion(4));
    assert_eq!(fixture.apply(again(), idempotency(1)).reply, sentence, "a repeated request gets its first answer");
    assert_eq!(fixture.apply(again(), idempotency(2)).reply, Err(Conflict::OrganizationIdTaken.into()));
}

pub(super) fn resources() -> Vec<Resource> {
    vec![
        Resource::Organization,
        Resource::ApiKey,
        Resource::Venue,
        Resource::Plan,
        Resource::Event,
        Resource::Showtime,
        Resource::Block,
        Resource::Hold,
        Resource::Order,
        Resource::Ticket,
        Resource::Place,
        Resource::Tier,
        Resource::Section,
        Resource::Image,
        Resource::TicketType,
        Resource::Voucher,
        Resource::Payment,
        Resource::Refund,
        Resource::Task,
        Resource::User,
        Resource::Session,
        Resource::Link,
        Resource::Client,
        Resource::Grant,
        Resource::Message,
        Resource::Passkey,
        Resource::Entry,
        Resource::Till,
        Resource::Gift,
        Resource::Credit,
        Resource::Webhook,
        Resource::Delivery,
        Resource::Posting,
        Resource::Customer,
        Resource::Package,
        Resource::SeasonTicket,
        Resource::SeatRight,
        Resource::Extra,
        Resource::Fund,
        Resource::OrderLine,
        Resource::Scheme,
        Resource::Membership,
    ]
}
