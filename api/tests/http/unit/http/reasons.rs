//! Tests how a rejection becomes the `reason` and message of an error response.

use std::collections::{BTreeMap, BTreeSet};

use api::internals::http::problem::Problem;
use api::internals::http::reasons::{OF_API, code, readable};
use booking::Rejection;
use booking::command::rejection::{AnswerFault, Conflict, PlanDefect, Violation};
use serde_json::json;

#[test]
fn a_problem_has_the_code_and_the_sentence_of_its_reason() {
    let why = Violation::TierQuantity { id: "stalls".into(), min: 2, max: 4, wanted: 1 };
    let problem = Problem::rejected(&why.into(), None);
    assert_eq!(problem.message(), "the price tier stalls is sold in quantities of 2 to 4, not 1");
    assert_eq!(problem.field("reason").unwrap(), "tier-quantity");
    assert_eq!(problem.field("values").unwrap(), &json!({"id": "stalls", "min": 2, "max": 4, "wanted": 1}));
    assert_eq!(Problem::rejected(&Conflict::FundClosed.into(), None).field("values"), None);
    let recorded_earlier = Problem::rejected(&Rejection::Conflict("the hold was released".into()), None);
    assert_eq!((recorded_earlier.message(), recorded_earlier.field("reason")), ("the hold was released", None));
}

#[test]
fn rewording_keeps_values_and_leaves_other_sentences_unchanged() {
    assert_eq!(
        readable("the money went twice, the second time as re_2: get it back from the buyer, then resolve this"),
        "the buyer was refunded twice, the second time as re_2: get that money back, then resolve this task"
    );
    assert_eq!(readable("the card has expired"), "the card has expired");
}

#[test]
fn the_pages_have_a_text_for_every_reason() {
    let file = std::fs::read(concat!(env!("CARGO_MANIFEST_DIR"), "/../ui/locales/en/reasons.json")).unwrap();
    let texts: BTreeMap<String, String> = serde_json::from_slice(&file).unwrap();
    let without_plural = |key: &String| key.trim_end_matches("_one").trim_end_matches("_other").to_owned();
    let translated: BTreeSet<_> = texts.keys().filter(|key| !key.contains('#')).map(without_plural).collect();
    let all = [Conflict::NAMES, Violation::NAMES, AnswerFault::NAMES, PlanDefect::NAMES, OF_API];
    let all: BTreeSet<_> = all.concat().into_iter().map(code).collect();
    assert_eq!(all.symmetric_difference(&translated).collect::<Vec<_>>(), [""; 0]);
}
