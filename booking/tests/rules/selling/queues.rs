//! Queues: one number per person, the lottery, admission by rate and free seats, and how many places an admitted person
//! may hold.

use std::ops::Range;
use std::sync::Arc;

use booking::catalogue::ShowtimeDetails;
use booking::catalogue::prices::calculation::Discount;
use booking::command::rejection::Conflict;
use booking::command::{
    Access, CancelOrder, CreateVouchers, DeleteShowtime, ExtendHold, JoinQueue, Joiner, MoveQueue, Pay, PlaceHold,
    ReleaseHold, SetQueue, UpdateShowtime,
};
use booking::ids::{HoldId, OrderId, OrganizationId, PaymentId, PlanId, RefundId, ShowtimeId, VenueId};
use booking::selling::orders::Buyer;
use booking::selling::presales::{Presale, PresaleGroup};
use booking::selling::queues::{JoinOutcome, Line, Number, Phase, PositionStatus, Queue, QueuePosition, Settings};
use booking::state::invariants;
use booking::{Actor, Added, Command, Loader, Payload, RecordKey, Rejection, Reply, Resource};

use super::hold_changes::change_hold;
use crate::fixture::{
    Fixture, KEY, MIDNIGHT_MS, RowSpec, SHOP, SHOW_START_MS, empty_hold, place_hold, plain_order, plan, sell,
};

const SHOW: ShowtimeId = ShowtimeId(1);
const PLAN: PlanId = PlanId(1);
const SEATS: u32 = 100;
const MINUTE: u64 = 60_000;
const OPENS_MS: u64 = MIDNIGHT_MS + 10 * MINUTE;

/// A showtime with 100 seats and a queue, whose sale opens in ten minutes.
struct QueueFixture {
    fixture: Fixture,
    last_id: u128,
}

fn joiner(person: u64) -> Joiner {
    Joiner { person_hash: person, address_hash: 0, line: Line::Public, replaces: None, effort: None }
}

fn public(nth: u32) -> JoinOutcome {
    JoinOutcome::Numbered(Number { line: Line::Public, nth })
}

impl QueueFixture {
    fn new(change: impl FnOnce(&mut Settings)) -> Self {
        let mut room = Self { fixture: Fixture::new(), last_id: 0 };
        let row = RowSpec { section: "stalls", label: "A", seats: SEATS, category: "front", gap: None, special: &[] };
        room.fixture.open(SHOW.0, &plan(PLAN, SHOP, VenueId(1), &[row], &[]));
        room.update_showtime(|details| details.on_sale_from_ms = Some(OPENS_MS));
        let mut settings = Settings { is_on: true, rate_per_minute: 60_000, ..Settings::default() };
        change(&mut settings);
        room.apply(Command::SetQueue(SetQueue { organization: SHOP, showtime: SHOW, settings, seed: [1; 32] }.into()))
            .unwrap();
        room
    }

    fn apply_as(&mut self, actor: Actor, command: Command) -> Result<Reply, Rejection> {
        let reply = self.fixture.apply_as(actor, command, None).reply;
        assert_eq!(invariants::check(&self.fixture.state), Vec::<String>::new());
        reply
    }

    fn apply(&mut self, command: Command) -> Result<Reply, Rejection> {
        self.apply_as(Actor::Buyer, command)
    }

    fn update_showtime(&mut self, change: impl FnOnce(&mut ShowtimeDetails)) {
        let showtime = self.fixture.state.showtime(SHOW).unwrap();
        let (expected, mut details) = (showtime.version, showtime.details.clone());
        change(&mut details);
        self.apply(Command::UpdateShowtime(UpdateShowtime { organization: SHOP, id: SHOW, expected, details }.into()))
            .unwrap();
    }

    fn update_settings(&mut self, change: impl FnOnce(&mut Settings)) {
        let mut settings = self.queue().settings.clone();
        change(&mut settings);
        self.apply(Command::SetQueue(SetQueue { organization: SHOP, showtime: SHOW, settings, seed: [2; 32] }.into()))
            .unwrap();
    }

    fn queue(&self) -> Arc<Queue> {
        self.fixture.state.queue(SHOW).unwrap().clone()
    }

