//! The least that some tickets cost somebody who buys them directly, and how much less the exceptions to law 1 allow.
//! This file uses nothing of the product.

use itertools::Itertools as _;

use crate::holdings::{HeldOrder, HeldTicket, Holdings, Place, Status};
use crate::houses::{
    Feature, House, Kind, MEMBERSHIP_PRICE, ORDER_FEE_PERCENT, PAIR_PRICE, Perk, SHARE, STEP_PRICE, TICKET_FEE,
};

fn count(tickets: &[Kind], kind: Kind) -> usize {
    tickets.iter().filter(|one| **one == kind).count()
}

/// What a free companion saves if it is the `nth` ticket. Every companion, of either kind, needs a paid ticket.
fn saved_by_companion(tickets: &[Kind], nth: usize) -> i64 {
    let others = [&tickets[..nth], &tickets[nth + 1..]].concat();
    let paid = others.iter().filter(|one| **one != Kind::Companion && one.price() > 0).count();
    if tickets[nth] != Kind::Space && paid > count(&others, Kind::Companion) { tickets[nth].price() } else { 0 }
}

/// The price of one address's tickets for one date, or the limit that they exceed.
fn price_of_date(tickets: &[Kind], perk: Option<Perk>) -> Result<i64, &'static str> {
    if count(tickets, Kind::Companion) > count(tickets, Kind::Space) {
        return Err("a companion has no wheelchair space");
    } else if count(tickets, Kind::Club) > usize::from(perk == Some(Perk::ClubTickets)) {
        return Err("the members' ticket type exceeds its allowance");
    }
    let saved = match perk {
        Some(Perk::FreeCompanion) => (0..tickets.len()).map(|nth| saved_by_companion(tickets, nth)).max(),
        Some(Perk::HalfPrice) => tickets.iter().map(|one| one.price() / 2).max(),
        Some(Perk::ClubTickets | Perk::OneVisit) | None => None,
    };
    Ok(tickets.iter().map(|one| one.price()).sum::<i64>() - saved.unwrap_or(0))
}

/// Which of the exceptions to law 1 a price may use.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Exceptions {
    None,
    All,
}

struct Pricing<'a> {
    house: &'a House,
    holdings: &'a Holdings,
    exceptions: Exceptions,
}

