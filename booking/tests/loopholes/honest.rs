//! The least that some tickets cost somebody who buys them directly. This file uses nothing of the product.

use crate::customer::{Holdings, Status};
use crate::houses::{Feature, House, Kind, MEMBERSHIP_PRICE, PACKAGE_PRICE, Perk};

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
        Some(Perk::ClubTickets) | None => None,
    };
    Ok(tickets.iter().map(|one| one.price()).sum::<i64>() - saved.unwrap_or(0))
}

fn price_of_address(house: &House, holdings: &Holdings, address: usize) -> Result<i64, &'static str> {
    let is_member = address == 0 && holdings.is_member;
    let own = holdings.orders.iter().filter(|order| order.address == address).flat_map(|order| &order.tickets);
    let mut by_date = vec![Vec::new(); house.dates];
    for ticket in own.filter(|ticket| ticket.admits()) {
        by_date[ticket.place.date].push(ticket.place.kind);
    }
    if holdings.is_called_off {
        by_date[0].clear();
    }
    if house.has(Feature::Presale) && by_date[0].len() > 1 {
        return Err("the presale's code is exceeded");
    }
    let perk = house.perk().filter(|_| is_member);
    let singly = by_date.iter().map(|tickets| price_of_date(tickets, perk)).sum::<Result<i64, _>>()?;
    Ok(singly + if is_member { MEMBERSHIP_PRICE } else { 0 })
}

/// An exchanged evening keeps its saving, so a season pays for any dates.
fn saved_by_season(house: &House, holdings: &Holdings) -> i64 {
    let tickets = holdings.orders.iter().flat_map(|order| &order.tickets).filter(|ticket| ticket.admits());
    let singly: i64 = tickets.take(house.dates).map(|ticket| ticket.place.kind.price()).sum();
    if house.has(Feature::Season) { (singly - PACKAGE_PRICE).max(0) } else { 0 }
}

/// Checks that no limit is exceeded, and that the customer has paid at least the honest price.
pub(crate) fn check(house: &House, holdings: &Holdings) -> Result<(), String> {
    let singly = price_of_address(house, holdings, 0)? + price_of_address(house, holdings, 1)?;
    let honest = singly - saved_by_season(house, holdings);
    let mut paid: i64 = holdings.orders.iter().map(|order| order.paid).sum();
    // A stranger may buy what has been returned. Only subscribers are meant to gain by that.
    let tickets = holdings.orders.iter().flat_map(|order| &order.tickets);
    let returned = tickets.filter(|ticket| matches!(ticket.status, Status::Returned { .. }));
    paid -= returned.filter(|_| !house.has(Feature::Season)).map(|ticket| ticket.total).sum::<i64>();
    if paid < honest { Err(format!("{paid} paid instead of {honest}")) } else { Ok(()) }
}