    fn phase(&self) -> Phase {
        self.fixture.state.queue_phase(SHOW, self.fixture.now_ms)
    }

    fn status(&self, position: u32) -> PositionStatus {
        self.fixture.state.position_status(&self.queue(), Line::Public, position, self.fixture.now_ms)
    }

    fn join(&mut self, people: Vec<Joiner>) -> Vec<JoinOutcome> {
        let reply = self.apply(Command::JoinQueue(JoinQueue { showtime: SHOW, serial: self.queue().serial, people }));
        if let Ok(Reply::Joined(outcomes)) = reply { outcomes.into() } else { panic!("{reply:?}") }
    }

    fn join_many(&mut self, people: Range<u64>) {
        self.join(people.map(joiner).collect());
    }

    /// Advances time a second at a time, applying the `Tick` and `MoveQueue` commands that a leader would propose.
    fn advance_with_limit(&mut self, ms: u64, health: u8, rate_max: Option<u32>) {
        for _ in 0..ms / 1_000 {
            self.fixture.now_ms += 1_000;
            while self.fixture.state.next_due_ms().is_some_and(|due_ms| due_ms <= self.fixture.now_ms) {
                self.apply(Command::Tick).unwrap();
            }
            if self.fixture.state.queue_is_due(SHOW, self.fixture.now_ms) {
                self.apply(Command::MoveQueue(MoveQueue {
                    showtime: SHOW,
                    health,
                    rate_max: Added(rate_max),
                    seed: [3; 32],
                }))
                .unwrap();
            }
        }
    }

    fn advance(&mut self, ms: u64) {
        self.advance_with_limit(ms, 100, None);
    }

    fn advance_to_opening(&mut self) {
        self.advance(OPENS_MS - self.fixture.now_ms);
    }

    fn free_seats(&self, count: usize) -> Vec<u32> {
        let inventory = self.fixture.state.inventory(SHOW).unwrap();
        (0..SEATS).filter(|seat| inventory.is_free(*seat)).take(count).collect()
    }

    fn hold(&mut self, position: u32, count: usize) -> Result<u128, Rejection> {
        self.last_id += 1;
        let hold = PlaceHold { seats: self.free_seats(count), ..empty_hold(self.last_id, SHOW, PLAN) };
        let entrance = QueuePosition { serial: self.queue().serial, line: Line::Public, position };
        self.apply(Command::PlaceHold(hold.with_access(Access::Queue(entrance)))).map(|_| self.last_id)
    }

    fn release(&mut self, hold: u128) {
        self.apply(Command::ReleaseHold(ReleaseHold { id: HoldId(hold), organization: None })).unwrap();
    }

    fn person_record_count(&self) -> usize {
        let mut count = 0;
        self.fixture.state.records(&mut |key, _| {
            let is_person_record =
                matches!(key, RecordKey::Arrivals(..) | RecordKey::AdmissionBatch(..) | RecordKey::Claim(_));
            count += usize::from(is_person_record || matches!(key, RecordKey::Retired(_)));
        });
        count
    }
}

#[test]
fn early_arrivals_enter_the_lottery_and_later_ones_queue_behind() {
    let mut room = QueueFixture::new(|settings| settings.gather_ms = 5 * MINUTE);
    let early = JoinQueue { showtime: SHOW, serial: room.queue().serial, people: vec![joiner(1)] };
    assert_eq!(
        (room.phase(), room.apply(Command::JoinQueue(early))),
        (Phase::Early, Err(Conflict::QueueNotOpen.into()))
    );
    room.advance(5 * MINUTE);
    assert_eq!(room.join([7, 8, 7].map(joiner).into()), [1, 2, 1].map(public), "a second tab has the same number");
    assert_eq!(room.join([9, 8].map(joiner).into()), [3, 2].map(public));
    room.update_settings(|settings| settings.rate_per_minute = 1);
    assert_eq!((room.phase(), room.queue().seed), (Phase::Gathering, [1; 32]), "staff cannot change the seed");
    assert_eq!(room.hold(1, 1), Err(Rejection::NotOnSale { from_ms: Some(OPENS_MS) }));

    // The next person joins after the opening, but before the leader has run the lottery.
    room.fixture.now_ms = OPENS_MS;
    assert_eq!(room.join(vec![joiner(10)]), [public(4)]);
    assert_eq!((room.queue().public.drawn, room.queue().drawn_at_ms), (3, Some(OPENS_MS)));
    let statuses = [1, 2, 4].map(|position| room.status(position));
    let waiting = |ahead| PositionStatus::Waiting { ahead };
    assert_eq!(statuses, [PositionStatus::Admitted { until_ms: OPENS_MS + 10 * MINUTE }, waiting(0), waiting(2)]);
}

