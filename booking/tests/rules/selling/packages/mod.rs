//! Packages: the same seats on all dates or on none, shares that add up, and what subscribers may do with an evening.

use std::sync::Arc;

use booking::catalogue::ShowtimeState;
use booking::catalogue::plans::attribute::WHEELCHAIR;
use booking::command::rejection::{Conflict, Violation};
use booking::command::{
    BlockPlaces, CreatePackage, DeletePackage, ExtendHold, HoldPackage, LostSaleDecision, Pay, PlaceHold, PlaceOrder,
    RefundOrder, RefundShowtime, ReleaseHold, Replaced, SeatType, SetQueue, SetResale, SetSeasonTicket, UpdatePackage,
};
use booking::finance::refunds::RefundRule;
use booking::ids::{BlockId, HoldId, OrderId, PackageId, PlanId, RefundId, ShowtimeId, TicketId, VenueId};
use booking::limits::DAY_MS;
use booking::selling::exchanges::ExchangeRule;
use booking::selling::orders::{Buyer, Order, Ticket, TicketPlace, Waiver};
use booking::selling::packages::{DateFault, DateRefusal, PackageDetails, PackagePrice, SeasonTicketState};
use booking::selling::queues::Settings;
use booking::selling::reservations::ReservationEnd;
use booking::{Actor, Added, Payload, Rejection};

use crate::box_office::BoxOffice;
use crate::fixture;
use crate::fixture::{EXCHANGE_RULE, RowSpec, SHOP, SHOW_START_MS, empty_hold, package_details, plan};

mod conditions;

const HALL: PlanId = PlanId(2);
const PACKAGE: PackageId = PackageId(1);
/// The list prices of the three dates, of which the package's 100.00 takes the same part each.
const SINGLE: [i64; 3] = [3_000, 4_000, 6_000];
const SHARES: [i64; 3] = [2_308, 3_077, 4_615];
const SPACE: u32 = 9;

fn date(nth: usize) -> ShowtimeId {
    ShowtimeId(10 + nth as u128)
}

fn refused<T>(nth: usize, seat: u32, fault: DateFault) -> Result<T, Rejection> {
    Err(Rejection::PackageDate(
        DateRefusal { showtime: date(nth), places: vec![TicketPlace::Seat(seat)], fault }.into(),
    ))
}

fn prices(order: &Order) -> Vec<i64> {
    order.tickets.iter().map(|ticket| ticket.line(order).unwrap().unit_total()).collect()
}

fn seats(order: &Order) -> Vec<u32> {
    order.parts.iter().flat_map(|part| &part.places.seats).map(|one| one.seat).collect()
}

impl BoxOffice {
    /// Dates a week apart in a hall with two rows of ten seats. Seats 9 and 19 are wheelchair spaces.
    fn with_dates(count: usize) -> Self {
        let special = [(WHEELCHAIR, vec![10])];
        let row = |label| RowSpec { section: "s", label, seats: 10, category: "c", gap: None, special: &special };
        let (mut office, hall) = (Self::with_dated_ids(), plan(HALL, SHOP, VenueId(1), &[row("A"), row("B")], &[]));
        for nth in 0..count {
            office.fixture.open(date(nth).0, &hall);
            office.update_showtime(date(nth), |details| details.starts_at_ms += nth as u64 * 7 * DAY_MS);
            office.reprice(date(nth), |prices| prices.tiers[0].types[0].price = SINGLE[nth % 3]);
        }
        office.change_event(|event| event.refunds = Some(RefundRule { until_before_start_ms: 0, keeps_fees: false }));
        office
    }

    fn add_package(&mut self, count: usize, edit: impl FnOnce(&mut PackageDetails)) -> Result<(), Rejection> {
        let mut details = package_details((0..count).map(date).collect());
        edit(&mut details);
        self.apply(CreatePackage { id: PACKAGE, organization: SHOP, details }.into_command()).map(drop)
    }

