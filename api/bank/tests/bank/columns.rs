//! Tests unusual CSV layouts, the notices about what was left out, and mapping columns by hand.

use bank::{ColumnMapping, Role, Statement};

use crate::samples::SAMPLES;
use crate::{IBAN, REFERENCE, amounts, notices, read, read_in, sample, texts, unreadable};

fn read_mapped(file: impl AsRef<[u8]>, roles: &[Option<Role>]) -> Statement {
    let choices = bank::Choices { mapping: Some(ColumnMapping { roles: roles.to_vec() }), ..bank::Choices::default() };
    bank::read_with(file.as_ref(), "EUR", &|_| Some(2), &choices).unwrap()
}

#[test]
fn continuation_lines_extend_the_text_but_not_the_identity() {
    let statement =
        read(format!("Date;Text;Amount\n1.3.26;Ada;64\n;Seats;\n;{REFERENCE};\n2.3.26;Print;-2\n;Flyers;\n"));
    assert_eq!((texts(&statement), statement.debits), (vec![&*format!("Ada Seats {REFERENCE}")], 1));
    assert_eq!((&*statement.credits[0].identity, statement.notices.len()), ("2026-03-01 6400 EUR /ADA 1", 0));
}

#[test]
fn batch_details_become_credits_with_their_own_texts() {
    let statement = read(
        "Datum;Buchungstext;Betrag Detail;Belastung CHF;Gutschrift CHF;Valuta;Zahlungszweck\n\
         1.3.26;Gutschriften (2);;;90.00;2.3.26;\n;Lena;30.00;;;;one\n;;;;;;more\n;Beat;60.00;;;;two\n",
    );
    assert_eq!((amounts(&statement), texts(&statement)), (vec![3_000, 6_000], vec!["Lena one more", "Beat two"]));
    assert_eq!(statement.credits[1].value_date.unwrap().day, 2);
}

#[test]
fn continuation_lines_may_repeat_the_date_or_have_their_text_in_any_column() {
    for file in [
        "Date;Text;Transaction no.;Credit\n1.3.26;Ada;T1;5\n1.3.26;two;T1;\n1.3.26;a note;T2;\n",
        "Account;Date;Text;Credit\nCH1;1.3.26;Ada;5\n;two;;\nDisclaimer\n",
        "Date;Text;Other;Credit\n1.3.26;Ada;;5\n;;two;\n",
    ] {
        assert_eq!(texts(&read(file)), ["Ada two"], "{file}");
    }
}

#[test]
fn a_batch_is_found_below_a_continuation_line_and_under_any_column_name() {
    for name in ["Betrag Einzelzahlung (EUR)", "Each"] {
        let statement = read(format!("Date;Text;{name};Credit\n1.3.26;Batch;;9\n;of two;;\n;Lena;3;\n;Beat;6;\n"));
        assert_eq!((amounts(&statement), texts(&statement)), (vec![300, 600], vec!["Lena", "Beat"]), "{name}");
    }
}

#[test]
fn names_are_recognised_in_other_wordings() {
    let header = "Data della valuta;Absender / Empfänger;Testo;Descrizione aggiuntiva;Importo di accredito;Saldo (CHF)";
    let credit = read(format!("{header}\n1 ott 2026;Ada;a;b;1´000.50;7\n")).credits.remove(0);
    assert_eq!((credit.booked.month, credit.amount, &*credit.currency), (10, 100_050, "CHF"));
    assert_eq!((&*credit.payer, &*credit.text), ("Ada", "a b"));
    assert_eq!(texts(&read("Date;Whatever;Amount\n1.3.26;Tickets;5\n")), ["Tickets"]);
}

#[test]
fn the_accounts_own_iban_is_not_the_payers() {
    let statement = read(format!("IBAN;Date;Name;Amount\n{IBAN};1.3.26;Ada;5\n{IBAN};1.3.26;Beat;6\n"));
    assert!(statement.credits.iter().map(|credit| &*credit.iban).eq(["", ""]));
}

#[test]
fn balances_and_totals_are_not_credits() {
    let statement =
        read("Date;Text;Debit;Credit\nMovements;;0;5\n1.3.26;Saldo per 01.03.2026;;900\n1.3.26;Saldo 2026;;5\n");
    assert_eq!((amounts(&statement), statement.unreadable.len(), statement.notices.len()), (vec![500], 0, 2));
}

