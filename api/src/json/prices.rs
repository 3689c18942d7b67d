//! A showtime's prices as JSON: the settings that staff edit, and the final price of each ticket. The calculations are
//! in `booking::catalogue::prices`, and the price of a hold is in `places`.

use std::sync::Arc;

use booking::catalogue::prices::steps::OpenPrice;
use booking::catalogue::prices::{
    EarlyPrice, Fee, FeeAmount, Per, PriceDefaults, PriceTier, Prices, Tax, TaxKind, TicketType, vat,
};
use booking::catalogue::{Showtime, ShowtimeDetails};
use booking::finance::money::Currency;
use booking::{Added, State, limits};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::http::problem::{Kind, Problem};
use crate::json::money::MoneyJson;
use crate::json::public_price;
use crate::json::time::Time;

/// A price that ends at `until` or after a number of `tickets`, whichever comes first. It needs at least one of them.
/// Those with only `until` follow each other. A ticket gets one with `tickets` if that is open and cheaper, so a hold
/// can have two prices.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = EarlyPrice)]
pub(crate) struct EarlyJson {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    until: Option<Time>,
    /// How many tickets of this tier and type are sold at this price. Holds and unpaid orders count, and a ticket that
    /// expires or is refunded can be sold at this price again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 100_000)]
    tickets: Option<u32>,
    price: MoneyJson,
}

/// A kind of ticket, such as adult, child or concession.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = TicketType)]
pub(crate) struct TypeJson {
    /// Unique in the tier. Use it to hold tickets of this type.
    #[schema(min_length = 1, max_length = 64, examples("child"))]
    id: Box<str>,
    #[schema(min_length = 1, max_length = 200, examples("Children up to 14"))]
    name: Box<str>,
    /// Who is eligible.
    #[serde(default, skip_serializing_if = "str::is_empty")]
    #[schema(max_length = 500)]
    description: Box<str>,
    price: MoneyJson,
    /// Prices that replace `price` for a time, earliest end first, or for a number of tickets.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 10)]
    early_prices: Vec<EarlyJson>,
    /// Minimum number of these tickets, if any are bought.
    #[serde(default = "one")]
    #[schema(minimum = 1, maximum = 100)]
    min_per_order: u32,
    /// Maximum number of these tickets in a hold and in an order. Types with the same `id` in several tiers count
    /// together, against the highest of their limits.
    #[serde(default = "many")]
    #[schema(minimum = 1, maximum = 100)]
    max_per_order: u32,
    /// Only visible to staff. Can be sold by staff, or with a voucher that unlocks it.
    #[serde(default)]
    hidden: bool,
    /// Only staff can sell it, whatever a voucher or a membership unlocks. It is `hidden` too.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    desk_only: bool,
    /// The most tickets with this `id` at the showtime, in all tiers together. Give it the same in each tier. It counts
    /// holds, unpaid orders and valid tickets, and a hold beyond it gets the reason `quota-exceeded`. Lowering it takes
    /// no tickets away.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(maximum = 100_000)]
    quota: Option<u32>,
    /// For the companion of a wheelchair user: a buyer can have one such ticket for each of their wheelchair spaces at
    /// the showtime. Staff can sell more.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    companion: bool,
}

const fn one() -> u32 {
    1
}
const fn many() -> u32 {
    limits::PLACES_PER_ORDER_MAX
}

/// Prices for some categories of the plan: either a `price`, or several `ticket_types`. The default ticket type is the
/// first that is not hidden, is not for companions and has no quota.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = PriceTier)]
pub(crate) struct TierJson {
    /// Unique within the showtime.
    #[schema(min_length = 1, max_length = 64)]
    id: Box<str>,
    #[schema(min_length = 1, max_length = 200)]
    name: Box<str>,
    /// Price per ticket, if there is only one ticket type.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    price: Option<MoneyJson>,
    /// Prices that replace `price` for a time, earliest end first, or for a number of tickets.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 10)]
    early_prices: Vec<EarlyJson>,
    /// Fees per ticket, in addition to the price.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    fees: Option<MoneyJson>,
    /// Names of the plan's categories in this tier.
    #[schema(value_type = Vec<String>)]
    categories: Vec<Box<str>>,
    /// Several ticket types, instead of `price`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 20)]
    ticket_types: Option<Vec<TypeJson>>,
}

