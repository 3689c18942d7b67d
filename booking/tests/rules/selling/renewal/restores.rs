//! Law 9 for subscribers and members: after a restore, and what the pages ask of staff, nobody has lost a seat or a
//! membership, and nobody pays twice.

use std::collections::BTreeMap;
use std::sync::Arc;

use booking::command::LostSaleDecision::{Dismiss, Restore};
use booking::command::rejection::Conflict;
use booking::command::{
    ActivateMembership, CancelSubscription, ChangeMembership, ChangeRenewal, EraseCustomer, HoldPackage,
    ImportSubscribers, LostChangeDecision, MarkRestored, MembershipChange, NewLines, NewMembership, OpenSales, Pay,
    PlaceOrder, RenewalChange, ReplaceCard,
};
use booking::finance::lost_sales::sources::CapturedPayment;
use booking::finance::lost_sales::{LostOrder, LostSale};
use booking::identity::audit::Action;
use booking::ids::{CustomerId, HoldId, MembershipId, OrderId};
use booking::limits::DAY_MS;
use booking::operations::backups::lost_changes::LostChangeState;
use booking::selling::inventory::PlaceState::{Blocked, Free, Sold};
use booking::selling::memberships::{Membership, MembershipState};
use booking::selling::orders::{Buyer, Order};
use booking::selling::packages::SeasonTicketState;
use booking::selling::packages::renewal::{Answer, News, Obstacle, RenewalTerms, RightState, SeatRight};
use booking::state::invariants;
use booking::{Added, Payload as _, State};
use itertools::Itertools as _;
use seeded::Rng;

use super::examples::{between_seasons, in_renewal, paid};
use super::{ANSWER_MS, HALL, OFFER_MS, SWAPS_MS, Theatre, email, package, wish};
use crate::fixture::{SHOP, plain_order};
use crate::random::env_number;
use crate::selling::memberships::FRIENDS;

const STORIES: u64 = 60;
const STEPS: usize = 45;

/// A theatre that keeps its log, and what its payment provider knows.
struct Old {
    theatre: Theatre,
    payments: Vec<CapturedPayment>,
}

impl Old {
    fn new(mut theatre: Theatre) -> Self {
        theatre.office.set_scheme(FRIENDS, |_| {});
        theatre.office.fixture.log = Some(Vec::new());
        Self { theatre, payments: Vec::new() }
    }

    fn place(&mut self, buyer: Buyer, holds: Vec<HoldId>, lines: Option<NewLines>, is_by_card: bool) -> Arc<Order> {
        let office = &mut self.theatre.office;
        let (id, pay) = (OrderId(office.next_id()), if is_by_card { office.pay_online() } else { Pay::Cash });
        let (organization, lines) = ((!is_by_card).then_some(SHOP), Added(lines.map(Box::new)));
        office.apply(PlaceOrder { organization, lines, ..plain_order(id, holds, buyer, pay) }.into_command()).unwrap();
        if is_by_card {
            self.payments.push(office.captured(&office.latest(id)));
        }
        self.theatre.wait(1);
        self.theatre.office.latest(id)
    }

    fn subscribe(&mut self, buyer: Buyer, seats: &[u32], is_by_card: bool) -> Option<Arc<Order>> {
        let wanted = self.theatre.wanted(0, seats);
        self.theatre.apply(HoldPackage { package: package(self.theatre.season), wanted: wanted.clone() }).ok()?;
        Some(self.place(buyer, vec![wanted.id], None, is_by_card))
    }

    fn renew(&mut self, right: &SeatRight, is_by_card: bool) -> Option<Arc<Order>> {
        let hold = self.theatre.hold(right.id).ok()?;
        Some(self.place(person("typed"), vec![hold], None, is_by_card))
    }

    fn buy_membership(&mut self, buyer: Buyer, is_gift: bool, is_by_card: bool) -> MembershipId {
        let (id, (message, starts_on_request)) = (MembershipId(self.theatre.office.next_id()), Default::default());
        let memberships = vec![NewMembership { id, scheme: FRIENDS, is_gift, message, starts_on_request }];
        let currency = self.theatre.state().package(package(0)).map(|one| one.details.currency);
        self.place(buyer, Vec::new(), Some(NewLines { memberships, currency, ..NewLines::default() }), is_by_card);
        id
    }

    fn moments(&self) -> usize {
        self.theatre.office.fixture.log.as_ref().unwrap().len()
    }

