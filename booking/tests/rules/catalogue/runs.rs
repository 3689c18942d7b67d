//! House seats for a run, quotas of ticket types, and free places in a group's order.

use std::sync::Arc;

use booking::catalogue::blocks::bulk::BlockTemplate;
use booking::catalogue::prices::{Fee, FeeAmount, Per, Prices, Tax, TicketType};
use booking::command::rejection::{Conflict, Violation};
use booking::command::{Access, CancelOrder, ChangeBlocks, ChangeHold, Overrides, PlaceHold, SeatType, UpdateShowtime};
use booking::ids::{OrderId, PlanId, RefundId, ShowtimeId, VenueId};
use booking::selling::inventory::PlaceState;
use booking::selling::orders::{Order, Waiver};
use booking::state::invariants;
use booking::{Added, Command, Rejection};

use crate::fixture;
use crate::fixture::{Fixture, RowSpec, SHOP};

const PLAN: PlanId = PlanId(1);
const FIRST: ShowtimeId = ShowtimeId(1);

/// Three showtimes with two rows of ten seats, each row in a tier of its own.
struct Run(Fixture);

impl Run {
    fn new() -> Self {
        let row = |label, category| RowSpec { section: "stalls", label, seats: 10, category, gap: None, special: &[] };
        let plan = fixture::plan(PLAN, SHOP, VenueId(1), &[row("A", "front"), row("B", "back")], &[]);
        let mut run = Self(Fixture::new());
        for id in 1..=3 {
            run.0.open(id, &plan);
        }
        let kind = |id: &str, price| TicketType { id: id.into(), name: id.into(), ..TicketType::unnamed(price) };
        let types = [kind("pupil", 1_001), kind("adult", 3_000)];
        run.reprice(|prices| prices.tiers.iter_mut().for_each(|tier| tier.types = types.to_vec())).unwrap();
        run
    }

    fn apply(&mut self, command: Command) -> Result<(), Rejection> {
        let reply = self.0.apply(command, None).reply;
        assert_eq!(invariants::check(&self.0.state), [""; 0]);
        reply.map(drop)
    }

    fn reprice(&mut self, change: impl Fn(&mut Prices)) -> Result<(), Rejection> {
        let showtime = self.0.state.showtime(FIRST).unwrap();
        let (expected, mut details) = (showtime.version, showtime.details.clone());
        change(Arc::make_mut(&mut details.prices));
        self.apply(Command::UpdateShowtime(UpdateShowtime { organization: SHOP, id: FIRST, expected, details }.into()))
    }

    fn limit(&mut self, index: usize, quota: u32) -> Result<(), Rejection> {
        self.reprice(|prices| prices.tiers.iter_mut().for_each(|tier| *tier.types[index].quota = Some(quota)))
    }

    fn pupils_left(&self) -> u32 {
        self.0.state.quota_left(self.0.state.showtime(FIRST).unwrap(), "pupil").unwrap()
    }

    fn template(&self, reason: &str, seats: &[usize]) -> BlockTemplate {
        let seats = seats.iter().map(|seat| self.0.state.plan(PLAN).unwrap().seats[*seat].id.clone()).collect();
        BlockTemplate { reason: reason.into(), seats, ..BlockTemplate::default() }
    }

    fn block(&mut self, showtimes: &[u128], template: BlockTemplate, is_release: bool) -> Result<(), Rejection> {
        let (showtimes, templates) = (showtimes.iter().copied().map(ShowtimeId).collect(), vec![template]);
        self.apply(Command::ChangeBlocks(ChangeBlocks { organization: SHOP, showtimes, templates, is_release }.into()))
    }

    fn blocked(&self) -> [u32; 3] {
        [1, 2, 3].map(|id| self.0.state.inventory(ShowtimeId(id)).unwrap().total().get(PlaceState::Blocked))
    }

    fn hold(&mut self, wanted: PlaceHold) -> Result<(), Rejection> {
        self.apply(Command::PlaceHold(wanted))
    }

    fn change(&mut self, wanted: PlaceHold) -> Result<(), Rejection> {
        self.apply(Command::ChangeHold(ChangeHold { organization: None, wanted }.into()))
    }

    fn sell(&mut self, id: u128, waiver: Option<Waiver>) -> Result<Arc<Order>, Rejection> {
        let Command::PlaceOrder(mut order) = fixture::sell(id, id) else { unreachable!() };
        *order.waiver = waiver.map(Box::new);
        self.apply(Command::PlaceOrder(order)).map(|()| self.0.state.order(OrderId(id)).unwrap().clone())
    }

    /// Returns the amount.
    fn refund(&mut self, id: u128) -> i64 {
        let cancel =
            CancelOrder { order: OrderId(id), organization: Some(SHOP), refund: RefundId(id), reason: "".into() };
        self.apply(Command::CancelOrder(cancel)).unwrap();
        self.0.state.order(OrderId(id)).unwrap().refunded_amount()
    }
}

fn wanted(id: u128, pupils: &[u32], adults: &[u32]) -> PlaceHold {
    let seats = [pupils, adults].concat();
    let kind = |seat| if pupils.contains(seat) { "pupil" } else { "adult" };
    let types = seats.iter().map(|seat| SeatType { seat: *seat, ticket_type: kind(seat).into() }).collect();
    PlaceHold { seats, types, ..fixture::empty_hold(id, FIRST, PLAN) }
}

fn from_block(hold: PlaceHold) -> PlaceHold {
    let overrides = Overrides { blocked: Added(Some(())), ..Overrides::default() };
    hold.with_access(Access::Staff { organization: SHOP, overrides })
}

