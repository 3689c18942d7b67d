//! An order as JSON: items, refunds, tickets, history.

use booking::State;
use booking::finance::books::ledger::{Posting, PostingId, PostingKind};
use booking::finance::books::tenders::Method;
use booking::finance::merchants::Mode;
use booking::finance::refunds::{Refund, RefundCause, RefundState};
use booking::ids::{
    CustomerId, ExchangeId, HoldId, OrderId, OrganizationId, PackageId, RefundId, ShowtimeId, TicketId,
};
use booking::messages::contacts::ContactId;
use booking::selling::orders::{BookingReference, Buyer, Order, OrderPart, OrderState, Payment};
use documents::receipt::Receipt;
use documents::showtime_view::ShowtimeView;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::answers::{self, AnsweredQuestionJson};
use super::balance::BalanceJson;
use super::exchanges::{self, ExchangeJson, ExchangePaymentJson};
use super::history::{StepJson, is_for_buyers, step};
use super::lines::{AdditionJson, LineJson, RefundedLineJson};
use super::payments::{PaymentJson, all_payments, usual_payout};
use super::remote::{self, CreditedJson, GiftJson};
use super::status::{NextSteps, OrderStatusJson};
use super::waiver::WaiverJson;
use crate::app::App;
use crate::customers::credit::{CreditJson, withheld_of_order};
use crate::finance::bank_transfers::TransferInstructions;
use crate::finance::books::tenders::TenderJson;
use crate::finance::merchants::disputes::DisputeJson;
use crate::finance::merchants::method::{STRIPE, account_of};
use crate::identity::audit::actor_name;
use crate::json::money::MoneyJson;
use crate::json::people::BuyerJson;
use crate::json::places::{self, AreaJson, ReceiptJson, SeatJson};
use crate::json::time::Time;
use crate::messages::mail_server::delays;
use crate::selling::front_of_house::pickup::PickupJson;
use crate::selling::packages::season_tickets::OrderedSeatJson;
use crate::selling::tickets::{self, TicketJson};

/// Who is viewing an order. Some fields are for staff only.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum OrderViewer {
    /// Staff of the order's organization.
    Staff,
    Buyer,
}

impl OrderViewer {
    /// `Staff` if the caller acts for an organization, otherwise `Buyer`.
    pub(crate) fn from_organization(organization: Option<OrganizationId>) -> Self {
        if organization.is_some() { Self::Staff } else { Self::Buyer }
    }
}

/// How a sale at the box office is paid.
#[derive(Debug, Clone, Copy, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum BoxOfficeKind {
    Cash,
    Comp,
}

/// The part of an order that comes from one hold.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = OrderItem)]
pub(super) struct ItemJson<'a> {
    #[schema(value_type = String)]
    hold: HoldId,
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    /// The event's title.
    title: &'a str,
    starts_at: Time,
    /// The end, if it runs for several days. An evening that is over by six the next morning does not.
    #[serde(skip_serializing_if = "Option::is_none")]
    runs_until: Option<Time>,
    zone: &'a str,
    places: Vec<SeatJson<'a>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    areas: Vec<AreaJson<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    voucher: Option<&'a str>,
    /// The package that the places are an evening of.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    package: Option<PackageId>,
    receipt: ReceiptJson,
    total: MoneyJson,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Refund)]