#[test]
fn ip_address_has_a_limit_and_needs_more_proof_of_work_near_it() {
    let mut room = QueueFixture::new(|settings| settings.per_address = 20);
    let from = |site, effort| move |person| Joiner { address_hash: site, effort, ..joiner(person) };
    let outcomes = room.join((1..=30).map(from(5, Some(1))).collect());
    assert_eq!((outcomes[15], outcomes[16]), (public(16), JoinOutcome::ProofTooWeak));
    let outcomes = room.join((17..=30).map(from(5, Some(2))).collect());
    assert_eq!((outcomes[3], outcomes[4]), (public(20), JoinOutcome::AddressFull));
    assert_eq!(room.join(vec![from(5, None)(3), from(6, Some(0))(40)]), [3, 21].map(public));
}

#[test]
fn admission_rate_follows_the_settings_and_cluster_health() {
    let mut room = QueueFixture::new(|settings| settings.rate_per_minute = 10);
    room.join_many(0..500);
    room.advance_to_opening();
    room.advance(MINUTE);
    assert_eq!(room.queue().public.admitted, 11);
    assert_eq!(room.queue().speed(Line::Public, room.fixture.now_ms), 10);
    room.update_settings(|settings| settings.is_paused = true);
    room.advance(MINUTE);
    assert_eq!((room.phase(), room.queue().public.admitted), (Phase::Paused, 11));
    room.hold(11, 2).unwrap();
    room.update_settings(|settings| settings.is_paused = false);
    room.advance_with_limit(MINUTE, 50, None);
    assert_eq!(room.queue().public.admitted, 17, "one at once, then five a minute, and the pause is not made up for");
}

#[test]
fn the_leaders_rate_is_exact_and_never_above_the_configured_one() {
    for (configured, limit, rate) in [(60_000, 7, 7), (5, 7, 5)] {
        let mut room = QueueFixture::new(|settings| settings.rate_per_minute = configured);
        room.join_many(0..500);
        room.advance_with_limit(OPENS_MS - room.fixture.now_ms + 2 * MINUTE, 1, Some(limit));
        assert_eq!(room.queue().public.admitted, 1 + 2 * rate);
    }
}

#[test]
fn the_speed_is_measured_anew_when_staff_change_the_pace() {
    let mut room = QueueFixture::new(|settings| settings.rate_per_minute = 2);
    room.join_many(0..500);
    room.advance_to_opening();
    room.advance(2 * MINUTE);
    room.update_settings(|settings| settings.rate_per_minute = 60);
    room.advance(10_000);
    assert_eq!(room.queue().speed(Line::Public, room.fixture.now_ms), 60);
}

#[test]
fn people_who_have_not_come_stop_counting_once_the_others_have_shown_how_long_it_takes() {
    let mut room = QueueFixture::new(|_| {});
    room.update_showtime(|details| details.max_places_per_order = 1);
    room.join_many(0..1_000);
    let figures = |room: &QueueFixture| {
        let buyers = room.fixture.state.buyers_per_mille(&room.queue(), room.fixture.now_ms);
        (room.queue().public.admitted, buyers)
    };
    room.advance_to_opening();
    room.advance(10_000);
    for position in 1..=40 {
        room.hold(position, 1).unwrap();
    }
    room.advance(29_000);
    assert_eq!(figures(&room), (SEATS, 1_000));
    room.advance(1_000);
    assert_eq!(figures(&room), (SEATS + 60, 500), "40 of 100, with 20 more who are assumed to buy");
}

