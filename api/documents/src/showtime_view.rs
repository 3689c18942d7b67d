//! Looks up the labels and prices of a showtime's places. A view keeps `Arc`s of the records, so it can be used after
//! the state's read guard is released.

use std::collections::BTreeMap;
use std::sync::Arc;

use booking::State;
use booking::catalogue::plans::{Plan, Seat};
use booking::catalogue::prices::places::PricedPlaces;
use booking::catalogue::prices::terms::Terms;
use booking::catalogue::prices::{PriceTier, Prices};
use booking::catalogue::{Event, Showtime};
use booking::ids::{PlanId, ShowtimeId, VoucherId};
use booking::selling::orders::{Order, TicketPlace};

/// A showtime with its event, plan and prices: everything needed to label and price its places.
#[derive(Clone)]
pub struct ShowtimeView {
    pub showtime: Arc<Showtime>,
    pub plan: Arc<Plan>,
    event: Arc<Event>,
    /// The showtime's current prices or, in a view from `for_places`, the prices at which the places were held.
    pub(crate) prices: Arc<Prices>,
    prices_version: u32,
    /// The code of the voucher applied to the places given to `for_places`.
    voucher: Option<Box<str>>,
    /// The codes in the terms of those places. After an exchange, there can be several.
    codes: BTreeMap<VoucherId, Box<str>>,
    /// In a view from `for_places`: the price of the next ticket, by tier and type, of each type that has steps.
    steps: BTreeMap<(u16, u16), i64>,
}

impl ShowtimeView {
    /// Uses the showtime's current plan and prices. `None` if this node does not know the showtime.
    pub fn current(state: &State, id: ShowtimeId) -> Option<Self> {
        let plan = state.inventory(id)?.plan().clone();
        let showtime = state.showtime(id)?.clone();
        let (prices, number) = (showtime.details.prices.clone(), showtime.prices_version);
        let event = state.event(showtime.event)?.clone();
        Some(Self {
            showtime,
            plan,
            event,
            prices,
            prices_version: number,
            voucher: None,
            codes: BTreeMap::new(),
            steps: BTreeMap::new(),
        })
    }

    pub fn title(&self) -> &str {
        &self.event.details.title
    }

    /// Uses a specific plan, which may be an earlier plan of the showtime.
    pub fn with_plan(state: &State, id: ShowtimeId, plan: PlanId) -> Option<Self> {
        let view = Self::current(state, id)?;
        Some(Self { plan: state.plan(plan)?.clone(), ..view })
    }

    /// Uses the plan and prices that these places were held with. The showtime's plan or prices may have changed since.
    pub fn for_places(state: &State, id: ShowtimeId, places: &PricedPlaces) -> Option<Self> {
        let view = Self::with_plan(state, id, places.plan)?;
        let prices = state.prices_of(id, places.prices)?;
        let voucher = places.voucher().and_then(|id| state.voucher(id)).map(|v| v.code.clone());
        let ids = places.terms.iter().flatten().filter_map(Terms::voucher).chain(places.voucher());
        let codes = ids.filter_map(|id| Some((id, state.voucher(id)?.code.clone()))).collect();
        let mut steps = BTreeMap::new();
        for (tier, types) in (0..).zip(prices.tiers.iter().map(|tier| &tier.types)) {
            let with_steps = (0..).zip(types).filter(|(_, of)| of.steps().next().is_some());
            steps.extend(
                with_steps.map(|(nth, of)| ((tier, nth), state.price_now(&view.showtime, tier, of, state.now_ms()))),
            );
        }
        Some(Self { prices, prices_version: places.prices, voucher, codes, steps, ..view })
    }

    /// What the next ticket of a type costs before fees, if it has steps.
    pub fn step_price(&self, tier: u16, ticket_type: u16) -> Option<i64> {
        self.steps.get(&(tier, ticket_type)).copied()
    }

    /// Whether this view can be reused for the places: they have the same plan and prices, and no voucher, terms or
    /// steps.
    pub fn matches(&self, places: &PricedPlaces) -> bool {
        self.prices_version == places.prices
            && self.plan.id == places.plan
            && places.voucher().is_none()
            && places.terms.is_none()
            && !self.prices.has_steps()
    }

    pub(crate) fn code(&self, voucher: VoucherId) -> Option<&str> {
        self.codes.get(&voucher).map(|code| &**code)
    }

    pub fn prices(&self) -> &Prices {
        &self.prices
    }

    pub fn voucher(&self) -> Option<&str> {
        self.voucher.as_deref()
    }

    /// The id of the tier at `index`, or an empty string if there is none.
    pub fn tier(&self, index: u16) -> &str {
        self.prices.tier(index).map_or("", |t| &t.id)
    }