pub(crate) struct RefundJson<'a> {
    #[schema(value_type = String)]
    id: RefundId,
    /// `pending`, `sent` (to the provider), `done`, or `failed` (staff must resolve it).
    state: &'static str,
    amount: MoneyJson,
    /// The refunded tickets; empty with `exchange` or `part_of`, for lines alone, or if money arrived for which none
    /// were issued.
    #[schema(value_type = Vec<String>)]
    tickets: &'a [TicketId],
    #[serde(skip_serializing_if = "Vec::is_empty")]
    lines: Vec<RefundedLineJson>,
    /// What was donated instead of being paid back. `amount` is then 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    donated: Option<MoneyJson>,
    /// Whether the organization keeps the fees.
    keeps_fees: bool,
    /// How much smaller it is because the evenings that stay of a cancelled subscription cost their single price.
    #[serde(skip_serializing_if = "Option::is_none")]
    ended_saving: Option<MoneyJson>,
    reason: &'a str,
    /// Why it was paid out as it was; staff only.
    #[serde(skip_serializing_if = "Option::is_none")]
    payout_reason: Option<&'a str>,
    asked_at: Time,
    /// True if the refund stays `pending` until staff pay it out.
    #[serde(skip_serializing_if = "Option::is_none")]
    to_pay_out: Option<bool>,
    /// How to pay it out the way that its tickets were paid; staff only.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    usual_payout: Vec<TenderJson>,
    /// How staff paid the refund out.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    paid_out: Vec<TenderJson>,
    /// The amounts that were credited to gift vouchers immediately. `state` only describes the rest of the refund.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    credited: Vec<CreditedJson>,
    /// The part that is not paid out, because a lost dispute had returned it.
    #[serde(skip_serializing_if = "Option::is_none")]
    charged_back: Option<MoneyJson>,
    /// The amount that reduced the order's unpaid invoice. It was never paid, so it is not paid out.
    #[serde(skip_serializing_if = "Option::is_none")]
    deducted: Option<MoneyJson>,
    /// The exchange whose lower price this is.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    exchange: Option<ExchangeId>,
    /// This is the part of that refund which goes to another payment.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    part_of: Option<RefundId>,
    /// True if the tickets were returned and have been sold again.
    #[serde(skip_serializing_if = "Option::is_none")]
    resale: Option<bool>,
    /// `true` if an imported season ticket has replaced these imported tickets, so that no money has moved.
    #[serde(skip_serializing_if = "Option::is_none")]
    replaced: Option<bool>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Order)]