    /// The cluster that is restored without the log from `moment` on, an hour after the end, with its sales closed.
    fn restore(&self, moment: usize, has_log: bool) -> Theatre {
        let mut old = self.theatre.office.clone();
        let log = old.fixture.log.take().unwrap();
        let mut backup = old.clone();
        (backup.fixture.state, backup.fixture.now_ms) = (log[moment].before.clone(), log[moment].before.now_ms());
        let mut office = backup.successor();
        office.apply(MarkRestored { restored_at_ms: old.fixture.now_ms, close_sales: true }.into_command()).unwrap();
        office.advance(old.fixture.now_ms - backup.fixture.now_ms + 3_600_000);
        if has_log {
            office.read_log(&log[moment..], &old);
        }
        let sales = self.payments.iter().map(|paid| LostSale {
            order: Some(LostOrder::from_payment(paid.clone(), None).into()),
            ..LostSale::empty(SHOP, paid.order)
        });
        for found in office.fixture.state.lost_sales_to_add(sales) {
            office.apply(found.into_command()).unwrap();
        }
        Theatre { office, season: 1, post: self.theatre.post.clone() }
    }
}

fn person(name: &str) -> Buyer {
    Buyer { name: name.into(), email: email(name), ..Buyer::default() }
}

impl Theatre {
    /// What the button "Restore all" does.
    fn restore_all(&mut self) {
        while let Some(id) = self.restorable() {
            self.office.decide_lost(id, Restore).unwrap();
        }
    }

    fn restorable(&self) -> Option<OrderId> {
        self.state().open_lost_sales().find(|sale| self.state().obstacle(sale).is_none()).map(|sale| sale.id)
    }

    fn open_sales(&mut self) {
        self.apply(OpenSales).unwrap();
        self.hear_offers();
    }

    /// Whoever the backup has as told knows of the offer that it has.
    fn hear_offers(&mut self) {
        for right in self.rights().iter().filter(|right| !right.is_untold()) {
            self.forget_reach(right.id);
            self.reach(right.id, 0);
        }
    }

    fn confirm_deadline(&mut self) {
        let terms = self.state().renewal(package(1)).unwrap().terms.unwrap();
        self.change(RenewalChange::Terms(terms)).unwrap();
    }

    fn state_of(&self, name: &str) -> (RightState, Vec<u32>) {
        (self.right(name).state.clone(), self.seats(&self.right(name)))
    }

    fn season_tickets(&self) -> usize {
        self.state().season_tickets_in(package(1)).filter(|one| one.state == SeasonTicketState::Active).count()
    }
}

/// Ada and Cem swap their seats, and Ada pays for her new ones. Returns the moment before the round, and her order.
fn swapped() -> (Old, usize, OrderId) {
    let mut theatre = between_seasons(false);
    theatre.season = 0;
    theatre.subscribe("cem", &[21, 22]).unwrap();
    theatre.season = 1;
    theatre.roll_over();
    theatre.open();
    let mut old = Old::new(theatre);
    for (name, seats) in [("ada", [21, 22]), ("cem", [11, 12])] {
        old.theatre.answer(old.theatre.right(name).id, Answer::Move(vec![wish(&seats)])).unwrap();
    }
    old.theatre.wait_days(ANSWER_MS);
    let moment = old.moments();
    old.theatre.run_swaps();
    let order = old.renew(&old.theatre.right("ada"), true).unwrap().id;
    (old, moment, order)
}

#[test]
fn subscribers_who_have_paid_elsewhere_are_imported_only_once_sales_are_open() {
    let (old, moment, _) = swapped();
    let mut new = old.restore(moment, false);
    let rows = vec![paid("eve", 5, 700)];
    let import =
        ImportSubscribers { organization: SHOP, package: package(1), plan: HALL, rows: rows.clone(), is_last: true };
    assert_eq!(new.apply(import).map(drop), Err(Conflict::SalesClosed.into()));
    new.restore_all();
    new.open_sales();
    new.import(rows);
    assert!(matches!(new.state_of("eve").0, RightState::Kept(_)));
}

#[test]
fn a_lost_swap_costs_nobody_their_seats() {
    let (old, moment, order) = swapped();
    for has_log in [true, false] {
        let mut new = old.restore(moment, has_log);
        let swap = (Action::RightsMoved, "ada, cem".into(), LostChangeState::Repeated);
        assert_eq!(new.office.listed().contains(&swap), has_log, "{:?}", new.office.listed());
        new.restore_all();
        new.open_sales();
        assert_eq!(new.state_of("ada"), (RightState::Kept(order), vec![21, 22]));
        assert_eq!(new.state_of("cem"), (RightState::Open, vec![11, 12]));
        new.keep("cem", new.right("cem").id).unwrap();
    }
}

