//! Queues: one number for each person, the draw, admission by pace and seats, and what a turn allows.

use std::ops::Range;
use std::sync::Arc;

use booking::catalogue::ShowtimeDetails;
use booking::command::{
    Access, CancelOrder, DeleteShowtime, JoinQueue, Joiner, MoveQueue, Pay, PlaceHold, PlaceOrder, ReleaseHold,
    SetQueue, UpdateShowtime,
};
use booking::ids::{HoldId, OrderId, OrganizationId, PaymentId, PlanId, RefundId, ShowtimeId, VenueId};
use booking::orders::Buyer;
use booking::queues::{Entrance, Joined, Line, Number, Phase, Queue, Settings, Standing};
use booking::rejection::Conflict;
use booking::{Actor, Command, Loader, RecordKey, Rejection, Reply, Thing, invariants};

use crate::house::{CURTAIN_MS, House, KEY, MIDNIGHT_MS, RowOf, SHOP, hold_of, place_hold, plan, sell};

const SHOW: ShowtimeId = ShowtimeId(1);
const PLAN: PlanId = PlanId(1);
const SEATS: u32 = 100;
const MINUTE: u64 = 60_000;
const OPENS_MS: u64 = MIDNIGHT_MS + 10 * MINUTE;

/// A showtime of 100 seats whose sale opens in ten minutes.
struct Room {
    house: House,
    made: u128,
}

fn joiner(who: u64) -> Joiner {
    Joiner { who, site: 0, line: Line::Public, replaces: None, effort: None }
}

fn public(nth: u32) -> Joined {
    Joined::As(Number { line: Line::Public, nth })
}

impl Room {
    fn new(change: impl FnOnce(&mut Settings)) -> Self {
        let mut room = Self { house: House::new(), made: 0 };
        let row = RowOf { section: "stalls", label: "A", seats: SEATS, category: "front", gap: None, special: &[] };
        room.house.open(SHOW.0, &plan(PLAN, (SHOP, VenueId(1)), &[row], &[]));
        room.change(|details| details.on_sale_from_ms = Some(OPENS_MS));
        let mut settings = Settings { is_on: true, pace: 60_000, ..Settings::default() };
        change(&mut settings);
        room.ask(Command::SetQueue(SetQueue { organization: SHOP, showtime: SHOW, settings, seed: [1; 32] }.into()))
            .unwrap();
        room
    }

    fn ask_as(&mut self, actor: Actor, command: Command) -> Result<Reply, Rejection> {
        let reply = self.house.apply_of(actor, command, None).reply;
        assert_eq!(invariants::check(&self.house.state), Vec::<String>::new());
        reply
    }

    fn ask(&mut self, command: Command) -> Result<Reply, Rejection> {
        self.ask_as(Actor::Buyer, command)
    }

    fn change(&mut self, change: impl FnOnce(&mut ShowtimeDetails)) {
        let showtime = self.house.state.showtime(SHOW).unwrap();
        let (expected, mut details) = (showtime.version, showtime.details.clone());
        change(&mut details);
        self.ask(Command::UpdateShowtime(UpdateShowtime { organization: SHOP, id: SHOW, expected, details }.into()))
            .unwrap();
    }

    fn steer(&mut self, change: impl FnOnce(&mut Settings)) {
        let mut settings = self.queue().settings.clone();
        change(&mut settings);
        self.ask(Command::SetQueue(SetQueue { organization: SHOP, showtime: SHOW, settings, seed: [2; 32] }.into()))
            .unwrap();
    }

    fn queue(&self) -> Arc<Queue> {
        self.house.state.queue(SHOW).unwrap().clone()
    }

    fn phase(&self) -> Phase {
        self.house.state.queue_phase(SHOW, self.house.now_ms)
    }

    fn standing(&self, place: u32) -> Standing {
        self.house.state.standing(&self.queue(), Line::Public, place, self.house.now_ms)
    }

    fn join(&mut self, people: Vec<Joiner>) -> Vec<Joined> {
        let reply = self.ask(Command::JoinQueue(JoinQueue { showtime: SHOW, serial: self.queue().serial, people }));
        if let Ok(Reply::Joined(outcomes)) = reply { outcomes.into() } else { panic!("{reply:?}") }
    }

    fn crowd(&mut self, people: Range<u64>) {
        self.join(people.map(joiner).collect());
    }

