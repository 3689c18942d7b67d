//! Tests MT940 statements.

use crate::{IBAN, REFERENCE, amounts, read, sample, texts, unreadable};

fn statement(entries: &str) -> String {
    format!(
        "{{1:F01BANK}}{{2:O940}}{{4:\r\n:20:1\r\n:25:2\r\n:60F:C261230CHF0,\r\n{entries}\r\n:62F:C270102CHF0,\r\n-}}"
    )
}

#[test]
fn a_credit_has_both_dates_the_banks_reference_and_the_same_identity_as_in_camt() {
    let credits = read(sample("statement.sta")).credits;
    assert_eq!(
        (credits[0].value_date.unwrap().day, credits[0].booked.day, &*credits[0].bank_reference),
        (15, 16, "B-1")
    );
    assert_eq!(credits[1].identity, read(sample("camt-053-02.xml")).credits[1].identity);
}

#[test]
fn the_booking_date_takes_the_nearest_year() {
    let credits = read(statement(":61:2612310102C1,NTRFa\n:61:2701011231C1,NTRFa\n:61:270230C1,NINTa")).credits;
    let days: Vec<_> = credits.iter().map(|credit| format!("{} {}", credit.booked, credit.currency)).collect();
    assert_eq!(days, ["2027-01-02 CHF", "2026-12-31 CHF", "2027-02-28 CHF"]);
}

#[test]
fn reversals_and_returns_are_not_credits() {
    let statement = read(statement(
        ":61:261230RC1,NTRFa\n:61:261230RDR2,NTRFa\n:61:261230C3,NTRFa\n:86:159?00RETOURE\n\
         :61:261230C4,NTRFa\n:86:/RTRN/AC04/REMI/Refund\n:61:261230CR5,NTRFa",
    ));
    assert_eq!((amounts(&statement), statement.doubtful.len()), (vec![500], 4));
}

#[test]
fn details_are_read_in_all_three_forms() {
    let statement = read(statement(&format!(
        ":61:261230C1,NTRFa\n:86:/CNTP/{IBAN}/COBADEFF/Sanne Vos//\n/REMI/USTD//Row 3/4/\n\
         :61:261230C1,NTRF{REFERENCE}\n:86:Doors at\n:19:30\n:61:261230C1,NTRFa\n:86:166?20Two seats? Thanks"
    )));
    assert_eq!(texts(&statement), ["Row 3/4", &format!("Doors at :19:30 {REFERENCE}"), "Two seats? Thanks"]);
    assert_eq!((&*statement.credits[0].payer, &*statement.credits[0].iban), ("Sanne Vos", IBAN));
}

#[test]
fn a_bad_entry_and_a_missing_end_are_reported() {
    let problems = unreadable(&read(":20:1\n:25:2\n:60F:C261230EUR0,\n:61:261230X1,NTRF\n"));
    assert!(problems[0].starts_with("4: \"261230X1,NTRF\" does not have") && problems[1].contains("cut off"));
}

#[test]
fn a_file_may_lack_the_first_fields_and_wrap_an_entry() {
    assert_eq!(amounts(&read(":61:2603010301CR\n30,00N062NONREF\n:86:Tickets\n")), [3_000]);
}

#[test]
fn padding_does_not_split_a_subfields_number() {
    assert_eq!(texts(&read(statement(":61:261231C1,NTRFa\n:86:166?20two?2  \n1seats"))), ["two seats"]);
}