    /// The package has the first three of four dates.
    fn with_package(edit: impl FnOnce(&mut PackageDetails)) -> Self {
        let mut office = Self::with_dates(4);
        office.add_package(3, edit).unwrap();
        office
    }

    fn wanted_at(&mut self, nth: usize, seats: &[u32]) -> PlaceHold {
        PlaceHold { seats: seats.into(), ..empty_hold(self.next_id() << 8, date(nth), HALL) }
    }

    fn hold_single(&mut self, nth: usize, seat: u32) -> Result<HoldId, Rejection> {
        let wanted = self.wanted_at(nth, &[seat]);
        self.apply(wanted.clone().into_command()).map(|_| wanted.id)
    }

    fn hold_package(&mut self, seats: &[u32]) -> Result<HoldId, Rejection> {
        let wanted = self.wanted_at(0, seats);
        self.apply(HoldPackage { package: PACKAGE, wanted: wanted.clone() }.into_command()).map(|_| wanted.id)
    }

    fn subscribe(&mut self, seats: &[u32]) -> Arc<Order> {
        let hold = self.hold_package(seats).unwrap();
        self.place_order(vec![hold], Pay::Cash).unwrap()
    }

    fn block_at(&mut self, nth: usize, seats: &[u32]) {
        let (id, seats, (areas, reason)) = (BlockId(self.next_id()), seats.into(), (Vec::new(), "camera".into()));
        let block = BlockPlaces {
            id,
            organization: SHOP,
            showtime: date(nth),
            plan: HALL,
            seats,
            areas,
            reason,
            release_minutes_before: Added(None),
        };
        self.apply(block.into_command()).unwrap();
    }

    fn held_dates(&self) -> usize {
        (0..3).flat_map(|nth| self.fixture.state.active_holds(date(nth))).count()
    }

    /// The buyer exchanges an evening for a seat on a date. Returns what that costs.
    fn exchange_evening(&mut self, order: &Order, ticket: TicketId, nth: usize, seat: u32) -> Result<i64, Rejection> {
        let replaces = Added(Some(Box::new(Replaced { order: order.id, tickets: vec![ticket] })));
        let hold = PlaceHold { replaces, ..self.wanted_at(nth, &[seat]) };
        let mut request = fixture::exchange(self.next_id(), order.id, vec![ticket], vec![hold.id]);
        request.pay = self.pay_online();
        self.clerk = Actor::Buyer;
        self.apply(hold.into_command())?;
        let quote = self.fixture.state.quote_exchange(&request, self.clerk, self.fixture.now_ms)?;
        self.apply(request.into_command())?;
        if let Some(unpaid) = self.fixture.state.pending_exchange_order(order.id).cloned() {
            self.captured(&unpaid);
        }
        Ok(quote.exchange.amounts.difference())
    }
}

#[test]
fn the_price_is_split_to_the_cent_by_single_prices_or_by_weights() {
    let mut office = BoxOffice::with_package(|_| {});
    let order = office.subscribe(&[1]);
    assert_eq!((prices(&order), order.total.amount, seats(&order)), (SHARES.into(), 10_000, vec![1; 3]));

    let mut office = BoxOffice::with_package(|package| package.weights = (0..3).map(|nth| (date(nth), 1)).collect());
    assert_eq!(prices(&office.subscribe(&[1])), [3_334, 3_333, 3_333]);
}

#[test]
fn a_package_has_at_most_sixty_dates() {
    let mut office = BoxOffice::with_dates(61);
    office.is_strict = false;
    office.add_package(61, |_| {}).unwrap_err();
    office.add_package(60, |package| package.prices[0].price = 100_001).unwrap();
    let order = office.subscribe(&[0, 1, 2, 3]);
    assert_eq!((order.tickets.len(), order.season_seats().len(), order.total.amount), (240, 4, 400_004));
    assert_eq!(booking::state::invariants::check(&office.fixture.state), [""; 0]);
}

