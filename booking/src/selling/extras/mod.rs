//! Extras: drinks, programmes, parking and the like, which are sold for a showtime to somebody with a ticket for it.
//!
//! - `mod`: the record, and pricing the extras of a hold or an order
//! - `stock`: how many are held and sold
//! - `following`: what becomes of extras when their tickets are exchanged or refunded
//! - `collecting`: handing them out

use std::sync::Arc;

use itertools::Itertools as _;
use serde::{Deserialize, Serialize};

use crate::catalogue::prices::calculation::BASIS_POINTS_WHOLE;
use crate::catalogue::prices::places::PricedPlaces;
use crate::catalogue::{Showtime, ShowtimeState};
use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{Actor, ExtraQuantity, PlaceHold, SetExtra, text};
use crate::finance::books::require_organization;
use crate::finance::money::{Currency, Money};
use crate::ids::{EventId, ExtraId, OrganizationId, ShowtimeId};
use crate::selling::orders::lines::{OrderLine, Product};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table, owner};
use crate::{Added, limits};

pub(crate) mod collecting;
pub mod following;
pub(crate) mod stock;

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Variant {
    pub name: Box<str>,
    /// In minor units; `None` for the extra's own price.
    pub price: Option<i64>,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ExtraDetails {
    pub name: Box<str>,
    pub description: Box<str>,
    /// Including VAT.
    pub price: Money,
    /// In basis points; `None` for the rate of the showtime's tickets.
    pub vat_rate: Option<u32>,
    /// If there are any, the buyer has to choose one. They share the stock.
    pub variants: Vec<Variant>,
    /// For each showtime or event; `None` if there is no limit.
    pub stock: Option<u32>,
    pub events: Vec<EventId>,
    /// Sales to buyers end this long before the showtime starts. Staff can sell until it is over.
    pub closes_before_start_ms: u64,
    pub is_one_per_ticket: bool,
    pub is_offered: bool,
    /// Present if it is for all showtimes of an event together, which share its stock.
    pub is_for_event: Added<(), 13>,
}

/// It is never deleted, because orders refer to it.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Extra {
    pub id: ExtraId,
    pub organization: OrganizationId,
    pub details: ExtraDetails,
    /// Log index of the last change.
    pub version: u64,
}

/// An extra in a hold or an order.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct SoldExtra {
    pub id: ExtraId,
    pub variant: Option<Box<str>>,
    /// Reports count it there, because they must not change.
    pub sold_for: ShowtimeId,
    /// It differs from `sold_for` once the extra has followed an exchange.
    pub showtime: ShowtimeId,
    /// When it was handed out, in ms, and by whom.
    pub collected: Option<(u64, Actor)>,
    /// Present if it was sold for all showtimes of that event.
    pub is_for_event: Added<(), 13>,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Extras {
    all: Table<Extra, ExtraIndex>,
}

owner!(Extras { all: Extra });

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct ExtraIndex {
    by_organization: ChunkMap<(OrganizationId, ExtraId), ()>,
    by_event: ChunkMap<(EventId, ExtraId), ()>,
}

impl Index<Extra> for ExtraIndex {
    type Entry = (ExtraId, OrganizationId, Vec<EventId>);

    fn entry(id: ExtraId, extra: &Arc<Extra>) -> Self::Entry {
        (id, extra.organization, extra.details.events.clone())
    }

    fn set(&mut self, (id, organization, events): &Self::Entry, present: bool) {
        self.by_organization.set((*organization, *id), (), present);
        for event in events {
            self.by_event.set((*event, *id), (), present);
        }
    }
}

impl ExtraDetails {
    fn check(&self) -> Result<(), Rejection> {
        text::name("name", &self.name)?;
        text::at_most("description", &self.description, limits::REASON_CHARS_MAX)?;
        text::between("price", self.price.amount, 0, limits::AMOUNT_MAX)?;
        text::between("vat_rate", self.vat_rate.unwrap_or(0), 0, BASIS_POINTS_WHOLE)?;
        text::between("stock", self.stock.unwrap_or(0), 0, limits::EXTRA_STOCK_MAX)?;
        text::between("closes_before_start", self.closes_before_start_ms, 0, limits::EXTRA_CLOSES_MAX_MS)?;
        text::count("variants", self.variants.len(), 0, limits::EXTRA_VARIANTS_MAX)?;
        text::count("events", self.events.len(), 0, limits::EXTRA_EVENTS_MAX)?;
        for variant in &self.variants {
            text::name("variants.name", &variant.name)?;
            text::at_most("variants.name", &variant.name, limits::LABEL_CHARS_MAX)?;
            text::between("variants.price", variant.price.unwrap_or(0), 0, limits::AMOUNT_MAX)?;
        }
        let is_distinct = self.variants.iter().map(|one| &one.name).all_unique() && self.events.iter().all_unique();
        if is_distinct { Ok(()) } else { Err(Violation::ExtraNamesTwice.into()) }
    }
}