    /// Lets time pass as a leader does, a second at a time.
    fn pass_with(&mut self, ms: u64, health: u8) {
        for _ in 0..ms / 1_000 {
            self.house.now_ms += 1_000;
            while self.house.state.next_due_ms().is_some_and(|due_ms| due_ms <= self.house.now_ms) {
                self.ask(Command::Tick).unwrap();
            }
            if self.house.state.queue_is_due(SHOW, self.house.now_ms) {
                self.ask(Command::MoveQueue(MoveQueue { showtime: SHOW, health, seed: [3; 32] })).unwrap();
            }
        }
    }

    fn pass(&mut self, ms: u64) {
        self.pass_with(ms, 100);
    }

    fn open(&mut self) {
        self.pass(OPENS_MS - self.house.now_ms);
    }

    fn free_seats(&self, count: usize) -> Vec<u32> {
        let inventory = self.house.state.inventory(SHOW).unwrap();
        (0..SEATS).filter(|seat| inventory.is_free(*seat)).take(count).collect()
    }

    fn hold(&mut self, place: u32, count: usize) -> Result<u128, Rejection> {
        self.made += 1;
        let hold = PlaceHold { seats: self.free_seats(count), ..hold_of(self.made, SHOW, PLAN) };
        let entrance = Entrance { serial: self.queue().serial, line: Line::Public, place };
        self.ask(Command::PlaceHold(hold.with_access(Access::Queue(entrance)))).map(|_| self.made)
    }

    fn release(&mut self, hold: u128) {
        self.ask(Command::ReleaseHold(ReleaseHold { id: HoldId(hold), organization: None })).unwrap();
    }

    fn records_of_people(&self) -> usize {
        let mut count = 0;
        self.house.state.records(&mut |key, _| {
            let is_one = matches!(key, RecordKey::Arrivals(..) | RecordKey::Wave(..) | RecordKey::Claim(_));
            count += usize::from(is_one || matches!(key, RecordKey::Retired(_)));
        });
        count
    }
}

#[test]
fn those_who_come_before_the_opening_are_drawn_and_later_ones_line_up_behind() {
    let mut room = Room::new(|settings| settings.gather_ms = 5 * MINUTE);
    let early = JoinQueue { showtime: SHOW, serial: room.queue().serial, people: vec![joiner(1)] };
    assert_eq!((room.phase(), room.ask(Command::JoinQueue(early))), (Phase::Early, Err(Conflict::QueueNotOpen.into())));
    room.pass(5 * MINUTE);
    assert_eq!(room.join([7, 8, 7].map(joiner).into()), [1, 2, 1].map(public), "a second tab has the same number");
    assert_eq!(room.join([9, 8].map(joiner).into()), [3, 2].map(public));
    room.steer(|settings| settings.pace = 1);
    assert_eq!((room.phase(), room.queue().seed), (Phase::Gathering, [1; 32]), "staff cannot change the seed");
    assert_eq!(room.hold(1, 1), Err(Rejection::NotOnSale { from_ms: Some(OPENS_MS) }));

    // The next person is faster than the leader's draw.
    room.house.now_ms = OPENS_MS;
    assert_eq!(room.join(vec![joiner(10)]), [public(4)]);
    assert_eq!((room.queue().public.drawn, room.queue().drawn_at_ms), (3, Some(OPENS_MS)));
    let standings = [1, 2, 4].map(|place| room.standing(place));
    let waiting = |ahead| Standing::Waiting { ahead };
    assert_eq!(standings, [Standing::Admitted { until_ms: OPENS_MS + 10 * MINUTE }, waiting(0), waiting(2)]);
}

#[test]
fn an_address_has_a_limit_and_pays_more_as_it_gets_there() {
    let mut room = Room::new(|settings| settings.per_site = 20);
    let from = |site, effort| move |who| Joiner { site, effort, ..joiner(who) };
    let outcomes = room.join((1..=30).map(from(5, Some(1))).collect());
    assert_eq!((outcomes[15], outcomes[16]), (public(16), Joined::TooLittleEffort));
    let outcomes = room.join((17..=30).map(from(5, Some(2))).collect());
    assert_eq!((outcomes[3], outcomes[4]), (public(20), Joined::SiteFull));
    assert_eq!(room.join(vec![from(5, None)(3), from(6, Some(0))(40)]), [3, 21].map(public));
}