/// What a fee or a question applies to.
#[derive(Debug, Clone, Copy, Default, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = Per)]
pub(crate) enum PerJson {
    /// For each ticket.
    #[default]
    Ticket,
    /// Once per order. If an order has several holds, a fixed fee is charged only once, at the highest amount among the
    /// holds.
    Order,
}

impl From<Per> for PerJson {
    fn from(per: Per) -> Self {
        match per {
            Per::Ticket => Self::Ticket,
            Per::Order => Self::Order,
        }
    }
}

impl From<PerJson> for Per {
    fn from(per: PerJson) -> Self {
        match per {
            PerJson::Ticket => Self::Ticket,
            PerJson::Order => Self::Order,
        }
    }
}

/// Either `amount`, or `basis_points` of the price. A ticket at no price has no fees, nor has an order of only such.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Fee)]
pub(crate) struct FeeJson {
    /// Shown on receipts; unique in the showtime.
    #[schema(min_length = 1, max_length = 64, examples("Booking fee"))]
    name: Box<str>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    amount: Option<MoneyJson>,
    /// Percentage of the discounted price, in hundredths of a per cent, rounded half up.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(maximum = 10_000, examples(250))]
    basis_points: Option<u32>,
    #[serde(default)]
    per: PerJson,
}

/// What a tax applies to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = Taxed)]
pub(crate) enum TaxedJson {
    /// Prices of tickets.
    Tickets,
    /// The showtime's fees.
    Fees,
}

#[derive(Debug, Clone, Copy, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = TaxKind)]
enum TaxKindJson {
    Vat,
    Levy,
}

/// Either all taxes on tickets are included in prices, or none. The same applies to taxes on fees.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Tax)]
pub(crate) struct TaxJson {
    /// Shown on receipts; unique in the showtime.
    #[schema(min_length = 1, max_length = 64, examples("VAT"))]
    name: Box<str>,
    /// Tax rate in hundredths of a per cent.
    #[schema(maximum = 10_000, examples(1900))]
    basis_points: u32,
    /// Whether prices and fees include it; otherwise it is added.
    #[serde(default)]
    included: bool,
    /// What is taxed; by default both tickets and fees.
    #[serde(default = "both")]
    on: Vec<TaxedJson>,
    /// Required, except to keep a tax from before 0.5.0 that has none. Only one tax on tickets can be VAT, and one on
    /// fees.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    kind: Option<TaxKindJson>,
}

fn both() -> Vec<TaxedJson> {
    vec![TaxedJson::Tickets, TaxedJson::Fees]
}

fn early_json(ticket_type: &TicketType, currency: Currency) -> Vec<EarlyJson> {
    let one = |e: &EarlyPrice| EarlyJson {
        until: (e.until_ms < u64::MAX).then_some(Time(e.until_ms)),
        tickets: *e.tickets,
        price: MoneyJson::new(e.price, currency),
    };
    ticket_type.early.iter().map(one).collect()
}

fn parse_early_prices(json: Vec<EarlyJson>) -> Vec<EarlyPrice> {
    let one = |e: EarlyJson| EarlyPrice {
        until_ms: e.until.map_or(u64::MAX, |until| until.0),
        price: e.price.amount,
        tickets: Added(e.tickets),
    };
    json.into_iter().map(one).collect()
}

impl TypeJson {
    fn new(ticket_type: &TicketType, currency: Currency) -> Self {
        Self {
            id: ticket_type.id.clone(),
            name: ticket_type.name.clone(),
            description: ticket_type.description.clone(),
            price: MoneyJson::new(ticket_type.price, currency),
            early_prices: early_json(ticket_type, currency),
            min_per_order: ticket_type.min_per_order,
            max_per_order: ticket_type.max_per_order,
            hidden: ticket_type.hidden,
            desk_only: ticket_type.desk_only.is_some(),
            quota: *ticket_type.quota,
            companion: ticket_type.companion.is_some(),
        }
    }

    fn into_domain(self) -> TicketType {
        TicketType {
            id: self.id,
            name: self.name,
            description: self.description,
            price: self.price.amount,
            early: parse_early_prices(self.early_prices),
            min_per_order: self.min_per_order,
            max_per_order: self.max_per_order,
            hidden: self.hidden || self.desk_only,
            desk_only: Added(self.desk_only.then_some(())),
            quota: Added(self.quota),
            companion: Added(self.companion.then_some(())),
        }
    }
}

/// A filter for the ticket types that are visible without a voucher: all for staff, otherwise those that are not
/// hidden.
pub(crate) fn visible_to(staff: bool) -> impl Fn(&PriceTier, &TicketType) -> bool {
    move |_, ticket_type| staff || !ticket_type.hidden
}

