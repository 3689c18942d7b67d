//! Keeps the bytes of everything in the log, in snapshots and in sled readable by nodes of two versions. A new variant
//! at the end of an enum or a new `Added` field needs nothing here.
//!
//! - `types`: the shape of every stored type in the last release
//! - `frozen`, `renamed`: the bytes of samples from every release
//! - `kinds`, `tracer`: derive both from the types

mod frozen;
mod kinds;
mod renamed;
mod tracer;
mod types;

use booking::command::CreateOrganization;
use booking::command::rejection::Conflict;
use booking::finance::payments::{IntentRequest, OnlinePayment, OnlineState};
use booking::ids::{PaymentId, TaskId};
use booking::{Command, Idempotency, Rejection};

use crate::fixture::{Fixture, SHOP};

/// The rules version of the last release. New commands and added fields must require a higher one.
const RELEASED_RULES: u32 = 13;

const WHAT_TO_DO: &str = "Data in the old form is in use, and released nodes read and write it. Take the change back.
A new field must have the type `Added<T, N>`, where N is a rules version that has not been released.";

pub(crate) fn from_hex(digits: &str) -> Vec<u8> {
    hex::decode(digits).unwrap()
}

/// With `BOOKING_RELEASE=VERSION`, this writes `types.txt` and `VERSION.txt`. Raise `RELEASED_RULES` first.
#[test]
#[expect(clippy::disallowed_methods, reason = "writing the files is the developer's tool, not the rules'")]
fn a_release_can_be_frozen() {
    let (types, samples) = (kinds::describe(RELEASED_RULES).join("\n"), frozen::new_lines().join("\n"));
    assert!(types.contains("\nMoney { amount: i64, currency: (u8, u8, u8) }\n"), "{types}");
    let Ok(version) = std::env::var("BOOKING_RELEASE") else { return };
    let path = |name: &str| format!("{}/tests/rules/golden/{name}.txt", env!("CARGO_MANIFEST_DIR"));
    assert!(!std::fs::exists(path(&version)).unwrap(), "{version} is frozen already");
    let types = format!("# What {version} stores. Only names may be changed here.\n{types}\n");
    std::fs::write(path("types"), types).unwrap();
    std::fs::write(path(&version), format!("# What {version} added. Never change this file.\n{samples}\n")).unwrap();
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

#[test]
fn the_stored_texts_of_an_online_payment_keep_their_meaning() {
    let texts = ["https://s", "t", "e", "pi_1", "https://p", "no"].map(Some);
    let stored = (PaymentId(1), OnlineState::Voided, 4_u64, texts, 3_i64, Some(TaskId(2)));
    let online: OnlinePayment = kinds::decode(&bincode::serialize(&stored).unwrap()).unwrap();
    let request =
        IntentRequest { return_url: Some("https://s".into()), token: Some("t".into()), description: "e".into() };
    assert_eq!(online.request(), Some(request));
    assert_eq!([online.intent(), online.page(), online.declined()], ["pi_1", "https://p", "no"].map(Some));
}