impl Pricing<'_> {
    fn singles(&self, places: &[Place], perk: Option<Perk>) -> Result<i64, &'static str> {
        let on_date = |date| places.iter().filter(|one| one.date == date).map(|one| one.kind).collect_vec();
        let mut price: i64 =
            (0..self.house.dates).map(|date| price_of_date(&on_date(date), perk)).sum::<Result<_, _>>()?;
        if perk == Some(Perk::OneVisit) {
            price -= places.iter().map(|one| one.kind.price() / 2).max().unwrap_or(0);
        }
        if self.house.has(Feature::PairCode) {
            price = price.min(PAIR_PRICE);
        }
        if self.house.has(Feature::Fees) {
            // An exchange adds nothing to the fees of its order.
            let is_charged =
                self.exceptions == Exceptions::None || self.holdings.orders.iter().all(|one| !one.has_changed);
            price += i64::from(is_charged) * price * ORDER_FEE_PERCENT / 100;
            price += TICKET_FEE * i64::try_from(places.len()).unwrap();
        }
        Ok(price)
    }

    /// Whether a subscription can have given these places. An exchanged evening keeps its saving.
    fn is_season(&self, evenings: &[Place]) -> bool {
        if self.exceptions == Exceptions::All {
            evenings.len() <= self.house.dates
        } else {
            evenings.iter().all(|one| one.kind == Kind::Back) && evenings.iter().map(|one| one.date).all_unique()
        }
    }

    fn address(&self, address: usize) -> Result<i64, &'static str> {
        let is_member = address == 0 && self.holdings.is_member;
        // A subscriber can pass any evening on to their second address.
        let owner = |order: &HeldOrder| if self.house.has(Feature::Season) { 0 } else { order.address };
        let own = self.holdings.orders.iter().filter(|order| owner(order) == address).flat_map(|order| &order.tickets);
        let takes_place = |ticket: &&HeldTicket| ticket.place.date > 0 || !self.holdings.is_called_off;
        let tickets = own.filter(|ticket| ticket.admits()).filter(takes_place).collect_vec();
        let early = tickets.iter().filter(|ticket| ticket.place.date == 0 && !ticket.is_evening).count();
        if self.house.has(Feature::Presale) && early > 1 {
            return Err("the presale's code is exceeded");
        } else if self.house.has(Feature::Season) && early > 0 && !self.holdings.is_subscriber {
            return Err("a presale seat has no subscription");
        }
        let perk = self.house.perk().filter(|_| is_member);
        let places = tickets.iter().map(|ticket| ticket.place).collect_vec();
        let mut least = self.singles(&places, perk)?;
        for chosen in (0..places.len()).powerset().filter(|_| self.house.has(Feature::Season)) {
            let evenings = chosen.iter().map(|nth| places[*nth]).collect_vec();
            if self.is_season(&evenings) {
                let rest = (0..places.len()).filter(|nth| !chosen.contains(nth)).map(|nth| places[nth]).collect_vec();
                // Any number of evenings may have been on a date that is called off.
                let is_shortened = self.holdings.is_called_off && self.exceptions == Exceptions::All;
                let on_sale = self.house.dates - usize::from(self.holdings.is_called_off);
                let dates = evenings.len().max(if is_shortened { 0 } else { on_sale });
                let upgrades: i64 = evenings.iter().map(|one| one.kind.price() - Kind::Back.price()).sum();
                let season = SHARE * i64::try_from(dates).unwrap() + upgrades;
                least = least.min(season + self.singles(&rest, perk)?);
            }
        }
        Ok(least + if is_member { MEMBERSHIP_PRICE } else { 0 })
    }

    fn total(&self) -> Result<i64, &'static str> {
        // Tickets that stay keep their shares of a discount per order.
        let changed =
            self.holdings.orders.iter().filter(|order| order.has_changed && self.exceptions == Exceptions::All);
        let with_code = changed.flat_map(|order| &order.tickets).filter(|ticket| ticket.has_code && ticket.total > 0);
        let shares: i64 = with_code.map(|ticket| ticket.place.kind.price() - ticket.total).sum();
        Ok(self.address(0)? + self.address(1)? - shares - self.saved_by_steps())
    }

    /// Both addresses share each date's step.
    fn saved_by_steps(&self) -> i64 {
        let tickets = self.holdings.orders.iter().flat_map(|order| &order.tickets).filter(|ticket| ticket.admits());
        let at_back = tickets.map(|ticket| ticket.place).filter(|place| place.kind == Kind::Back);
        let dates = at_back.unique_by(|place| place.date).filter(|_| self.house.has(Feature::Step));
        dates.map(|place| place.kind.price() - STEP_PRICE).sum()
    }
}

/// Checks that no limit is exceeded, that no credit has become cash, and that the customer has paid at least the honest
/// price. Returns what they have gained by the exceptions to law 1.
pub(crate) fn check(house: &House, holdings: &Holdings) -> Result<i64, String> {
    let price = |exceptions| Pricing { house, holdings, exceptions }.total();
    let (direct, least) = (price(Exceptions::None)?, price(Exceptions::All)?);
    let mut paid: i64 = holdings.orders.iter().map(|order| order.paid).sum();
    // A stranger may buy what has been returned. Only subscribers are meant to gain by that.
    let tickets = holdings.orders.iter().flat_map(|order| &order.tickets);
    let returned = tickets.filter(|ticket| matches!(ticket.status, Status::Returned { .. }) && !ticket.is_evening);
    paid -= returned.map(|ticket| ticket.total).sum::<i64>();
    if holdings.cash < 0 {
        Err(format!("{} of credit has become cash", -holdings.cash))
    } else if paid < least {
        Err(format!("{paid} paid instead of {least}"))
    } else {
        Ok((direct - paid).max(0))
    }
}