pub(crate) struct OrderJson<'a> {
    #[schema(value_type = String)]
    id: OrderId,
    /// The name by which customers and staff know the order. It is unique in the organization, never changes, and
    /// gives access to nothing.
    #[schema(value_type = String, example = "K7TM-4QXP")]
    booking_reference: BookingReference,
    #[schema(value_type = String)]
    organization: OrganizationId,
    /// `pending`, `paid`, `partly_refunded`, `refunded`, `cancelled` or `failed`.
    state: &'static str,
    status: OrderStatusJson,
    /// Absent once the order has been paid.
    #[serde(skip_serializing_if = "Option::is_none")]
    next: Option<NextSteps>,
    buyer: BuyerJson,
    /// The number that gets text messages about the order. At an address that a household shares, buyers see only its
    /// last digits, and no `buyer.phone`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    text_messages_to: Option<Box<str>>,
    /// Present if that number has replied STOP, and so gets none.
    #[serde(skip_serializing_if = "Option::is_none")]
    text_messages_stopped: Option<bool>,
    /// Present for the buyer while the order's e-mail is held up.
    #[serde(skip_serializing_if = "Option::is_none")]
    email_delayed: Option<bool>,
    items: Vec<ItemJson<'a>>,
    /// Extras, donations and a gift voucher.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    lines: Vec<LineJson>,
    /// The order with the tickets that this one's extras are for.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    adds_to: Option<OrderId>,
    /// The orders for extras that were placed later, unless they have been archived.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    additions: Vec<AdditionJson>,
    /// Gives access to an order without holds. Only returned when it is created.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    token: Option<String>,
    /// The cost breakdown of the whole order, after its exchanges.
    receipt: ReceiptJson,
    /// Everything that was charged, including the differences of exchanges.
    total: MoneyJson,
    /// A single payment, or one for each tender.
    payments: Vec<PaymentJson<'a>>,
    /// Staff only; absent while nothing has been charged.
    #[serde(skip_serializing_if = "Option::is_none")]
    balance: Option<BalanceJson>,
    /// The credit from this order's refunds that can be spent.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    credit: Vec<CreditJson>,
    /// The credit from its refunds that cannot be spent while a payment is disputed.
    #[serde(skip_serializing_if = "Option::is_none")]
    credit_withheld: Option<MoneyJson>,
    /// The fields for lack of which no new invoice was issued after an exchange; staff only.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    invoice_missing: Vec<&'static str>,
    /// The amount that cash rounding added to the total.
    #[serde(skip_serializing_if = "Option::is_none")]
    rounding: Option<MoneyJson>,
    /// Still to be paid on invoice.
    #[serde(skip_serializing_if = "Option::is_none")]
    unpaid: Option<MoneyJson>,
    /// Payments made against the invoice so far.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    invoice_payments: Vec<TenderJson>,
    /// How to pay, while a transfer is awaited or an invoice is unpaid.
    #[serde(skip_serializing_if = "Option::is_none")]
    transfer: Option<TransferInstructions>,
    /// Money that was transferred too late, twice or in excess, and will be sent back.
    #[serde(skip_serializing_if = "Option::is_none")]
    to_return: Option<MoneyJson>,
    /// The account that the last transfer came from; staff only.
    #[serde(skip_serializing_if = "Option::is_none")]
    payer_iban: Option<String>,
    /// The gift voucher of an online order for nothing else. Such an order has no items and no tickets.
    #[serde(skip_serializing_if = "Option::is_none")]
    gift: Option<GiftJson>,
    /// True if the order is paid in Stripe's test mode, where no money moves.
    #[serde(skip_serializing_if = "Option::is_none")]
    test: Option<bool>,
    /// The organization's own Stripe account that receives the payment; staff only.
    #[serde(skip_serializing_if = "Option::is_none")]
    stripe_account: Option<String>,
    /// Staff only.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    disputes: Vec<DisputeJson>,
    refunds: Vec<RefundJson<'a>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    exchanges: Vec<ExchangeJson<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<ExchangePaymentJson>)]
    exchange_payment: Option<serde_json::Value>,
    tickets: Vec<TicketJson<'a>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    season_tickets: Vec<OrderedSeatJson>,
    /// The questions and the buyer's answers.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    asked: Vec<AnsweredQuestionJson<'a>>,
    placed_at: Time,
    /// When anything in the order last changed, including its tickets, refunds and scans.
    updated_at: Time,
    history: Vec<StepJson<'a>>,
    /// Note by staff; only visible to staff.
    #[serde(skip_serializing_if = "Option::is_none")]
    note: Option<&'a str>,
    /// Only visible to staff.
    #[serde(skip_serializing_if = "Option::is_none")]
    waiver: Option<WaiverJson>,
    /// Only visible to staff; absent for an anonymous sale.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    customer: Option<CustomerId>,
    /// Present if the tickets wait at the box office, or have been collected there.
    #[serde(skip_serializing_if = "Option::is_none")]
    pickup: Option<PickupJson>,
    /// Of the link that the buyer followed; staff only.
    #[serde(skip_serializing_if = "Option::is_none")]
    utm_source: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    utm_campaign: Option<&'a str>,
}

impl OrderJson<'_> {
    pub(super) fn with_token(self, token: Option<String>) -> Self {
        Self { token, ..self }
    }
}

pub(crate) fn state_name(state: OrderState) -> &'static str {
    match state {
        OrderState::Pending => "pending",
        OrderState::Paid => "paid",
        OrderState::PartlyRefunded => "partly_refunded",
        OrderState::Refunded => "refunded",
        OrderState::Cancelled => "cancelled",
        OrderState::Failed => "failed",
    }
}

/// The tenders of a posting that staff recorded, after its corrections. A reversed posting has none.
fn corrected_tenders(state: &State, id: PostingId, viewer: OrderViewer) -> Option<Vec<TenderJson>> {
    let manual = state.manual_posting(id)?;
    let tenders = manual.payment.tenders.iter().filter(|_| !manual.is_reversed);
    Some(tenders.map(|tender| TenderJson::new(tender, viewer)).collect())
}

fn invoice_payments(state: &State, order: &Order, viewer: OrderViewer) -> Vec<TenderJson> {
    let paid = state.postings_of(order.id).filter(|(_, posting)| posting.kind == PostingKind::InvoicePaid(order.id));
    let from_credits = state.credit_payments(order.id);
    let tenders = paid.flat_map(|(id, _)| {
        // A payment from a bank credit has no tender here, because the money was posted when it arrived.
        let by_credit = from_credits.get(&id).map(|amount| TenderJson::without_reference(Method::Transfer, *amount));
        corrected_tenders(state, id, viewer).into_iter().flatten().chain(by_credit)
    });
    tenders.collect()
}

