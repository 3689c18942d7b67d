//! Packages: showtimes that are sold together, with the same seat at each. The sale is an ordinary order with a part
//! for each date, and each ticket has its share of the price in its terms.
//!
//! - `mod`: the record, and editing it
//! - `dates`: which dates are left, and the one on whose plan seats are chosen
//! - `shares`: the package's prices at each date
//! - `seats`, `substitutes`: the seats that are free on every date; other places where they are out of use
//! - `holding`: one hold for each date, which begin and end together
//! - `season_tickets`: what a subscriber holds for one seat, which follows its order
//! - `cancelling`: ending a continuing subscription
//! - `renewal`: the claim to the same seats in the next season
//! - `evenings`: the tickets of a season ticket, and the one that its card stands for

pub(crate) mod cancelling;
mod dates;
mod evenings;
pub(crate) mod holding;
pub mod renewal;
pub(crate) mod season_tickets;
mod seats;
mod shares;
mod substitutes;

use std::collections::BTreeMap;
use std::sync::Arc;

use itertools::Itertools as _;
use serde::{Deserialize, Serialize};

pub use cancelling::Cancellation;
pub use dates::{DateStatus, PackageDates};
pub use evenings::Evening;
pub use holding::{DateFault, DateRefusal, PackageHold};
pub use season_tickets::{SeasonSeat, SeasonTicket, SeasonTicketState};
pub use seats::{PackageSeats, SeatOutlook};
pub use shares::ResolvedPrice;
pub(crate) use shares::keep_own_types;

use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{CreatePackage, DeletePackage, UpdatePackage, text};
use crate::finance::money::Currency;
use crate::ids::{OrganizationId, PackageId, ShowtimeId};
use crate::selling::exchanges::ExchangeRule;
use crate::selling::holds;
use crate::selling::presales::{self, Presale};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table, owner};
use crate::{Added, limits};

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum PackageState {
    /// Visible only to staff.
    Draft,
    OnSale,
    Closed,
}

/// What one seat costs for all dates, with all fees.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct PackagePrice {
    /// The id of a price tier of the showtimes.
    pub tier: Box<str>,
    /// `None` for the tier's default type.
    pub ticket_type: Option<Box<str>>,
    /// The name of a ticket type that the showtimes do not have; otherwise empty.
    pub name: Box<str>,
    /// In minor units.
    pub price: i64,
}