/// The configured price tiers, with only the ticket types that pass `is_visible`.
pub(crate) fn tiers(details: &ShowtimeDetails, is_visible: &impl Fn(&PriceTier, &TicketType) -> bool) -> Vec<TierJson> {
    let money = |amount| MoneyJson::new(amount, details.currency);
    let tier = |t: &PriceTier| {
        let unnamed = t.types.first().filter(|ticket_type| ticket_type.id.is_empty());
        let types = t
            .types
            .iter()
            .filter(|ticket_type| is_visible(t, ticket_type))
            .map(|ticket_type| TypeJson::new(ticket_type, details.currency));
        TierJson {
            id: t.id.clone(),
            name: t.name.clone(),
            price: unnamed.map(|ticket_type| money(ticket_type.price)),
            early_prices: unnamed.map_or_else(Vec::new, |ticket_type| early_json(ticket_type, details.currency)),
            fees: Some(money(t.fees)),
            categories: t.categories.clone(),
            ticket_types: unnamed.is_none().then(|| types.collect()),
        }
    };
    details.prices.tiers.iter().map(tier).collect()
}

pub(crate) fn fees(fees: &[Fee], currency: Option<Currency>) -> Vec<FeeJson> {
    let fee = |fee: &Fee| {
        let (amount, basis_points) = match fee.amount {
            FeeAmount::Absolute(amount) => (currency.map(|currency| MoneyJson::new(amount, currency)), None),
            FeeAmount::Share(basis_points) => (None, Some(basis_points)),
        };
        FeeJson { name: fee.name.clone(), amount, basis_points, per: fee.per.into() }
    };
    fees.iter().map(fee).collect()
}

pub(crate) fn taxes(taxes: &[Tax]) -> Vec<TaxJson> {
    let tax = |tax: &Tax| {
        let on = [(tax.on_tickets, TaxedJson::Tickets), (tax.on_fees, TaxedJson::Fees)];
        TaxJson {
            name: tax.name.clone(),
            basis_points: tax.rate,
            included: tax.included,
            on: on.into_iter().filter_map(|(applies, target)| applies.then_some(target)).collect(),
            kind: tax.kind.map(|kind| match kind {
                TaxKind::Vat => TaxKindJson::Vat,
                TaxKind::Levy => TaxKindJson::Levy,
            }),
        }
    };
    vat::with_kinds(taxes).iter().map(tax).collect()
}

fn invalid_field(detail: &'static str, pointer: String) -> Problem {
    Kind::RuleViolated.detail(detail).with("pointer", pointer)
}

/// Converts tiers, fees and taxes to the domain type, and returns their common currency.
pub(crate) fn parse_prices(
    tiers: Vec<TierJson>,
    fees: Vec<FeeJson>,
    taxes: Vec<TaxJson>,
) -> Result<(Arc<Prices>, Currency), Problem> {
    let currency = common_currency(&tiers, &fees)?;
    let tier = |(nth, t): (usize, TierJson)| {
        let types = match (t.price, t.ticket_types) {
            (Some(price), None) => {
                vec![TicketType { early: parse_early_prices(t.early_prices), ..TicketType::unnamed(price.amount) }]
            }
            (None, Some(types)) if t.early_prices.is_empty() => types.into_iter().map(TypeJson::into_domain).collect(),
            (None, Some(_)) => {
                let pointer = format!("/price_tiers/{nth}/early_prices");
                return Err(invalid_field(
                    "a tier with ticket_types has early_prices in each of them, not of its own",
                    pointer,
                ));
            }
            (Some(_), Some(_)) | (None, None) => {
                return Err(invalid_field("a tier has either a price or ticket_types", format!("/price_tiers/{nth}")));
            }
        };
        if types.iter().flat_map(|one| &one.early).any(|early| early.until_ms == u64::MAX && early.tickets.is_none()) {
            let problem = invalid_field("an early price needs until, tickets or both", format!("/price_tiers/{nth}"));
            return Err(problem.with_reason("early-price-without-end"));
        }
        let fees = t.fees.map_or(0, |m| m.amount);
        Ok(PriceTier { id: t.id, name: t.name, fees, categories: t.categories, types })
    };
    let tiers = tiers.into_iter().enumerate().map(tier).collect::<Result<_, _>>()?;
    let PriceDefaults { fees, taxes, .. } = parse_fees_and_taxes(fees, taxes)?;
    Ok((Arc::new(Prices { tiers, fees, taxes }), currency))
}

