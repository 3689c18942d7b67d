//! Priced places as JSON: the contents of a hold or an order, at the prices they were held with.

use booking::State;
use booking::catalogue::prices::TicketType;
use booking::catalogue::prices::places::{Line, PricedPlaces, PricedSeat};
use booking::catalogue::prices::reductions::Reason;
use booking::catalogue::prices::terms::{Benefit, CapReason};
use booking::finance::money::Currency;
use booking::ids::PackageId;
use booking::selling::inventory::{Cell, Inventory};
use booking::selling::orders::{OrderPart, TicketPlace};
use documents::receipt::{Fee, Receipt, Reduction, Tax};
use documents::showtime_view::ShowtimeView;
use serde::Serialize;
use utoipa::ToSchema;

use crate::http::problem::{Kind, Problem};
use crate::json::money::MoneyJson;

/// The current inventory cell of the seat named by the query parameter `place`.
pub(crate) fn cell(inventory: &Inventory, place: &str) -> Result<Cell, Problem> {
    let cell = inventory.plan().seat_number(place).and_then(|seat| inventory.seat(seat));
    cell.ok_or_else(|| Problem::malformed("query", "place", "the showtime has no seat with this id"))
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = PricedTicket)]
struct TicketCost<'a> {
    tier: &'a str,
    /// ID of the ticket type; absent if the tier has only one.
    #[serde(skip_serializing_if = "Option::is_none")]
    ticket_type: Option<&'a str>,
    /// The price before discounts.
    price: MoneyJson,
    /// The discount, whatever its reason; absent if there is none.
    #[serde(skip_serializing_if = "Option::is_none")]
    discount: Option<MoneyJson>,
    fees: MoneyJson,
    /// Taxes added to the price; absent if there are none.
    #[serde(skip_serializing_if = "Option::is_none")]
    tax: Option<MoneyJson>,
    /// What the ticket takes from a membership's allowance: `price` or `companion`.
    #[serde(skip_serializing_if = "Option::is_none")]
    member_benefit: Option<&'static str>,
    /// In an active hold, the ticket types that this place can have; absent if there is no choice.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    ticket_types: Vec<TypeChoice<'a>>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = TicketTypeChoice)]
struct TypeChoice<'a> {
    id: &'a str,
    name: &'a str,
    #[serde(skip_serializing_if = "str::is_empty")]
    description: &'a str,
    /// With the fees and taxes of one ticket, before discounts.
    price: MoneyJson,
}

/// The public ticket types of a line's tier, and the line's own type, at the prices of `at_ms`. A companion's type is
/// among them if another of the places is a wheelchair space that has no companion yet.
fn type_choices<'a>(
    view: &'a ShowtimeView,
    places: &PricedPlaces,
    line: &Line,
    is_space_itself: bool,
    at_ms: u64,
) -> Vec<TypeChoice<'a>> {
    let prices = view.prices();
    let Some(tier) = prices.tier(line.tier) else { return Vec::new() };
    let may_have_companion = || {
        let is_companion = |unit: &PricedSeat| {
            let kind = places.line(unit.line).and_then(|line| prices.ticket_type(line.tier, line.ticket_type));
            kind.is_some_and(|kind| kind.companion.is_some())
        };
        let is_space = |seat: &&PricedSeat| view.plan.is_wheelchair_space(TicketPlace::Seat(seat.seat));
        let companions = places.seats.iter().filter(|seat| is_companion(seat)).count();
        places.seats.iter().filter(is_space).count() > companions + usize::from(is_space_itself)
    };
    let is_offered = |kind: &TicketType| !kind.hidden && (kind.companion.is_none() || may_have_companion());
    let offered = (0_u16..).zip(&tier.types).filter(|(index, kind)| is_offered(kind) || *index == line.ticket_type);
    if offered.clone().count() < 2 {
        return Vec::new();
    }
    let choices = offered.map(|(index, kind)| {
        let next = || view.step_price(line.tier, index).unwrap_or_else(|| kind.price_at(at_ms));
        let price = if index == line.ticket_type { line.price } else { next() };
        let total = if price == 0 { 0 } else { prices.ticket_total(line.tier, index, price) };
        let price = MoneyJson::new(total, places.currency);
        TypeChoice { id: &kind.id, name: &kind.name, description: &kind.description, price }
    });
    choices.collect()
}

impl<'a> TicketCost<'a> {
    fn new(
        view: &'a ShowtimeView,
        places: &PricedPlaces,
        line: u16,
        is_space: bool,
        choices_at_ms: Option<u64>,
    ) -> Self {
        let zero = Line { tier: u16::MAX, ticket_type: 0, quantity: 0, price: 0, discount: 0, fees: 0, tax: 0 };
        let benefit = places.member_terms_of(line).and_then(|terms| terms.used());
        let line = places.line(line).copied().unwrap_or(zero);
        let money = |amount| MoneyJson::new(amount, places.currency);
        let unless_zero = |amount: i64| (amount != 0).then(|| money(amount));
        Self {
            tier: view.tier(line.tier),
            ticket_type: view.ticket_type(line.tier, line.ticket_type),
            price: money(line.price),
            discount: unless_zero(line.discount),
            fees: money(line.fees),
            tax: unless_zero(line.tax),
            member_benefit: benefit.map(|one| if one == Benefit::Price { "price" } else { "companion" }),
            ticket_types: choices_at_ms
                .map_or_else(Vec::new, |at_ms| type_choices(view, places, &line, is_space, at_ms)),
        }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = PricedPlace)]
pub(crate) struct SeatJson<'a> {
    id: &'a str,
    /// Section, row and number.
    label: String,
    /// `wheelchair`, `companion`, `restricted_view` or `aisle`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    attributes: Vec<&'static str>,
    #[serde(flatten)]
    cost: TicketCost<'a>,
}