/// The fields of a package that staff edit.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct PackageDetails {
    pub name: Box<str>,
    pub description: Box<str>,
    pub showtimes: Vec<ShowtimeId>,
    /// How a price is split over the showtimes. If empty, by their single prices.
    pub weights: BTreeMap<ShowtimeId, u32>,
    pub currency: Currency,
    pub prices: Vec<PackagePrice>,
    pub state: PackageState,
    pub on_sale_from_ms: Option<u64>,
    pub on_sale_until_ms: Option<u64>,
    /// Counted for each season ticket. Without it, the rule of the evening's event applies.
    pub exchanges: Option<ExchangeRule>,
    /// Whether subscribers may return evenings for resale.
    pub allows_resale: bool,
    /// Whether it is sold as a contract that is renewed on invoice until the subscriber cancels it.
    pub is_continuing: bool,
    pub presales: Vec<Presale>,
    /// Present for a *pass*, whose showtimes are of one event. Each of its season tickets has one set of answers.
    pub is_pass: Added<(), 13>,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Package {
    pub id: PackageId,
    pub organization: OrganizationId,
    pub details: PackageDetails,
    /// Log index of the last change.
    pub version: u64,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Packages {
    all: Table<Package, PackageIndex>,
    season_tickets: Table<SeasonTicket, season_tickets::SeasonTicketIndex>,
}

owner!(Packages { all: Package, season_tickets: SeasonTicket });

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct PackageIndex {
    by_organization: ChunkMap<(OrganizationId, PackageId), ()>,
    by_showtime: ChunkMap<(ShowtimeId, PackageId), ()>,
}

impl Index<Package> for PackageIndex {
    type Entry = (PackageId, OrganizationId, Vec<ShowtimeId>);

    fn entry(id: PackageId, package: &Arc<Package>) -> Self::Entry {
        (id, package.organization, package.details.showtimes.clone())
    }

    fn set(&mut self, (id, organization, showtimes): &Self::Entry, present: bool) {
        self.by_organization.set((*organization, *id), (), present);
        for showtime in showtimes {
            self.by_showtime.set((*showtime, *id), (), present);
        }
    }
}

impl PackageDetails {
    pub fn can_be_pass(&self, state: &State) -> bool {
        !self.is_continuing && self.showtimes.iter().filter_map(|id| Some(state.showtime(*id)?.event)).all_equal()
    }
}

impl Package {
    /// Checks the details against the showtimes as they are now.
    pub fn check(&self, state: &State) -> Result<(), Rejection> {
        let details = &self.details;
        text::name("name", &details.name)?;
        text::at_most("description", &details.description, limits::NOTE_CHARS_MAX)?;
        text::count("showtimes", details.showtimes.len(), 2, limits::PACKAGE_SHOWTIMES_MAX)?;
        text::count("prices", details.prices.len(), 1, limits::PACKAGE_PRICES_MAX)?;
        details.exchanges.as_ref().map_or(Ok(()), ExchangeRule::check)?;
        if !details.showtimes.iter().all_unique() {
            return Err(Violation::PackageShowtimeTwice.into());
        } else if details.on_sale_from_ms.zip(details.on_sale_until_ms).is_some_and(|(from, until)| until <= from) {
            return Err(Violation::SaleEndsBeforeStart.into());
        } else if details.is_continuing && state.invoice_settings(self.organization).is_none() {
            return Err(Conflict::ContinuingWithoutInvoices.into());
        }
        for id in &details.showtimes {
            let showtime = state.showtime(*id).filter(|showtime| showtime.organization == self.organization);
            if showtime.ok_or(Rejection::NotFound(Resource::Showtime))?.details.currency != details.currency {
                return Err(Violation::PackageCurrency.into());
            } else if state.is_example(*id) {
                return Err(Violation::PackageOfExamples.into());
            }
        }
        if details.is_pass.is_some() && !details.can_be_pass(state) {
            return Err(Violation::PassOfSeveralEvents.into());
        }
        let weights = &details.weights;
        let are_complete = weights.keys().eq(details.showtimes.iter().sorted()) && weights.values().any(|one| *one > 0);
        if !weights.is_empty() && !are_complete {
            return Err(Violation::PackageWeights.into());
        }
        let dates = PackageDates::new(state, self, state.now_ms());
        dates.prices()?;
        if details.state == PackageState::OnSale { dates.check_published() } else { Ok(()) }
    }
}

fn find(state: &State, id: PackageId, organization: OrganizationId) -> Result<Arc<Package>, Rejection> {
    let package = state.package(id).filter(|package| package.organization == organization);
    package.cloned().ok_or(Rejection::NotFound(Resource::Package))
}

fn store(state: &mut State, cx: &mut Context, package: Package) -> Result<Arc<Package>, Rejection> {
    package.check(state)?;
    let before = state.package(package.id).map_or(&[][..], |before| &before.details.presales);
    presales::check(state, package.organization, &package.details.presales, before, package.details.on_sale_from_ms)?;
    let package = Arc::new(package);
    state.packages.all.insert(&mut cx.journal, package.id, package.clone());
    Ok(package)
}

/// Refuses a package that somebody has bought, or is about to buy.
fn check_unused(state: &mut State, cx: &mut Context, package: &Package) -> Result<(), Rejection> {
    let showtimes = &package.details.showtimes;
    for showtime in showtimes {
        holds::expire_due(state, cx, *showtime);
    }
    let mut held = showtimes.iter().flat_map(|id| state.active_holds(*id)).filter_map(|id| state.hold(id));
    let is_used = state.season_tickets_in(package.id).next().is_some()
        || state.rights_in(package.id).next().is_some()
        || state.is_renewal_busy(package.id)
        || held.any(|hold| hold.package.as_ref().is_some_and(|link| link.package == package.id));
    if is_used { Err(Conflict::PackageInUse.into()) } else { Ok(()) }
}

pub(crate) fn create(state: &mut State, cx: &mut Context, c: &CreatePackage) -> Result<Arc<Package>, Rejection> {
    if state.package(c.id).is_some() {
        return Err(Conflict::PackageIdTaken.into());
    } else if state.packages_of(c.organization).count() >= limits::PACKAGES_MAX {
        return Err(text::too_many("packages", limits::PACKAGES_MAX));
    }
    store(
        state,
        cx,
        Package { id: c.id, organization: c.organization, details: c.details.clone(), version: cx.at.index },
    )
}

pub(crate) fn update(state: &mut State, cx: &mut Context, c: &UpdatePackage) -> Result<Arc<Package>, Rejection> {
    let old = find(state, c.id, c.organization)?;
    if old.version != c.expected {
        return Err(Rejection::VersionConflict { version: old.version });
    }
    let new = Package { details: c.details.clone(), version: cx.at.index, ..*old };
    let becomes_draft = new.details.state == PackageState::Draft && old.details.state != PackageState::Draft;
    if becomes_draft || !old.details.showtimes.iter().sorted().eq(new.details.showtimes.iter().sorted()) {
        check_unused(state, cx, &old)?;
    }
    let is_renewing = state.renewal(c.id).is_some_and(|renewal| renewal.terms.is_some());
    if is_renewing && new.details.is_continuing != old.details.is_continuing {
        return Err(Conflict::RenewalOpen.into());
    }
    // Staff can always stop the sale, even if the showtimes no longer fit the prices.
    if new.details == (PackageDetails { state: PackageState::Closed, ..old.details.clone() }) {
        state.packages.all.insert(&mut cx.journal, c.id, Arc::new(new));
        return find(state, c.id, c.organization);
    }
    store(state, cx, new)
}

pub(crate) fn delete(state: &mut State, cx: &mut Context, c: &DeletePackage) -> Result<(), Rejection> {
    let package = find(state, c.id, c.organization)?;
    check_unused(state, cx, &package)?;
    state.packages.all.remove(&mut cx.journal, c.id);
    renewal::remove(state, cx, c.id);
    Ok(())
}

impl State {
    pub fn package(&self, id: PackageId) -> Option<&Arc<Package>> {
        self.packages.all.get(&id)
    }

    pub fn package_name(&self, id: PackageId) -> &str {
        self.package(id).map_or("", |package| &package.details.name)
    }

    /// Its name, and for a pass also its event's title, because "Weekend pass" alone does not say for what.
    pub fn package_title(&self, package: &Package) -> String {
        let PackageDetails { name, showtimes, is_pass, .. } = &package.details;
        let event = is_pass.and(showtimes.first()).and_then(|id| Some(self.event_title(self.showtime(*id)?.event)));
        event.filter(|title| !name.contains(title)).map_or_else(|| name.to_string(), |title| format!("{title}: {name}"))
    }

    pub fn is_pass(&self, id: PackageId) -> bool {
        self.package(id).is_some_and(|package| package.details.is_pass.is_some())
    }

    /// The packages of all organizations, oldest first.
    pub fn packages(&self) -> impl Iterator<Item = &Arc<Package>> {
        self.packages.all.iter().map(|(_, package)| package)
    }

    /// Oldest first.
    pub fn packages_of(&self, organization: OrganizationId) -> impl Iterator<Item = &Arc<Package>> {
        let ids = (organization, PackageId(0))..=(organization, PackageId(u128::MAX));
        self.packages.all.index().by_organization.range(ids).filter_map(|((_, id), ())| self.package(*id))
    }

    pub fn packages_with(&self, showtime: ShowtimeId) -> impl Iterator<Item = PackageId> {
        let ids = (showtime, PackageId(0))..=(showtime, PackageId(u128::MAX));
        self.packages.all.index().by_showtime.range(ids).map(|((_, id), ())| *id)
    }
}