#[test]
fn a_right_whose_seats_have_gone_waits_for_staff_and_gets_them_back_if_the_sale_is_dismissed() {
    let (old, _, order) = swapped();
    let mut new = old.restore(0, false);
    let mut dismissed = new.clone();
    let mut undecided = new.clone();
    undecided.open_sales();
    let answered = undecided.answer(undecided.right("ada").id, Answer::End).map(drop);
    assert_eq!(answered, Err(Conflict::RightInLostSale.into()), "she has paid");
    new.restore_all();
    new.open_sales();
    new.confirm_deadline();
    new.wait_days(SWAPS_MS);
    assert_eq!(new.state_of("cem").0, RightState::Impossible(Obstacle::Taken));
    assert!(new.state().is_invited(&new.right("cem")), "the link still opens");
    assert_eq!([11, 21].map(|seat| new.on_each_date(seat)), [[Free; 3], [Sold; 3]]);

    dismissed.office.decide_lost(order, Dismiss).unwrap();
    assert_eq!([11, 21].map(|seat| dismissed.on_each_date(seat)), [[Blocked; 3]; 2]);
}

#[test]
fn a_rollover_that_is_made_again_bills_nobody_who_has_paid_or_left() {
    let mut old = Old::new(between_seasons(true));
    old.theatre.roll_over();
    old.theatre.open();
    let order = old.renew(&old.theatre.right("ada"), true).unwrap();
    old.theatre.answer(old.theatre.right("ben").id, Answer::End).unwrap();

    let mut new = old.restore(0, true);
    assert_eq!(new.office.listed()[2], (Action::RightAnswered, "ben".into(), LostChangeState::Waiting));
    let roll_over =
        ChangeRenewal { organization: SHOP, package: package(1), change: RenewalChange::RollOver(package(0)) };
    assert_eq!(new.apply(roll_over), Err(Conflict::RolloverAwaitsLostSales.into()));
    new.restore_all();
    new.roll_over();
    new.open();
    assert_eq!(new.state_of("ben").0, RightState::Ended, "all of it can be put back while sales are closed");
    new.open_sales();
    new.wait_days(SWAPS_MS + OFFER_MS);
    assert_eq!(
        (new.state_of("ada"), new.news(new.right("ada").id)),
        ((RightState::Kept(order.id), vec![11, 12]), vec![])
    );
    assert_eq!((new.state_of("ben").0, new.season_tickets()), (RightState::Ended, 2));
    let since_ms = |theatre: &Theatre| theatre.state().season_ticket(order.season_seats()[0].id).unwrap().since_ms;
    assert_eq!(since_ms(&new), since_ms(&old.theatre));
}

#[test]
fn a_rollover_skips_whoever_has_bought_the_season_but_not_for_a_friends_seat() {
    for (seats, is_skipped) in [(&[12][..], true), (&[25, 26], true), (&[25], false)] {
        let mut theatre = between_seasons(true);
        let order = theatre.subscribe("ada", seats).unwrap();
        theatre.roll_over();
        let expected =
            if is_skipped { (RightState::Kept(order.id), seats.into()) } else { (RightState::Draft, vec![11, 12]) };
        assert_eq!(theatre.state_of("ada"), expected);
        assert_eq!(theatre.on_each_date(11), [if is_skipped { Free } else { Blocked }; 3]);
    }
}

#[test]
fn nobody_lapses_or_is_invoiced_until_the_deadline_is_confirmed_and_a_later_one_has_a_reminder() {
    for is_continuing in [false, true] {
        let mut old = Old::new(in_renewal(is_continuing));
        old.theatre.wait_days(ANSWER_MS - DAY_MS);
        let (moment, ben) = (old.moments(), old.theatre.right("ben").id);
        old.theatre.answer(ben, Answer::Pause).unwrap();
        let mut new = old.restore(moment, false);
        new.open_sales();
        new.wait_days(SWAPS_MS);
        assert!(new.rights().iter().all(|right| right.state == RightState::Open));

        let mut later = new.clone();
        new.confirm_deadline();
        assert_eq!(matches!(new.state_of("ada").0, RightState::Kept(_)), is_continuing);
        assert_eq!(new.state_of("ada").0 == RightState::Lapsed, !is_continuing);

        let reminders =
            |theatre: &Theatre| theatre.news(ben).into_iter().filter(|news| *news == News::Reminder).count();
        let before = reminders(&later);
        later.open();
        later.wait_days(ANSWER_MS - DAY_MS);
        assert_eq!((reminders(&later), later.state_of("ben").0), (before + 1, RightState::Open));
    }
}

