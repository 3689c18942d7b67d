//! Checks and prices the lines of a new order: the extras of its holds, and what the order itself asks for.

use std::sync::Arc;

use itertools::Itertools as _;

use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{NewLines, Pay, PayRest, text};
use crate::finance::books::items::ItemKind;
use crate::finance::books::tenders::Method;
use crate::finance::gift_vouchers::shop;
use crate::finance::money::Currency;
use crate::finance::{donations, refunds};
use crate::ids::{OrganizationId, ShowtimeId};
use crate::limits;
use crate::selling::extras::{self, Sale};
use crate::selling::holds::Hold;
use crate::selling::memberships::buying;
use crate::selling::orders::Order;
use crate::selling::orders::lines::OrderLine;
use crate::state::State;

/// Who sells the things in an order, and in which currency.
#[derive(Debug, Clone, Copy)]
pub(crate) struct SoldBy {
    pub(super) organization: OrganizationId,
    pub(super) currency: Currency,
}

impl SoldBy {
    pub(crate) fn of(hold: &Hold) -> Self {
        Self { organization: hold.organization, currency: hold.places.currency }
    }
}

/// The order that new extras are for.
pub(super) fn earlier_order(
    state: &State,
    wanted: &NewLines,
    staff: Option<OrganizationId>,
) -> Result<Option<Arc<Order>>, Rejection> {
    wanted.adds_to.map(|id| refunds::find(state, id, staff)).transpose()
}

pub(super) fn seller(
    state: &State,
    holds: &[Arc<Hold>],
    wanted: &NewLines,
    staff: Option<OrganizationId>,
) -> Result<SoldBy, Rejection> {
    let earlier = earlier_order(state, wanted, staff)?;
    if earlier.is_some() && (!holds.is_empty() || wanted.extras.is_empty()) {
        return Err(Violation::AdditionNeedsExtras.into());
    }
    let known = holds.first().map(|hold| (hold.organization, hold.places.currency));
    if let Some((organization, currency)) = known.or(earlier.map(|order| (order.organization, order.total.currency))) {
        let is_same = wanted.currency.is_none_or(|wanted| wanted == currency);
        return if is_same { Ok(SoldBy { organization, currency }) } else { Err(Violation::MixedCurrencies.into()) };
    }
    let no_holds = Violation::WrongNumberOfHolds { max: limits::HOLDS_PER_ORDER_MAX };
    let of_fund =
        wanted.donations.first().map(|given| state.fund(given.fund).ok_or(Rejection::NotFound(Resource::Fund)));
    let of_scheme = wanted.memberships.first().and_then(|one| Some(state.scheme(one.scheme)?.organization));
    let organization = staff.or(of_fund.transpose()?.map(|fund| fund.organization)).or(of_scheme);
    let is_anything = !wanted.donations.is_empty() || !wanted.memberships.is_empty() || wanted.gift.is_some();
    let (organization, currency) = organization.zip(wanted.currency).filter(|_| is_anything).ok_or(no_holds)?;
    Ok(SoldBy { organization, currency })
}

pub(super) fn price(
    state: &State,
    holds: &[Arc<Hold>],
    wanted: &NewLines,
    staff: Option<OrganizationId>,
    SoldBy { organization, currency }: SoldBy,
) -> Result<Vec<OrderLine>, Rejection> {
    let mut lines: Vec<OrderLine> = holds.iter().flat_map(|hold| hold.extras()).cloned().collect();
    if lines.is_empty() && *wanted == NewLines::default() {
        return Ok(lines);
    }
    let count = lines.len()
        + wanted.extras.len()
        + wanted.donations.len()
        + wanted.memberships.len()
        + usize::from(wanted.gift.is_some());
    text::count("extras, donations, memberships and gift vouchers", count, 0, limits::LINES_PER_ORDER_MAX)?;
    if holds.iter().any(|hold| state.is_example(hold.showtime)) {
        return Err(Violation::LinesWithExample.into());
    }
    let earlier = earlier_order(state, wanted, staff)?;
    let tickets_at = |showtime: ShowtimeId| match &earlier {
        Some(order) => order.valid_tickets_at(showtime).count() as u32,
        None => holds.iter().filter(|hold| hold.showtime == showtime).map(|hold| hold.places.count()).sum(),
    };
    let held = lines.len();
    for id in wanted.extras.iter().map(|(showtime, _)| *showtime).unique() {
        let showtime = state.showtime(id).filter(|_| tickets_at(id) > 0).ok_or(Conflict::ExtraWithoutTicket)?;
        let own = wanted.extras.iter().filter(|(showtime, _)| *showtime == id).map(|(_, extra)| extra);
        lines.extend(Sale { showtime, currency, is_staff: staff.is_some(), held: &[] }.price(state, own)?);
    }
    extras::stock::check(state, lines.get(held..).unwrap_or_default())?;
    let family = earlier.iter().flat_map(|order| state.with_additions(order));
    let owned = family.flat_map(|order| order.extras().map(|(nth, _, extra)| (extra, order.left_of_line(nth))));
    let owned: Vec<_> = owned.collect();
    extras::check_one_per_ticket(state, &lines, &owned, tickets_at)?;
    if !wanted.donations.iter().map(|given| given.fund).all_unique() {
        return Err(Violation::DuplicateLine.into());
    }
    for given in &wanted.donations {
        lines.push(donations::line(state, organization, given.fund, given.amount, None)?);
    }
    lines.extend(buying::lines(state, (organization, currency), &wanted.memberships, staff.is_some())?);
    if let Some((purchase, amount)) = &wanted.gift {
        lines.push(shop::line(state, organization, (purchase, *amount), currency, staff.is_some())?);
    }
    Ok(lines)
}

/// Refuses the ways to pay that do not suit the lines.
pub(super) fn check_pay(lines: &[OrderLine], wanted: &NewLines, pay: &Pay) -> Result<(), Rejection> {
    let has = |kind: ItemKind| lines.iter().any(|line| line.kind() == kind);
    let uses = |method: Method| match pay {
        Pay::Desk(input) => input.tenders.iter().any(|tender| tender.method == method),
        Pay::Remote { gifts, .. } => method == Method::Gift && !gifts.is_empty(),
        Pay::Cash | Pay::Comp | Pay::Online { .. } | Pay::Free => false,
    };
    if has(ItemKind::GiftVoucher) && uses(Method::Gift) {
        Err(Violation::GiftBoughtWithGift.into())
    } else if lines.iter().any(|line| !line.kind().booking().is_takings) && (uses(Method::Invoice) || *pay == Pay::Comp)
    {
        Err(Violation::LineNeedsPayment.into())
    } else if wanted.adds_to.is_some() && matches!(pay, Pay::Remote { rest: PayRest::Transfer, .. }) {
        // The money could arrive after the performance.
        Err(Conflict::BankTransferNotOffered.into())
    } else {
        Ok(())
    }
}