#[test]
fn house_seats_are_blocked_wherever_they_are_free_and_released_by_their_reason() {
    let mut run = Run::new();
    run.hold(wanted(1, &[], &[1])).unwrap();
    let house = run.template("House", &[0, 1, 2]);
    assert_eq!(run.0.state.block_effect(FIRST, &house, false).taken_seats, [1]);
    run.block(&[1, 2, 9], house.clone(), false).unwrap_err();
    assert_eq!(run.blocked(), [0, 0, 0]);
    run.block(&[3], run.template("Camera", &[2]), false).unwrap();
    for _ in 0..2 {
        run.block(&[1, 2, 3], house.clone(), false).unwrap();
        assert_eq!(run.blocked(), [2, 3, 3]);
    }
    run.block(&[2], run.template("House", &[0]), true).unwrap();
    assert_eq!(run.blocked(), [2, 2, 3]);
    run.block(&[1, 2, 3], house, true).unwrap();
    assert_eq!((run.blocked(), run.0.state.blocks_of(FIRST).count()), ([0, 0, 1], 0));
}

#[test]
fn a_house_seat_that_staff_have_sold_is_still_copied_and_returns_to_its_block() {
    let mut run = Run::new();
    for (reason, seats) in [("House", &[0, 1][..]), ("House", &[2]), ("Lost sale K7TM-4QXP", &[5])] {
        run.block(&[1], run.template(reason, seats), false).unwrap();
    }
    assert_eq!(run.hold(wanted(1, &[], &[0])), Err(Rejection::SeatsTaken(vec![0])));
    assert_eq!(run.hold(from_block(wanted(1, &[], &[5]))), Err(Rejection::SeatsTaken(vec![5])));
    run.hold(from_block(wanted(1, &[], &[1, 2, 3]))).unwrap();
    run.change(wanted(1, &[1], &[2, 3])).unwrap();
    assert!(matches!(run.change(wanted(1, &[0, 1], &[2, 3])), Err(Rejection::SeatsTaken(_))));
    run.sell(1, None).unwrap();
    assert_eq!(run.blocked()[0], 2);
    assert_eq!(run.0.state.block_templates(FIRST), [run.template("House", &[0, 1, 2])]);
    run.refund(1);
    assert_eq!(run.blocked()[0], 4);
}

#[test]
fn a_quota_counts_holds_and_tickets_of_all_tiers_even_from_before_it_was_set() {
    let mut run = Run::new();
    run.hold(wanted(1, &[0], &[1])).unwrap();
    run.sell(1, None).unwrap();
    run.hold(wanted(2, &[10], &[])).unwrap();
    run.limit(0, 3).unwrap();
    let only = |left| Err(Conflict::QuotaExceeded { name: "pupil".into(), left }.into());
    assert_eq!(run.hold(wanted(3, &[2, 11], &[])), only(1));
    run.hold(wanted(3, &[2], &[11])).unwrap();
    assert_eq!(run.change(wanted(3, &[2, 11], &[])), only(1));
    run.apply(fixture::place_hold(4, FIRST, PLAN, &[5])).expect("the default type has no quota");

    run.limit(0, 2).unwrap();
    run.change(wanted(3, &[11], &[2])).expect("a lower quota takes nothing away");
    run.sell(3, None).unwrap();
    run.refund(1);
    assert_eq!(run.pupils_left(), 0);
    run.0.now_ms += 300_000;
    run.apply(Command::Tick).unwrap();
    assert_eq!(run.pupils_left(), 1);

    assert_eq!(run.limit(1, 5), Err(Violation::EveryTypeHasQuota { tier: "front".into() }.into()));
    let differing = run.reprice(|prices| *prices.tiers[0].types[0].quota = None);
    assert_eq!(differing, Err(Violation::QuotasDiffer { id: "pupil".into() }.into()));
}

#[test]
fn the_dearest_places_go_free_and_refunds_return_what_was_paid() {
    // With 10 % on top, a pupil pays 1,101 and an adult 3,300. The fees are 275 for a ticket and 110 for the order.
    for (free_places, waives_fees, total) in [
        (0, false, 3 * 1_101 + 2 * 3_300 + 5 * 275 + 110),
        (1, false, 3 * 1_101 + 3_300 + 4 * 275 + 110),
        (0, true, 3 * 1_101 + 2 * 3_300),
        (3, true, 2 * 1_101),
        (5, true, 0),
    ] {
        let mut run = Run::new();
        let fee = Fee { name: "Booking".into(), amount: FeeAmount::Absolute(100), per: Per::Order };
        let tax = Tax {
            name: "VAT".into(),
            rate: 1_000,
            included: false,
            on_tickets: true,
            on_fees: true,
            kind: Added(None),
        };
        run.reprice(|prices| (prices.fees, prices.taxes) = (vec![fee.clone()], vec![tax.clone()])).unwrap();
        run.hold(wanted(1, &[0, 1, 2], &[3, 4])).unwrap();
        run.sell(1, Some(Waiver { free_places: 6, ..Waiver::default() })).unwrap_err();
        let order = run.sell(1, Some(Waiver { reason: "Teachers".into(), free_places, waives_fees })).unwrap();
        assert_eq!(order.tickets.iter().filter(|ticket| order.is_comp(ticket)).count(), free_places as usize);
        assert_eq!((order.total.amount, run.0.state.takings(FIRST), run.refund(1)), (total, total, total));
    }
}