    /// The id of a ticket type, given its tier's index and its own. `None` in a tier with only one kind of ticket.
    pub fn ticket_type(&self, tier: u16, index: u16) -> Option<&str> {
        self.prices.ticket_type(tier, index).map(|t| &*t.id).filter(|id| !id.is_empty())
    }

    /// The display name of a kind of ticket: its tier, and its type if the tier has several.
    pub fn ticket_kind_name(&self, tier: u16, ticket_type: u16) -> String {
        let name = |name: &str| Some(name.to_owned()).filter(|name| !name.is_empty());
        let tier_name = self.prices.tier(tier).and_then(|tier| name(&tier.name));
        let type_name = self.prices.ticket_type(tier, ticket_type).and_then(|found| name(&found.name));
        [tier_name, type_name].into_iter().flatten().collect::<Vec<_>>().join(", ")
    }

    /// What buyers call a kind of ticket: its ticket type, such as "Child", or its tier if that has no types.
    pub fn ticket_type_name(&self, tier: u16, ticket_type: u16) -> &str {
        let type_name = self.prices.ticket_type(tier, ticket_type).map(|found| &*found.name);
        let tier_name = self.prices.tier(tier).map(|found| &*found.name);
        type_name.filter(|name| !name.is_empty()).or(tier_name).unwrap_or_default()
    }

    /// The id of the seat at this index in the plan, or an empty string if there is none.
    pub fn seat(&self, number: u32) -> &str {
        self.plan.seats.get(number as usize).map_or("", |s| &s.id)
    }

    pub fn label(&self, place: TicketPlace) -> String {
        match place {
            TicketPlace::Seat(seat) => self.plan.label(seat),
            TicketPlace::Area(area) => self.area(area).1.to_owned(),
        }
    }

    /// The API's names of a seat's attributes.
    pub fn attribute_names(&self, place: TicketPlace) -> Vec<&'static str> {
        self.plan.seat_at(place).into_iter().flat_map(Seat::attribute_names).collect()
    }

    pub fn is_timed_entry(&self) -> bool {
        self.event.details.timed_entry.is_some()
    }

    /// A seat's section, row and number, as on the venue's signs. `None` for a place in an area or in an unlabelled
    /// row.
    pub fn seat_label_parts(&self, place: TicketPlace) -> Option<[&str; 3]> {
        let TicketPlace::Seat(number) = place else { return None };
        let seat = self.plan.seats.get(number as usize)?;
        let row = self.plan.row_of(seat).filter(|row| !row.label.is_empty())?;
        Some([&self.plan.sections.get(usize::from(row.section))?.name, &row.label, &seat.number])
    }

    /// The `entrance` that the seating plan gives for a seat, or else for its row, or else for its section. An area
    /// uses its section's.
    pub fn entrance(&self, place: TicketPlace) -> Option<String> {
        let entrance_in = |extra: &str| {
            let extra: serde_json::Value = serde_json::from_str(Some(extra).filter(|extra| !extra.is_empty())?).ok()?;
            extra.get("entrance")?.as_str().filter(|text| !text.is_empty()).map(str::to_owned)
        };
        let section =
            |index: u16| self.plan.sections.get(usize::from(index)).and_then(|section| entrance_in(&section.extra));
        match place {
            TicketPlace::Seat(number) => {
                let seat = self.plan.seats.get(number as usize)?;
                let row = self.plan.row_of(seat)?;
                entrance_in(&seat.extra).or_else(|| entrance_in(&row.extra)).or_else(|| section(row.section))
            }
            TicketPlace::Area(index) => self.plan.areas.get(usize::from(index)).and_then(|area| section(area.section)),
        }
    }

    /// The id of the tier that a place is sold in now.
    pub fn tier_of(&self, place: TicketPlace) -> Option<&str> {
        self.tier_at(place).map(|(_, tier)| &*tier.id)
    }

    /// The tier that a place is sold in now, with its index.
    pub fn tier_at(&self, place: TicketPlace) -> Option<(u16, &PriceTier)> {
        let category = match place {
            TicketPlace::Seat(seat) => self.plan.seats.get(seat as usize)?.category,
            TicketPlace::Area(area) => self.plan.areas.get(usize::from(area))?.category?,
        };
        self.showtime.tier_of(category)
    }

    /// The id and the name of the area at `index`. Both are empty if there is no such area.
    pub fn area(&self, index: u16) -> (&str, &str) {
        self.plan.areas.get(usize::from(index)).map_or(("", ""), |a| (&a.id, &a.name))
    }
}

/// One view for each part of an order, with the plan and prices that the part was sold with. `None` if this node does
/// not know one of the showtimes.
pub fn order_showtimes(state: &State, order: &Order) -> Option<Vec<ShowtimeView>> {
    order.parts.iter().map(|part| ShowtimeView::for_places(state, part.showtime, &part.places)).collect()
}
