//! The payments of an order as JSON.

use std::borrow::Cow;

use booking::State;
use booking::finance::books::tenders::{Method, Tender};
use booking::finance::payments::list::OrderPayment;
use booking::finance::payments::{OnlinePayment, OnlineState};
use booking::ids::{ExchangeId, OrderId, PaymentId, TicketId};
use booking::selling::orders::{Order, OrderState, Payment};
use serde::Serialize;
use utoipa::ToSchema;

use super::paying::{FREE, TRANSFER};
use super::view::OrderViewer;
use crate::app::App;
use crate::finance::books::tenders::TenderJson;
use crate::finance::merchants::method::STRIPE;
use crate::json::money::MoneyJson;
use crate::json::time::Time;

/// How a payment at the box office was made.
#[derive(Debug, Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = PaymentKind)]
enum KindJson {
    Cash,
    Comp,
    Card,
    Transfer,
    Invoice,
    Gift,
    Register,
}

impl KindJson {
    fn from_method(method: Method) -> Option<Self> {
        match method {
            Method::Cash => Some(Self::Cash),
            Method::Card => Some(Self::Card),
            Method::Transfer => Some(Self::Transfer),
            Method::Invoice => Some(Self::Invoice),
            Method::Gift => Some(Self::Gift),
            Method::Register => Some(Self::Register),
            Method::Online | Method::Elsewhere => None,
        }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = OrderPayment)]
pub(super) struct PaymentJson<'a> {
    /// For payments by the provider.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    id: Option<PaymentId>,
    /// `box_office`, `free` (there was nothing to pay), `imported` (paid in another ticket system, where the order's
    /// number was `reference`), `transfer`, `gift` or the payment provider's name.
    method: &'a str,
    /// For sales at the box office, and gift vouchers.
    #[serde(skip_serializing_if = "Option::is_none")]
    kind: Option<KindJson>,
    /// `creating` (waiting for the provider), `awaiting_buyer`, `capturing` (authorized, seats are kept) or `captured`;
    /// `lapsing`, `voiding` and `voided` if it will not be paid. Until its order is paid, a transfer is
    /// `awaiting_transfer` and a gift voucher `reserved`.
    state: &'static str,
    amount: MoneyJson,
    captured: MoneyJson,
    /// Where the buyer can pay, while payment is due.
    #[serde(skip_serializing_if = "Option::is_none")]
    page: Option<&'a str>,
    /// How long the seats are kept. An authorized payment keeps them longer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pays_until: Option<Time>,
    /// Why the last attempt was declined.
    #[serde(skip_serializing_if = "Option::is_none")]
    declined: Option<&'a str>,
    /// The provider's ID of the payment, or the reference of a tender.
    #[serde(skip_serializing_if = "Option::is_none")]
    reference: Option<Cow<'a, str>>,
    /// What the provider has refunded of this payment; staff only.
    #[serde(skip_serializing_if = "Option::is_none")]
    refunded: Option<MoneyJson>,
    /// The `order` in the metadata that the provider has with this payment; staff only.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    provider_order: Option<OrderId>,
    /// The exchange whose difference this paid.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    exchange: Option<ExchangeId>,
}

impl<'a> PaymentJson<'a> {
    fn captured(method: &'a str, kind: Option<KindJson>, amount: MoneyJson) -> Self {
        Self {
            id: None,
            method,
            kind,
            state: "captured",
            amount,
            captured: amount,
            page: None,
            pays_until: None,
            declined: None,
            reference: None,
            refunded: None,
            provider_order: None,
            exchange: None,
        }
    }

    fn at_desk(order: &Order, tender: &Tender, viewer: OrderViewer) -> Self {
        let amount = MoneyJson::new(tender.amount, order.total.currency);
        let reference =
            (!tender.reference.is_empty() && viewer == OrderViewer::Staff).then(|| tender.reference.to_string().into());
        Self { reference, ..Self::captured("box_office", KindJson::from_method(tender.method), amount) }
    }
}

pub(super) fn provider_name<'a>(app: &'a App, order: &Order) -> &'a str {
    if order.payee.is_some() { STRIPE } else { app.payment_method() }
}

/// `state` may be missing for an order that was paid online and has not changed since.
pub(super) fn all_payments<'a>(
    app: &'a App,
    state: Option<&State>,
    order: &'a Order,
    provider: &'a str,
    viewer: OrderViewer,
) -> Vec<PaymentJson<'a>> {
    let mut payments = first_payments(order, provider, viewer);
    payments.extend(state.into_iter().flat_map(|state| exchange_payments(app, state, order, viewer)));
    if let Some(state) = state.filter(|_| viewer == OrderViewer::Staff) {
        add_provider_details(state, order, &mut payments);
    }
    payments
}