/// Places in an area with their price.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = PricedArea)]
pub(crate) struct AreaJson<'a> {
    area: &'a str,
    label: &'a str,
    quantity: u32,
    #[serde(flatten)]
    cost: TicketCost<'a>,
}

/// With `choices_at_ms`, each place lists the ticket types that it can be changed to, at the prices of that time.
pub(crate) fn seats<'a>(
    view: &'a ShowtimeView,
    places: &PricedPlaces,
    choices_at_ms: Option<u64>,
) -> Vec<SeatJson<'a>> {
    let seat = |s: &PricedSeat| SeatJson {
        id: view.seat(s.seat),
        label: view.plan.label(s.seat),
        attributes: view.attribute_names(TicketPlace::Seat(s.seat)),
        cost: TicketCost::new(
            view,
            places,
            s.line,
            view.plan.is_wheelchair_space(TicketPlace::Seat(s.seat)),
            choices_at_ms,
        ),
    };
    places.seats.iter().map(seat).collect()
}

pub(crate) fn areas<'a>(
    view: &'a ShowtimeView,
    places: &PricedPlaces,
    choices_at_ms: Option<u64>,
) -> Vec<AreaJson<'a>> {
    let area = |a: &booking::catalogue::prices::places::PricedArea| {
        let (area, label) = view.area(a.area);
        AreaJson {
            area,
            label,
            quantity: a.quantity,
            cost: TicketCost::new(view, places, a.line, false, choices_at_ms),
        }
    };
    places.areas.iter().map(area).collect()
}

pub(crate) fn total(places: &PricedPlaces) -> MoneyJson {
    MoneyJson::new(places.total(), places.currency)
}

/// The part of a discount that has one reason.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Reduction)]
pub(crate) struct ReductionJson {
    /// `voucher`, `package`, `pass`, `membership`, `free_places`, `waived_difference`, `price_promise` or `other`.
    /// Treat any further reason as `other`.
    reason: &'static str,
    /// The code of a voucher.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    code: Option<Box<str>>,
    amount: MoneyJson,
}

/// The sum of all fees with the same name.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ReceiptFee)]
struct FeeLine {
    name: Box<str>,
    amount: MoneyJson,
}

/// The sum of one tax.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ReceiptTax)]
struct TaxLine {
    name: Box<str>,
    /// Tax rate in hundredths of a per cent.
    basis_points: u32,
    /// Whether prices and fees already include it. If so, it is not added to the total.
    included: bool,
    amount: MoneyJson,
}

/// `total` is exactly `subtotal` − `discount` + `fees` + those `taxes` that are not `included`.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Receipt)]
pub(crate) struct ReceiptJson {
    /// Prices before discounts, including those of extras, donations and a gift voucher.
    subtotal: MoneyJson,
    discount: MoneyJson,
    /// `discount` by its reasons; absent if there is none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) reductions: Vec<ReductionJson>,
    /// Whether staff have waived the fees of any of the tickets; absent if not.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) fees_waived: bool,
    /// By name. Fees of price tiers without a name are listed as `Fees`.
    fees: Vec<FeeLine>,
    taxes: Vec<TaxLine>,
    total: MoneyJson,
}

impl ReceiptJson {
    /// A ticket's share does not say whether its package is a pass, so the caller names the `packages`.
    pub(crate) fn of_packages(mut self, state: &State, packages: impl IntoIterator<Item = PackageId>) -> Self {
        let saving = self.reductions.iter_mut().find(|one| one.reason == reason_name(Reason::Package));
        if let Some(saving) = saving.filter(|_| packages.into_iter().all(|id| state.is_pass(id))) {
            saving.reason = "pass";
        }
        self
    }
}

pub(crate) fn receipt(view: &ShowtimeView, places: &PricedPlaces) -> ReceiptJson {
    Receipt::for_places(view, places).into()
}

pub(crate) fn receipt_of_parts<'a>(
    state: &State,
    currency: Currency,
    parts: impl IntoIterator<Item = &'a OrderPart>,
) -> Result<ReceiptJson, Problem> {
    Ok(Receipt::for_parts(state, currency, parts).ok_or_else(|| Kind::NotFound.problem())?.into())
}

const fn reason_name(reason: Reason) -> &'static str {
    match reason {
        Reason::Code(_) => "voucher",
        Reason::Package => "package",
        Reason::Member(_) => "membership",
        Reason::FreePlace => "free_places",
        Reason::Cap(CapReason::WaivedDifference) => "waived_difference",
        Reason::Cap(CapReason::PricePromise) => "price_promise",
        Reason::Unknown => "other",
    }
}

impl From<Receipt> for ReceiptJson {
    fn from(receipt: Receipt) -> Self {
        let Receipt { currency, subtotal, discount, reductions, without_fees, fees, taxes, total } = receipt;
        let money = |amount| MoneyJson::new(amount, currency);
        let reduction = |Reduction { reason, code, amount }| ReductionJson {
            reason: reason_name(reason),
            code,
            amount: money(amount),
        };
        let fee = |Fee { name, amount }| FeeLine { name, amount: money(amount) };
        let tax = |Tax { name, basis_points, included, amount }| TaxLine {
            name,
            basis_points,
            included,
            amount: money(amount),
        };
        Self {
            subtotal: money(subtotal),
            discount: money(discount),
            reductions: reductions.into_iter().map(reduction).collect(),
            fees_waived: without_fees > 0,
            fees: fees.into_iter().map(fee).collect(),
            taxes: taxes.into_iter().map(tax).collect(),
            total: money(total),
        }
    }
}