#[test]
fn admission_follows_the_seats_and_stops_when_they_run_out() {
    let mut room = QueueFixture::new(|_| {});
    room.join_many(0..1_000);
    room.advance_to_opening();
    room.advance(MINUTE);
    assert_eq!(room.queue().public.admitted, 40, "100 seats for parties of two and a half");
    let holds: Vec<u128> = (1..=25).map(|position| room.hold(position, 4).unwrap()).collect();
    room.advance(3 * MINUTE);
    assert_eq!((room.phase(), room.queue().public.admitted), (Phase::AllHeld, 40));

    // Two holds expire and free eight seats, for which the queue admits three more people.
    for hold in &holds[2..] {
        room.apply(sell(*hold, *hold)).unwrap();
    }
    room.advance(3 * MINUTE);
    assert_eq!((room.phase(), room.queue().public.admitted), (Phase::Moving, 43));
    assert_eq!(room.fixture.state.people_servable(SHOW, &room.queue()), 3);
    let last = room.hold(41, 8).unwrap();
    room.apply(sell(last, last)).unwrap();
    assert_eq!(room.phase(), Phase::SoldOut);
    room.advance(20 * MINUTE);
    assert_eq!(room.queue().public.admitted, 43);
}

#[test]
fn held_seats_count_as_available_only_shortly_before_they_expire() {
    let mut room = QueueFixture::new(|_| {});
    room.update_showtime(|details| (details.hold_ttl_ms, details.max_places_per_order) = (MINUTE, 2));
    room.join_many(0..100);
    room.advance_to_opening();
    for position in 1..=20 {
        room.hold(position, 2).unwrap();
    }
    room.advance(39_000);
    assert_eq!(room.queue().public.admitted, 50, "the seats that are free are for the 30 who are still choosing");
    room.advance(1_000);
    assert_eq!(room.queue().public.admitted, 70);
}

#[test]
fn absent_people_delay_the_queue_for_only_three_minutes() {
    let mut room = QueueFixture::new(|_| {});
    room.join_many(0..100);
    room.advance_to_opening();
    room.advance(3 * MINUTE);
    assert_eq!(room.queue().public.admitted, 80);
    room.hold(1, 2).unwrap();
    room.advance(7 * MINUTE);
    assert_eq!((room.status(1), room.hold(1, 2)), (PositionStatus::Lapsed, Err(Conflict::QueueRequired.into())));
    let rejoiner = Joiner { replaces: Some(Number { line: Line::Public, nth: 1 }), ..joiner(0) };
    assert_eq!([room.join(vec![rejoiner]), room.join(vec![rejoiner])], [[public(101)]; 2]);
}

#[test]
fn members_get_their_share_and_the_unused_part_goes_to_the_public() {
    let mut room = QueueFixture::new(|settings| (settings.rate_per_minute, settings.members_share) = (60, 25));
    room.join_many(0..100);
    room.join((100..106).map(|person| Joiner { line: Line::Members, ..joiner(person) }).collect());
    room.advance_to_opening();
    room.advance(17_000);
    assert_eq!((room.queue().public.admitted, room.queue().members.admitted), (15, 5));
    room.advance(20_000);
    assert_eq!((room.queue().public.admitted, room.queue().members.admitted), (34, 6));
}

#[test]
fn admission_allows_the_places_of_one_order() {
    let mut room = QueueFixture::new(|_| {});
    room.join_many(0..50);
    room.advance_to_opening();
    assert_eq!(room.hold(41, 1), Err(Conflict::QueueRequired.into()));
    let first = room.hold(1, 6).unwrap();
    assert_eq!(room.hold(1, 5), Err(Conflict::QueueAllowanceExceeded.into()));
    room.release(first);
    let second = room.hold(1, 10).unwrap();
    let order = plain_order(
        OrderId(1),
        vec![HoldId(second)],
        Buyer { name: "Ada".into(), email: "ada@example.org".into(), ..Buyer::default() },
        Pay::Online { id: PaymentId(1), return_url: None, token: None },
    );
    room.apply(Command::PlaceOrder(order.into())).unwrap();
    assert_eq!(room.hold(1, 1), Err(Conflict::QueueAllowanceExceeded.into()));
    let cancel = CancelOrder { order: OrderId(1), organization: None, refund: RefundId(1), reason: "".into() };
    room.apply(Command::CancelOrder(cancel)).unwrap();
    room.hold(1, 10).unwrap();
}