#[test]
fn a_renewal_by_transfer_that_is_restored_and_never_paid_is_offered_again() {
    let mut theatre = in_renewal(false);
    theatre.office.enable_transfers(100);
    let mut old = Old::new(theatre);
    let order = old.theatre.order_by_transfer("ada", old.theatre.right("ada").id).unwrap();
    let mut new = old.restore(0, true);
    new.restore_all();
    new.open_sales();
    assert_eq!(new.state_of("ada").0, RightState::Ordered(order));
    new.wait_days(ANSWER_MS);
    assert_eq!((new.state_of("ada"), new.on_each_date(11)), ((RightState::Open, vec![11, 12]), [Blocked; 3]));
}

#[test]
fn a_gift_is_activated_again_when_its_order_is_restored_and_an_erased_member_stays_ended() {
    let mut old = Old::new(between_seasons(false));
    let [gift, erased_gift, erased] = [true, true, false]
        .map(|is_gift| old.buy_membership(person(if is_gift { "gil" } else { "eve" }), is_gift, true));
    old.theatre.wait_days(3 * DAY_MS);
    for (id, name) in [(gift, "rae"), (erased_gift, "eve")] {
        old.theatre.apply(ActivateMembership { id, member: person(name) }).unwrap();
    }
    let eve = old.theatre.state().customer_by_email(SHOP, &email("eve")).unwrap().id;
    old.theatre.apply(EraseCustomer { organization: SHOP, id: eve }).unwrap();
    old.theatre.wait_days(3 * DAY_MS);

    let mut new = old.restore(0, true);
    assert_eq!(new.office.listed()[0], (Action::MembershipActivated, "rae".into(), LostChangeState::Waiting));
    assert!(new.office.decide_change(0, LostChangeDecision::Repeat).is_err(), "its order is still lost");
    new.restore_all();
    assert_eq!(new.state().membership(gift), old.theatre.state().membership(gift), "the card and the link work");
    assert!([erased_gift, erased].iter().all(|id| new.state().membership(*id).unwrap().is_withdrawn()));
    assert_eq!(new.state().customer_by_email(SHOP, &email("eve")), None);
}

struct Story {
    old: Old,
    rng: Rng,
    people: usize,
}

impl Story {
    /// Every third person shares the address of the one before.
    fn somebody_new(&mut self) -> Buyer {
        self.people += 1;
        let is_housemate = self.people.is_multiple_of(3);
        let address = email(&format!("p{}", self.people - usize::from(is_housemate)));
        Buyer { email: address, is_by_name: Added(is_housemate.then_some(())), ..person(&format!("p{}", self.people)) }
    }

    fn subscribe(&mut self, is_by_card: bool) {
        let (buyer, first) = (self.somebody_new(), self.rng.below_u32(3) * 10 + 2 * self.rng.below_u32(4));
        self.old.subscribe(buyer, &[first, first + 1], is_by_card);
    }

    fn change_membership(&mut self) -> Option<()> {
        let all = self.old.theatre.state().memberships_of(SHOP, MembershipId(0)).map(|one| one.id).collect_vec();
        let id = *all.get(self.rng.index(all.len()))?;
        if self.rng.one_in(4) {
            self.old.theatre.apply(ChangeMembership { organization: SHOP, id, change: MembershipChange::End }).ok()?;
        } else {
            let member = self.somebody_new();
            self.old.theatre.apply(ActivateMembership { id, member }).ok()?;
        }
        Some(())
    }