#[test]
fn the_pace_follows_staff_and_the_health_of_the_cluster() {
    let mut room = Room::new(|settings| settings.pace = 10);
    room.crowd(0..500);
    room.open();
    room.pass(MINUTE);
    assert_eq!(room.queue().public.admitted, 11);
    assert_eq!(room.queue().speed(Line::Public, room.house.now_ms), 10);
    room.steer(|settings| settings.is_paused = true);
    room.pass(MINUTE);
    assert_eq!((room.phase(), room.queue().public.admitted), (Phase::Paused, 11));
    room.hold(11, 2).unwrap();
    room.steer(|settings| settings.is_paused = false);
    room.pass_with(MINUTE, 50);
    assert_eq!(room.queue().public.admitted, 17, "one at once, then five a minute, and the pause is not made up for");
}

#[test]
fn admission_follows_the_seats_and_stops_when_they_run_out() {
    let mut room = Room::new(|_| {});
    room.crowd(0..1_000);
    room.open();
    room.pass(MINUTE);
    assert_eq!(room.queue().public.admitted, 40, "100 seats for parties of two and a half");
    let holds: Vec<u128> = (1..=25).map(|place| room.hold(place, 4).unwrap()).collect();
    room.pass(3 * MINUTE);
    assert_eq!((room.phase(), room.queue().public.admitted), (Phase::AllHeld, 40));

    // Two holds lapse, and the line moves again, by as many as eight seats can satisfy.
    for hold in &holds[2..] {
        room.ask(sell(*hold, *hold)).unwrap();
    }
    room.pass(3 * MINUTE);
    assert_eq!((room.phase(), room.queue().public.admitted), (Phase::Moving, 43));
    assert_eq!(room.house.state.enough_for(SHOW, &room.queue()), 3);
    let last = room.hold(41, 8).unwrap();
    room.ask(sell(last, last)).unwrap();
    assert_eq!(room.phase(), Phase::SoldOut);
    room.pass(20 * MINUTE);
    assert_eq!(room.queue().public.admitted, 43);
}

#[test]
fn holds_count_only_when_they_are_about_to_lapse() {
    let mut room = Room::new(|_| {});
    room.change(|details| (details.hold_ttl_ms, details.max_places_per_order) = (MINUTE, 2));
    room.crowd(0..100);
    room.open();
    for place in 1..=20 {
        room.hold(place, 2).unwrap();
    }
    room.pass(39_000);
    assert_eq!(room.queue().public.admitted, 50, "the seats that are free are for the 30 who are still choosing");
    room.pass(1_000);
    assert_eq!(room.queue().public.admitted, 70);
}

#[test]
fn people_who_have_left_hold_up_the_line_for_three_minutes_only() {
    let mut room = Room::new(|_| {});
    room.crowd(0..100);
    room.open();
    room.pass(3 * MINUTE);
    assert_eq!(room.queue().public.admitted, 80);
    room.hold(1, 2).unwrap();
    room.pass(7 * MINUTE);
    assert_eq!((room.standing(1), room.hold(1, 2)), (Standing::Lapsed, Err(Conflict::QueueRequired.into())));
    let again = Joiner { replaces: Some(Number { line: Line::Public, nth: 1 }), ..joiner(0) };
    assert_eq!([room.join(vec![again]), room.join(vec![again])], [[public(101)]; 2]);
}

#[test]
fn members_get_their_share_and_what_they_do_not_need_goes_to_the_public() {
    let mut room = Room::new(|settings| (settings.pace, settings.members_share) = (60, 25));
    room.crowd(0..100);
    room.join((100..106).map(|who| Joiner { line: Line::Members, ..joiner(who) }).collect());
    room.open();
    room.pass(17_000);
    assert_eq!((room.queue().public.admitted, room.queue().members.admitted), (15, 5));
    room.pass(20_000);
    assert_eq!((room.queue().public.admitted, room.queue().members.admitted), (34, 6));
}