#[test]
fn a_changed_hold_counts_against_its_admission_without_the_queue_ticket() {
    let mut room = QueueFixture::new(|_| {});
    room.join_many(0..50);
    room.advance_to_opening();
    let first = HoldId(room.hold(1, 4).unwrap());
    room.hold(1, 3).unwrap();
    let seats: Vec<u32> = (50..58).collect();
    assert_eq!(change_hold(&mut room.fixture, first, &seats), Err(Conflict::QueueAllowanceExceeded.into()));
    change_hold(&mut room.fixture, first, &seats[..7]).unwrap();
    assert_eq!(room.hold(1, 1), Err(Conflict::QueueAllowanceExceeded.into()));
    change_hold(&mut room.fixture, first, &seats[..2]).unwrap();
    room.hold(1, 5).unwrap();
}

#[test]
fn partners_have_their_share_and_everybody_else_queues() {
    let mut room = QueueFixture::new(|settings| settings.partners_share = 5);
    room.advance_to_opening();
    let rejected = Err(Conflict::QueueRequired.into());
    assert_eq!(room.apply(place_hold(1, SHOW, PLAN, &[0])), rejected);
    room.apply_as(Actor::Key(KEY), place_hold(2, SHOW, PLAN, &[0, 1, 2])).unwrap();
    assert_eq!(room.apply_as(Actor::Key(KEY), place_hold(3, SHOW, PLAN, &[3, 4, 5])), rejected);
    room.release(2);
    room.apply_as(Actor::Key(KEY), place_hold(4, SHOW, PLAN, &[0, 1, 2, 3, 4])).unwrap();
    let settings = Settings::default();
    let foreign = SetQueue { organization: OrganizationId(9), showtime: SHOW, settings, seed: [0; 32] };
    assert_eq!(room.apply(Command::SetQueue(foreign.into())), Err(Rejection::NotFound(Resource::Showtime)));
    room.update_settings(|settings| settings.is_on = false);
    room.apply(place_hold(5, SHOW, PLAN, &[9])).unwrap();
}

#[test]
fn a_new_opening_starts_a_new_queue() {
    let mut room = QueueFixture::new(|_| {});
    room.join_many(0..10);
    room.advance_to_opening();
    let (hold, serial) = (room.hold(1, 2).unwrap(), room.queue().serial);
    room.update_showtime(|details| details.on_sale_from_ms = Some(OPENS_MS + MINUTE));
    room.advance(2_000);
    assert_eq!((room.phase(), room.queue().seed, room.person_record_count()), (Phase::Gathering, [3; 32], 0));
    let stale = JoinQueue { showtime: SHOW, serial, people: vec![joiner(1)] };
    assert_eq!(room.apply(Command::JoinQueue(stale)), Err(Conflict::QueueNotOpen.into()));
    assert_eq!(room.join(vec![joiner(5)]), [public(1)]);
    room.release(hold);
}

#[test]
fn people_are_purged_when_sales_end_and_the_lottery_is_kept() {
    let mut room = QueueFixture::new(|_| {});
    (0..3).for_each(|nth| room.join_many(1_000 * nth..1_000 * (nth + 1)));
    room.advance_to_opening();
    let hold = room.hold(1, 2).unwrap();
    room.apply(sell(hold, hold)).unwrap();
    let mut loader = Loader::default();
    room.fixture.state.records(&mut |key, record| loader.put(key, record).unwrap());
    room.fixture.state = loader.finish().unwrap();
    assert_eq!(room.join(vec![joiner(2_500)]), [public(2_501)]);
    assert_eq!(room.hold(1, 9), Err(Conflict::QueueAllowanceExceeded.into()));

    room.fixture.now_ms = SHOW_START_MS;
    room.advance(2_000);
    assert_eq!((room.phase(), room.person_record_count()), (Phase::Closed, 0));
    assert_eq!((room.queue().seed, room.queue().public.drawn), ([1; 32], 3_000));
    assert!(!room.fixture.state.queue_is_due(SHOW, room.fixture.now_ms));
}

