//! The details without which an invoice is refused, what is derived, and VAT according to EN 16931.

use std::sync::Arc;

use booking::catalogue::prices::{Tax, TaxKind};
use booking::command::rejection::{Conflict, Violation};
use booking::command::{IssueInvoice, SetInvoicing};
use booking::finance::books::invoices::{self, Invoice, InvoiceSettings, Party, TaxRounding};
use booking::finance::books::tenders::Method;
use booking::ids::OrderId;
use booking::{Added, Command, Rejection, Reply};

use super::invoices::party;
use crate::box_office::{BoxOffice, SHOW, all_by};
use crate::fixture::SHOP;

pub(crate) fn to(order: OrderId, buyer: Party) -> IssueInvoice {
    let (purchase_order, exemption_reason) = (Added(None), Added(None));
    IssueInvoice { organization: SHOP, order, buyer, language: None, purchase_order, exemption_reason }
}

pub(crate) fn name_only() -> Party {
    Party { name: "Firm".into(), ..Party::default() }
}

impl BoxOffice {
    pub(crate) fn with_invoicing() -> Self {
        let mut office = Self::new();
        office.set_invoicing(TaxRounding::PerTicket);
        office
    }

    pub(crate) fn change_invoicing(&mut self, change: impl FnOnce(&mut InvoiceSettings)) {
        let mut settings = InvoiceSettings::clone(self.fixture.state.invoice_settings(SHOP).unwrap());
        change(&mut settings);
        self.apply(Command::SetInvoicing(SetInvoicing { organization: SHOP, settings }.into())).unwrap();
    }

    /// Issues an invoice and checks that it equals its draft, or returns the fields that are missing.
    pub(crate) fn issue(&mut self, issue: IssueInvoice) -> Result<Arc<Invoice>, Vec<&'static str>> {
        let draft = invoices::draft(&self.fixture.state, &issue, self.fixture.now_ms).unwrap();
        match self.apply(Command::IssueInvoice(issue.into())) {
            Ok(Reply::Invoice(invoice)) if *invoice == draft.invoice => Ok(invoice),
            Err(Rejection::Conflicting(Conflict::InvoiceIncomplete { missing })) if missing == draft.missing => {
                Err(missing.fields())
            }
            other => panic!("{other:?} after {draft:?}"),
        }
    }

    fn sell_at(&mut self, count: usize, price: i64, rate: u32) -> OrderId {
        self.reprice(SHOW, |prices| {
            (prices.tiers[0].types[0].price, prices.tiers[0].fees, prices.taxes[0].rate) = (price, 0, rate);
        });
        self.sell(count, all_by(Method::Invoice)).unwrap().id
    }
}

#[test]
fn a_refusal_names_everything_that_is_missing_and_takes_no_number() {
    let mut office = BoxOffice::with_invoicing();
    office.change_invoicing(|settings| settings.seller = name_only());
    let order = office.sell_at(6, 5_200, 0);
    let all = ["seller.address", "seller.tax_id", "buyer.address", "exemption_reason"];
    assert_eq!(office.issue(to(order, name_only())), Err(all.into()));
    office.change_invoicing(|settings| settings.seller = party("Shop"));
    let issue = IssueInvoice { exemption_reason: Added(Some("Exempt".into())), ..to(order, party("Firm")) };
    assert_eq!(office.issue(issue).unwrap().number(), "R-00001");
    let nowhere = to(order, Party { country: Added(Some("QQ".into())), ..party("Firm") });
    let unknown = Violation::UnknownCountry { member: "buyer.country".into() };
    assert_eq!(office.apply(Command::IssueInvoice(nowhere.into())), Err(unknown.into()));
}

