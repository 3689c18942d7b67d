//! Previewed changes to showtimes: what is applied equals the preview, and a change of the schedule can be undone.

use std::collections::BTreeSet;
use std::sync::Arc;

use booking::catalogue::changes::customers::Customers;
use booking::catalogue::changes::warnings::Warning;
use booking::catalogue::changes::{Preview, PreviewRequest, ShowtimeEdit};
use booking::catalogue::plans::Plan;
use booking::catalogue::{ShowtimeDetails, ShowtimeState};
use booking::command::CancellationRefunds::{self, Full, Later, WithoutFees};
use booking::command::rejection::Conflict;
use booking::command::{
    ChangeHold, CreateShowtime, DecideShowtimeChange, PlaceHold, ReleaseHold, Reserve, SetTime, UpdateShowtime,
};
use booking::ids::{HoldId, MessageId, OrderId, PlanId, ShowtimeId, VenueId};
use booking::limits::{DAY_MS, UNDO_MS};
use booking::messages::MessageKind;
use booking::selling::orders::Buyer;
use booking::selling::reservations::ReservationEnd;
use booking::state::invariants;
use booking::{Command, Rejection};

use crate::fixture;
use crate::fixture::{Fixture, RowSpec, SHOP, place_hold};

const PLAN: PlanId = PlanId(1);

fn plan(id: u128, seats: u32) -> Plan {
    let row = |label, category| RowSpec { section: "stalls", label, seats, category, gap: None, special: &[] };
    fixture::plan(PlanId(id), SHOP, VenueId(1), &[row("A", "front"), row("B", "back")], &[])
}

/// A run of showtimes on consecutive evenings, numbered from 1.
struct Run(Fixture);

impl Run {
    fn new(count: u64) -> Self {
        let mut run = Self(Fixture::new());
        for n in 1..=count {
            run.0.open(n.into(), &plan(1, 150));
            run.update(n.into(), |details| details.starts_at_ms += n * DAY_MS);
        }
        run
    }

    fn details(&self, id: u128) -> ShowtimeDetails {
        self.0.state.showtime(ShowtimeId(id)).unwrap().details.clone()
    }

    fn edit(&self, id: u128, change: impl Fn(&mut ShowtimeDetails)) -> ShowtimeEdit {
        let mut details = self.details(id);
        change(&mut details);
        ShowtimeEdit { id: ShowtimeId(id), details, include: None }
    }

    /// The command that acts at once.
    fn update(&mut self, id: u128, change: impl Fn(&mut ShowtimeDetails)) {
        let ShowtimeEdit { id, details, .. } = self.edit(id, change);
        let expected = self.0.state.showtime(id).unwrap().version;
        self.0.must(Command::UpdateShowtime(UpdateShowtime { organization: SHOP, id, expected, details }.into()));
    }

    fn preview_edits(&self, edits: Vec<ShowtimeEdit>, refunds: CancellationRefunds) -> Preview {
        Preview::new(
            &self.0.state,
            PreviewRequest { organization: SHOP, edits, refunds, prices_of: None },
            self.0.now_ms,
        )
        .unwrap()
    }

    fn preview(&self, ids: &[u128], refunds: CancellationRefunds, change: impl Fn(&mut ShowtimeDetails)) -> Preview {
        self.preview_edits(ids.iter().map(|id| self.edit(*id, &change)).collect(), refunds)
    }

    /// Returns the change's id.
    fn apply(&mut self, preview: &Preview) -> Result<u64, Rejection> {
        self.0.apply(Command::ChangeShowtimes(preview.command().into()), None).reply.map(|_| self.0.index)
    }

    fn undo(&mut self, change: u64) -> Result<(), Rejection> {
        let undo = DecideShowtimeChange { organization: SHOP, change, is_undone: true };
        self.0.apply(Command::DecideShowtimeChange(undo), None).reply.map(drop)
    }