#[test]
fn queue_is_deleted_with_its_showtime() {
    let mut room = QueueFixture::new(|_| {});
    room.join_many(0..10);
    room.apply(Command::DeleteShowtime(DeleteShowtime { organization: SHOP, id: SHOW })).unwrap();
    room.advance(1_000);
    assert_eq!((room.fixture.state.queue(SHOW), room.person_record_count()), (None, 0));
}

#[test]
fn a_turn_keeps_its_time_when_the_time_is_set() {
    let mut room = QueueFixture::new(|_| {});
    room.fixture.now_ms = OPENS_MS;
    room.join(vec![joiner(1)]);
    room.advance(1_000);
    let PositionStatus::Admitted { until_ms } = room.status(1) else { panic!("not admitted") };
    crate::time::set_time(&mut room.fixture, 3_600_000);
    assert_eq!(room.status(1), PositionStatus::Admitted { until_ms: until_ms + 3_600_000 });
    room.hold(1, 1).unwrap();
}

#[test]
fn a_presale_moves_only_the_members_line_and_keeps_the_seed_secret() {
    let mut room = QueueFixture::new(|settings| settings.gather_ms = MINUTE);
    let (first, details) = (booking::ids::VoucherId(1), crate::catalogue::prices::voucher(Discount::Share(1)));
    let create = CreateVouchers { first, organization: SHOP, codes: vec!["EARLY".into()], details };
    room.apply_as(Actor::Key(KEY), create.into_command()).unwrap();
    let presale = Presale { group: PresaleGroup::Voucher(first), from_ms: MIDNIGHT_MS + MINUTE };
    room.update_showtime(|details| *details.presales = Some([presale].into()));
    let member = |person| Joiner { line: Line::Members, ..joiner(person) };
    let counts =
        |room: &QueueFixture| Line::ALL.map(|line| (room.queue().line(line).drawn, room.queue().line(line).admitted));
    assert_eq!(room.join(vec![member(1), member(2), joiner(3)])[2], JoinOutcome::QueueFull);
    room.advance(MINUTE + 1_000);
    assert_eq!((counts(&room), room.phase(), room.queue().drawn_at_ms), ([(0, 0), (2, 2)], Phase::Early, None));

    let entrance = QueuePosition { serial: room.queue().serial, line: Line::Members, position: 1 };
    let hold = PlaceHold { seats: vec![0], voucher: Some("EARLY".into()), ..empty_hold(1, SHOW, PLAN) };
    assert_eq!(room.apply(hold.clone().into_command()), Err(Conflict::QueueRequired.into()));
    room.apply(hold.with_access(Access::Queue(entrance)).into_command()).unwrap();
    room.advance(8 * MINUTE);
    room.join(vec![joiner(4), joiner(5), member(6)]);
    room.advance(2_000);
    assert_eq!((counts(&room), room.phase()), ([(0, 0), (2, 3)], Phase::Gathering));
    room.advance(MINUTE);
    assert_eq!((counts(&room), room.queue().drawn_at_ms), ([(2, 2), (2, 3)], Some(OPENS_MS)));
}

#[test]
fn a_hold_gets_further_extensions_only_while_nobody_queues() {
    let mut room = QueueFixture::new(|_| {});
    room.update_showtime(|details| details.max_extensions = 10);
    room.join_many(1..2);
    room.advance_to_opening();
    room.advance(2_000);
    let extend = ExtendHold { id: HoldId(room.hold(1, 2).unwrap()), organization: None };
    let extend = |room: &mut QueueFixture| {
        room.advance(4 * MINUTE);
        room.apply(extend.clone().into_command()).map(drop)
    };
    assert_eq!([extend(&mut room), extend(&mut room)], [Ok(()), Ok(())]);
    room.update_settings(|settings| settings.is_paused = true);
    room.join_many(2..3);
    assert_eq!(extend(&mut room), Err(Conflict::OthersWaiting.into()));
}