#[test]
fn all_dates_are_held_extended_and_given_back_together() {
    let mut office = BoxOffice::with_package(|_| {});
    let single = office.hold_single(2, 4).unwrap();
    assert_eq!(office.hold_package(&[3, 4]), refused(2, 4, DateFault::Taken));
    assert_eq!(office.held_dates(), 1, "a refusal leaves nothing held");
    office.apply(ReleaseHold { id: single, organization: None }.into_command()).unwrap();

    let id = office.hold_package(&[3, 4]).unwrap();
    assert_eq!(office.hold_single(1, 3), Err(Rejection::SeatsTaken(vec![3])));
    office.apply(ReleaseHold { id, organization: None }.into_command()).unwrap();
    assert_eq!(office.held_dates(), 0);

    let id = office.hold_package(&[3, 4]).unwrap();
    office.advance(299_000);
    office.apply(ExtendHold { id, organization: None }.into_command()).unwrap();
    office.advance(2_000);
    assert_eq!(office.held_dates(), 3);
    office.advance(600_000);
    assert_eq!(office.held_dates(), 0);
}

#[test]
fn a_blocked_seat_gets_a_substitute_of_its_kind() {
    let mut office = BoxOffice::with_package(|_| {});
    office.block_at(1, &[2, SPACE]);
    let pair = seats(&office.subscribe(&[1, 2]));
    assert_eq!([&pair[..2], &pair[4..]], [[1, 2]; 2]);
    assert!(pair[3] == pair[2] + 1 && !pair[2..4].contains(&2), "they stay side by side: {pair:?}");
    assert_eq!(seats(&office.subscribe(&[SPACE])), [SPACE, 19, SPACE]);

    let mut office = BoxOffice::with_package(|_| {});
    office.block_at(1, &[SPACE, 19]);
    assert_eq!(office.hold_package(&[SPACE]), refused(1, SPACE, DateFault::NoSubstitute));
}

#[test]
fn a_latecomer_pays_for_the_dates_that_are_left() {
    let mut office = BoxOffice::with_package(|_| {});
    office.advance(SHOW_START_MS + DAY_MS - office.fixture.now_ms);
    assert_eq!(prices(&office.subscribe(&[1])), SHARES[1..]);
}

#[test]
fn a_cancelled_date_refunds_its_share_and_leaves_the_rest() {
    let mut office = BoxOffice::with_package(|_| {});
    let order = office.subscribe(&[1]);
    office.update_showtime(date(1), |details| details.state = ShowtimeState::Cancelled);
    let all = RefundShowtime { organization: SHOP, showtime: date(1), keeps_fees: false, reason: "".into() };
    office.apply(all.into_command()).unwrap();
    office.advance(1_000);
    let order = office.latest(order.id);
    assert_eq!(order.refunded_amount(), SHARES[1]);
    assert_eq!(order.tickets.iter().map(Ticket::is_valid).collect::<Vec<_>>(), [true, false, true]);
    assert_eq!(prices(&office.subscribe(&[2])), [SHARES[0], SHARES[2]]);
}

#[test]
fn an_exchange_costs_the_difference_of_single_prices_and_counts_for_its_season_ticket() {
    let rule = ExchangeRule { max: 2, free: 1, fee: 300, ..EXCHANGE_RULE };
    let mut office = BoxOffice::with_package(|package| package.exchanges = Some(rule));
    let order = office.subscribe(&[1, 2]);
    let of = |nth: usize| order.tickets_of(order.season_seats()[nth].id).map(|one| one.id).collect::<Vec<_>>();
    assert_eq!(office.exchange_evening(&order, of(0)[2], 3, 5), Ok(0), "nothing comes back for a cheaper date");
    assert_eq!(office.exchange_evening(&order, of(0)[0], 1, 6), Ok(SINGLE[1] - SINGLE[0] + 300));
    office.exchange_evening(&order, of(0)[1], 3, 7).expect_err("the allowance is used up");
    assert_eq!(office.exchange_evening(&order, of(1)[0], 3, 8), Ok(0), "the other seat has its own");
}