#[test]
fn other_layouts_give_the_one_credit() {
    let files: [&[u8]; 7] = [
        b"Data registrazione;Descrizione;Addebiti (EUR);Accrediti (EUR)\n31.12.26;Ada, two;;5\n31.12.26;b;7;\n",
        b"Status,Direction,Finished on,Target amount (after fees),Reference\nCOMPLETED,IN,2026-12-31,5,\"Ada, two\"\n\
          COMPLETED,OUT,2026-12-31,7,b\nCOMPLETED,NEUTRAL,2026-12-31,7,b\nREFUNDED,IN,2026-12-31,7,b\n",
        b"Date,Amount,Memo\n31/12/2026,5,Ada, two\n31/12/2026,-7,b\n",
        b"Buchungstag;Valutadatum;Text;Betrag\n31.12;02.01.27;Ada, two;5\n",
        b"Datum;Text;Betrag (\xa4)\n31.12.26;Ada, two;\xa4 5,00\n",
        b"Date;Whatever;Amount\n31.12.26;Ada, two;5\n",
        b"Date;Text;Amount;Art\n31.12.26;Ada, two;5;Einnahme\n31.12.26;b;7;Ausgabe\n",
    ];
    for file in files {
        let statement = crate::read_as("iso-8859-15", "EUR", file).unwrap();
        assert_eq!((amounts(&statement), texts(&statement)), (vec![500], vec!["Ada, two"]), "{statement:?}");
        assert_eq!((&*statement.credits[0].booked.to_string(), statement.unreadable.len()), ("2026-12-31", 0));
    }
}

#[test]
fn what_cannot_be_repaired_is_reported() {
    assert_eq!(amounts(&read("Date,Amount,Memo\n31/12/2026,1,200.00,Ada\n")), []);
    assert_eq!(unreadable(&read("Date;Text;Amount\n31.12.;a;1\n")), ["2: \"31.12.\" has no year."]);
}

#[test]
fn new_column_names_leave_identities_alone() {
    let credit =
        read("Date;Absender;Text;Zahlungszweck;Amount;Transaction ID\n1.3.26;Ada;a;b;1;T1\n").credits.remove(0);
    assert_eq!((&*credit.payer, &*credit.text, &*credit.bank_reference), ("Ada", "a b", "T1"));
    assert_eq!(credit.identity, "2026-03-01 100 EUR /A 1");
}

#[test]
fn every_skipped_line_and_unused_column_has_a_notice() {
    let header = "Date;Text;Amount;Branch;Empty";
    let statement = read(format!("Account 7\n\n{header}\n1.3.26;a;1;x;\n{header}\n2.3.26;b;1;x;\nTotal;;2\nGoodbye\n"));
    let expected = [
        "Nothing in this file marks an entry as a debit, so all entries were read as credits.",
        "The column \"Branch\" was not used.",
        "Line 1 (\"Account 7\") is above the table and was skipped.",
        "Line 5 (\"Date Text Amount Branch Empty\") repeats the header and was skipped.",
        "Line 7 (\"Total 2\") is a balance or a total and was skipped.",
        "Line 8 (\"Goodbye\") has no amount and was skipped.",
    ];
    assert_eq!(notices(&statement), expected);
}

#[test]
fn unknown_columns_can_be_mapped_with_or_without_a_header() {
    let roles = [Some(Role::Text), Some(Role::Date), None, Some(Role::Amount)];
    for (header, cause, fingerprint) in [
        ("Konto 7\nViesti;Päivä;Laji;Määrä\n", "names in this file", 0x7955_0608_d2d4_3a4f),
        ("", "no column names", 0x0e4f_a3bb_b55d_7f31),
    ] {
        let file = format!("{header}Ada;1.3.26;x;5,00\nPrint;2.3.26;x;-7,00\n");
        let error = read_in("EUR", &file).unwrap_err();
        assert!(error.to_string().contains(cause), "{error}");
        let columns = error.columns().unwrap();
        assert_eq!(columns.columns[3].samples, ["5,00", "-7,00"]);
        assert_eq!(columns.fingerprint, fingerprint, "mappings are stored under it");
        let statement = read_mapped(&file, &roles);
        assert_eq!((amounts(&statement), texts(&statement), statement.debits), (vec![500], vec!["Ada"], 1));
        assert_eq!(statement.columns.unwrap().fingerprint, fingerprint);
    }
}

#[test]
fn confirming_the_recognised_columns_changes_nothing() {
    for (name, ..) in SAMPLES {
        let text = charset::decode(&sample(name), Some(crate::samples::charset_of(name))).unwrap().into_owned();
        let statement = read(&text);
        let columns = statement.columns.iter().flat_map(|columns| &columns.columns);
        let roles: Vec<_> = columns.map(|column| column.role).collect();
        assert_eq!(read_mapped(&text, &roles).credits, statement.credits, "{name}");
    }
}