fn paid_out(state: &State, order: &Order, refund: RefundId, viewer: OrderViewer) -> Vec<TenderJson> {
    let is_payout = |posting: &Posting| posting.kind == PostingKind::Payout(order.id, refund) && posting.owed < 0;
    let by_staff = order.refund(refund).is_some_and(|refund| order.refunded_payment(refund).is_none());
    let payouts = state.postings_of(order.id).filter(|(_, posting)| by_staff && is_payout(posting));
    let as_posted = |posting: &Posting| posting.tenders.iter().map(|tender| TenderJson::new(tender, viewer)).collect();
    payouts
        .flat_map(|(id, posting)| corrected_tenders(state, id, viewer).unwrap_or_else(|| as_posted(posting)))
        .collect()
}

pub(crate) fn refund<'a>(
    state: Option<&State>,
    order: &Order,
    refund: &'a Refund,
    viewer: OrderViewer,
) -> RefundJson<'a> {
    let deducted = state.map(|state| state.refund_set_off(order.id, refund.id)).filter(|amount| *amount != 0);
    RefundJson {
        id: refund.id,
        state: match refund.state {
            RefundState::Pending | RefundState::Due => "pending",
            RefundState::Sent if state.is_some_and(|state| state.refund_awaits_balance(refund)) => "pending",
            RefundState::Sent => "sent",
            RefundState::Done => "done",
            RefundState::Failed => "failed",
        },
        amount: booking::finance::money::Money { amount: refund.amount, ..order.total }.into(),
        tickets: &refund.tickets,
        lines: RefundedLineJson::all(refund.lines.as_deref().unwrap_or_default(), order.total.currency),
        donated: order.donation_of(refund).map(|(_, line)| MoneyJson::new(line.price, order.total.currency)),
        exchange: matches!(*refund.cause, Some(RefundCause::Exchange(_))).then_some(ExchangeId(refund.id.0)),
        part_of: refund.part_of(),
        resale: (*refund.cause == Some(RefundCause::Resale)).then_some(true),
        replaced: refund.is_replacement().then_some(true),
        keeps_fees: refund.keeps_fees,
        ended_saving: Some(refund.ended_saving())
            .filter(|amount| *amount > 0)
            .map(|amount| MoneyJson::new(amount, order.total.currency)),
        reason: &refund.reason,
        payout_reason: refund.payout_reason.as_deref().filter(|_| viewer == OrderViewer::Staff),
        asked_at: Time(refund.requested_at_ms),
        to_pay_out: (refund.state == RefundState::Due).then_some(true),
        usual_payout: state
            .filter(|_| viewer == OrderViewer::Staff && refund.state == RefundState::Due)
            .map_or_default(|state| {
                usual_payout(state, order, order.refunded_tickets(refund), state.refund_money_amount(order.id, refund))
            }),
        charged_back: state
            .map(|state| state.refund_charged_back(order.id, refund.id))
            .filter(|amount| *amount > 0)
            .map(|amount| MoneyJson::new(amount, order.total.currency)),
        paid_out: state.map_or_default(|state| paid_out(state, order, refund.id, viewer)),
        deducted: deducted.map(|amount| MoneyJson::new(amount, order.total.currency)),
        credited: state.map_or_default(|state| remote::credited(state, order, refund.id, viewer)),
    }
}

pub(super) fn item<'a>(order: &Order, part: &OrderPart, showtime_view: &'a ShowtimeView) -> ItemJson<'a> {
    ItemJson {
        hold: part.hold,
        showtime: part.showtime,
        title: showtime_view.title(),
        starts_at: Time(showtime_view.showtime.details.starts_at_ms),
        runs_until: documents::time::runs_until_ms(&showtime_view.showtime.details).map(Time),
        zone: &showtime_view.showtime.details.zone,
        places: places::seats(showtime_view, &part.places, None),
        areas: places::areas(showtime_view, &part.places, None),
        voucher: showtime_view.voucher(),
        package: part.places.shares().find_map(|(_, share, _)| Some(order.season_seat(share.season_ticket)?.package)),
        receipt: places::receipt(showtime_view, &part.places),
        total: places::total(&part.places),
    }
}

