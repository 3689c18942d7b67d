//! A package's prices at each of its dates: the tier and ticket type that each stands for there, and its share.

use std::borrow::Cow;
use std::cmp::Reverse;
use std::sync::Arc;

use itertools::Itertools as _;

use super::{Package, PackageDates, PackagePrice};
use crate::catalogue::prices::places::PricedPlaces;
use crate::catalogue::prices::{PriceTier, Prices, TicketType};
use crate::catalogue::{Showtime, showtimes};
use crate::command::rejection::{Rejection, Violation};
use crate::command::text;
use crate::selling::orders::{Order, OrderPart};
use crate::state::{Context, State};
use crate::{Added, limits};

/// A price of a package, with what follows from its showtimes.
#[derive(Debug)]
pub struct ResolvedPrice<'a> {
    pub entered: &'a PackagePrice,
    /// The tier that `entered` names, at the home date if that has it.
    pub tier: &'a PriceTier,
    pub ticket_type: TicketType,
    /// For each date, in minor units. They add up to the price.
    pub shares: Vec<i64>,
}

/// The tier of a showtime that stands for one of another: it has the same id, name or seats, or is the only one.
pub(super) fn matching_tier<'s>(date: &'s Showtime, tier: &PriceTier) -> Option<(u16, &'s PriceTier)> {
    let tiers = &date.details.prices.tiers;
    let find = |matches: &dyn Fn(&PriceTier) -> bool| (0..).zip(tiers).find(|(_, other)| matches(other));
    find(&|other| other.id == tier.id)
        .or_else(|| find(&|other| other.name == tier.name))
        .or_else(|| find(&|other| other.categories.iter().any(|category| tier.categories.contains(category))))
        .or_else(|| find(&|_| tiers.len() == 1))
}

fn usual_type(tier: &PriceTier) -> Option<(u16, &TicketType)> {
    tier.default_type().or_else(|| Some((0, tier.types.first()?)))
}

/// Splits an amount in proportion to the weights, or equally if all are 0. The largest remainders are rounded up.
fn split(amount: i64, weights: &[i64]) -> Vec<i64> {
    let are_equal = weights.iter().all(|weight| *weight == 0);
    let weights: Vec<i128> = weights.iter().map(|weight| if are_equal { 1 } else { i128::from(*weight) }).collect();
    let total: i128 = weights.iter().sum::<i128>().max(1);
    let exact = weights.iter().map(|weight| weight * i128::from(amount));
    let mut shares: Vec<(i64, i128)> =
        exact.map(|one| (i64::try_from(one / total).unwrap_or(0), one % total)).collect();
    let missing = amount - shares.iter().map(|(share, _)| share).sum::<i64>();
    let by_remainder = shares.iter_mut().sorted_by_key(|(_, remainder)| Reverse(*remainder));
    by_remainder.take(usize::try_from(missing).unwrap_or(0)).for_each(|(share, _)| *share += 1);
    shares.into_iter().map(|(share, _)| share).collect()
}

impl PackagePrice {
    /// Its ticket type in a tier; `None` if the tier lacks it.
    pub(super) fn type_in<'t>(&self, tier: &'t PriceTier) -> Option<(u16, &'t TicketType)> {
        self.ticket_type.as_ref().map_or_else(|| usual_type(tier), |id| tier.type_by_id(id))
    }

    /// The regular price of a single ticket in a tier, without fees.
    fn single_in(&self, tier: &PriceTier) -> i64 {
        self.type_in(tier).or_else(|| usual_type(tier)).map_or(0, |(_, found)| found.price)
    }
}