    fn hold(&mut self, showtime: u128, seat: u32) -> Result<u128, Rejection> {
        let id = u128::from(self.0.index);
        self.0.apply(place_hold(id, ShowtimeId(showtime), PLAN, &[seat]), None).reply.map(|_| id)
    }

    fn sell(&mut self, showtime: u128, seat: u32, email: &str) {
        let id = self.hold(showtime, seat).unwrap();
        let Command::PlaceOrder(mut order) = fixture::sell(id, id) else { unreachable!() };
        order.buyer.email = email.into();
        self.0.must(Command::PlaceOrder(order));
    }

    fn reserve(&mut self, showtime: u128, seat: u32) -> HoldId {
        let hold = HoldId(self.hold(showtime, seat).unwrap());
        let buyer = Buyer { name: "Rae".into(), email: "rae@example.org".into(), ..Buyer::default() };
        let until = ReservationEnd::BeforeStart(30);
        self.0.must(Command::Reserve(
            Reserve {
                organization: SHOP,
                hold,
                buyer,
                note: "".into(),
                until,
                customer: booking::Added(None),
                more_holds: booking::Added(None),
                waiver: booking::Added(None),
                moves: booking::Added(None),
            }
            .into(),
        ));
        hold
    }

    fn pass(&mut self, ms: u64) {
        self.0.now_ms += ms;
        self.0.must(Command::Tick);
        while self.0.state.next_due_ms().is_some_and(|due_ms| due_ms <= self.0.state.now_ms()) {
            self.0.must(Command::Tick);
        }
        assert_eq!(invariants::check(&self.0.state), [""; 0]);
    }

    fn refunded(&self) -> i64 {
        self.0.state.orders_of(SHOP, OrderId::ALL).flat_map(|order| &order.refunds).map(|refund| refund.amount).sum()
    }

    /// Who has been sent a notice about the schedule since this moment.
    fn told_since(&self, since_ms: u64) -> BTreeSet<Box<str>> {
        let new = self.0.state.messages_from(MessageId(0)).filter(|message| message.created_at_ms > since_ms);
        new.filter(|m| matches!(m.kind, MessageKind::Showtime(_) | MessageKind::Reservation(_)))
            .map(|m| m.to.clone())
            .collect()
    }
}

fn cancel(details: &mut ShowtimeDetails) {
    (details.state, details.reason) = (ShowtimeState::Cancelled, "Illness".into());
}

fn price(amount: i64) -> impl Fn(&mut ShowtimeDetails) {
    move |details| Arc::make_mut(&mut details.prices).tiers[0].types[0].price = amount
}

fn included(preview: &Preview) -> Vec<u128> {
    preview.included().map(|row| row.before.id.0).collect()
}

#[test]
fn what_is_applied_equals_the_preview() {
    let mut start = Run::new(4);
    for (showtime, seat, email) in [(1, 0, "ada@a.b"), (1, 1, ""), (2, 0, "ada@a.b"), (2, 1, "ben@a.b")] {
        start.sell(showtime, seat, email);
    }
    start.reserve(3, 0);
    start.update(2, price(1_000));
    let changes: [&dyn Fn(&mut ShowtimeDetails); 5] = [
        &cancel,
        &|details| details.state = ShowtimeState::Postponed,
        &|details| details.starts_at_ms += DAY_MS,
        &|details| details.starts_at_ms -= DAY_MS,
        &price(5_000),
    ];
    // Every combination of these changes on the four showtimes, under varying decisions.
    for case in 0..5_usize.pow(4) {
        let mut run = Run(start.0.clone());
        let edits = (0..4).map(|n| ShowtimeEdit {
            include: [None, None, None, Some(true), None, Some(false), None][(case + 3 * n as usize) % 7],
            ..run.edit(u128::from(n) + 1, changes[case / 5_usize.pow(n) % 5])
        });
        let preview = run.preview_edits(edits.collect(), [Later, Full, WithoutFees][case % 3]);
        let customers = Customers::of(&run.0.state, preview.included(), preview.refunds);
        let email = preview.first_email(&run.0.state, run.0.index, run.0.now_ms).map(|(_, email)| email);
        assert_eq!(run.apply(&preview).is_ok(), !included(&preview).is_empty(), "{case}");
        run.pass(UNDO_MS);
        for row in &preview.rows {
            let expected = if row.is_included { &row.after } else { &row.before.details };
            assert_eq!(run.details(row.before.id.0), *expected, "{case}");
        }
        assert_eq!(run.refunded(), customers.refunds.values().map(|sums| sums.total).sum::<i64>(), "{case}");
        assert_eq!(run.told_since(start.0.now_ms).len(), customers.by_email, "{case}");
        let mut sent = run.0.state.messages_from(MessageId(0));
        let is_sent = email.is_some_and(|email| sent.any(|sent| sent.to == email.to && sent.kind == email.kind));
        assert_eq!(is_sent, customers.by_email > 0, "{case}");
    }
}