    fn step(&mut self) -> Option<()> {
        let (rights, is_by_card) = (self.old.theatre.rights(), self.rng.one_in(2));
        let [right, other] = [(); 2].map(|()| rights.get(self.rng.index(rights.len())));
        let theatre = &mut self.old.theatre;
        match self.rng.index(21) {
            0 | 1 => {
                theatre
                    .answer(right?.id, [Answer::Pause, Answer::End, Answer::Undo][self.rng.index(3)].clone())
                    .ok()?;
            }
            2..=4 => {
                // Two parties ask for each other's seats.
                for (one, other) in [(right?, other?), (other?, right?)] {
                    theatre.answer(one.id, Answer::Move(vec![wish(&theatre.seats(other))])).ok()?;
                }
            }
            5..=7 => drop(self.old.renew(right?, is_by_card)),
            8 => {
                let order = self.old.renew(right?, false)?;
                self.old.theatre.office.refund(&order, &[], false).unwrap();
            }
            9..=12 => theatre.wait_days((1 + self.rng.below(5)) * DAY_MS),
            13 | 14 => {
                let terms = theatre.state().renewal(package(1))?.terms?;
                (terms.answer_by_ms <= theatre.now_ms()).then(|| theatre.run_swaps())?;
            }
            15 => self.subscribe(is_by_card),
            16 => {
                let (buyer, is_gift) = (self.somebody_new(), self.rng.percent(70));
                self.old.buy_membership(buyer, is_gift, is_by_card);
            }
            17 | 18 => self.change_membership()?,
            19 => {
                let all = theatre.state().season_tickets_in(package(1)).map(|one| one.seat.id).collect_vec();
                let season_ticket = *all.get(self.rng.index(all.len()))?;
                theatre.apply(ReplaceCard { id: season_ticket, organization: None }).ok()?;
                theatre.apply(CancelSubscription { season_ticket, organization: None, refund: None }).ok()?;
            }
            _ => drop(theatre.apply(EraseCustomer { organization: SHOP, id: right?.customer? }).ok()?),
        }
        Some(())
    }
}

fn name_of(state: &State, customer: Option<CustomerId>) -> Option<&str> {
    Some(&state.customer(customer?)?.details.name)
}

/// With the log, everybody has what they had, or is named on the list.
#[expect(clippy::wildcard_enum_match_arm, reason = "the story leaves the other rights open")]
fn check_with_log(old: &Theatre, new: &Theatre, seen: &mut BTreeMap<&'static str, u32>) {
    assert_eq!(new.state().open_lost_sales().next(), None);
    let is_listed = |right: &SeatRight| {
        let mut open = new.state().lost_changes().filter(|change| change.state == LostChangeState::Open);
        open.any(|change| change.people.iter().any(|person| person.customer == right.customer))
    };
    for fair in old.rights() {
        let right = new.state().seat_right(fair.id).unwrap_or_else(|| panic!("{fair:?} is missing"));
        let is_same = new.seats(right).iter().sorted().eq(old.seats(&fair).iter().sorted());
        let (what, is_fair) = match &fair.state {
            RightState::Kept(_) | RightState::Cancelled(_) => ("kept", right.state == fair.state && is_same),
            RightState::Paused | RightState::Ended => ("given up", right.state == fair.state),
            RightState::Moving(_) => ("moving", right.state == fair.state),
            // Lapses are not repeated, and the swap round is open again.
            RightState::Lapsed => ("lapsed", !matches!(right.state, RightState::Kept(_))),
            _ if is_listed(right) => ("offered", true),
            _ if fair.former.is_empty() => ("open", is_same && right.state.is_undecided()),
            _ => ("swapped", is_same && right.state == RightState::Open),
        };
        assert!(is_fair, "{right:?}\nis not {fair:?}\n{:?}", new.office.listed());
        *seen.entry(what).or_default() += 1;
    }
    for fair in old.state().season_tickets_in(package(1)) {
        let one = new.state().season_ticket(fair.seat.id).unwrap();
        let [one, fair] = [one, fair].map(|one| (one.state, one.customer, one.card_generation));
        assert_eq!(one, fair);
    }
    let essentials = |one: &Membership| {
        let period = (one.state == MembershipState::Active).then(|| (one.customer, one.number.clone()));
        (one.is_withdrawn(), period)
    };
    for fair in old.state().memberships_of(SHOP, MembershipId(0)) {
        let one = new.state().membership(fair.id).unwrap();
        assert_eq!(essentials(one), essentials(fair));
        // One whose payment was under way in the backup starts when that is found.
        assert!(one.is_withdrawn() || one.ends_at_ms >= fair.ends_at_ms, "{one:?} ends before {fair:?}");
        let is_shared = |id| old.state().customer(id).is_some_and(|customer| customer.household().is_some());
        *seen.entry(if fair.customer.is_some_and(is_shared) { "household" } else { "member" }).or_default() += 1;
    }
}

