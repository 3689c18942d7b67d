//! The files about money: the journal, invoices, gift vouchers, tills, the bank and closed months.

use booking::finance::books::invoices::Invoice;
use booking::finance::money::Money;
use booking::ids::{CreditId, GiftId, TillId};
use booking::limits;
use documents::accounting::journal::Journal;
use documents::spreadsheet::Cell;
use serde_json::json;

use super::output::{Output, with};
use super::{Error, Source, Written, file_name};
use crate::finance::bank_transfers::credits;
use crate::finance::books::accounting::settings_of;
use crate::finance::books::invoices::invoice_json;
use crate::finance::books::month_json::MonthJson;
use crate::finance::books::tills::till_json;
use crate::finance::gift_vouchers::detailed_json;
use crate::finance::gift_vouchers::gift_changes::StateJson;
use crate::json::money::MoneyJson;
use crate::json::time::Time;

pub(super) const INVOICE_STEPS: u64 = 100;

pub(super) fn journal(source: &Source, output: &mut Output, name: &str) -> Written {
    let Source { organization, index, .. } = *source;
    let (locale, zone) = (Source::locale(), settings_of(&source.state, organization).zone);
    output.table(name, &Journal::columns(locale))?;
    let journal = Journal { state: &source.state, organization, index, locale, zone: &zone };
    journal.try_for_each(0..limits::TIME_MAX_MS, |journal, id, posting| {
        output.advance(1);
        journal.rows(id, posting).iter().try_for_each(|row| output.row(row))
    })
}

pub(super) fn own_invoices(source: &Source) -> impl Iterator<Item = &Invoice> {
    source.state.invoices_before(source.organization, u32::MAX).map(|invoice| &**invoice)
}

pub(super) fn invoices(source: &Source, output: &mut Output, name: &str) -> Written {
    // Two numbers may differ only in characters that a file name cannot have.
    let file = |invoice: &Invoice| format!("invoices/{:06}-{}.pdf", invoice.id.sequence, file_name(&invoice.number()));
    let item = |one| with(invoice_json(&source.state, one, source.now_ms), json!({ "file": file(one) }));
    output.items(name, own_invoices(source).map(item))?;
    own_invoices(source).try_for_each(|invoice| {
        let pdf = documents::invoice::render(&source.app.selling.fonts, invoice).map_err(|error| {
            tracing::error!(?error, "cannot write an invoice as a PDF");
            Error::Invoice(invoice.number())
        })?;
        output.advance(INVOICE_STEPS);
        output.binary(&file(invoice), &pdf)
    })
}

pub(super) fn gift_voucher_table(source: &Source, output: &mut Output, name: &str) -> Written {
    let voucher = ["Code", "State", "Currency", "Amount", "Balance", "Issued", "Customer ID", "Note"];
    output.table(name, &[&voucher[..], &["Name", "Email", "Phone", "Postal address", "Customer number"]].concat())?;
    source.state.gifts_before(source.organization, GiftId(u128::MAX)).try_for_each(|gift| {
        let money = |amount| Cell::Money(Money { amount, currency: gift.currency });
        let customer = gift.customer.and_then(|record| source.state.customer(record));
        let voucher = [
            Cell::Text(gift.code.to_string()),
            Cell::Text(json!(StateJson::from(gift.state())).as_str().unwrap_or_default().to_owned()),
            Cell::Text(gift.currency.to_string()),
            money(gift.amount),
            money(gift.balance),
            Cell::DateTime(Time(gift.issued_at_ms).to_string()),
            customer.map_or(Cell::Empty, |customer| Cell::Text(customer.id.to_string())),
            Cell::Text(gift.note.to_string()),
        ];
        let person = super::lists::person(&source.state, *gift.customer).map(|text| Cell::Text(text.to_owned()));
        output.row(&voucher.into_iter().chain(person).collect::<Vec<_>>())
    })
}

pub(super) fn gift_vouchers(source: &Source, output: &mut Output, name: &str) -> Written {
    let own = source.state.gifts_before(source.organization, GiftId(u128::MAX));
    output.list(name, |output| source.each(own, |state, gift| output.item(&detailed_json(state, gift))))
}

pub(super) fn tills(source: &Source, output: &mut Output, name: &str) -> Written {
    let own = source.state.tills_before(source.organization, TillId(u128::MAX));
    output.list(name, |output| source.each(own, |state, till| output.item(&till_json(state, till))))
}

pub(super) fn bank_credits(source: &Source, output: &mut Output, name: &str) -> Written {
    let own = source.state.credits_before(source.organization, CreditId(u128::MAX), false);
    output.list(name, |output| source.each(own, |state, credit| output.item(&credits::view(state, credit))))
}

pub(super) fn payouts(source: &Source, output: &mut Output, name: &str) -> Written {
    let own = source.state.provider_payouts(source.organization, 0..limits::TIME_MAX_MS).map(|payout| {
        json!({
            "reference": payout.reference,
            "amount": MoneyJson::from(payout.amount),
            "at": Time(payout.at_ms),
            "arrives_at": Time(payout.arrives_at_ms),
            "bank_credit": payout.credit,
        })
    });
    output.items(name, own)
}

pub(super) fn months(source: &Source, output: &mut Output, name: &str) -> Written {
    let Source { state, organization, now_ms, .. } = source;
    let closed = state.closed_months(*organization);
    output.items(name, closed.map(|month| MonthJson::new(state, *organization, &month.report, *now_ms)))
}
