//! Orders that an unmatched credit may be meant for. The evidence is too weak to move money, so staff decide.

use std::cell::OnceCell;
use std::cmp::Reverse;
use std::collections::HashMap;

use booking::finance::bank_transfers::credits::{Credit, CreditState};
use booking::finance::bank_transfers::statements::Doubt;
use booking::finance::money::Money;
use booking::ids::{OrderId, OrganizationId};
use booking::selling::orders::{BookingReference, Order};
use booking::{State, limits};
use serde::Serialize;
use utoipa::ToSchema;

use super::invoice_numbers::InvoiceMatcher;

/// How many orders with a credit's amount are compared with its payer, and how many are then suggested.
const COMPARED_MAX: usize = 200;
const SUGGESTED_MAX: usize = 3;

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = BankCreditSuggestion)]
pub(super) struct SuggestionJson {
    #[schema(value_type = String)]
    order: OrderId,
    #[schema(value_type = String)]
    booking_reference: BookingReference,
    buyer: String,
    /// The number of the order's invoice, if the credit's text names it.
    #[serde(skip_serializing_if = "Option::is_none")]
    invoice: Option<String>,
    /// Whether staff recorded a transfer of this amount for the order. Assigning the credit then confirms that record,
    /// and the money counts once.
    recorded: bool,
    /// Whether the order is paid or cancelled, so that the money would have to be sent back.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    nothing_due: bool,
}

fn shared_words(name: &str, other: &str) -> usize {
    let (name, other) = (name.to_lowercase(), other.to_lowercase());
    let words = name.split(|c: char| !c.is_alphabetic()).filter(|word| word.len() > 1);
    words.filter(|word| other.contains(word)).count()
}

/// The booking references in a transfer's text. Banks often drop the dash or put a space in its place.
fn booking_references(text: &str) -> Vec<BookingReference> {
    let words: Vec<&str> = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    words.windows(1).chain(words.windows(2)).filter_map(|parts| parts.concat().parse().ok()).collect()
}

/// Whether the order still awaits a transfer like this, or staff have recorded this one for it.
fn may_be_paid_by(state: &State, order: &Order, credit: &Credit) -> bool {
    order.transfer_code().is_some()
        && order.total.currency == credit.amount.currency
        && (state.awaited_amount(order) > 0 || state.manual_records(order.id).any(|record| record.matches(credit)))
}

/// The orders that await a transfer or have an unpaid invoice, by what they have yet to pay.
fn open_orders(state: &State, organization: OrganizationId) -> HashMap<Money, Vec<OrderId>> {
    let ids = state.awaiting_transfers(organization, OrderId(0)).chain(state.unpaid_orders(organization, OrderId(0)));
    let mut orders: HashMap<Money, Vec<OrderId>> = HashMap::new();
    for order in ids.filter_map(|id| state.order(id)).filter(|order| order.transfer_code().is_some()) {
        orders.entry(Money { amount: state.awaited_amount(order), ..order.total }).or_default().push(order.id);
    }
    orders
}

/// For the credits of one organization in one state. It reads the open orders only once.
#[derive(Default)]
pub(super) struct Suggestions {
    open_orders: OnceCell<HashMap<Money, Vec<OrderId>>>,
}

impl Suggestions {
    /// The orders that a credit names by an invoice or a reference, then those that await its amount or for
    /// which staff recorded it at about that time.
    pub(super) fn for_credit(&self, state: &State, credit: &Credit) -> Vec<SuggestionJson> {
        if credit.state != CreditState::Unmatched || matches!(credit.doubt(), Some(Doubt::Reversal | Doubt::Reversed)) {
            return Vec::new();
        }
        let (payer, booked_ms) = (credit.payer.clone().unwrap_or_default(), credit.booked_ms());
        let suggest = |order: &Order, invoice| SuggestionJson {
            order: order.id,
            booking_reference: order.booking_reference(),
            buyer: order.buyer.name.to_string(),
            invoice,
            recorded: state.manual_records(order.id).any(|record| record.matches(credit)),
            nothing_due: state.awaited_amount(order) == 0 && state.manual_records(order.id).next().is_none(),
        };
        let invoices = InvoiceMatcher::new(state, credit.organization).named_invoices(&payer.text, credit.amount);
        let mut suggestions: Vec<SuggestionJson> =
            invoices.filter_map(|invoice| Some(suggest(state.order(invoice.order)?, Some(invoice.number())))).collect();
        // A payment reference has paid its order by itself, unless there was a doubt.
        for code in bank::references_in(&payer.text).into_iter().filter(|_| credit.doubt().is_some()) {
            let order = state.order_by_transfer_code(credit.organization, code);
            let order = order.filter(|order| suggestions.iter().all(|other| other.order != order.id));
            suggestions.extend(order.map(|order| suggest(order, None)));
        }
        for reference in booking_references(&payer.text) {
            for order in state.orders_by_reference(credit.organization, reference) {
                if may_be_paid_by(state, order, credit) && suggestions.iter().all(|other| other.order != order.id) {
                    suggestions.push(suggest(order, None));
                }
            }
        }

        let period_ms = booked_ms.saturating_sub(limits::BOOKING_DELAY_MS)..booked_ms + limits::RECORDING_DELAY_MS;
        let records = state.manual_credits(credit.organization, credit.amount, period_ms);
        let recorded = records.filter_map(|record| record.orders.last()).take(COMPARED_MAX);
        let open = self.open_orders.get_or_init(|| open_orders(state, credit.organization));
        // The amount alone says little once the text names an order.
        let awaiting = open.get(&credit.amount).filter(|_| suggestions.is_empty());
        let awaiting = awaiting.into_iter().flatten().take(COMPARED_MAX);
        let mut orders: Vec<_> = recorded.chain(awaiting).filter_map(|id| state.order(*id)).collect();
        orders.retain(|order| suggestions.iter().all(|other| other.order != order.id));
        orders.sort_by_cached_key(|order| (Reverse(shared_words(&order.buyer.name, &payer.name)), order.id));
        orders.dedup_by_key(|order| order.id);
        suggestions.extend(orders.into_iter().take(SUGGESTED_MAX).map(|order| suggest(order, None)));
        suggestions
    }
}