#[test]
fn a_small_invoice_needs_no_address_of_the_buyer() {
    let mut office = BoxOffice::with_invoicing();
    for (vat_id, limit) in [("DE123456789", 25_000), ("ATU12345678", 40_000), ("NL123456789B01", 10_000)] {
        office.change_invoicing(|settings| settings.seller.tax_id = vat_id.into());
        let [small, large] = [limit, limit + 1].map(|price| office.sell_at(1, price, 700));
        office.issue(to(small, name_only())).unwrap();
        assert_eq!(office.issue(to(large, name_only())), Err(vec!["buyer.address"]));
    }
}

#[test]
fn countries_and_the_exemption_are_derived_from_free_text() {
    let mut office = BoxOffice::with_invoicing();
    office.change_invoicing(|settings| {
        settings.seller.tax_id = "St.-Nr. 27/123/45678".into();
        settings.footer = "HRB 1\nSteuerfrei nach § 4 Nr. 20 UStG".into();
    });
    let order = office.sell_at(1, 1_000, 0);
    for (address, tax_id, country) in
        [("Ring 1", "", "DE"), ("Ring 1\nWien\nÖsterreich", "", "AT"), ("Odos 1", "el 123.456.789", "GR")]
    {
        let buyer = Party { address: address.into(), tax_id: tax_id.into(), ..name_only() };
        let invoice = office.issue(to(order, buyer)).unwrap();
        let details = invoice.details.as_ref().unwrap();
        assert_eq!([&*details.seller_country, &details.buyer_country], ["DE", country]);
        assert_eq!(&*details.exemption_reason, "Steuerfrei nach § 4 Nr. 20 UStG");
        assert_eq!(invoice.settings.seller.vat_id(), None);
    }
}

#[test]
fn vat_is_the_rate_of_the_net_total_and_rounding_makes_up_the_price() {
    let mut office = BoxOffice::with_invoicing();
    office.update_showtime(SHOW, |details| details.max_places_per_order = 90);
    // Rounded for each ticket, the first had 445.50 on a net amount of 3424.50.
    for (count, price, rate, expected) in [(90, 4_300, 1_300, (342_478, 44_522, 0)), (1, 999, 1_900, (839, 159, 1))] {
        let order = office.sell_at(count, price, rate);
        let invoice = office.issue(to(order, party("Firm"))).unwrap();
        let sum = invoice.taxes[0];
        assert_eq!((sum.gross - sum.tax, sum.tax, invoice.rounding()), expected);
    }
}

#[test]
fn credit_notes_have_no_rounding_but_that_of_their_invoice() {
    for (count, price, rate) in [(4, 9_250, 1_300), (30, 999, 1_900), (29, 1_005, 2_700), (1, 999, 1_900), (20, 3, 700)]
    {
        let mut office = BoxOffice::with_invoicing();
        office.update_showtime(SHOW, |details| details.max_places_per_order = 90);
        let id = office.sell_at(count, price, rate);
        let invoice = office.issue(to(id, party("Firm"))).unwrap();
        let order = office.fixture.state.order(id).unwrap().clone();
        for nth in 0..count {
            office.refund(&order, &[nth], false).unwrap();
            let note = office.fixture.state.invoices_of(id).last().unwrap();
            assert_eq!(note.rounding(), if nth + 1 == count { -invoice.rounding() } else { 0 }, "{nth} at {price}");
        }
        let sums = office.fixture.state.invoices_of(id).flat_map(|document| &document.taxes);
        assert_eq!(sums.fold((0, 0), |(gross, tax), sum| (gross + sum.gross, tax + sum.tax)), (0, 0));
    }
}

#[test]
fn a_credit_note_is_issued_whatever_became_of_the_settings() {
    let mut office = BoxOffice::with_invoicing();
    office.enable_transfers(50);
    let order = office.sell(2, all_by(Method::Card)).unwrap();
    let invoice = office.issue(to(order.id, party("Firm"))).unwrap();
    assert_eq!(&*invoice.details.as_ref().unwrap().account.as_ref().unwrap().iban, "DE02100100100006820101");
    office.change_invoicing(|settings| settings.seller = name_only());
    office.advance(1_000);
    office.refund(&order, &[0], false).unwrap();
    let note = office.fixture.state.invoices_of(order.id).nth(1).unwrap();
    assert_eq!(note.settings, invoice.settings);
    assert_eq!(note.details.as_ref().unwrap().corrected_issued_at_ms, Some(invoice.issued_at_ms));
}

