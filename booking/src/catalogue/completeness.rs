//! Finds the information that an event lacks before it is published. Most gaps are only advice; a missing title, or a
//! showtime on sale without any prices, blocks publication.

use serde::{Deserialize, Serialize};

use crate::catalogue::plans::Plan;
use crate::catalogue::{EventDetails, Showtime, ShowtimeState};
use crate::ids::{EventId, ShowtimeId, VenueId};
use crate::state::State;

/// Only this many showtimes on sale are checked; gaps in the others are not reported. A gap in one showtime is usually
/// in all of them.
const SHOWTIMES_CHECKED_MAX: usize = 20;

/// Something that an event lacks. Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Gap {
    /// The title is blank.
    Title,
    /// There is no summary for lists.
    Summary,
    Description,
    Image,
    /// The image at this index has no alt text.
    ImageAlt(u16),
    Category,
    /// The languages of the performance are not given.
    Languages,
    /// There is no accessibility information.
    Accessibility,
    /// The event has no showtimes.
    Showtimes,
    /// The event has showtimes, but none is on sale.
    OnSale,
    /// All of the event's showtimes are over or cancelled.
    Over,
    /// A showtime is on sale but none of its places has a price, so nothing can be bought.
    Prices(ShowtimeId),
    /// A showtime is on sale, but the places of this category have no price and are not sold.
    Unpriced(ShowtimeId, Box<str>),
    /// A showtime is marked as on sale, but its sale period has ended.
    SalesEnded(ShowtimeId),
    /// A venue lacks an address or a city.
    Address(VenueId),
    /// Tickets are sold without any tax, and the organization has never said whether it charges VAT.
    Taxes,
}

impl Gap {
    pub fn blocks_publication(&self) -> bool {
        match self {
            Self::Title | Self::Prices(_) => true,
            Self::Summary
            | Self::Description
            | Self::Image
            | Self::ImageAlt(_)
            | Self::Category
            | Self::Languages
            | Self::Accessibility
            | Self::Showtimes
            | Self::OnSale
            | Self::Over
            | Self::Unpriced(..)
            | Self::SalesEnded(_)
            | Self::Address(_)
            | Self::Taxes => false,
        }
    }
}

/// All gaps that an event with these details has at `now_ms`. Those that block publication come first.
pub fn gaps(state: &State, event: EventId, details: &EventDetails, now_ms: u64) -> Vec<Gap> {
    let mut gaps = Vec::new();
    let texts = [
        (details.title.trim().is_empty(), Gap::Title),
        (details.summary.trim().is_empty(), Gap::Summary),
        (details.description.trim().is_empty(), Gap::Description),
        (details.images.is_empty(), Gap::Image),
        (details.category.trim().is_empty(), Gap::Category),
        (details.languages.is_empty(), Gap::Languages),
        (details.accessibility.trim().is_empty(), Gap::Accessibility),
    ];
    gaps.extend(texts.into_iter().filter(|(lacks, _)| *lacks).map(|(_, gap)| gap));
    let without_alt = (0_u16..).zip(&details.images).filter(|(_, image)| image.alt.trim().is_empty());
    gaps.extend(without_alt.map(|(index, _)| Gap::ImageAlt(index)));
    let mut venues = Vec::new();
    let (mut any, mut on_sale, mut has_upcoming) = (false, 0_usize, false);
    for showtime in state.showtimes_of(event) {
        any = true;
        let ends_at_ms = showtime.details.ends_at_ms.unwrap_or(showtime.details.starts_at_ms);
        has_upcoming |= showtime.details.state != ShowtimeState::Cancelled && ends_at_ms > now_ms;
        let Some(plan) = state.plan(showtime.details.plan) else { continue };
        if !venues.contains(&plan.venue) {
            venues.push(plan.venue);
        }
        if showtime.details.state == ShowtimeState::OnSale {
            on_sale += 1;
            if on_sale <= SHOWTIMES_CHECKED_MAX {
                add_showtime_gaps(showtime, plan, now_ms, &mut gaps);
            }
        }
    }
    let overall = [(!any, Gap::Showtimes), (any && on_sale == 0, Gap::OnSale), (any && !has_upcoming, Gap::Over)];
    gaps.extend(overall.into_iter().filter(|(lacks, _)| *lacks).map(|(_, gap)| gap));
    let is_untaxed = |showtime: &Showtime| {
        let has_chosen = state.organization(showtime.organization).is_some_and(|own| own.price_defaults.is_some());
        let prices = &showtime.details.prices;
        !has_chosen && prices.taxes.is_empty() && prices.costs_money() && showtime.details.starts_at_ms > now_ms
    };
    if state.showtimes_of(event).any(|showtime| is_untaxed(showtime)) {
        gaps.push(Gap::Taxes);
    }
    for id in venues {
        let lacks_address =
            |v: &crate::catalogue::VenueDetails| v.address.trim().is_empty() || v.city.trim().is_empty();
        if state.venue(id).is_some_and(|v| lacks_address(&v.details)) {
            gaps.push(Gap::Address(id));
        }
    }
    gaps.sort_by_key(|gap| !gap.blocks_publication());
    gaps
}

fn add_showtime_gaps(showtime: &Showtime, plan: &Plan, now_ms: u64, gaps: &mut Vec<Gap>) {
    let mut places = vec![0_u64; plan.categories.len()];
    let seat_categories = plan.seats.iter().map(|seat| (Some(seat.category), 1));
    for (category, n) in seat_categories.chain(plan.areas.iter().map(|a| (a.category, u64::from(a.capacity)))) {
        if let Some(count) = category.and_then(|c| places.get_mut(usize::from(c))) {
            *count += n;
        }
    }
    let with_places = (0_u16..).zip(plan.categories.iter().zip(places)).filter(|(_, (_, n))| *n > 0);
    let (priced, unpriced): (Vec<_>, Vec<_>) = with_places.partition(|(c, _)| showtime.tier_of(*c).is_some());
    if priced.is_empty() {
        gaps.push(Gap::Prices(showtime.id));
    } else {
        gaps.extend(unpriced.iter().map(|(_, (category, _))| Gap::Unpriced(showtime.id, category.name.clone())));
    }
    if showtime.sales_end_ms() <= now_ms {
        gaps.push(Gap::SalesEnded(showtime.id));
    }
}