#[test]
fn two_season_tickets_that_are_exchanged_together_pay_two_fees() {
    let rule = ExchangeRule { free: 0, fee: 300, ..EXCHANGE_RULE };
    let mut office = BoxOffice::with_package(|package| package.exchanges = Some(rule));
    let order = office.subscribe(&[1, 2]);
    let tickets: Vec<_> = order.tickets.iter().filter(|ticket| ticket.part == 2).map(|ticket| ticket.id).collect();
    let replaces = Added(Some(Box::new(Replaced { order: order.id, tickets: tickets.clone() })));
    let hold = PlaceHold { replaces, ..office.wanted_at(3, &[5, 6]) };
    let request = fixture::exchange(office.next_id(), order.id, tickets, vec![hold.id]);
    office.clerk = Actor::Buyer;
    office.apply(hold.into_command()).unwrap();
    let quote = office.fixture.state.quote_exchange(&request, Actor::Buyer, office.fixture.now_ms).unwrap();
    assert_eq!(quote.exchange.amounts.fee, 600);
}

#[test]
fn subscribers_keep_most_evenings_and_get_no_refund_by_themselves() {
    let mut office = BoxOffice::with_package(|_| {});
    let (hold, pay) = (office.hold_package(&[1]).unwrap(), office.pay_online());
    let order = office.place_order(vec![hold], pay).unwrap();
    let order = office.capture(order.id, 10_000).unwrap();
    office.clerk = Actor::Buyer;
    let (id, (reason, gift), tickets) = (RefundId(1), Default::default(), vec![order.tickets[0].id]);
    let refund = RefundOrder {
        id,
        order: order.id,
        organization: None,
        tickets,
        keeps_fees: false,
        reason,
        gift,
        lines: Added(None),
        donate_to: Added(None),
    };
    office.apply(refund.into_command()).unwrap_err();
    let give = |nth: usize| SetResale {
        organization: None,
        ticket: order.tickets[nth].id,
        is_returned: true,
        more_tickets: Added(None),
    };
    office.apply(give(2).into_command()).unwrap();
    assert_eq!(office.apply(give(1).into_command()), Err(Violation::TooManyReturns.into()));
}

#[test]
fn a_seat_has_one_season_ticket_until_that_ends() {
    let mut office = BoxOffice::with_package(|_| {});
    let order = office.subscribe(&[1]);
    let id = order.season_seats()[0].id;
    let set = |is_ended| SetSeasonTicket { id, organization: SHOP, is_ended }.into_command();
    let state = |office: &BoxOffice| office.fixture.state.season_ticket(id).unwrap().state;
    office.apply(set(true)).unwrap();
    assert_eq!(state(&office), SeasonTicketState::Ended);
    office.apply(set(false)).unwrap();
    office.refund(&order, &[0, 1], false).unwrap();
    assert_eq!(state(&office), SeasonTicketState::Active);
    office.refund(&order, &[2], false).unwrap();
    assert_eq!(state(&office), SeasonTicketState::Ended);
    office.subscribe(&[1]);
    assert_eq!(office.apply(set(false)), Err(Conflict::SeasonTicketRefunded.into()));
}