pub(crate) fn parse_fees_and_taxes(fees: Vec<FeeJson>, taxes: Vec<TaxJson>) -> Result<PriceDefaults, Problem> {
    let currency = fees.iter().any(|fee| fee.amount.is_some()).then(|| common_currency(&[], &fees)).transpose()?;
    let fee = |(nth, f): (usize, FeeJson)| {
        let amount = match (f.amount, f.basis_points) {
            (Some(money), None) => FeeAmount::Absolute(money.amount),
            (None, Some(basis_points)) => FeeAmount::Share(basis_points),
            (Some(_), Some(_)) | (None, None) => {
                return Err(invalid_field("a fee has either an amount or basis_points", format!("/fees/{nth}")));
            }
        };
        Ok(Fee { name: f.name, amount, per: f.per.into() })
    };
    let tax = |t: TaxJson| Tax {
        name: t.name,
        rate: t.basis_points,
        included: t.included,
        on_tickets: t.on.contains(&TaxedJson::Tickets),
        on_fees: t.on.contains(&TaxedJson::Fees),
        kind: Added(t.kind.map(|kind| match kind {
            TaxKindJson::Vat => TaxKind::Vat,
            TaxKindJson::Levy => TaxKind::Levy,
        })),
    };
    let fees = fees.into_iter().enumerate().map(fee).collect::<Result<_, _>>()?;
    Ok(PriceDefaults { fees, taxes: taxes.into_iter().map(tax).collect(), currency })
}

/// Whether a tax is VAT decides what invoices and the books say, so it is not guessed from its name.
pub(crate) fn check_tax_kinds(taxes: &[Tax]) -> Result<(), Problem> {
    let Some(nth) = taxes.iter().position(|tax| tax.kind.is_none()) else { return Ok(()) };
    let problem = invalid_field("say whether the tax is vat or a levy", format!("/taxes/{nth}/kind"));
    Err(problem.with_reason("tax-kind-required"))
}

pub(crate) fn vat_rate_required() -> Problem {
    let problem = invalid_field("name the VAT rate, or 0 for none", "/vat_rate".to_owned());
    problem.with_reason("vat-rate-required")
}

/// The currency of all prices and fees. Fails if they differ.
fn common_currency(tiers: &[TierJson], fees: &[FeeJson]) -> Result<Currency, Problem> {
    let types = tiers.iter().flat_map(|t| t.ticket_types.iter().flatten());
    let early = tiers
        .iter()
        .flat_map(|t| &t.early_prices)
        .chain(types.clone().flat_map(|ticket_type| &ticket_type.early_prices));
    let mut all = tiers
        .iter()
        .flat_map(|t| t.price.into_iter().chain(t.fees))
        .chain(types.map(|ticket_type| ticket_type.price))
        .chain(early.map(|e| e.price))
        .chain(fees.iter().filter_map(|f| f.amount))
        .map(|m| m.currency);
    let Some(first) = all.next() else {
        return Err(invalid_field("price_tiers must have at least one tier", "/price_tiers".to_owned()));
    };
    if all.any(|c| c != first) {
        return Err(Kind::RuleViolated
            .detail("all prices and fees of a showtime must have the same currency")
            .with_reason("prices-in-two-currencies"));
    }
    Ok(first)
}

/// The current price of a ticket type.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = TicketPrice)]
pub(crate) struct TicketPriceJson {
    /// ID of the ticket type; absent if the tier has only one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    ticket_type: Option<Box<str>>,
    price: MoneyJson,
    /// What a single ticket costs, including all fees and taxes.
    total: MoneyJson,
    /// What each further ticket costs: `total` without the fees that are charged per order.
    further: MoneyJson,
    /// What is left of the quota; absent without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    left: Option<u32>,
    /// While `price` is an early price: that and the prices of the tickets after it, in their order.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    steps: Vec<StepJson>,
}

/// A price that is open now, or follows one that has only a date.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = PriceStep)]
struct StepJson {
    price: MoneyJson,
    total: MoneyJson,
    further: MoneyJson,
    #[serde(skip_serializing_if = "Option::is_none")]
    until: Option<Time>,
    /// How many tickets are left at this price, if it has a number of them.
    #[serde(skip_serializing_if = "Option::is_none")]
    left: Option<u32>,
}