/// With or without the log, whoever paid by card has their seats and their membership under their own name.
fn check_cards(old: &Old, new: &Theatre) {
    let fair_state = old.theatre.state();
    for fair in
        old.payments.iter().map(|paid| old.theatre.office.latest(paid.order)).filter(|one| one.customer.is_some())
    {
        let Some(order) = new.state().order(fair.id) else {
            // Only the log knows that the seats had been given back before.
            assert!(new.state().lost_sale(fair.id).is_some(), "{fair:?} is neither booked nor listed");
            continue;
        };
        assert_eq!(name_of(new.state(), *order.customer), name_of(fair_state, *fair.customer));
        for right in order.season_seats().iter().filter_map(|seat| new.state().seat_right(seat.right?)) {
            let sold = order.season_seats().iter().map(|seat| &seat.label).sorted().collect_vec();
            assert_eq!(right.seats.iter().map(|seat| &seat.label).sorted().collect_vec(), sold);
            assert!(!right.state.is_undecided(), "{right:?} has paid, and is asked again");
        }
        assert!(fair.memberships().all(|(_, sold)| new.state().membership(sold.id).is_some()));
    }
}

fn check_restore(old: &Old, moment: usize, has_log: bool, seen: &mut BTreeMap<&'static str, u32>) {
    let mut new = old.restore(moment, has_log);
    new.restore_all();
    new.open_sales();
    let states = |theatre: &Theatre| theatre.rights().iter().map(|right| (right.id, right.state.clone())).collect_vec();
    if new.state().renewal(package(1)).is_some_and(|renewal| renewal.is_paused.is_some()) {
        let mut waiting = new.clone();
        waiting.wait_days(SWAPS_MS);
        let undecided = |all: Vec<(_, RightState)>| all.into_iter().filter(|(_, state)| state.is_undecided()).count();
        assert_eq!(undecided(states(&waiting)), undecided(states(&new)), "somebody lapsed or was invoiced");
        *seen.entry("paused").or_default() += 1;
    }
    if new.state().renewal(package(1)).is_none_or(|renewal| renewal.terms.is_none()) {
        new.roll_over();
        *seen.entry("rolled over").or_default() += 1;
    }
    let (answer_by_ms, swaps_until_ms) = (new.now_ms() + ANSWER_MS, new.now_ms() + SWAPS_MS);
    new.change(RenewalChange::Terms(RenewalTerms { answer_by_ms, swaps_until_ms, offer_ms: OFFER_MS })).unwrap();
    assert_eq!(invariants::check(new.state()), [""; 0]);
    check_cards(old, &new);
    if has_log {
        check_with_log(&old.theatre, &new, seen);
    }
    for right in new.rights().iter().filter(|right| right.state == RightState::Open) {
        let is_in_doubt = new.state().open_lost_sales().next().is_some();
        assert!(new.clone().hold(right.id).is_ok() || is_in_doubt, "{right:?} cannot be renewed");
    }
    new.hear_offers();
    new.wait_days(SWAPS_MS + OFFER_MS);
    let running = new.state().season_tickets_in(package(1)).filter(|one| one.state == SeasonTicketState::Active);
    let seats = running.filter_map(|one| one.customer).counts();
    assert!(seats.values().all(|count| *count <= 2), "somebody pays twice: {seats:?}");
}

#[test]
fn a_restore_costs_no_subscriber_or_member_anything_at_random() {
    let mut seen = BTreeMap::new();
    for seed in 0..env_number("BOOKING_SEEDS").unwrap_or(0).max(STORIES) {
        let mut theatre = Theatre::new(2, |_, package| package.is_continuing = seed.is_multiple_of(2));
        theatre.office.is_strict = false;
        let mut story = Story { old: Old::new(theatre), rng: Rng::new(seed, 5), people: 0 };
        (0..14).for_each(|_| story.subscribe(false));
        story.old.theatre.season = 1;
        let first = story.old.moments();
        story.old.theatre.roll_over();
        story.old.theatre.open();
        for _ in 0..STEPS {
            story.step();
        }
        let later = [(); 2].map(|()| first + story.rng.index(story.old.moments() - first));
        for (moment, has_log) in later.into_iter().chain([first]).cartesian_product([true, false]) {
            println!("seed {seed}, from entry {moment} of {first}.., with the log: {has_log}");
            check_restore(&story.old, moment, has_log, &mut seen);
        }
    }
    assert!(seen.len() == 11 && seen.values().all(|count| *count > 0), "too little was tried: {seen:?}");
}