#[test]
fn a_turn_is_good_for_one_orders_worth_of_places() {
    let mut room = Room::new(|_| {});
    room.crowd(0..50);
    room.open();
    assert_eq!(room.hold(41, 1), Err(Conflict::QueueRequired.into()));
    let first = room.hold(1, 6).unwrap();
    assert_eq!(room.hold(1, 5), Err(Conflict::TurnUsedUp.into()));
    room.release(first);
    let second = room.hold(1, 10).unwrap();
    let order = PlaceOrder {
        id: OrderId(1),
        organization: None,
        holds: vec![HoldId(second)],
        buyer: Buyer { name: "Ada".into(), email: "ada@example.org".into(), ..Buyer::default() },
        pay: Pay::Online { id: PaymentId(1), return_url: None, token: None },
        voucher: None,
        answers: Vec::new(),
        beyond_limit: false,
    };
    room.ask(Command::PlaceOrder(order.into())).unwrap();
    assert_eq!(room.hold(1, 1), Err(Conflict::TurnUsedUp.into()));
    let cancel = CancelOrder { order: OrderId(1), organization: None, refund: RefundId(1), reason: "".into() };
    room.ask(Command::CancelOrder(cancel)).unwrap();
    room.hold(1, 10).unwrap();
}

#[test]
fn partners_have_their_share_and_everybody_else_queues() {
    let mut room = Room::new(|settings| settings.partners_share = 5);
    room.open();
    let refused = Err(Conflict::QueueRequired.into());
    assert_eq!(room.ask(place_hold(1, SHOW, PLAN, &[0])), refused);
    room.ask_as(Actor::Key(KEY), place_hold(2, SHOW, PLAN, &[0, 1, 2])).unwrap();
    assert_eq!(room.ask_as(Actor::Key(KEY), place_hold(3, SHOW, PLAN, &[3, 4, 5])), refused);
    room.release(2);
    room.ask_as(Actor::Key(KEY), place_hold(4, SHOW, PLAN, &[0, 1, 2, 3, 4])).unwrap();
    let settings = Settings::default();
    let theirs = SetQueue { organization: OrganizationId(9), showtime: SHOW, settings, seed: [0; 32] };
    assert_eq!(room.ask(Command::SetQueue(theirs.into())), Err(Rejection::NotFound(Thing::Showtime)));
    room.steer(|settings| settings.is_on = false);
    room.ask(place_hold(5, SHOW, PLAN, &[9])).unwrap();
}

#[test]
fn a_new_opening_starts_a_new_queue() {
    let mut room = Room::new(|_| {});
    room.crowd(0..10);
    room.open();
    let (hold, serial) = (room.hold(1, 2).unwrap(), room.queue().serial);
    room.change(|details| details.on_sale_from_ms = Some(OPENS_MS + MINUTE));
    room.pass(2_000);
    assert_eq!((room.phase(), room.queue().seed, room.records_of_people()), (Phase::Gathering, [3; 32], 0));
    let stale = JoinQueue { showtime: SHOW, serial, people: vec![joiner(1)] };
    assert_eq!(room.ask(Command::JoinQueue(stale)), Err(Conflict::QueueNotOpen.into()));
    assert_eq!(room.join(vec![joiner(5)]), [public(1)]);
    room.release(hold);
}

#[test]
fn people_are_stored_until_sales_end_and_the_draw_for_good() {
    let mut room = Room::new(|_| {});
    (0..3).for_each(|nth| room.crowd(1_000 * nth..1_000 * (nth + 1)));
    room.open();
    let hold = room.hold(1, 2).unwrap();
    room.ask(sell(hold, hold)).unwrap();
    let mut loader = Loader::default();
    room.house.state.records(&mut |key, record| loader.put(key, record).unwrap());
    room.house.state = loader.finish().unwrap();
    assert_eq!(room.join(vec![joiner(2_500)]), [public(2_501)]);
    assert_eq!(room.hold(1, 9), Err(Conflict::TurnUsedUp.into()));

    room.house.now_ms = CURTAIN_MS;
    room.pass(2_000);
    assert_eq!((room.phase(), room.records_of_people()), (Phase::Closed, 0));
    assert_eq!((room.queue().seed, room.queue().public.drawn), ([1; 32], 3_000));
    assert!(!room.house.state.queue_is_due(SHOW, room.house.now_ms));
}

#[test]
fn a_queue_goes_with_its_showtime() {
    let mut room = Room::new(|_| {});
    room.crowd(0..10);
    room.ask(Command::DeleteShowtime(DeleteShowtime { organization: SHOP, id: SHOW })).unwrap();
    room.pass(1_000);
    assert_eq!((room.house.state.queue(SHOW), room.records_of_people()), (None, 0));
}