/// Current ticket prices in a tier.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = TierPrices)]
pub(crate) struct TierPricesJson {
    #[schema(value_type = String)]
    tier: Box<str>,
    /// Lowest `total`, apart from a companion's; absent if no ticket type is on public sale.
    #[serde(skip_serializing_if = "Option::is_none")]
    from: Option<MoneyJson>,
    /// Highest `total`.
    #[serde(skip_serializing_if = "Option::is_none")]
    to: Option<MoneyJson>,
    /// The cheapest type that everybody can have now; absent if the tier has only one. It is the default type, or one
    /// with some of its quota left whose name says no more than that it is early, such as "Early bird" or "Phase 1".
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    suggested: Option<Box<str>>,
    ticket_types: Vec<TicketPriceJson>,
}

/// The lowest and highest current price in a tier, including fees and taxes.
pub(crate) fn range(
    state: &State,
    showtime: &Showtime,
    tier: u16,
    now_ms: u64,
) -> (Option<MoneyJson>, Option<MoneyJson>) {
    let range = state.cost_range(showtime, tier, now_ms);
    let money = |amount| MoneyJson::new(amount, showtime.details.currency);
    (range.map(|(from, _)| money(from)), range.map(|(_, to)| money(to)))
}

/// The current prices of all visible ticket types.
pub(crate) fn current_prices(
    state: &State,
    showtime: &Showtime,
    is_visible: &impl Fn(&PriceTier, &TicketType) -> bool,
    now_ms: u64,
) -> Vec<TierPricesJson> {
    let details = &showtime.details;
    let money = |amount| MoneyJson::new(amount, details.currency);
    let tier = |(index, tier): (u16, &PriceTier)| {
        let (from, to) = range(state, showtime, index, now_ms);
        let offered = (0_u16..).zip(&tier.types).filter(|(_, ticket_type)| is_visible(tier, ticket_type));
        let price = |(nth, ticket_type): (u16, &TicketType)| {
            let cost = |price, is_additional| money(details.prices.ticket_cost(index, nth, price, is_additional));
            let mut open = state.open_prices(showtime, index, ticket_type, now_ms);
            if let Some(end_ms) = open.last().and_then(|last| last.until_ms) {
                open.extend(state.open_prices(showtime, index, ticket_type, end_ms).pop());
            }
            let price = open.first().map_or(ticket_type.price, |first| first.price);
            let step = |one: &OpenPrice| StepJson {
                price: money(one.price),
                total: cost(one.price, false),
                further: cost(one.price, true),
                until: one.until_ms.map(Time),
                left: one.tickets_left,
            };
            TicketPriceJson {
                ticket_type: (!ticket_type.id.is_empty()).then(|| ticket_type.id.clone()),
                price: money(price),
                total: cost(price, false),
                further: cost(price, true),
                left: ticket_type.quota.and_then(|_| state.quota_left(showtime, &ticket_type.id)),
                steps: open.iter().filter(|_| price != ticket_type.price).map(step).collect(),
            }
        };
        let cheapest = public_price::cheapest(state, showtime, index, now_ms).filter(|_| tier.types.len() > 1);
        let suggested = cheapest.map(|(ticket_type, _)| ticket_type.id.clone());
        TierPricesJson { tier: tier.id.clone(), from, to, suggested, ticket_types: offered.map(price).collect() }
    };
    (0_u16..).zip(&details.prices.tiers).map(tier).collect()
}

/// The part of a showtime's entity tag that its version does not cover: whether ticket types are hidden from the
/// caller, and how many early prices have ended. `None` for most showtimes.
pub(crate) fn etag_variant(details: &ShowtimeDetails, staff: bool, now_ms: u64) -> Option<String> {
    let types = || details.prices.tiers.iter().flat_map(|t| &t.types);
    let ended = types().flat_map(|ticket_type| &ticket_type.early).filter(|e| e.until_ms <= now_ms).count();
    let hides = !staff && types().any(|ticket_type| ticket_type.hidden);
    (hides || ended > 0).then(|| format!("{ended}{}", if hides { "p" } else { "" }))
}

/// The part of a showtime's entity tag that covers what is left of its quotas and early prices.
pub(crate) fn quotas_etag_variant(prices: &[TierPricesJson]) -> Option<String> {
    let types = prices.iter().flat_map(|tier| &tier.ticket_types);
    let left =
        types.flat_map(|price| price.left.into_iter().chain(price.steps.iter().map(|step| step.left.unwrap_or(0))));
    left.map(|left| format!("t{left}")).reduce(|all, next| all + &next)
}