/// Creates or replaces an extra. A stock below what has been sold only stops further sales.
pub(crate) fn set(state: &mut State, cx: &mut Context, c: &SetExtra) -> Result<Arc<Extra>, Rejection> {
    require_organization(state, c.organization)?;
    c.details.check()?;
    let stored = state.extra(c.id).map(|extra| (extra.organization, extra.version));
    if crate::command::is_new(stored, (c.organization, c.expected), Resource::Extra)? {
        text::count("extras", state.extras_of(c.organization).count() + 1, 1, limits::EXTRAS_MAX)?;
    }
    // An event that the extra already names may have been deleted since.
    let is_known = |id: &EventId| {
        state.event(*id).is_some_and(|event| event.organization == c.organization)
            || state.extras.all.index().by_event.contains(&(*id, c.id))
    };
    if !c.details.events.iter().all(is_known) {
        return Err(Rejection::NotFound(Resource::Event));
    }
    let (details, version) = (c.details.clone(), cx.at.index);
    let extra = Arc::new(Extra { id: c.id, organization: c.organization, details, version });
    state.extras.all.insert(&mut cx.journal, c.id, extra.clone());
    Ok(extra)
}

impl Extra {
    pub fn closes_at_ms(&self, showtime: &Showtime, is_staff: bool) -> u64 {
        let starts_at_ms = showtime.details.starts_at_ms;
        if is_staff {
            starts_at_ms.saturating_add(limits::SHOWTIME_OVER_AFTER_MS)
        } else {
            starts_at_ms.saturating_sub(self.details.closes_before_start_ms)
        }
    }

    pub fn is_on_sale(&self, showtime: &Showtime, now_ms: u64, is_staff: bool) -> bool {
        matches!(showtime.details.state, ShowtimeState::OnSale | ShowtimeState::Closed)
            && showtime.pending.is_none()
            && now_ms < self.closes_at_ms(showtime, is_staff)
    }

    fn line(&self, showtime: &Showtime, wanted: &ExtraQuantity) -> Result<OrderLine, Rejection> {
        let ExtraDetails { name, price, variants, vat_rate, .. } = &self.details;
        let variant = variants.iter().find(|variant| Some(&variant.name) == wanted.variant.as_ref());
        if variant.is_none() && (wanted.variant.is_some() || !variants.is_empty()) {
            return Err(Violation::UnknownVariant { extra: name.clone() }.into());
        }
        let (id, at) = (self.id, showtime.id);
        let sold = SoldExtra {
            id,
            variant: wanted.variant.clone(),
            sold_for: at,
            showtime: at,
            collected: None,
            is_for_event: self.details.is_for_event,
        };
        Ok(OrderLine {
            product: Product::Extra(sold),
            name: variant.map_or_else(|| name.clone(), |variant| format!("{name}, {}", variant.name).into()),
            quantity: wanted.quantity,
            price: variant.and_then(|variant| variant.price).unwrap_or(price.amount),
            vat_rate: vat_rate.or_else(|| Some(showtime.details.prices.vat(false)?.1.rate)).unwrap_or(0),
        })
    }
}

/// The sale of extras for one showtime.
pub(crate) struct Sale<'a> {
    pub(crate) showtime: &'a Showtime,
    pub(crate) currency: Currency,
    pub(crate) is_staff: bool,
    /// The extras that the new ones replace. They keep their price, and stay available.
    pub(crate) held: &'a [OrderLine],
}

impl Sale<'_> {
    pub(crate) fn price<'w>(
        &self,
        state: &State,
        wanted: impl Iterator<Item = &'w ExtraQuantity> + Clone,
    ) -> Result<Vec<OrderLine>, Rejection> {
        text::count("extras", wanted.clone().count(), 0, limits::LINES_PER_ORDER_MAX)?;
        if !wanted.clone().map(|one| (one.id, &one.variant)).all_unique() {
            return Err(Violation::DuplicateLine.into());
        }
        let lines = wanted.clone().map(|one| self.line(state, one)).collect::<Result<Vec<_>, _>>()?;
        for id in wanted.map(|one| one.id).unique() {
            let [new, held] = [&*lines, self.held].map(|lines| stock::quantity(lines, self.showtime.id, id));
            let extra = state.extra(id).ok_or(Rejection::NotFound(Resource::Extra))?;
            if let Some(left) = state.extra_left(extra, self.showtime.id).filter(|left| new > left + held) {
                return Err(Conflict::ExtraSoldOut { extra: extra.details.name.clone(), left: left + held }.into());
            }
        }
        Ok(lines)
    }

    fn line(&self, state: &State, wanted: &ExtraQuantity) -> Result<OrderLine, Rejection> {
        text::between("extras.quantity", wanted.quantity, 1, limits::EXTRA_QUANTITY_MAX)?;
        let is_same = |sold: &SoldExtra| (sold.id, &sold.variant) == (wanted.id, &wanted.variant);
        let held = self.held.iter().find(|line| line.extra().is_some_and(is_same));
        if let Some(held) = held.filter(|held| wanted.quantity <= held.quantity) {
            return Ok(OrderLine { quantity: wanted.quantity, ..held.clone() });
        } else if state.is_example(self.showtime.id) {
            return Err(Violation::LinesWithExample.into());
        }
        let mut offered = state.extras_at(self.showtime).filter(|extra| extra.details.price.currency == self.currency);
        let extra = offered.find(|extra| extra.id == wanted.id).ok_or(Rejection::NotFound(Resource::Extra))?;
        if !extra.is_on_sale(self.showtime, state.now_ms(), self.is_staff) {
            return Err(Conflict::ExtraNotOnSale { extra: extra.details.name.clone() }.into());
        }
        extra.line(self.showtime, wanted)
    }
}

