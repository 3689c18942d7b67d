//! The lines of a hold or an order as JSON, and the orders that add to an order.

use booking::State;
use booking::finance::books::items::ItemKind;
use booking::finance::money::Currency;
use booking::finance::refunds::lines::LineRefund;
use booking::ids::{ExtraId, FundId, OrderId, RefundId, ShowtimeId};
use booking::selling::orders::lines::{OrderLine, Product};
use booking::selling::orders::{BookingReference, Order};
use serde::Serialize;
use utoipa::ToSchema;

use super::remote::{self, BoughtGiftJson};
use super::view::{OrderViewer, state_name};
use crate::app::App;
use crate::catalogue::programme::base_url;
use crate::json::money::MoneyJson;
use crate::json::time::Time;
use crate::selling::memberships::view::BoughtMembershipJson;
use booking::selling::memberships::MembershipState;

pub(crate) const fn kind_name(kind: ItemKind) -> &'static str {
    match kind {
        ItemKind::Ticket => "ticket",
        ItemKind::Fee => "fee",
        ItemKind::Extra => "extra",
        ItemKind::Donation => "donation",
        ItemKind::GiftVoucher => "gift_voucher",
        ItemKind::Membership => "membership",
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = OrderLine)]
pub(crate) struct LineJson {
    /// Its position, by which a refund names it.
    line: u16,
    /// `extra`, `donation`, `membership` or `gift_voucher`. More kinds may be added.
    kind: &'static str,
    /// Of the extra with its variant, of the fund or of the scheme. Empty for a gift voucher.
    name: String,
    quantity: u32,
    /// Of one, including VAT.
    price: MoneyJson,
    total: MoneyJson,
    /// In basis points; only for an extra or a membership.
    #[serde(skip_serializing_if = "Option::is_none")]
    vat_rate: Option<u32>,
    /// How many have been refunded.
    refunded: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    extra: Option<ExtraId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    variant: Option<String>,
    /// Of an extra. It follows an exchange of the tickets.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    showtime: Option<ShowtimeId>,
    /// `true` if the extra is for all showtimes of that event; otherwise absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    whole_event: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    collected_at: Option<Time>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    fund: Option<FundId>,
    /// The refund whose money was donated. Such a line is not part of the order's `total`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    instead_of: Option<RefundId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    gift: Option<BoughtGiftJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    membership: Option<BoughtMembershipJson>,
}

impl LineJson {
    fn new(position: u16, line: &OrderLine, currency: Currency) -> Self {
        let extra = line.extra();
        Self {
            line: position,
            kind: kind_name(line.kind()),
            name: line.name.to_string(),
            quantity: line.quantity,
            price: MoneyJson::new(line.price, currency),
            total: MoneyJson::new(line.total(), currency),
            vat_rate: line.kind().booking().is_takings.then_some(line.vat_rate),
            refunded: 0,
            extra: extra.map(|extra| extra.id),
            variant: extra.and_then(|extra| Some(extra.variant.as_ref()?.to_string())),
            showtime: line.showtime(),
            whole_event: extra.and_then(|extra| extra.is_for_event.map(|()| true)),
            collected_at: extra.and_then(|extra| Some(Time(extra.collected?.0))),
            fund: if let Product::Donation { fund, .. } = line.product { Some(fund) } else { None },
            instead_of: line.instead_of(),
            gift: None,
            membership: line.membership().map(|sold| BoughtMembershipJson {
                scheme: sold.scheme,
                months: sold.months,
                gift: sold.is_gift,
                id: None,
                gift_open: None,
                gift_url: None,
                message: sold.message.as_deref().map(str::to_owned),
            }),
        }
    }

    pub(crate) fn all(lines: &[OrderLine], currency: Currency) -> Vec<Self> {
        (0..).zip(lines).map(|(position, line)| Self::new(position, line, currency)).collect()
    }

    pub(super) fn of_order(app: &App, state: &State, order: &Order, viewer: OrderViewer) -> Vec<Self> {
        let mut all = Self::all(order.stored_lines(), order.total.currency);
        for one in order.refunds.iter().flat_map(|refund| refund.lines.iter().flatten()) {
            all.iter_mut().filter(|json| json.line == one.line).for_each(|json| json.refunded += one.quantity);
        }
        if let Some(json) = order.gift_line().and_then(|(nth, _)| all.get_mut(usize::from(nth))) {
            json.gift = remote::bought_gift(state, order, viewer);
        }
        for (nth, sold) in order.memberships() {
            let Some(json) = all.get_mut(usize::from(nth)).and_then(|json| json.membership.as_mut()) else { continue };
            let is_open = state.membership(sold.id).is_some_and(|one| one.state == MembershipState::Gift);
            let url = || format!("{}/member#{}", base_url(app), app.tokens.gift_membership(sold.id));
            json.id = Some(sold.id);
            json.gift_open = sold.is_gift.then_some(is_open);
            json.gift_url = is_open.then(url);
        }
        all
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = RefundedLine)]
pub(crate) struct RefundedLineJson {
    line: u16,
    quantity: u32,
    amount: MoneyJson,
}

impl RefundedLineJson {
    pub(crate) fn all(lines: &[LineRefund], currency: Currency) -> Vec<Self> {
        let json =
            |&LineRefund { line, quantity, amount }| Self { line, quantity, amount: MoneyJson::new(amount, currency) };
        lines.iter().map(json).collect()
    }
}

/// An order for extras that go with this order's tickets.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = OrderAddition)]
pub(super) struct AdditionJson {
    #[schema(value_type = String)]
    order: OrderId,
    #[schema(value_type = String)]
    booking_reference: BookingReference,
    state: &'static str,
    total: MoneyJson,
    lines: Vec<LineJson>,
    /// For the buyer: gives access to that order.
    #[serde(skip_serializing_if = "Option::is_none")]
    token: Option<String>,
}

/// The token of an order that has no hold.
pub(super) fn own_token(app: &App, order: &Order) -> Option<String> {
    order.access_holds().next().filter(|_| order.parts.is_empty()).map(|hold| app.tokens.hold(hold))
}

impl AdditionJson {
    pub(super) fn all(app: &App, state: &State, order: &Order, viewer: OrderViewer) -> Vec<Self> {
        let json = |addition: &std::sync::Arc<Order>| Self {
            order: addition.id,
            booking_reference: addition.booking_reference(),
            state: state_name(addition.state),
            total: addition.total.into(),
            lines: LineJson::of_order(app, state, addition, viewer),
            token: own_token(app, addition).filter(|_| viewer == OrderViewer::Buyer),
        };
        state.additions_of(order.id).map(json).collect()
    }
}
