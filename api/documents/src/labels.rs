//! Translated labels for the rows and columns of reports and invoices.

use booking::State;
use booking::finance::books::invoices::InvoiceLine;
use booking::finance::books::ledger::PostingKind;
use booking::finance::books::report::{Channel, GroupBy, RowKey};
use booking::finance::books::tenders::Method;

use crate::spreadsheet::Locale;
use crate::time;

/// The heading of a report's first column.
pub fn grouping_label(by: GroupBy, locale: Locale) -> &'static str {
    let labels = locale.labels();
    match by {
        GroupBy::Event => labels.event,
        GroupBy::Showtime => labels.showtime,
        GroupBy::Day => labels.date,
        GroupBy::Tier => labels.price_tier,
        GroupBy::TicketType => labels.ticket_type,
        GroupBy::Tax => labels.tax_rate,
        GroupBy::Method => labels.payment_method,
        GroupBy::Channel => labels.channel,
        GroupBy::Person => labels.person,
        GroupBy::Voucher => labels.promo_code,
        GroupBy::Reason => labels.refund_reason,
        GroupBy::Campaign => labels.campaign,
    }
}

/// The untranslated identifier of a payment method in API responses.
pub fn method_name(method: Method) -> &'static str {
    match method {
        Method::Cash => "cash",
        Method::Card => "card",
        Method::Transfer => "transfer",
        Method::Invoice => "invoice",
        Method::Gift => "gift",
        Method::Online => "online",
        Method::Elsewhere => "elsewhere",
        Method::Register => "register",
    }
}

pub fn method_label(method: Method, locale: Locale) -> &'static str {
    let labels = locale.labels();
    match method {
        Method::Cash => labels.cash,
        Method::Card => labels.card,
        Method::Transfer => labels.bank_transfer,
        Method::Invoice => labels.invoice,
        Method::Gift => labels.gift_voucher,
        Method::Online => labels.online,
        Method::Elsewhere => labels.other_system,
        Method::Register => labels.other_register,
    }
}

/// The untranslated identifier for how a whole order was paid: a method, `mixed` or `none`.
pub fn payment_name(key: &RowKey) -> &'static str {
    if let RowKey::Method(method) = key {
        method_name(*method)
    } else if *key == RowKey::Mixed {
        "mixed"
    } else {
        "none"
    }
}

/// The translated counterpart of [`payment_name`].
pub fn payment_label(key: &RowKey, locale: Locale) -> &'static str {
    if let RowKey::Method(method) = key {
        method_label(*method, locale)
    } else if *key == RowKey::Mixed {
        locale.labels().several_methods
    } else {
        locale.labels().none
    }
}

pub fn posting_label(state: &State, kind: PostingKind, locale: Locale) -> &'static str {
    let labels = locale.labels();
    match kind {
        PostingKind::Sale(_) => labels.sale,
        PostingKind::Exchange(..) if state.only_adds_tickets(kind) => labels.sale,
        PostingKind::Exchange(..) => labels.exchange,
        PostingKind::Surplus(_) => labels.payment_without_tickets,
        PostingKind::Refund(..) => labels.refund,
        PostingKind::Payout(..) => labels.refund_paid,
        PostingKind::PayoutFailed(..) => labels.refund_failed,
        PostingKind::InvoicePaid(_) => labels.invoice_paid,
        PostingKind::GiftSold(_) | PostingKind::GiftOrdered(_) => labels.gift_voucher_sold,
        PostingKind::SetOff(..) => labels.refund_off_invoice,
        PostingKind::Credited(..) => labels.refund_to_gift_voucher,
        PostingKind::CreditRestored(_) => labels.credit_restored,
        PostingKind::EarlyTransfer(..) => labels.early_transfer,
        PostingKind::WrittenOff(_) => labels.written_off,
        PostingKind::CreditReceived(_) => labels.transfer_received,
        PostingKind::CreditReturned(_) => labels.transfer_returned,
        PostingKind::Movement => labels.cash_movement,
        PostingKind::Difference => labels.till_difference,
        PostingKind::MethodChanged(_) => labels.method_changed,
        PostingKind::Float => labels.safe,
        PostingKind::CardDifference => labels.card_difference,
        PostingKind::GiftVoided(_) => labels.gift_voucher_voided,
        PostingKind::GiftImported(_) => labels.gift_voucher_imported,
        PostingKind::GiftReplaced(_) => labels.gift_voucher_replaced,
        PostingKind::Chargeback(_) | PostingKind::ChargebackSetOff(..) => labels.chargeback,
        PostingKind::ProviderFee => labels.provider_fees,
        PostingKind::ProviderPayout => labels.provider_payout,
    }
}

/// The key and the display name of a report row. Days are in the given time zone.
pub fn row_names(state: &State, by: GroupBy, key: &RowKey, locale: Locale, zone: &str) -> (String, String) {
    let labels = locale.labels();
    let named = |id: String, name: Option<&str>| (id, name.unwrap_or(labels.removed).to_owned());
    let translated = |id: &str, label: &str| (id.to_owned(), label.to_owned());
    let title = |event| state.event(event).map(|event| &*event.details.title);
    match key {
        RowKey::None if matches!(by, GroupBy::Event | GroupBy::Showtime) => translated("", labels.without_performance),
        RowKey::None => translated("", labels.none),
        RowKey::Event(id) => named(id.to_string(), title(*id)),
        RowKey::Showtime(id) => named(id.to_string(), state.showtime(*id).and_then(|showtime| title(showtime.event))),
        RowKey::Day(start_ms) => {
            let day: String = time::format_local(*start_ms, zone).chars().take(10).collect();
            (day.clone(), day)
        }
        RowKey::Name(name) => (name.to_string(), name.to_string()),
        RowKey::Rate(rate) => (rate.to_string(), locale.rate(*rate)),
        RowKey::Method(_) | RowKey::Mixed => translated(payment_name(key), payment_label(key, locale)),
        RowKey::Channel(Channel::Online) => translated("online", labels.online),
        RowKey::Channel(Channel::Desk) => translated("desk", labels.box_office),
        RowKey::Channel(Channel::Elsewhere) => translated("elsewhere", labels.other_system),
        RowKey::Person(actor) => named(actor.to_string(), state.actor_name(*actor)),
        RowKey::Voucher(id) => named(id.to_string(), state.voucher(*id).map(|voucher| &*voucher.code)),
    }
}

/// Joins an invoice line's title, its kind of ticket and, for a fee, the word "Fees".
pub fn line_description(locale: Locale, line: &InvoiceLine) -> String {
    let texts = &locale.texts.invoice;
    let membership = line.membership.map(|one| if one.is_gift { texts.gift_membership } else { texts.membership });
    let fees = if line.is_fee && !line.is_levy() { locale.labels().fees } else { "" };
    let parts = [membership.unwrap_or(&line.title), &line.kind, fees];
    parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" · ")
}

/// The period of a membership on an invoice, or its length if it has not begun.
pub fn line_period(locale: Locale, line: &InvoiceLine) -> Option<String> {
    let (texts, membership) = (&locale.texts.invoice, (*line.membership)?);
    let Some(days_ms) = membership.days_ms else {
        return Some(translations::fill(texts.period_in_months, &[("n", &membership.months.to_string())]));
    };
    let [first, last] = days_ms.map(|ms| time::timestamp(ms).strftime(texts.date_format).to_string());
    Some(translations::fill(texts.period, &[("first", &first), ("last", &last)]))
}