/// The extras that a hold is to have with `places`. It has `held` now.
pub(crate) fn for_hold(
    state: &State,
    showtime: &Showtime,
    c: &PlaceHold,
    held: &[OrderLine],
    places: &PricedPlaces,
    is_staff: bool,
) -> Result<Vec<OrderLine>, Rejection> {
    let lines = match c.extras.as_deref() {
        Some(wanted) => Sale { showtime, currency: places.currency, is_staff, held }.price(state, wanted.iter())?,
        None => kept_with(state, held, places.count()),
    };
    if !lines.is_empty() && (c.replaces.is_some() || state.reservation(c.id).is_some()) {
        return Err(Violation::HoldWithExtras.into());
    }
    check_one_per_ticket(state, &lines, &[], |_| places.count())?;
    Ok(lines)
}

/// Giving a place back gives back what was limited to one for each ticket, the latest variant first.
fn kept_with(state: &State, held: &[OrderLine], places: u32) -> Vec<OrderLine> {
    let mut kept: Vec<OrderLine> = Vec::with_capacity(held.len());
    for line in held {
        let limited = line.extra().filter(|sold| state.extra(sold.id).is_some_and(|one| one.details.is_one_per_ticket));
        let room = limited.map_or(u32::MAX, |sold| places - stock::quantity(&kept, sold.showtime, sold.id));
        kept.extend((room > 0).then(|| OrderLine { quantity: line.quantity.min(room), ..line.clone() }));
    }
    kept
}

/// `owned` has the extras that go with the same tickets already, each with its quantity.
pub(crate) fn check_one_per_ticket(
    state: &State,
    lines: &[OrderLine],
    owned: &[(&SoldExtra, u32)],
    tickets_at: impl Fn(ShowtimeId) -> u32,
) -> Result<(), Rejection> {
    for sold in lines.iter().filter_map(OrderLine::extra) {
        let Some(extra) = state.extra(sold.id).filter(|extra| extra.details.is_one_per_ticket) else { continue };
        let same = owned.iter().filter(|(other, _)| (other.id, other.showtime) == (sold.id, sold.showtime));
        let all = stock::quantity(lines, sold.showtime, sold.id) + same.map(|(_, quantity)| quantity).sum::<u32>();
        if all > tickets_at(sold.showtime) {
            return Err(Violation::OneExtraPerTicket { extra: extra.details.name.clone() }.into());
        }
    }
    Ok(())
}

impl State {
    pub fn extra(&self, id: ExtraId) -> Option<&Arc<Extra>> {
        self.extras.all.get(&id)
    }

    /// Whether an extra that was sold for one showtime is also for `other`.
    pub fn is_extra_for(&self, sold: &SoldExtra, other: ShowtimeId) -> bool {
        let event_of = |id| self.showtime(id).map(|showtime| showtime.event);
        sold.showtime == other || (sold.is_for_event.is_some() && event_of(sold.showtime) == event_of(other))
    }

    /// The showtimes that share an extra's stock with this one, which is among them.
    pub(crate) fn sharing_stock(&self, extra: ExtraId, showtime: ShowtimeId) -> Vec<ShowtimeId> {
        let is_for_event = self.extra(extra).is_some_and(|extra| extra.details.is_for_event.is_some());
        match self.showtime(showtime).filter(|_| is_for_event) {
            Some(own) => self.showtimes_of(own.event).map(|one| one.id).collect(),
            None => vec![showtime],
        }
    }

    /// Whether even staff can no longer sell anything for a showtime.
    pub(crate) fn is_over_for_staff(&self, showtime: ShowtimeId) -> bool {
        let cutoff_ms = self.now_ms().saturating_sub(limits::SHOWTIME_OVER_AFTER_MS);
        self.showtime(showtime).is_none_or(|showtime| showtime.was_over_at(cutoff_ms))
    }

    /// Oldest first.
    pub fn extras_of(&self, organization: OrganizationId) -> impl Iterator<Item = &Arc<Extra>> {
        let range = (organization, ExtraId(0))..=(organization, ExtraId(u128::MAX));
        self.extras.all.index().by_organization.range(range).filter_map(|((_, id), ())| self.extra(*id))
    }

    /// The extras that are offered with a showtime, oldest first.
    pub fn extras_at(&self, showtime: &Showtime) -> impl Iterator<Item = &Arc<Extra>> {
        let (event, currency) = (showtime.event, showtime.details.currency);
        let ids = self.extras.all.index().by_event.range((event, ExtraId(0))..=(event, ExtraId(u128::MAX)));
        let all = ids.filter_map(|((_, id), ())| self.extra(*id));
        all.filter(move |extra| extra.details.is_offered && extra.details.price.currency == currency)
    }
}