#[test]
fn a_foreign_address_never_gets_the_sellers_country() {
    let mut office = BoxOffice::with_invoicing();
    for (address, expected) in [
        ("Storgatan 1\n111 22 Stockholm\nSweden\n", Ok("SE")),
        ("Storgatan 1, 111 22 Stockholm, Sverige", Ok("SE")),
        ("Rue 1\nL-1234 Esch", Ok("LU")),
        ("Weg 1\n10115 Berlin", Ok("DE")),
        ("Weg 1\n10115\nBerlin", Ok("DE")),
        ("Storgatan 1\n111 22 Stockholm\nSwedn", Err(vec!["buyer.country"])),
    ] {
        let order = office.sell_at(1, 1_000, 700);
        let invoice = office.issue(to(order, Party { address: address.into(), ..name_only() }));
        let country = invoice.map(|invoice| invoice.details.as_ref().unwrap().buyer_country.clone());
        assert_eq!(country, expected.map(Into::into), "{address}");
    }
}

#[test]
fn a_levy_has_a_line_of_its_own() {
    let mut office = BoxOffice::with_invoicing();
    office.reprice(SHOW, |prices| prices.taxes.push(Tax { name: "City".into(), rate: 500, ..prices.taxes[0].clone() }));
    let order = office.sell_at(2, 11_200, 700);
    let invoice = office.issue(to(order, party("Firm"))).unwrap();
    let taxes: Vec<_> = invoice.taxes.iter().map(|sum| (sum.rate, sum.gross, sum.tax)).collect();
    assert_eq!((taxes, &*invoice.lines[1].kind), (vec![(0, 1_000, 0), (700, 21_400, 1_400)], "City"));
}

#[test]
fn net_prices_and_dates_stay_as_they_were_invoiced() {
    let mut office = BoxOffice::with_invoicing();
    office.update_showtime(SHOW, |details| details.max_places_per_order = 100);
    office.reprice(SHOW, |prices| prices.taxes[0].included = false);
    let id = office.sell_at(100, 1_050, 1_900);
    let invoice = office.issue(to(id, party("Firm"))).unwrap();
    assert_eq!((invoice.line_nets(), invoice.taxes[0].tax, invoice.rounding()), (vec![105_000], 19_950, 50));

    office.update_showtime(SHOW, |details| details.starts_at_ms += 3_600_000);
    let order = office.fixture.state.order(id).unwrap().clone();
    office.refund(&order, &[0], false).unwrap();
    office.issue(to(id, party("Other firm"))).unwrap();
    let notes = office.fixture.state.invoices_of(id).filter(|note| note.corrects.is_some());
    let notes: Vec<_> = notes.map(|note| (note.line_nets(), note.lines[0].starts_at_ms)).collect();
    assert_eq!(notes, [-1_050, -103_950].map(|net| (vec![net], invoice.lines[0].starts_at_ms)));
}

#[test]
fn the_kind_of_a_tax_counts_and_not_its_name() {
    let mut office = BoxOffice::with_invoicing();
    office.reprice(SHOW, |prices| {
        prices.taxes.push(Tax { name: "City".into(), rate: 500, ..prices.taxes[0].clone() });
        (*prices.taxes[0].kind, *prices.taxes[1].kind) = (Some(TaxKind::Levy), Some(TaxKind::Vat));
    });
    let order = office.sell_at(2, 11_200, 700);
    let invoice = office.issue(to(order, party("Firm"))).unwrap();
    let taxes: Vec<_> = invoice.taxes.iter().map(|sum| (sum.rate, sum.gross, sum.tax)).collect();
    assert_eq!(taxes, [(0, 1_400, 0), (500, 21_000, 1_000)]);
}