fn exchange_payments<'a>(app: &'a App, state: &State, order: &Order, viewer: OrderViewer) -> Vec<PaymentJson<'a>> {
    if order.exchanges().is_empty() {
        return Vec::new();
    }
    let payments = state.payments_of(order).into_iter().filter_map(|OrderPayment { tender, exchange, provider }| {
        let mut json = PaymentJson { exchange: Some(exchange?.id), ..PaymentJson::at_desk(order, &tender, viewer) };
        if let Some(paid) = provider {
            (json.id, json.method) = (Some(paid.online.id), provider_name(app, paid.order));
            json.reference = paid.online.intent().map(|intent| intent.to_owned().into());
        } else if !exchange?.is_at_desk {
            (json.method, json.reference) = ("gift", Some(tender.reference.into_string().into()));
        }
        Some(json)
    });
    payments.collect()
}

/// Adds what is needed to compare the payments with the provider's ledger.
fn add_provider_details(state: &State, order: &Order, payments: &mut [PaymentJson<'_>]) {
    for paid in state.provider_payments(order) {
        if let Some(json) = payments.iter_mut().find(|json| json.id == Some(paid.online.id)) {
            let refunded = state.refunded_by_provider(order, paid.order.id);
            json.refunded = Some(MoneyJson::new(refunded, order.total.currency));
            json.provider_order = Some(paid.order.id);
        }
    }
}

fn first_payments<'a>(order: &'a Order, method: &'a str, viewer: OrderViewer) -> Vec<PaymentJson<'a>> {
    let amount = MoneyJson::new(order.first_total(), order.total.currency);
    let immediate = |method, kind| PaymentJson::captured(method, kind, amount);
    match &order.payment {
        Payment::Cash => return vec![immediate("box_office", Some(KindJson::Cash))],
        Payment::Comp => return vec![immediate("box_office", Some(KindJson::Comp))],
        Payment::Free => return vec![immediate(FREE, None)],
        Payment::Imported(number) => {
            let debt = order.imported_debt.unwrap_or(0);
            let money = |amount| MoneyJson::new(amount, order.total.currency);
            let paid = PaymentJson::captured("imported", None, money(order.first_total() - debt));
            let owed = (debt > 0).then(|| PaymentJson::captured("box_office", Some(KindJson::Invoice), money(debt)));
            return [PaymentJson { reference: Some(Cow::Borrowed(number)), ..paid }].into_iter().chain(owed).collect();
        }
        Payment::Desk(paid) if paid.tenders.is_empty() => return vec![immediate("box_office", None)],
        Payment::Desk(paid) => {
            return paid.tenders.iter().map(|one| PaymentJson::at_desk(order, one, viewer)).collect();
        }
        Payment::Online(_) | Payment::Remote(_) => {}
    }
    let part = |method, kind, pending_state, amount| {
        let (state, captured) = match order.state {
            OrderState::Pending => (pending_state, 0),
            OrderState::Cancelled | OrderState::Failed => ("voided", 0),
            OrderState::Paid | OrderState::PartlyRefunded | OrderState::Refunded => ("captured", amount),
        };
        let [amount, captured] = [amount, captured].map(|amount| MoneyJson::new(amount, order.total.currency));
        PaymentJson { state, amount, captured, ..immediate(method, kind) }
    };
    let transfer = order.transfer().map(|transfer| PaymentJson {
        pays_until: Some(Time(transfer.kept_until_ms)),
        reference: order.transfer_code().map(|code| bank::grouped(&bank::reference(code)).into()),
        ..part(TRANSFER, None, "awaiting_transfer", order.due().amount)
    });
    let gifts = order.gifts().iter().map(|tender| PaymentJson {
        reference: Some(Cow::Borrowed(&tender.reference)),
        ..part("gift", Some(KindJson::Gift), "reserved", tender.amount)
    });
    order
        .online()
        .map(|online| online_payment(order, online, method))
        .into_iter()
        .chain(transfer)
        .chain(gifts)
        .collect()
}

pub(super) fn online_payment<'a>(order: &Order, online: &'a OnlinePayment, method: &'a str) -> PaymentJson<'a> {
    let is_payable = online.state().may_lapse();
    PaymentJson {
        id: Some(online.id),
        method,
        kind: None,
        state: match online.state() {
            OnlineState::Creating => "creating",
            OnlineState::Awaiting => "awaiting_buyer",
            OnlineState::Capturing => "capturing",
            OnlineState::Captured => "captured",
            OnlineState::Lapsing => "lapsing",
            OnlineState::Voiding => "voiding",
            OnlineState::Voided => "voided",
        },
        amount: order.due().into(),
        captured: MoneyJson::new(online.captured(), order.total.currency),
        page: online.page().filter(|_| is_payable),
        pays_until: Some(Time(online.pays_until_ms)),
        declined: online.declined(),
        reference: online.intent().map(Cow::Borrowed),
        refunded: None,
        provider_order: None,
        exchange: order.exchange_order.as_ref().map(|exchange_order| exchange_order.exchange.id),
    }
}

pub(crate) fn usual_payout(state: &State, order: &Order, tickets: &[TicketId], amount: i64) -> Vec<TenderJson> {
    let tenders = state.usual_payout(order, tickets, amount).into_iter();
    tenders.map(|tender| TenderJson::without_reference(tender.method, tender.amount)).collect()
}