#[test]
fn a_package_in_use_keeps_its_dates_and_takes_no_code() {
    let mut office = BoxOffice::with_package(|_| {});
    let wanted = PlaceHold { voucher: Some("HALF".into()), ..office.wanted_at(0, &[1]) };
    let with_code = office.apply(HoldPackage { package: PACKAGE, wanted }.into_command());
    assert_eq!(with_code, Err(Violation::PackageWithVoucher.into()));
    office.hold_package(&[1]).unwrap();
    let (expected, details) =
        (office.fixture.state.package(PACKAGE).unwrap().version, package_details((0..4).map(date).collect()));
    let longer = UpdatePackage { id: PACKAGE, organization: SHOP, expected, details };
    assert_eq!(office.apply(longer.into_command()), Err(Conflict::PackageInUse.into()));
    let delete = DeletePackage { id: PACKAGE, organization: SHOP }.into_command();
    assert_eq!(office.apply(delete.clone()), Err(Conflict::PackageInUse.into()));
    office.advance(600_000);
    office.apply(delete).unwrap();
}

#[test]
fn a_season_ticket_outlasts_the_archiving_of_its_order() {
    let mut office = BoxOffice::with_package(|_| {});
    let order = office.subscribe(&[1]);
    office.advance(SHOW_START_MS + 60 * DAY_MS - office.fixture.now_ms);
    assert_eq!(office.archive_later(), 0);
    let id = order.season_seats()[0].id;
    assert_eq!(office.latest(order.id).evenings(id).count(), 3);
    office.apply(SetSeasonTicket { id, organization: SHOP, is_ended: true }.into_command()).unwrap();
    assert_eq!(office.fixture.state.season_ticket(id).unwrap().state, SeasonTicketState::Ended);
}

#[test]
fn a_package_is_not_reserved_given_away_in_part_or_sold_past_a_queue() {
    let mut office = BoxOffice::with_package(|_| {});
    let hold = office.hold_package(&[1]).unwrap();
    let until = ReservationEnd::Time(office.fixture.now_ms + DAY_MS);
    assert_eq!(office.reserve(hold, until), Err(Violation::PackageHold.into()));
    let waiver = Added(Some(Box::new(Waiver { reason: "Press".into(), free_places: 1, waives_fees: false })));
    let order = fixture::plain_order(OrderId(office.next_id()), vec![hold], Buyer::default(), Pay::Cash);
    let with_free_place = PlaceOrder { organization: Some(SHOP), waiver, ..order };
    assert_eq!(office.apply(with_free_place.into_command()), Err(Violation::PackageWithFreePlaces.into()));
    let settings = Settings { is_on: true, ..Settings::default() };
    office.apply(SetQueue { organization: SHOP, showtime: date(1), settings, seed: [1; 32] }.into_command()).unwrap();
    office.clerk = Actor::Buyer;
    assert_eq!(office.hold_package(&[2]), Err(Conflict::PackageQueued.into()));
}

#[test]
fn a_lost_order_is_restored_with_the_packages_own_ticket_type() {
    for has_log in [true, false] {
        let mut old = BoxOffice::with_package(|package| {
            let (ticket_type, name) = (Some("young".into()), "Under 30".into());
            package.prices.push(PackagePrice { ticket_type, name, price: 6_500, ..package.prices[0].clone() });
        });
        let mut new = old.successor();
        let types = vec![SeatType { seat: 1, ticket_type: "young".into() }];
        let (wanted, pay) = (PlaceHold { types, ..old.wanted_at(0, &[1]) }, old.pay_online());
        old.apply(HoldPackage { package: PACKAGE, wanted: wanted.clone() }.into_command()).unwrap();
        let order = old.place_order(vec![wanted.id], pay).unwrap();
        let paid = old.captured(&order);
        if has_log {
            new.read_log_of(&old);
        } else {
            new.read_provider(&paid, &[]);
        }
        new.decide_lost(order.id, LostSaleDecision::Restore).unwrap();
        let restored = new.latest(order.id);
        assert_eq!((prices(&restored), seats(&restored)), (vec![1_500, 2_000, 3_000], vec![1; 3]), "{has_log}");
        let ticket_type = |order: &Order| order.tickets[0].line(order).unwrap().ticket_type;
        assert_eq!(ticket_type(&restored), ticket_type(&old.latest(order.id)));
    }
}
