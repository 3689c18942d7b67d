//! Laws 1, 2, 6 and 8 in a house with price steps and a visit card. Amounts are in cents.

use booking::catalogue::prices::EarlyPrice;
use booking::catalogue::prices::calculation::Discount;
use booking::command::ReleaseHold;
use booking::finance::books::report::GroupBy;
use booking::ids::{CustomerId, HoldId, OrderId};
use booking::selling::memberships::benefits::Beneficiary;
use booking::state::invariants;
use booking::{Actor, Added, RULES_VERSION};
use itertools::Itertools as _;
use seeded::Rng;

use super::story::charged;
use super::{ADULT, House, SEATED, date_and_kind, showtime};
use crate::box_office::CLERK;
use crate::random::env_number;
use crate::selling::exchanges::valid;
use crate::selling::memberships::FRIENDS;

const REGULAR: i64 = 4_000;
/// Each date's prices with their numbers of tickets.
const STEPS: [(i64, u32); 2] = [(2_000, 3), (3_000, 2)];
const VISITS: u32 = 3;

struct Story {
    house: House,
    member: CustomerId,
    /// Each with its date.
    holds: Vec<(HoldId, usize)>,
    orders: Vec<OrderId>,
}

impl Story {
    fn new() -> Self {
        let mut house = House::new(RULES_VERSION, |_, _| REGULAR);
        let step = |(price, tickets)| EarlyPrice { until_ms: u64::MAX, price, tickets: Added(Some(tickets)) };
        for id in [0, 1].map(showtime) {
            house.office.reprice(id, |prices| prices.tiers[SEATED].types[ADULT].early = STEPS.map(step).into());
        }
        house.office.set_scheme(FRIENDS, |scheme| {
            scheme.benefits.discount = Some(Discount::Share(10_000));
            *scheme.benefits.tickets_in_all = Some(VISITS);
        });
        let member = house.office.grant("0", FRIENDS);
        Self { house, member, holds: Vec::new(), orders: Vec::new() }
    }

    /// The list price and the charge of each place of a hold.
    fn held(&self, id: HoldId) -> Vec<(i64, i64)> {
        let lines = self.house.state().hold(id).unwrap().places.lines();
        lines.flat_map(|line| vec![(line.price, line.unit_total()); line.quantity as usize]).sorted().collect()
    }

    /// The same for all that is held or sold for a date.
    fn taken(&self, date: usize) -> Vec<(i64, i64)> {
        let mut all =
            self.holds.iter().filter(|(_, own)| *own == date).flat_map(|(id, _)| self.held(*id)).collect_vec();
        for order in self.orders.iter().map(|id| self.house.office.latest(*id)) {
            let tickets = order.tickets.iter().filter(|one| one.is_valid() && date_and_kind(&order, one).0 == date);
            all.extend(tickets.map(|one| (one.line(&order).unwrap().price, charged(&order, one.id))));
        }
        all
    }

    fn visits_used(&self) -> u32 {
        [0, 1].into_iter().flat_map(|date| self.taken(date)).filter(|(_, charge)| *charge == 0).count() as u32
    }

    fn hold(&mut self, date: usize, count: usize, is_member: bool) {
        let taken = self.taken(date);
        let left = |(price, tickets): (i64, u32)| {
            vec![price; tickets as usize - taken.iter().filter(|(own, _)| *own == price).count()]
        };
        let fair = STEPS.into_iter().flat_map(left).chain(std::iter::repeat(REGULAR)).take(count).collect_vec();
        let mut wanted = self.house.wanted(date, &vec![(SEATED, ADULT); count], None);
        *wanted.beneficiary = is_member.then(|| Beneficiary { customer: Some(self.member), joining: None }.into());
        let id = self.house.hold(Actor::Buyer, wanted).unwrap();
        assert_eq!(self.held(id).iter().map(|(price, _)| *price).collect_vec(), fair);
        self.holds.push((id, date));
    }

    fn end_hold(&mut self, rng: &mut Rng) {
        let (id, _) = self.holds.swap_remove(rng.index(self.holds.len()));
        if rng.one_in(3) {
            return self.house.apply(Actor::Buyer, ReleaseHold { id, organization: None }).unwrap();
        }
        let shown: i64 = self.held(id).iter().map(|(_, charge)| charge).sum();
        let order = self.house.order(CLERK, 0, vec![id], None).unwrap();
        assert_eq!(self.house.paid(order), shown);
        self.orders.push(order);
    }

    fn change_order(&mut self, rng: &mut Rng) {
        let order = rng.choose(&self.orders);
        let Some(&ticket) = valid(&self.house.office.latest(order)).first() else { return };
        if rng.one_in(2) {
            let refund = self.house.refund_request(CLERK, order, &[ticket]);
            return self.house.apply(CLERK, refund).unwrap();
        }
        let wanted = self.house.wanted(rng.index(2), &[(SEATED, ADULT)], None);
        let id = wanted.id;
        let request = self.house.request(Actor::Buyer, order, &[ticket], wanted).unwrap();
        if self.house.apply(Actor::Buyer, request).is_err() {
            self.house.apply(Actor::Buyer, ReleaseHold { id, organization: None }).unwrap();
        }
        self.house.pay_difference(order);
    }

    fn check(&self) {
        for (taken, (price, tickets)) in [0, 1].map(|date| self.taken(date)).iter().cartesian_product(STEPS) {
            assert!(taken.iter().filter(|(_, charge)| *charge == price).count() <= tickets as usize, "{taken:?}");
        }
        let card = self.house.state().memberships_of_customer(self.member).next().unwrap();
        assert_eq!(self.house.state().visits_left(card), Some(VISITS.checked_sub(self.visits_used()).unwrap()));
    }
}

#[test]
fn every_ticket_has_the_cheapest_open_step_and_no_step_or_visit_is_sold_twice() {
    let mut used_up = 0;
    for seed in 0..env_number("BOOKING_SEEDS").unwrap_or(0).max(100) {
        println!("seed {seed}");
        let (mut story, mut rng) = (Story::new(), Rng(seed));
        for _ in 0..40 {
            match rng.index(3) {
                0 if !story.holds.is_empty() => story.end_hold(&mut rng),
                1 if !story.orders.is_empty() => story.change_order(&mut rng),
                _ => story.hold(rng.index(2), 1 + rng.index(3), rng.one_in(3)),
            }
            story.check();
            used_up += u32::from(story.visits_used() == VISITS);
        }
        let paid: i64 = story.orders.iter().map(|id| story.house.paid(*id)).sum();
        assert_eq!(story.house.office.report(GroupBy::Event).total.takings(), paid);
        assert_eq!(invariants::check(story.house.state()), [""; 0]);
    }
    assert!(used_up > 100, "the card was used up in only {used_up} steps");
}
