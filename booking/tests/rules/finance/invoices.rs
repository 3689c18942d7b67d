//! Invoices: numbers without gaps, corrections as new documents, and where tax is rounded.

use booking::command::rejection::Conflict;
use booking::command::{IssueInvoice, SetInvoicing};
use booking::finance::books::invoices::{InvoiceSettings, Party, TaxRounding};
use booking::finance::books::tenders::Method;
use booking::ids::OrderId;
use booking::{Added, Command, Rejection, Reply, rules_version};

use crate::box_office::{BoxOffice, TICKET_PRICE, all_by};
use crate::fixture::SHOP;

pub(crate) fn party(name: &str) -> Party {
    Party { name: name.into(), address: "Ring 1".into(), tax_id: "DE123456789".into(), ..Party::default() }
}

impl BoxOffice {
    pub(crate) fn set_invoicing(&mut self, tax_rounding: TaxRounding) {
        let settings = InvoiceSettings {
            seller: party("Shop"),
            prefix: "R-".into(),
            footer: "".into(),
            due_days: 14,
            tax_rounding,
            exemption_reason: Added(None),
        };
        self.apply(Command::SetInvoicing(SetInvoicing { organization: SHOP, settings }.into())).unwrap();
    }

    pub(crate) fn invoice(&mut self, order: OrderId, to: &str) -> Result<Reply, Rejection> {
        self.apply(Command::IssueInvoice(
            IssueInvoice {
                organization: SHOP,
                order,
                buyer: party(to),
                language: None,
                purchase_order: Added(None),
                exemption_reason: Added(None),
            }
            .into(),
        ))
    }

    /// One line for each of the order's invoices: its number, the number that it corrects (or else the buyer's name),
    /// its total and its tax.
    fn documents(&self, order: OrderId) -> Vec<String> {
        let documents = self.fixture.state.invoices_of(order).map(|invoice| {
            let tax: i64 = invoice.taxes.iter().map(|sum| sum.tax).sum();
            format!(
                "{} {} {} {tax}",
                invoice.number(),
                invoice.corrects.as_deref().unwrap_or(&invoice.buyer.name),
                invoice.total()
            )
        });
        documents.collect()
    }
}

#[test]
fn refunds_and_corrections_are_new_documents() {
    let mut office = BoxOffice::new();
    let order = office.sell(3, all_by(Method::Invoice)).unwrap();
    assert_eq!(office.invoice(order.id, "School"), Err(Conflict::SellerMissing.into()));
    office.set_invoicing(TaxRounding::PerTicket);
    assert!(office.invoice(order.id, " ").is_err(), "and takes no number");
    let Ok(Reply::Invoice(first)) = office.invoice(order.id, "Schol") else { panic!("no invoice") };
    assert_eq!((first.unpaid, first.due_at_ms()), (3 * TICKET_PRICE, Some(office.fixture.now_ms + 14 * 86_400_000)));
    office.refund(&order, &[0], true).unwrap();
    office.invoice(order.id, "School").unwrap();
    office.refund(&order, &[], false).unwrap();
    let expected = [
        "R-00001 Schol 14259 933",
        "R-00002 R-00001 -4500 -294",
        "R-00003 R-00001 -9759 -639",
        "R-00004 School 9759 638",
        "R-00005 R-00004 -9506 -622",
    ];
    assert_eq!(office.documents(order.id), expected);
    assert_eq!(office.fixture.state.invoice(first.id), Some(&first));
}

#[test]
fn an_invoice_under_older_rules_needs_no_details_and_is_credited_as_it_was_charged() {
    let mut office = BoxOffice::with_rules(rules_version::CORRECTIONS - 1);
    office.set_invoicing(TaxRounding::PerTicket);
    office.change_invoicing(|settings| settings.seller = Party { name: "Shop".into(), ..Party::default() });
    let order = office.sell(10, all_by(Method::Card)).unwrap();
    office.invoice(order.id, "Firm").unwrap();
    office.fixture.must(Command::RaiseRulesVersion(rules_version::CORRECTIONS));
    office.refund(&order, &[], false).unwrap();
    assert_eq!(office.documents(order.id), ["R-00001 Firm 47530 3110", "R-00002 R-00001 -47530 -3110"]);
    assert!(office.fixture.state.invoices_of(order.id).all(|invoice| invoice.details.is_none()));
}

#[test]
fn tax_rounded_per_rate_sums_to_zero_after_a_full_refund() {
    let mut office = BoxOffice::new();
    office.set_invoicing(TaxRounding::PerRate);
    let order = office.sell(10, all_by(Method::Card)).unwrap();
    office.invoice(order.id, "Firm").unwrap();
    assert_eq!(office.documents(order.id), ["R-00001 Firm 47530 3109"], "ten times one ticket's tax would be 3110");
    for ticket in 0..10 {
        office.refund(&order, &[ticket], false).unwrap();
    }
    let taxes = office.fixture.state.invoices_of(order.id).flat_map(|invoice| &invoice.taxes);
    assert_eq!(taxes.fold((0, 0), |(gross, tax), sum| (gross + sum.gross, tax + sum.tax)), (0, 0));
    assert_eq!(office.invoice(order.id, "Firm"), Err(Conflict::NothingToInvoice.into()));
}

#[test]
fn a_correction_has_todays_prefix_and_keeps_the_deadline() {
    let mut office = BoxOffice::new();
    office.set_invoicing(TaxRounding::PerRate);
    let order = office.sell(1, all_by(Method::Invoice)).unwrap();
    office.invoice(order.id, "Frim").unwrap();
    office.advance(13 * booking::limits::DAY_MS);
    let settings = InvoiceSettings::clone(office.fixture.state.invoice_settings(SHOP).unwrap());
    let settings = InvoiceSettings { prefix: "S-".into(), ..settings };
    office.apply(Command::SetInvoicing(SetInvoicing { organization: SHOP, settings }.into())).unwrap();
    office.invoice(order.id, "Firm").unwrap();
    let all: Vec<_> = office.fixture.state.invoices_of(order.id).collect();
    assert_eq!(all.iter().map(|one| one.number()).collect::<Vec<_>>(), ["R-00001", "S-00002", "S-00003"]);
    assert_eq!((all[1].corrects.as_deref(), all[2].due_at_ms()), (Some("R-00001"), all[0].due_at_ms()));
}
