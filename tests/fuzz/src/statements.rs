//! Fuzzes the reader of bank statements: CAMT, MT940, CSV and ZIP archives of them. Nothing panics, memory is bounded,
//! and every credit respects its limits and has an identity of its own.

use std::collections::HashSet;

use bank::{Choices, ColumnMapping, PAYER_CHARS_MAX, Role, TEXT_CHARS_MAX};

use crate::allocation::within;

/// Even a small archive may unpack to 40 MB, which is then decoded.
const ALLOCATED_BYTES_MAX: usize = 256 << 20;

pub(crate) fn statement(bytes: &[u8]) {
    let mapping = ColumnMapping { roles: vec![Some(Role::Date), Some(Role::Text), None, Some(Role::Amount)] };
    let choices = Choices { charset: Some("windows-1252".into()), mapping: Some(mapping), ..Choices::default() };
    let outcomes = within(ALLOCATED_BYTES_MAX, || {
        [bank::read(bytes, "EUR", |_| Some(2)), bank::read_with(bytes, "EUR", &|_| Some(2), &choices)]
    });
    for statement in outcomes.into_iter().flatten() {
        let mut identities = HashSet::new();
        for credit in statement.credits {
            assert!(credit.amount > 0 && credit.line > 0);
            assert!(credit.payer.chars().count() <= PAYER_CHARS_MAX && credit.text.chars().count() <= TEXT_CHARS_MAX);
            assert!(identities.insert(credit.identity));
        }
    }
}

/// Archives are in the saved corpus.
pub(crate) fn statement_seeds() -> Vec<Vec<u8>> {
    vec![
        include_bytes!("../../../api/bank/tests/samples/camt-053-08.xml").to_vec(),
        include_bytes!("../../../api/bank/tests/samples/statement.sta").to_vec(),
        include_bytes!("../../../api/bank/tests/samples/sparkasse.csv").to_vec(),
        include_bytes!("../../../api/bank/tests/samples/ubs.csv").to_vec(),
        b"1.3.26;Batch;;9,00\n;Ada;3,00;\n;more;;\n;Beat;6,00;\n".to_vec(),
    ]
}
