//! Files that are easy to misread: each is read rightly, or with a word about the doubt.

use bank::{Doubt, Notice};

use crate::{IBAN, amounts, doubtful, read, unreadable};

#[test]
fn untidy_tables_give_their_credits_and_debits() {
    for file in [
        "Date;Text;Amount;;;\n2026-11-02;Paint;-5;;;\n2026-11-03;Ada;40;;;\n2026-11-04;Bo;60\n",
        "Date;Text;Amount\n2026-11-02;\"Paint 2 l;-5\n2026-11-03;Ada;40\n2026-11-04;Bo;60\n",
        "Date,Details,Amount,D/K\n2026-11-02,Paint,5,D\n2026-11-03,Ada,40,K\n2026-11-04,Bo,60,K\n",
        "Date,Text,Amount,Balance\n2026-11-02,Ada,40,140\n2026-11-03,Paint,5,135\n2026-11-04,Bo,60,195\n",
        "Date,Text,Amount,Balance\n2026-11-04,Ada,40,195\n2026-11-03,Paint,5,155\n2026-11-02,Bo,60,160\n",
        "Valuta;Name;Betrag\n02.11.2026;Ada;40,00\n03.11.2026;Bo;60,00\n04.11.2026;Shop;-5,00\n",
    ] {
        let statement = read(file);
        assert_eq!(
            (amounts(&statement), statement.debits, unreadable(&statement)),
            (vec![4_000, 6_000], 1, Vec::new()),
            "{file}"
        );
        assert_eq!(
            statement.parts.iter().flat_map(|part| &part.days).max().unwrap().to_string(),
            "2026-11-04",
            "{file}"
        );
    }
}

#[test]
fn ambiguous_dates_and_unknown_statuses_are_named() {
    let statement = read(
        "Date,Text,Amount,Status\n11/03/2026,Ada,41,Returned\n11/03/2026,Bo,43,Unpaid\n\
         11/03/2026,Cy,44,Completed\n11/03/2026,Paint,-5,Completed\n",
    );
    let status = |line, status: &str| Notice::UnknownStatus { line, status: status.into() };
    let dates = Notice::AmbiguousDates { line: 2, text: "11/03/2026".into() };
    assert_eq!(statement.notices, [dates, status(2, "Returned"), status(3, "Unpaid")]);
    assert_eq!((amounts(&statement), statement.pending), (vec![4_400], 2));
}

#[test]
fn reversals_and_returns_are_kept_apart() {
    let mt940 = read(format!(
        ":20:1\n:25:{IBAN}EUR\n:60F:C261113EUR0,00\n:61:2611161116CR60,00NRTINONREF\n\
         :61:2611161116RC40,00NTRFNONREF\n:62F:C261130EUR20,00\n-"
    ));
    assert!(mt940.accounts.contains(IBAN));
    assert_eq!(mt940.parts.iter().flat_map(|part| &part.days).max().unwrap().to_string(), "2026-11-30");
    let csv =
        read("Datum;Buchungstext;Verwendungszweck;Betrag\n16.11.2026;Retoure;a;60,00\n16.11.2026;Storno;b;-40,00\n");
    for statement in [mt940, csv] {
        assert_eq!(doubtful(&statement), [(Doubt::Returned, 6_000), (Doubt::Reversal, 4_000)]);
        assert!(statement.credits.is_empty());
    }
}

#[test]
fn another_account_is_noticed_in_every_format() {
    let mt940 =
        |account: &str| format!(":20:1\n:25:{account}\n:60F:C261113EUR0,00\n:61:2611161116CR60,00NTRFNONREF\n-");
    let in_column = |account: &str| format!("Auftragskonto;Buchungstag;Betrag\n{account};16.11.2026;60,00\n");
    let in_title = |account: &str| format!("IBAN;{account}\n\nBuchungstag;Text;Betrag\n16.11.2026;Ada;60,00\n");
    let (own, other) = ("DE89370400440532013000", "AT61 1904 3002 3457 3201");
    for (file, is_own) in [
        (mt940("37040044/0532013000"), true),
        (mt940("10010010/0006820101"), false),
        (in_column("532013000"), true),
        (in_column(other), false),
        (in_title(own), true),
        (in_title(other), false),
    ] {
        let verdicts: Vec<bool> = read(&file).accounts.iter().map(|named| bank::may_be_account(own, named)).collect();
        assert_eq!(verdicts, [is_own], "{file}");
    }
}