#[test]
fn own_prices_and_clashes_are_left_out_unless_somebody_decides() {
    let mut run = Run::new(4);
    run.update(2, price(1_000));
    let preview = run.preview(&[1, 2, 3], Later, price(5_000));
    assert_eq!((included(&preview), &*preview.rows[1].warnings), (vec![1, 3], &[Warning::OwnPrices][..]));

    let later = |details: &mut ShowtimeDetails| details.starts_at_ms += DAY_MS;
    assert_eq!(included(&run.preview(&[1, 2, 3, 4], Later, later)), [1, 2, 3, 4], "each makes room for the next");
    let blocked = run.preview(&[1, 2, 3], Later, later);
    assert_eq!(blocked.rows[0].warnings, [Warning::Clash(ShowtimeId(2), run.details(2).starts_at_ms)]);
    assert!(included(&blocked).is_empty(), "the one that stays is in the way of the one before");
    let anyway = run.preview_edits(vec![ShowtimeEdit { include: Some(true), ..run.edit(3, later) }], Later);
    run.apply(&anyway).unwrap();
    assert_eq!(included(&run.preview(&[3, 4], Later, later)), [3, 4], "they overlap on purpose");
}

#[test]
fn a_draft_is_left_out_if_its_date_is_on_sale_already() {
    let mut run = Run::new(1);
    let (first, starts_at_ms) = (run.details(1), run.details(1).starts_at_ms);
    let event = run.0.state.showtime(ShowtimeId(1)).unwrap().event;
    for (id, starts_at_ms) in [(8, starts_at_ms), (9, starts_at_ms + 60_000)] {
        let details = ShowtimeDetails { state: ShowtimeState::Draft, starts_at_ms, ..first.clone() };
        let draft = CreateShowtime { id: ShowtimeId(id), organization: SHOP, event, details, plan: None };
        run.0.must(Command::CreateShowtime(draft.into()));
    }
    let preview = run.preview(&[8, 9], Later, |details| details.state = ShowtimeState::OnSale);
    assert_eq!(preview.rows[0].warnings, [Warning::Clash(ShowtimeId(1), starts_at_ms)]);
    assert_eq!(included(&preview), [9]);
}

#[test]
fn another_plan_warns_of_fewer_moved_and_unpriced_seats() {
    let mut run = Run::new(2);
    run.sell(1, 0, "");
    run.sell(2, 100, "");
    let mut smaller = plan(2, 40);
    smaller.seats[0].at.y_milli += 9_000;
    run.0.must(Command::ImportPlan(smaller.into()));
    let preview = run.preview(&[1, 2], Later, |details| {
        details.plan = PlanId(2);
        for tier in &mut Arc::make_mut(&mut details.prices).tiers {
            tier.categories.retain(|name| &**name == "front");
        }
    });
    assert_eq!(
        preview.rows[0].warnings,
        [Warning::FewerPlaces(220), Warning::MovedSeats(1), Warning::UnpricedPlaces(40)]
    );
    assert!(preview.rows[1].refusal().is_some() && included(&preview).is_empty());
}

