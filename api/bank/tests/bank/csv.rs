//! Tests the conventions detected from a whole CSV file, and lines that must not be misread.

use crate::{amounts, error_message, read, read_in, unreadable};

fn table(lines: &str) -> String {
    format!("Date;Text;Amount\n{lines}\n")
}

#[test]
fn date_order_is_detected_from_the_whole_file() {
    let first_day = |other: &str| read(table(&format!("03/04/26;a;1\n{other};b;-1"))).credits[0].booked.to_string();
    assert_eq!(["13/04/26", "03/14/26", "05/04/26"].map(first_day), ["2026-04-03", "2026-03-04", "2026-04-03"]);
    assert!(
        error_message(table("13/04/26;a;1\n04/13/26;b;1"))
            .starts_with("Line 2 has the day before the month, but line 3")
    );
    let choices = bank::Choices { date_order: Some(bank::DateOrder::MonthFirst), ..bank::Choices::default() };
    let chosen = bank::read_with(table("03/04/26;a;1").as_bytes(), "USD", &|_| Some(2), &choices).unwrap();
    assert_eq!((chosen.credits[0].booked.to_string(), chosen.notices), ("2026-03-04".into(), vec![]));
}

#[test]
fn decimal_separator_is_detected_from_the_whole_file() {
    assert_eq!(amounts(&read(table("1.3.26;a;1.200\n1.3.26;b;-0,5"))), [120_000]);
    assert_eq!(amounts(&read_in("KWD", table("1.3.26;a;1.200\n1.3.26;b;-1,000.500")).unwrap()), [1_200]);
    let alone = read(table("1.3.26;a;1.200"));
    assert_eq!(unreadable(&alone), ["2: The file does not show whether the mark in \"1.200\" is a decimal point."]);
}

#[test]
fn the_currency_comes_from_the_line_the_header_or_a_title() {
    for (file, currency, amount) in [
        ("Date\tText\tAmount\n1.3.26\ta\t£5", "GBP", 500),
        ("Date|Text|Amount|Currency\n1.3.26|a|5|jpy", "JPY", 5),
        ("sep=,\nDate,Text,Amount (USD)\n1.3.26,a,5", "USD", 500),
        ("Währung:;CHF\nDatum;Text;Betrag;Valuta\n1.3.26;a;5;2.3.26", "CHF", 500),
    ] {
        let credit = read(file).credits.remove(0);
        assert_eq!((&*credit.currency, credit.amount), (currency, amount));
    }
}

#[test]
fn bad_lines_are_reported_and_the_rest_are_parsed() {
    let lines = "1.3.26;\"two\r\nlines\";1\n\n31.2.26;a;2\n1.3.26;a;many\n;a;3\n1.3.26;a\nDate;Text;Amount\n1.3.26;a;4\nTotal;;10";
    let statement = read(table(lines));
    assert_eq!(amounts(&statement), [100, 400]);
    let expected = [
        "5: \"31.2.26\" is not a date.",
        "6: \"many\" is not an amount.",
        "7: This line has no date.",
        "8: This line has no amount.",
    ];
    assert_eq!(unreadable(&statement), expected);
}

#[test]
fn payer_text_cannot_inject_an_amount() {
    let statement = read(table("1.3.26;a;500;0,01\n1.3.26;\"a;1\n2.3.26;b;500\";0,01"));
    assert_eq!((amounts(&statement), statement.unreadable.len()), (vec![], 2));
    let shifted = read("Date;Text;Debit;Credit;\n1.3.26;a;b;80;\n1.3.26;a;;80;\n1.3.26;c;;5\n");
    assert_eq!((amounts(&shifted), shifted.unreadable.len()), (vec![500], 2));
}

#[test]
fn an_unclosed_quote_ends_with_its_line_and_a_pair_of_them_is_reported() {
    let statement = read(table("1.3.26;\"a;1\n2.3.26;\"b\";2\n3.3.26;c;3"));
    assert_eq!(amounts(&statement), [100, 200, 300]);
    let statement = read(table("1.3.26;\"a;1\n2.3.26;\"b;2\n3.3.26;c;3"));
    assert_eq!(amounts(&statement), [300]);
    assert!(unreadable(&statement)[0].starts_with("2: A quotation mark is not closed"));
}

#[test]
fn a_truncated_last_line_is_reported() {
    let statement = read("Date;Text;Amount;Currency\n1.3.26;a;1,00;EUR\n1.3.26;b;45");
    assert_eq!(unreadable(&statement), ["3: The file ends in the middle of this line."]);
}

#[test]
fn a_second_table_is_not_read_with_the_columns_of_the_first() {
    let statement = read(table("1.3.26;a;1\nDate;Amount;Balance\n1.3.26;2;900"));
    assert_eq!((amounts(&statement), statement.unreadable[0].line), (vec![100], 3));
}

#[test]
fn a_batch_is_split_if_its_transfers_add_up() {
    let batch = |sum| format!("Datum;Belastung;Gutschrift;Einzelbetrag;Text\n1.3.26;;{sum};;Sum\n;;;10;a\n;;;5;b\n");
    let statement = read(batch(15));
    assert_eq!((amounts(&statement), &*statement.credits[1].text), (vec![1_000, 500], "b"));
    assert_eq!(crate::doubtful(&read(batch(16))), [(bank::Doubt::UnevenBatch, 1_600)]);
}

#[test]
fn a_returned_transfer_is_not_a_credit() {
    let statement = read("Buchungstag;Buchungstext;Verwendungszweck;Betrag\n1.3.26;RÜCKÜBERWEISUNG;Erstattung;45,00");
    assert_eq!((statement.credits.len(), statement.doubtful.len()), (0, 1));
}