impl ResolvedPrice<'_> {
    pub fn tier_at<'s>(&self, date: &'s Showtime) -> Option<(u16, &'s PriceTier)> {
        matching_tier(date, self.tier)
    }

    /// What one seat costs on some of all the package's dates, in minor units.
    pub(super) fn cost_on(&self, dates: &PackageDates<'_>, is_counted: impl Fn(&Showtime) -> bool) -> i64 {
        let counted = dates.all.iter().zip(&self.shares).filter(|(date, _)| is_counted(date));
        counted.map(|(date, share)| date.details.prices.without_fees(*share)).sum()
    }

    /// What a buyer pays now for one seat, and what the same dates cost as single tickets. Both are in minor units,
    /// with the fees and taxes of each ticket.
    pub fn costs(&self, dates: &PackageDates<'_>) -> (i64, i64) {
        dates.included().fold((0, 0), |(together, singly), (nth, date)| {
            let (prices, share) = (&date.details.prices, self.shares.get(nth).copied().unwrap_or(0));
            let single = self.tier_at(date).and_then(|(index, tier)| {
                let (nth, found) = self.entered.type_in(tier).or_else(|| usual_type(tier))?;
                let price = dates.state.price_now(date, index, found, dates.now_ms);
                Some(dates.state.ticket_total(prices, index, nth, price))
            });
            (together + prices.without_fees(share), singly + single.unwrap_or(0))
        })
    }
}

impl<'a> PackageDates<'a> {
    fn resolve(
        &self,
        entered: &'a PackagePrice,
        home: Option<&'a Arc<Showtime>>,
    ) -> Result<ResolvedPrice<'a>, Rejection> {
        text::between("prices.price", entered.price, 0, limits::AMOUNT_MAX)?;
        text::at_most("prices.name", &entered.name, limits::LABEL_CHARS_MAX)?;
        let type_id = entered.ticket_type.clone().unwrap_or_default();
        text::at_most("prices.ticket_type", &type_id, limits::LABEL_CHARS_MAX)?;
        let dates = || home.into_iter().chain(self.all.iter().copied());
        let tier = dates().flat_map(|date| &date.details.prices.tiers).find(|tier| tier.id == entered.tier);
        let tier = tier.ok_or_else(|| Violation::PackageTierUnknown { tier: entered.tier.clone() })?;
        let mut weights = Vec::with_capacity(self.all.len());
        for date in &self.all {
            let Some((_, matching)) = matching_tier(date, tier) else {
                let title = self.state.event_title(date.event).into();
                return Err(Violation::PackageTierMissing { tier: tier.name.clone(), title }.into());
            };
            let given = self.package.details.weights.get(&date.id);
            weights.push(given.map_or_else(|| entered.single_in(matching), |weight| i64::from(*weight)));
        }
        let known = dates().find_map(|date| entered.type_in(matching_tier(date, tier)?.1));
        let ticket_type = match known {
            Some((_, known)) => TicketType {
                hidden: false,
                early: Vec::new(),
                quota: Added(None),
                desk_only: Added(None),
                ..known.clone()
            },
            None if entered.name.trim().is_empty() || type_id.is_empty() => {
                return Err(Violation::PackageTypeUnknown { id: type_id }.into());
            }
            None => TicketType { id: type_id, name: entered.name.clone(), ..TicketType::unnamed(0) },
        };
        let ticket_type = TicketType { price: entered.price, ..ticket_type };
        Ok(ResolvedPrice { entered, tier, ticket_type, shares: split(entered.price, &weights) })
    }

    /// The package's prices in their order, or why they do not fit its showtimes.
    pub fn prices(&self) -> Result<Vec<ResolvedPrice<'a>>, Rejection> {
        let home = self.home();
        let prices: Vec<_> = self.package.details.prices.iter().map(|one| self.resolve(one, home)).try_collect()?;
        let key = |price: &ResolvedPrice<'_>| {
            let at_home = home.and_then(|home| price.tier_at(home)).map_or(price.tier, |(_, tier)| tier);
            (at_home.id.clone(), price.ticket_type.id.clone())
        };
        match prices.iter().duplicates_by(|price| key(price)).next() {
            Some(twice) => Err(Violation::PackagePriceTwice { tier: twice.tier.name.clone() }.into()),
            None => Ok(prices),
        }
    }

    /// The home date as if it were sold at the package's prices, so that seats can be chosen as for any showtime.
    pub fn as_showtime(&self, home: &Showtime, prices: &[ResolvedPrice<'_>]) -> Showtime {
        let mut tiers = home.details.prices.tiers.clone();
        for (index, tier) in (0..).zip(&mut tiers) {
            let usual = usual_type(tier).map(|(_, usual)| usual.id.clone());
            let own = prices.iter().filter(|price| price.tier_at(home).is_some_and(|(at, _)| at == index));
            let types = own.map(|price| price.ticket_type.clone());
            (tier.types, tier.fees) = (types.sorted_by_key(|one| Some(&one.id) != usual.as_ref()).collect(), 0);
        }
        let is_priced = |index: &u16| tiers.get(usize::from(*index)).is_some_and(|tier| !tier.types.is_empty());
        let tier_of_category = home.tier_of_category.iter().map(|tier| tier.filter(is_priced)).collect();
        let mut showtime = Showtime { tier_of_category, ..home.clone() };
        showtime.details.prices = Arc::new(Prices { tiers, ..Prices::default() });
        showtime.details.max_places_per_order = self.max_places_per_order();
        showtime
    }
}