fn buyer_json(order: &Order, hides_phone: bool) -> BuyerJson {
    let Buyer { name, email, phone, language, .. } = order.buyer.clone();
    BuyerJson { name, email, phone: phone.filter(|_| !hides_phone), language, if_name_differs: None }
}

fn receipt(state: &State, order: &Order, showtimes: &[ShowtimeView]) -> ReceiptJson {
    let packages = order.season_seats().iter().map(|seat| seat.package);
    ReceiptJson::from(Receipt::for_order(order, showtimes)).of_packages(state, packages)
}

fn has_phone_at_shared_address(state: &State, order: &Order) -> bool {
    (order.buyer.phone.is_some() || state.sms_phone(ContactId::Order(order.id)).is_some())
        && state.is_shared_address(order.organization, &order.buyer.email)
}

fn disputes(state: &State, order: &Order) -> Vec<DisputeJson> {
    state.disputes_of_order(order).map(DisputeJson::from_dispute).collect()
}

/// A buyer's view of an online payment without refunds needs neither names nor the ledger, and so no lock.
fn is_plain(order: &Order) -> bool {
    matches!(order.payment, Payment::Online(_))
        && order.refunds.is_empty()
        && order.exchanges().is_empty()
        && order.season_seats.is_none()
        && !order.is_only_gift()
}

/// Builds an order's JSON. The caller must not hold the cluster's state, because this function locks it.
pub(crate) fn view<'a>(
    app: &'a App,
    order: &'a Order,
    showtimes: &'a [ShowtimeView],
    viewer: OrderViewer,
) -> OrderJson<'a> {
    view_in(app, || app.cluster.state(), order, showtimes, viewer)
}

