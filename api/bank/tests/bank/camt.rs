//! Tests batches, reversals and damaged files in CAMT.

use crate::{REFERENCE, amounts, error_message, read, sample, unreadable};

/// Builds a document with each entry on its own line, starting at line 2.
pub(crate) fn document(entries: &[String]) -> String {
    format!("<Document><BkToCstmrStmt><Stmt>\n{}\n</Stmt></BkToCstmrStmt></Document>", entries.join("\n"))
}

pub(crate) fn entry(amount: &str, rest: &str) -> String {
    let day = "<BookgDt><Dt>2026-03-16</Dt></BookgDt>";
    format!("<Ntry><Amt Ccy='EUR'>{amount}</Amt><CdtDbtInd>CRDT</CdtDbtInd>{day}{rest}</Ntry>")
}

pub(crate) fn details(transfers: &[&str]) -> String {
    format!("<NtryDtls><TxDtls>{}</TxDtls></NtryDtls>", transfers.join("</TxDtls><TxDtls>"))
}

const TEN: &str = "<Amt Ccy='EUR'>10</Amt><RmtInf><Ustrd>ten</Ustrd></RmtInf>";
const FIVE: &str =
    "<AmtDtls><InstdAmt><Amt Ccy='USD'>6</Amt></InstdAmt><TxAmt><Amt Ccy='EUR'>5</Amt></TxAmt></AmtDtls>";

#[test]
fn a_batch_is_split_if_its_transfers_add_up() {
    let batch = details(&[TEN, FIVE]);
    let charged = format!("<Chrgs><Rcrd><Amt Ccy='EUR'>1</Amt></Rcrd></Chrgs>{batch}");
    let statement = read(document(&[entry("15", &batch), entry("14", &charged), entry("14", &batch)]));
    assert_eq!(amounts(&statement), [1_000, 500, 1_000, 500]);
    assert_eq!(crate::doubtful(&statement), [(bank::Doubt::UnevenBatch, 1_400)]);
}

#[test]
fn charges_may_be_listed_for_each_transfer_or_as_a_total() {
    let each = details(&[&format!("{TEN}<Chrgs><Amt Ccy='EUR'>1</Amt></Chrgs>"), FIVE]);
    let total = format!("<Chrgs><TtlChrgsAndTaxAmt>1</TtlChrgsAndTaxAmt></Chrgs>{}", details(&[TEN, FIVE]));
    assert_eq!(amounts(&read(document(&[entry("14", &each), entry("14", &total)]))), [1_000, 500, 1_000, 500]);
}

#[test]
fn version_01_and_payers_with_only_an_address_are_read() {
    let payer = "<RltdPties><Dbtr><PstlAdr><AdrLine>Ada</AdrLine><AdrLine>Bern</AdrLine></PstlAdr></Dbtr></RltdPties>";
    let file = document(&[entry("10", &format!("<TxDtls>{TEN}{payer}</TxDtls>"))]);
    let credit = read(file.replace("BkToCstmrStmt", "BkToCstmrStmtV01")).credits.remove(0);
    assert_eq!((&*credit.payer, &*credit.text), ("Ada", "ten"));
}

#[test]
fn a_batch_can_hold_credits_and_debits() {
    let batch = details(&[TEN, &format!("{FIVE}<CdtDbtInd>DBIT</CdtDbtInd>")]);
    let outgoing = entry("5", "@").replace("CRDT", "DBIT");
    let outgoing = outgoing.replace('@', &details(&[TEN, &format!("{FIVE}<CdtDbtInd>CRDT</CdtDbtInd>")]));
    let statement = read(document(&[entry("5", &batch), outgoing]));
    assert_eq!((amounts(&statement), statement.debits), (vec![1_000, 500], 2));
}

#[test]
fn entry_amount_is_used_for_single_transfers_and_those_without_amounts() {
    let batch =
        details(&["<RmtInf><Ustrd>a &amp; b</Ustrd></RmtInf>", "<RmtInf><Ustrd><![CDATA[<c>]]></Ustrd></RmtInf>"]);
    let statement = read(document(&[entry("15", &batch), entry("9.5", &details(&[TEN]))]));
    assert_eq!((amounts(&statement), &*statement.credits[0].text), (vec![1_500, 950], "a & b <c>"));
}

#[test]
fn reversals_returns_and_zero_amounts_are_not_credits() {
    let returned = details(&["<RtrInf><Rsn><Cd>AC04</Cd></Rsn></RtrInf>"]);
    let statement = read(document(&[entry("5", "<RvslInd>true</RvslInd>"), entry("5", &returned), entry("0", "")]));
    assert_eq!((statement.credits.len(), statement.debits), (0, 1));
    assert_eq!(crate::doubtful(&statement), [(bank::Doubt::Returned, 500); 2]);
}

#[test]
fn a_reference_outside_the_remittance_information_is_found() {
    let transfer = details(&[&format!("<Refs><EndToEndId>{REFERENCE}</EndToEndId></Refs>{TEN}")]);
    let remark = format!("<AddtlNtryInf>Credit {REFERENCE}</AddtlNtryInf>");
    let texts =
        read(document(&[entry("10", &transfer), entry("10", &remark)])).credits.into_iter().map(|credit| credit.text);
    assert!(texts.eq([format!("ten {REFERENCE}"), format!("Credit {REFERENCE}")]));
}

#[test]
fn reports_and_notifications_are_read_like_statements() {
    for (message, part) in [("BkToCstmrAcctRpt", "Rpt>"), ("BkToCstmrDbtCdtNtfctn", "Ntfctn>")] {
        let file = document(&[entry("1", "")]).replace("BkToCstmrStmt", message).replace("Stmt>", part);
        assert_eq!(amounts(&read(file)), [100]);
    }
}

#[test]
fn bad_entries_are_reported_and_the_rest_are_parsed() {
    let good = entry("1", "");
    let (day, currency) = (good.replace("03-16", "02-30"), good.replace("EUR", "XYZ"));
    let statement = read(document(&[entry("1,500", ""), entry("1.005", ""), day, currency, good]));
    assert_eq!(amounts(&statement), [100]);
    let expected = [
        "2: \"1,500\" is not an amount.",
        "3: The amount has more digits than an amount in EUR can have.",
        "4: \"2026-02-30\" is not a date.",
        "5: The currency \"XYZ\" is not known.",
    ];
    assert_eq!(unreadable(&statement), expected);
}

#[test]
fn a_truncated_file_is_rejected() {
    let file = sample("camt-053-08.xml");
    for end in (200..file.len() - 2).step_by(7) {
        assert!(error_message(&file[..end]).contains("damaged or cut off at line"), "{end}");
    }
}
