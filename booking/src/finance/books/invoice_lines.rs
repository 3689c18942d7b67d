//! Words an order's items as the lines of an invoice or a receipt.

use crate::finance::books::invoices::{InvoiceLine, LineDetails};
use crate::finance::books::items::{Item, ItemKind};
use crate::selling::memberships::accounting::InvoicedMembership;
use crate::selling::orders::Order;
use crate::state::State;
use crate::{Added, rules_version};

pub(crate) fn line(state: &State, order: &Order, item: &Item) -> InvoiceLine {
    let (part, showtime) = (item.part(order), item.showtime(order).and_then(|id| state.showtime(id)));
    let prices = part.and_then(|part| state.prices_of(part.showtime, part.places.prices)).unwrap_or_default();
    let names = item.line.and_then(|(tier, ticket_type)| {
        Some([&*prices.tier(tier)?.name, &prices.ticket_type(tier, ticket_type)?.name])
    });
    let names: Vec<&str> = names.into_iter().flatten().filter(|name| !name.is_empty()).collect();
    let event = showtime.and_then(|showtime| state.event(showtime.event));
    let share =
        part.and_then(|part| part.places.shares().next()).filter(|_| state.follows(rules_version::SEASON_TERMS));
    let seat = share.and_then(|(_, share, _)| order.season_seat(share.season_ticket));
    let package = seat.map(|seat| state.package_name(seat.package));
    // A membership has no showtime, and perhaps no period yet.
    let sold_at_ms = if item.kind == ItemKind::Membership { order.placed_at_ms } else { 0 };
    InvoiceLine {
        title: package
            .into_iter()
            .chain(event.map(|event| &*event.details.title))
            .collect::<Vec<_>>()
            .join(": ")
            .into(),
        kind: item.order_line(order).map_or_else(|| names.join(", ").into(), |line| line.name.clone()),
        is_fee: item.kind == ItemKind::Fee,
        starts_at_ms: showtime.map_or(sold_at_ms, |showtime| showtime.details.starts_at_ms),
        zone: showtime.map_or_else(|| "UTC".into(), |showtime| showtime.details.zone.clone()),
        quantity: item.quantity,
        gross: item.gross,
        rate: item.rate,
        details: Added(None),
        membership: Added(item.order_line(order).and_then(|line| InvoicedMembership::of(state, line))),
    }
}

/// An item's line with VAT as its only tax, and a line without VAT for its levies.
pub(super) fn detailed_lines(state: &State, order: &Order, item: &Item) -> Vec<InvoiceLine> {
    let Some(showtime) = item.showtime(order) else { return vec![line(state, order, item)] };
    let prices = item.part(order).and_then(|part| state.prices_of(showtime, part.places.prices)).unwrap_or_default();
    let is_fee = item.kind == ItemKind::Fee;
    let (vat, plain) = (prices.vat(is_fee).map(|(_, vat)| vat), line(state, order, &item.without_levy()));
    let details = |net_price, is_levy| Added(Some(LineDetails { showtime, net_price, is_levy }));
    let levies = prices.taxes.iter().filter(|tax| tax.applies_to(is_fee) && Some(*tax) != vat);
    let levy = (item.levy != 0).then(|| InvoiceLine {
        kind: levies.map(|tax| &*tax.name).collect::<Vec<_>>().join(", ").into(),
        is_fee: true,
        gross: item.levy,
        rate: 0,
        details: details(None, true),
        ..plain.clone()
    });
    let net_price = (item.gross - item.tax).checked_div(item.quantity).filter(|_| vat.is_some_and(|vat| !vat.included));
    [InvoiceLine { details: details(net_price, false), ..plain }].into_iter().chain(levy).collect()
}