/// Like [`view`], for any state. `read_state` is called only when the state is needed, because it may take a lock.
pub(crate) fn view_in<'a, S: std::ops::Deref<Target = State>>(
    app: &'a App,
    read_state: impl Fn() -> S,
    order: &'a Order,
    showtimes: &'a [ShowtimeView],
    viewer: OrderViewer,
) -> OrderJson<'a> {
    let staff = viewer == OrderViewer::Staff;
    let state = read_state();
    let account = account_of(&state, order.id).map(|account| (account.mode, account.reference.clone()));
    let updated_at = Time(state.updated_at_ms(order));
    let hides_phone = !staff && has_phone_at_shared_address(&state, order);
    let text_messages_to = text_messages_to(&state, order, viewer);
    let is_stopped = has_stopped_texts(&state, order);
    let exchange_payment = exchanges::payment(app, &state, order);
    let lines = LineJson::of_order(app, &state, order, viewer);
    let receipt = receipt(&state, order, showtimes);
    let additions = AdditionJson::all(app, &state, order, viewer);
    let status = OrderStatusJson::new(&state, order);
    let next = NextSteps::new(&state, order, app.now_ms());
    let asked = order.questions.iter().map(|asked| answers::view(&state, order, asked)).collect();
    let is_email_delayed =
        !staff && order.state == OrderState::Paid && delays::is_delayed(&state, order.id, app.now_ms());
    drop(state);
    let state = (staff || !is_plain(order)).then(read_state);
    let name = |by| state.as_ref().filter(|_| staff).and_then(|state| actor_name(state, by));
    let unless_zero = |amount| (amount != 0).then(|| MoneyJson::new(amount, order.total.currency));
    let for_staff = state.as_deref().filter(|_| staff);
    let provider = if account.is_some() { STRIPE } else { app.payment_method() };
    let payments = all_payments(app, state.as_deref(), order, provider, viewer);
    let campaign = order.campaign.as_ref().filter(|_| staff);
    let history = order.history.iter().filter(|(.., order_step)| staff || is_for_buyers(order_step));
    let json = OrderJson {
        id: order.id,
        booking_reference: order.booking_reference(),
        organization: order.organization,
        state: state_name(order.state),
        status,
        next,
        buyer: buyer_json(order, hides_phone),
        text_messages_to,
        text_messages_stopped: is_stopped.then_some(true),
        email_delayed: is_email_delayed.then_some(true),
        items: order.parts.iter().zip(showtimes).map(|(part, view)| item(order, part, view)).collect(),
        lines,
        adds_to: *order.adds_to,
        additions,
        token: None,
        receipt,
        total: order.total.into(),
        payments,
        balance: for_staff.and_then(|state| BalanceJson::new(state, order)),
        credit: state.as_ref().map_or_default(|state| CreditJson::of_order(state, order)),
        credit_withheld: state.as_ref().and_then(|state| unless_zero(withheld_of_order(state, order))),
        invoice_missing: for_staff
            .and_then(|state| Some(state.missing_for_invoice(order)?.fields()))
            .unwrap_or_default(),
        rounding: if let Payment::Desk(paid) = &order.payment { unless_zero(paid.rounding) } else { None },
        unpaid: state.as_ref().and_then(|state| unless_zero(state.unpaid(order.organization, order.id))),
        invoice_payments: state.as_ref().map_or_default(|state| invoice_payments(state, order, viewer)),
        transfer: state.as_ref().and_then(|state| TransferInstructions::for_order(state, order)),
        to_return: state.as_ref().and_then(|state| unless_zero(to_return(state, order, viewer))),
        payer_iban: for_staff.and_then(|state| remote::payer_iban(state, order)),
        gift: state.as_ref().and_then(|state| remote::gift(state, order, viewer)),
        test: matches!(account, Some((Mode::Test, _))).then_some(true),
        stripe_account: account.filter(|_| staff).map(|(_, reference)| reference.into()),
        disputes: for_staff.map_or_default(|state| disputes(state, order)),
        refunds: order.refunds.iter().map(|one| refund(state.as_deref(), order, one, viewer)).collect(),
        exchanges: order.exchanges().iter().map(|exchange| ExchangeJson::new(order, exchange)).collect(),
        exchange_payment,
        tickets: order.tickets.iter().filter_map(|t| tickets::view(order, showtimes, t)).collect(),
        season_tickets: state.as_ref().map_or_default(|state| OrderedSeatJson::all(state, order)),
        asked,
        placed_at: Time(order.placed_at_ms),
        updated_at,
        history: history.map(|entry| step(entry, name(entry.1))).collect(),
        note: staff.then_some(&*order.note).filter(|note| !note.is_empty()),
        waiver: order.waiver.as_deref().filter(|_| staff).map(WaiverJson::new),
        customer: order.customer.filter(|_| staff).and_then(|id| Some(state.as_ref()?.customer(id)?.id)),
        pickup: order.pickup.map(Into::into),
        utm_source: campaign.map(|campaign| &*campaign.source).filter(|text| !text.is_empty()),
        utm_campaign: campaign.map(|campaign| &*campaign.name).filter(|text| !text.is_empty()),
    };
    drop(state);
    if staff { json } else { OrderJson { transfer: json.transfer.map(TransferInstructions::with_qr_svg), ..json } }
}

/// The number that gets an order's text messages, as far as the viewer may see it.
pub(crate) fn text_messages_to(state: &State, order: &Order, viewer: OrderViewer) -> Option<Box<str>> {
    let number = state.sms_phone(ContactId::Order(order.id))?;
    let last_digits = || format!("…{}", number.get(number.len().saturating_sub(3)..).unwrap_or_default());
    let is_hidden = viewer != OrderViewer::Staff && has_phone_at_shared_address(state, order);
    Some(if is_hidden { last_digits().into() } else { number.into() })
}

fn has_stopped_texts(state: &State, order: &Order) -> bool {
    state
        .sms_phone(ContactId::Order(order.id))
        .is_some_and(|number| state.has_stopped_texts(order.organization, number))
}

fn to_return(state: &State, order: &Order, viewer: OrderViewer) -> i64 {
    let is_shown = viewer == OrderViewer::Staff || !state.has_unconfirmed_credit(order.id);
    if is_shown && !order.awaits_transfer() { state.unused_credit_amount(order.id) } else { 0 }
}