#[test]
fn a_preview_is_outdated_by_an_edit_or_a_new_clash_but_not_by_a_sale() {
    let mut run = Run::new(3);
    let preview = run.preview(&[1, 2], Later, price(5_000));
    run.update(2, |details| details.max_extensions = 0);
    assert_eq!(run.apply(&preview), Err(Conflict::PreviewOutdated.into()));
    assert_eq!(run.details(1), preview.rows[0].before.details);
    let preview = run.preview(&[1], Later, |details| details.starts_at_ms += 9 * DAY_MS);
    run.update(3, |details| details.starts_at_ms += 7 * DAY_MS);
    assert_eq!(run.apply(&preview), Err(Conflict::PreviewOutdated.into()));
    let preview = run.preview(&[1], Full, cancel);
    run.sell(1, 0, "");
    run.apply(&preview).unwrap();
}

#[test]
fn a_cancellation_stops_sales_at_once_and_leaves_no_trace_if_it_is_undone() {
    let mut run = Run::new(2);
    run.sell(1, 0, "ada@example.org");
    let (reservation, basket, before) = (run.reserve(1, 1), run.hold(1, 2).unwrap(), run.details(1));
    let messages = run.0.state.messages_from(MessageId(0)).count();
    let change = run.apply(&run.preview(&[1, 2], Full, cancel)).unwrap();
    assert!(run.hold(2, 0).is_err() && run.0.apply(fixture::sell(basket, basket), None).reply.is_err());
    assert_eq!(run.preview(&[1], Later, price(1)).rows[0].refusal(), Some(&Conflict::ChangePending.into()));
    run.0.must(Command::SetTime(SetTime { by_ms: 3_600_000, changes_seen: 0 }));
    run.pass(UNDO_MS - 1);
    run.undo(change).unwrap();
    run.pass(UNDO_MS);
    assert_eq!(
        (run.details(1), run.refunded(), run.0.state.messages_from(MessageId(0)).count()),
        (before, 0, messages)
    );
    assert!(run.0.state.reservation(reservation).is_some() && run.hold(2, 0).is_ok());
}

#[test]
fn after_the_deadline_everybody_is_told_and_refunded_and_the_showtime_can_be_sold_again() {
    let mut run = Run::new(2);
    for seat in 0..250 {
        run.sell(1 + u128::from(seat / 220), seat, &format!("{seat}@example.org"));
    }
    let (since_ms, change) = (run.0.now_ms, run.apply(&run.preview(&[1, 2], Full, cancel)).unwrap());
    run.0.now_ms += UNDO_MS;
    run.0.must(Command::Tick);
    assert_eq!(run.undo(change), Err(Conflict::UndoTooLate.into()), "although one showtime is still waiting");
    let reopen = |run: &Run| run.preview(&[1], Later, |details| details.state = ShowtimeState::OnSale);
    assert_eq!(reopen(&run).rows[0].refusal(), Some(&Conflict::RefundsInProgress.into()));
    run.pass(0);
    assert_eq!((run.told_since(since_ms).len(), run.refunded()), (250, 250 * 4_750));

    let since_ms = run.0.now_ms;
    run.apply(&reopen(&run)).unwrap();
    run.pass(1);
    run.sell(1, 0, "new@example.org");
    run.pass(UNDO_MS);
    assert_eq!((run.told_since(since_ms).len(), run.refunded()), (0, 250 * 4_750));
}

#[test]
fn an_ordinary_update_acts_at_once_and_a_new_state_overrules_what_is_waiting() {
    let mut run = Run::new(2);
    run.apply(&run.preview(&[1, 2], Full, cancel)).unwrap();
    run.update(1, price(1));
    run.update(2, |details| details.state = ShowtimeState::OnSale);
    run.pass(UNDO_MS);
    assert_eq!([1, 2].map(|id| run.details(id).state), [ShowtimeState::Cancelled, ShowtimeState::OnSale]);
    assert_eq!(run.details(1).prices.tiers[0].types[0].price, 1);
}

