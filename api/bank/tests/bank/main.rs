//! Tests the crate through its public interface. The files in `samples` have made-up data in the layouts of the banks
//! that they are named after.

#![expect(clippy::unwrap_used, reason = "tests may panic")]

mod archive;
mod camt;
mod columns;
mod csv;
mod doubts;
mod limits;
mod mt940;
mod payment_details;
mod samples;

use bank::{Doubt, Error, Statement};

/// The code that the samples' payment reference, `REFERENCE`, encodes.
const CODE: u64 = 0x0a_1b2c_3d4e;
const REFERENCE: &str = "RF0918DJRFAE";
const IBAN: &str = "DE89370400440532013000";

/// Reads a file whose character set, if that is not Unicode, is Windows-1252.
fn read_in(currency: &str, file: impl AsRef<[u8]>) -> Result<Statement, Error> {
    read_as("windows-1252", currency, file)
}

fn read_as(charset: &str, currency: &str, file: impl AsRef<[u8]>) -> Result<Statement, Error> {
    let decimals = |code: &str| match code {
        "EUR" | "CHF" | "GBP" | "TRY" | "USD" => Some(2),
        "JPY" => Some(0),
        "KWD" => Some(3),
        _ => None,
    };
    let choices = bank::Choices { charset: Some(charset.to_owned()), ..bank::Choices::default() };
    bank::read_with(file.as_ref(), currency, &decimals, &choices)
}

fn read(file: impl AsRef<[u8]>) -> Statement {
    read_in("EUR", file).unwrap()
}

fn error_message(file: impl AsRef<[u8]>) -> String {
    read_in("EUR", file).unwrap_err().to_string()
}

fn amounts(statement: &Statement) -> Vec<u64> {
    statement.credits.iter().map(|credit| credit.amount).collect()
}

fn doubtful(statement: &Statement) -> Vec<(Doubt, u64)> {
    statement.doubtful.iter().map(|(doubt, credit)| (*doubt, credit.amount)).collect()
}

fn unreadable(statement: &Statement) -> Vec<String> {
    statement.unreadable.iter().map(|entry| format!("{}: {}", entry.line, entry.reason)).collect()
}

fn notices(statement: &Statement) -> Vec<String> {
    statement.notices.iter().map(ToString::to_string).collect()
}

fn texts(statement: &Statement) -> Vec<&str> {
    statement.credits.iter().map(|credit| &*credit.text).collect()
}

fn sample(name: &str) -> Vec<u8> {
    std::fs::read(format!("{}/tests/samples/{name}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}