/// A date's prices, with the package's own ticket types after those of each tier. Such a type costs what the tier's
/// usual one does, so that its saving is measured against a real price.
pub(super) fn with_own_types<'p>(own: &'p Prices, prices: &[ResolvedPrice<'_>]) -> Cow<'p, Prices> {
    let mut all = Cow::Borrowed(own);
    for (index, tier) in own.tiers.iter().enumerate() {
        let missing = prices.iter().filter(|price| price.entered.type_in(tier).is_none());
        for price in missing.unique_by(|price| &price.ticket_type.id) {
            let added = TicketType { price: price.entered.single_in(tier), hidden: true, ..price.ticket_type.clone() };
            if let Some(tier) = all.to_mut().tiers.get_mut(index) {
                tier.types.push(added);
            }
        }
    }
    all
}

/// Gives the new tickets of an exchange the ticket types that only their package has, which no hold can ask for. Their
/// amounts stay as they are.
pub(crate) fn keep_own_types(state: &mut State, cx: &mut Context, order: &Order, part: &mut OrderPart) {
    let Some(own) = part.places.has_shares().then(|| state.prices_of(part.showtime, part.places.prices)).flatten()
    else {
        return;
    };
    let (mut prices, mut places) = (Prices::clone(&own), PricedPlaces::clone(&part.places));
    for (index, line) in (0..).zip(std::iter::once(&mut places.first).chain(&mut places.more)) {
        let seat = part.places.stored_terms(index).and_then(|terms| order.season_seat(terms.share?.season_ticket));
        let (Some(seat), Some(tier)) = (seat, prices.tiers.get_mut(usize::from(line.tier))) else { continue };
        let (id, name) = seat.ticket_type.clone();
        let mut entered = state.package(seat.package).into_iter().flat_map(|package| &package.details.prices);
        let is_own = entered.any(|price| price.ticket_type.as_ref() == Some(&id) && !price.name.is_empty());
        if is_own && own.tier(line.tier).is_some_and(|tier| tier.type_by_id(&id).is_none()) {
            let known = tier.type_by_id(&id).map(|(nth, _)| nth);
            line.ticket_type = known.unwrap_or(tier.types.len() as u16);
            let price = usual_type(tier).map_or(0, |(_, usual)| usual.price);
            tier.types.extend(known.is_none().then(|| TicketType {
                id,
                name,
                hidden: true,
                ..TicketType::unnamed(price)
            }));
        }
    }
    if prices != *own {
        places.prices = showtimes::store_other_prices(state, cx, part.showtime, prices).0;
        part.places = places.into();
    }
}

impl State {
    /// The prices that a hold of the package would have at one of its showtimes now.
    pub(crate) fn package_prices_at(&self, package: &Package, date: &Showtime) -> Option<Prices> {
        let prices = PackageDates::new(self, package, self.now_ms()).prices().ok()?;
        Some(with_own_types(&date.details.prices, &prices).into_owned())
    }
}