#[test]
fn undoing_takes_back_the_dates_without_customers_too() {
    let mut run = Run::new(2);
    run.sell(1, 0, "ada@example.org");
    let before = [1, 2].map(|id| run.details(id));
    let preview = run.preview(&[1, 2], Later, |details| details.starts_at_ms += 1_800_000);
    let change = run.apply(&preview).unwrap();
    run.undo(change).unwrap();
    run.pass(UNDO_MS);
    assert_eq!([1, 2].map(|id| run.details(id)), before);
}

#[test]
fn a_draft_stays_private_while_it_is_called_off() {
    use ShowtimeState::{Cancelled, Draft, OnSale, Postponed};
    let mut run = Run::new(1);
    for (state, is_private) in
        [(Draft, true), (Postponed, true), (OnSale, false), (Postponed, false), (Draft, true), (Cancelled, true)]
    {
        run.update(1, |details| details.state = state);
        assert_eq!(run.0.state.showtime(ShowtimeId(1)).unwrap().is_private(), is_private, "{state:?}");
    }
}

fn renumbered(id: u128) -> Command {
    let mut plan = plan(id, 150);
    plan.seats.iter_mut().take(150).for_each(|seat| seat.number = format!("{}a", seat.number).into());
    Command::ImportPlan(Arc::new(plan))
}

#[test]
fn a_new_plan_reaches_those_whose_seats_it_renames_over_several_ticks() {
    let mut run = Run::new(1);
    run.pass(1);
    (0..120).for_each(|seat| run.sell(1, seat, &format!("{seat}@example.org")));
    run.sell(1, 149, "");
    run.sell(1, 150, "other-row@example.org");
    run.0.must(renumbered(2));
    let preview = run.preview(&[1], Later, |details| details.plan = PlanId(2));
    let customers = Customers::of(&run.0.state, &preview.rows, Later);
    assert_eq!((customers.by_email, customers.without_email.len()), (120, 1));

    let told = |run: &Run| run.0.state.messages_from(MessageId(0)).filter(|m| m.kind.name() == "reseated").count();
    run.update(1, |details| details.plan = PlanId(2));
    assert_eq!(told(&run), booking::limits::MESSAGES_PER_TICK_MAX);
    run.pass(0);
    assert_eq!(told(&run), 120);
    let listed = run.0.state.call_list(run.0.state.showtime(ShowtimeId(1)).unwrap());
    assert_eq!((listed.len(), listed.iter().filter(|callee| callee.buyer.email.is_empty()).count()), (121, 1));
}

#[test]
fn a_reservation_that_is_changed_seat_by_seat_gets_one_message_and_none_if_it_ends_as_it_was() {
    use booking::selling::reservations::ReservationMessageKind::{Changed, Confirmed, Released};
    let mut run = Run::new(1);
    let hold = run.reserve(1, 0);
    for steps in [[&[0, 1][..], &[0, 1, 2]], [&[5], &[0, 1, 2]]] {
        for seats in steps {
            let wanted = PlaceHold { seats: seats.to_vec(), ..fixture::empty_hold(hold.0, ShowtimeId(1), PLAN) };
            run.0.must(Command::ChangeHold(ChangeHold { organization: Some(SHOP), wanted }.into()));
            run.pass(10_000);
        }
        run.pass(booking::limits::RESERVATION_SETTLED_MS);
    }
    run.0.must(Command::ReleaseHold(ReleaseHold { id: hold, organization: Some(SHOP) }));
    let messages = run.0.state.messages_from(MessageId(0));
    let kinds =
        messages.filter_map(|m| if let MessageKind::Reservation(about) = &m.kind { Some(about.kind) } else { None });
    assert_eq!(kinds.collect::<Vec<_>>(), [Confirmed, Changed, Released]);
}
