//! Single cases of import, rollover, answers, continuing subscriptions and the waitlist.

use booking::catalogue::ShowtimeState;
use booking::command::rejection::{Conflict, Violation};
use booking::command::{
    Access, CancelSubscription, ChangeCustomer, CreateCustomer, CustomerChange, DeletePackage, EraseCustomer,
    ImportOrders, ImportShowtime, ImportTicket, MoveRights, Overrides, RenewalChange, Reseat, SetSeasonTicket,
    UpdatePackage,
};
use booking::customers::importing::RowOutcome;
use booking::finance::books::report::GroupBy;
use booking::finance::terminations::{Contract, Ending};
use booking::ids::{OrderId, RefundId};
use booking::limits::{DAY_MS, RIGHT_KEPT_MS};
use booking::selling::inventory::PlaceState::{Blocked, Free, Held, Sold};
use booking::selling::orders::{Payment, TicketPlace};
use booking::selling::packages::renewal::{
    self, Answer, ImportedSubscriber, News, Obstacle, Offers, Origin, RightState, SeatMove, Wish,
};
use booking::selling::packages::{PackagePrice, SeasonTicketState};
use booking::state::invariants;
use booking::{Added, Command, Rejection};

use super::{
    ANSWER_MS, BACK, DATES, FRONT, HALL, OFFER_MS, SEASON_MS, SWAPS_MS, Theatre, date, details, email, package, row,
    wish,
};
use crate::fixture::{SHOP, SHOW_START_MS};
use crate::selling::imports;

/// Ada has seats 11 and 12 in the first season, and Ben seat 2. The second is being prepared.
pub(super) fn between_seasons(is_continuing: bool) -> Theatre {
    let mut theatre = Theatre::new(3, |_, package| package.is_continuing = is_continuing);
    theatre.subscribe("ada", &[11, 12]).unwrap();
    theatre.wait(DAY_MS);
    theatre.subscribe("ben", &[2]).unwrap();
    theatre.season = 1;
    theatre
}

pub(super) fn in_renewal(is_continuing: bool) -> Theatre {
    let mut theatre = between_seasons(is_continuing);
    theatre.roll_over();
    theatre.open();
    theatre
}

#[test]
fn an_import_makes_parties_names_bad_rows_and_can_be_repeated() {
    let mut theatre = Theatre::new(1, |_, _| {});
    let wrong_type = ImportedSubscriber { ticket_type: "Child".into(), ..row("cem", 5, 1) };
    let rows = vec![row("ada", 11, 900), row("ben", 2, 500), row("cem", 11, 1), wrong_type, row("ada", 12, 700)];
    let outcomes = theatre.import(rows.clone());
    assert!(
        matches!(outcomes[..], [RowOutcome::Created(a), RowOutcome::Created(_), _, _, RowOutcome::Created(b)] if a == b)
    );
    let refusals = [Conflict::RightSeatTaken.into(), Violation::RightTypeUnknown { name: "Child".into() }.into()];
    assert_eq!(outcomes[2..4], refusals.map(RowOutcome::Refused));
    assert!(theatre.state().customer_by_email(SHOP, &email("cem")).is_none());
    assert!(matches!(theatre.import(rows)[0], RowOutcome::Unchanged(_)));
    let parties: Vec<_> = theatre.rights().iter().map(|right| (right.since_ms, theatre.seats(right))).collect();
    assert_eq!(parties, [(500, vec![2]), (700, vec![11, 12])]);
}

#[test]
fn a_rollover_keeps_substitutes_moves_or_says_why_not() {
    let mut theatre = Theatre::new(2, |_, _| {});
    for (name, seats) in [("kept", &[0, 1][..]), ("substituted", &[2]), ("moved", &[11, 12]), ("space", &[19])] {
        theatre.subscribe(name, seats).unwrap();
    }
    theatre.season = 1;
    theatre.block(1, &[2, 19, 29]).unwrap();
    theatre.subscribe("new", &[12]).unwrap();
    theatre.roll_over();
    let offers = Offers::new(theatre.state(), theatre.state().package(package(1)).unwrap(), theatre.now_ms()).unwrap();
    let [kept, substituted, moved] =
        ["kept", "substituted", "moved"].map(|name| offers.of(&theatre.right(name)).unwrap());
    assert_eq!((kept.price(), kept.substitutes.len(), moved.price()), (2 * FRONT, 0, 2 * BACK));
    assert!(
        matches!(&substituted.substitutes[..], [(id, places)] if *id == date(1, 1) && matches!(places[..], [TicketPlace::Seat(3..10)]))
    );
    let (right, seats) = (theatre.right("moved"), theatre.seats(&theatre.right("moved")));
    assert!(right.former.len() == 2 && seats[0] + 1 == seats[1] && !seats.contains(&12), "{seats:?}");
    assert_eq!(theatre.right("space").state, RightState::Impossible(Obstacle::NoSubstitute(date(1, 1))));

    theatre.offer(&right, &[20, 21]).unwrap();
    assert_eq!(theatre.right("moved").former, right.former, "they never heard of the seats in between");

    let before = theatre.rights().len();
    theatre.roll_over();
    assert_eq!(theatre.rights().len(), before);
    theatre.offer(&theatre.right("space"), &[18]).unwrap();
    assert!(theatre.news(theatre.right("space").id).is_empty(), "nobody is told before the renewal opens");
    let delete = DeletePackage { id: package(1), organization: SHOP };
    assert_eq!(theatre.apply(delete), Err(Conflict::PackageInUse.into()));
    theatre.change(RenewalChange::Discard).unwrap();
    assert_eq!((theatre.rights().len(), theatre.on_each_date(0)), (0, [Free; 3]));
}

#[test]
fn staff_can_offer_fewer_seats_with_another_ticket_type() {
    let child =
        PackagePrice { tier: "back".into(), ticket_type: Some("child".into()), name: "Child".into(), price: 3_000 };
    let mut theatre = Theatre::new(1, |_, package| package.prices.push(child.clone()));
    theatre.import(vec![row("ada", 11, 1), row("ada", 12, 1), row("ada", 13, 1)]);
    theatre.open();
    let (right, places) = (theatre.right("ada"), [11, 12].map(TicketPlace::Seat));
    let moves =
        vec![SeatMove { ticket_types: vec![(places[1], "child".into())], ..SeatMove::new(&right, places.into()) }];
    theatre.apply(MoveRights { organization: SHOP, package: package(0), plan: HALL, moves }).unwrap();
    assert_eq!(
        (theatre.keep("ada", right.id).unwrap().total.amount, theatre.on_each_date(13)),
        (BACK + 3_000, [Free; 3])
    );
}

#[test]
fn dropping_a_seat_leaves_the_others_their_ticket_types() {
    let child =
        PackagePrice { tier: "back".into(), ticket_type: Some("child".into()), name: "Child".into(), price: 3_000 };
    let mut theatre = Theatre::new(1, |_, package| package.prices.push(child.clone()));
    theatre.import(vec![row("ada", 11, 1), ImportedSubscriber { ticket_type: "child".into(), ..row("ada", 12, 1) }]);
    theatre.open();
    let right = theatre.right("ada");
    theatre.offer(&right, &[12]).unwrap();
    assert_eq!(theatre.keep("ada", right.id).unwrap().total.amount, 3_000);
}

#[test]
fn a_preview_runs_at_cluster_time_after_that_has_been_set() {
    let mut theatre = Theatre::new(1, |_, _| {});
    theatre.apply(theatre.state().set_time_command(DAY_MS.cast_signed())).unwrap();
    let (mut copy, now_ms) = (theatre.state().clone(), theatre.state().now_ms());
    renewal::preview(&mut copy, (1_000_000, now_ms), package(0), [Command::Tick]);
    assert_eq!(copy.now_ms(), now_ms);
}

#[test]
fn no_other_sale_takes_an_undecided_seat() {
    let mut theatre = in_renewal(false);
    assert_eq!(theatre.sell_single(1, 2), Err(Rejection::SeatsTaken(vec![2])));
    theatre.subscribe("cem", &[2]).unwrap_err();
    theatre.block(0, &[2]).unwrap_err();
    let overrides = Overrides { blocked: Added(Some(())), ..Overrides::default() };
    let house_seat = theatre.wanted(0, &[2]).with_access(Access::Staff { organization: SHOP, overrides });
    theatre.apply(house_seat).unwrap_err();
    let moves = vec![(theatre.sell_single(0, 5).unwrap().tickets[0].id, TicketPlace::Seat(2))];
    theatre
        .apply(Reseat { organization: SHOP, showtime: date(1, 0), plan: HALL, moves, allow_blocked: true })
        .unwrap_err();
    assert_eq!(theatre.state().blocks_of(date(1, 0)).count(), 0, "staff have no block to release");

    let right = theatre.right("ben").id;
    let hold = theatre.hold(right).unwrap();
    assert_eq!((theatre.hold(right), theatre.on_each_date(2)), (Ok(hold), [Held; 3]));
    theatre.wait(DAY_MS);
    assert_eq!(theatre.on_each_date(2), [Blocked; 3], "an unpaid hold gives the seat back to the right");
    let (hold, pay) = (theatre.hold(right).unwrap(), theatre.office.pay_online());
    let unpaid = theatre.order("ben", hold, pay).unwrap();
    assert_eq!(theatre.right("ben").state, RightState::Ordered(unpaid.id));
    theatre.wait(DAY_MS);
    assert_eq!((&theatre.right("ben").state, theatre.on_each_date(2)), (&RightState::Open, [Blocked; 3]));
}

#[test]
fn a_date_that_is_postponed_at_the_rollover_keeps_its_seats_too() {
    let mut theatre = between_seasons(false);
    theatre.office.update_showtime(date(1, 2), |details| details.state = ShowtimeState::Postponed);
    theatre.roll_over();
    theatre.open();
    theatre.office.update_showtime(date(1, 2), |details| details.state = ShowtimeState::OnSale);
    theatre.sell_single(2, 2).unwrap_err();
    assert_eq!(theatre.keep("ben", theatre.right("ben").id).unwrap().total.amount, FRONT);
    assert_eq!(theatre.on_each_date(2), [Sold; 3]);
}

#[test]
fn keeping_and_pausing_carry_seats_and_seniority_into_the_next_season() {
    let mut theatre = in_renewal(false);
    let (ada, ben) = (theatre.right("ada"), theatre.right("ben"));
    let order = theatre.keep("other.address", ada.id).unwrap();
    assert_eq!((order.total.amount, *order.customer), (2 * BACK, ada.customer));
    theatre.answer(ben.id, Answer::Pause).unwrap();
    theatre.sell_single(0, 2).unwrap();
    theatre.subscribe("cem", &[2]).unwrap_err();
    theatre.join_waitlist("dan", 10);

    theatre.season = 2;
    theatre.roll_over();
    theatre.open();
    let found = |name| (theatre.right(name).since_ms, theatre.seats(&theatre.right(name)));
    assert_eq!([found("ada"), found("ben")], [(ada.since_ms, vec![11, 12]), (ben.since_ms, vec![2])]);
    assert!(matches!(theatre.right("dan").state, RightState::Waiting(_)));
    assert_eq!(theatre.answer(theatre.right("ben").id, Answer::Pause), Err(Conflict::PauseNotAllowed.into()));
}

#[test]
fn an_unanswered_right_lapses_after_a_reminder_and_goes_to_the_waitlist() {
    let mut theatre = in_renewal(false);
    theatre.join_waitlist("dan", 2);
    let (ada, ben) = (theatre.right("ada").id, theatre.right("ben").id);
    theatre.wait_days(ANSWER_MS - DAY_MS);
    assert_eq!((theatre.news(ada), theatre.on_each_date(11)), (vec![News::Invited, News::Reminder], [Blocked; 3]));
    theatre.wait_days(DAY_MS);
    assert_eq!((theatre.news(ben).pop(), theatre.on_each_date(2)), (Some(News::Lapsed), [Free; 3]));
    let dan = theatre.right("dan");
    assert_eq!(
        (theatre.seats(&dan), theatre.news(dan.id), dan.origin),
        (vec![11, 12], vec![News::Offered], Origin::Waitlist)
    );

    assert_eq!(theatre.answer(ben, Answer::Undo), Err(Conflict::RightNotOpen.into()));
    assert_eq!(theatre.offer(&theatre.right("ada"), &[]), Err(Conflict::RightSeatTaken.into()));
    theatre.offer(&theatre.right("ben"), &[]).unwrap();
    theatre.wait_days(OFFER_MS - DAY_MS);
    theatre.keep("ben", ben).unwrap();
    theatre.wait_days(DAY_MS);
    assert_eq!((&theatre.right("dan").state, theatre.on_each_date(11)), (&RightState::Lapsed, [Free; 3]));
}

#[test]
fn after_an_outage_nobody_lapses_without_a_day_to_read_the_reminder() {
    let mut theatre = in_renewal(false);
    theatre.wait(ANSWER_MS + DAY_MS);
    assert_eq!(theatre.right("ben").state, RightState::Open);
    theatre.wait(DAY_MS);
    assert_eq!(theatre.news(theatre.right("ben").id), [News::Invited, News::Reminder, News::Lapsed]);
}

#[test]
fn an_answer_can_be_taken_back_while_the_seats_are_free_and_gains_no_time() {
    let mut theatre = in_renewal(false);
    let ben = theatre.right("ben").id;
    theatre.wait_days(ANSWER_MS - DAY_MS);
    theatre.wait(DAY_MS / 2);
    for answer in [Answer::End, Answer::Pause, Answer::Move(vec![wish(&[3])])] {
        theatre.answer(ben, answer).unwrap();
        theatre.answer(ben, Answer::Undo).unwrap();
        assert_eq!(theatre.on_each_date(2), [Blocked; 3]);
    }
    let ada = theatre.right("ada").id;
    theatre.answer(ada, Answer::End).unwrap();
    theatre.subscribe("cem", &[12]).unwrap();
    assert_eq!(theatre.answer(ada, Answer::Undo), Err(Conflict::RightSeatTaken.into()));
    assert!(!theatre.state().can_seat(&theatre.right("ada"), theatre.now_ms()));
    theatre.wait(DAY_MS / 2);
    assert_eq!(theatre.right("ben").state, RightState::Lapsed);
}

#[test]
fn movers_come_before_the_waitlist_and_pay_the_price_of_their_new_seats() {
    let mut theatre = between_seasons(false);
    theatre.roll_over();
    theatre.import(vec![row("cem", 3, 1), row("dora", 25, 2)]);
    theatre.open();
    theatre.join_waitlist("eve", 1);
    let [ada, ben, cem, dora] = ["ada", "ben", "cem", "dora"].map(|name| theatre.right(name).id);
    for (wishes, why) in [
        ([0, 2], Violation::WishUnsuitable),
        ([18, 19], Violation::WishUnsuitable),
        ([11, 12], Violation::WishAlreadyMet),
    ] {
        assert_eq!(theatre.answer(ada, Answer::Move(vec![wish(&wishes)])), Err(why.into()));
    }
    let front = Wish::Within { tier: Some("front".into()), section: None };
    theatre.answer(ada, Answer::Move(vec![wish(&[3, 4]), front])).unwrap();
    theatre.answer(dora, Answer::Move(vec![wish(&[2])])).unwrap();
    theatre.keep("cem", cem).unwrap();
    assert_eq!(theatre.change(RenewalChange::CloseSwaps), Err(Conflict::SwapsTooEarly.into()));
    theatre.wait_days(ANSWER_MS);
    assert_eq!((theatre.news(ben).pop(), theatre.right("eve").seats.len()), (Some(News::Lapsed), 0));

    let chains = theatre.state().plan_swaps(theatre.state().package(package(1)).unwrap(), theatre.now_ms()).unwrap();
    let planned: Vec<_> =
        chains.iter().flatten().map(|swap| (swap.seat_move.right, swap.wish, swap.difference)).collect();
    assert_eq!(planned, [(dora, 0, FRONT - BACK), (ada, 1, 2 * (FRONT - BACK))]);
    assert!(theatre.run_swaps().iter().all(Result::is_ok));
    assert_eq!((theatre.news(ada).pop(), theatre.right("eve").seats.len()), (Some(News::Moved), 1));
    assert_eq!(theatre.keep("ada", ada).unwrap().total.amount, 2 * FRONT);
}

#[test]
fn without_a_swap_round_movers_are_offered_their_own_seats() {
    let mut theatre = in_renewal(false);
    let ben = theatre.right("ben").id;
    theatre.answer(ben, Answer::Move(vec![wish(&[3])])).unwrap();
    theatre.wait_days(SWAPS_MS);
    assert_eq!((theatre.news(ben).pop(), theatre.on_each_date(2)), (Some(News::Stayed), [Blocked; 3]));
    assert_eq!(theatre.answer(ben, Answer::Move(vec![wish(&[3])])), Err(Conflict::WishesTooLate.into()));
}

#[test]
fn a_continuing_subscription_is_invoiced_but_never_for_more_than_was_agreed() {
    let mut theatre = between_seasons(true);
    let customer = theatre.state().customer_by_email(SHOP, &email("ada")).unwrap().clone();
    let change = CustomerChange::Edit { expected: customer.version, details: details("ada") };
    theatre.apply(ChangeCustomer { organization: SHOP, id: customer.id, change }).unwrap();
    theatre.roll_over();
    theatre.open();
    let old = theatre.state().package(package(1)).unwrap().clone();
    let mut dearer =
        UpdatePackage { id: old.id, organization: SHOP, expected: old.version, details: old.details.clone() };
    dearer.details.prices[0].price += 1_000;
    theatre.apply(dearer).unwrap();
    theatre.wait_days(ANSWER_MS);

    let RightState::Kept(order) = theatre.right("ada").state else { panic!("{:?}", theatre.right("ada")) };
    assert_eq!(theatre.state().invoices_of(order).map(|invoice| invoice.unpaid).collect::<Vec<_>>(), [2 * BACK]);
    let invoice = theatre.state().invoices_of(order).next().unwrap();
    assert!(invoice.lines.iter().all(|line| line.title.starts_with(theatre.state().package_name(package(1)))));
    assert_eq!(theatre.news(theatre.right("ben").id).pop(), Some(News::Offered));
    assert_eq!(theatre.right("ben").former_price(theatre.state()), Some(FRONT));
    theatre.wait_days(OFFER_MS);
    assert_eq!(theatre.right("ben").state, RightState::Lapsed, "silence is no yes to a higher price");
}

#[test]
fn nobody_is_invoiced_who_did_not_buy_a_continuing_subscription() {
    let mut theatre = Theatre::new(2, |season, package| package.is_continuing = season == 1);
    theatre.subscribe("ada", &[1]).unwrap();
    theatre.subscribe("ben", &[2]).unwrap();
    theatre.season = 1;
    theatre.roll_over();
    theatre.open();
    theatre.answer(theatre.right("ben").id, Answer::Continue).unwrap();
    theatre.wait_days(ANSWER_MS);
    assert_eq!([theatre.on_each_date(1), theatre.on_each_date(2)], [[Free; 3], [Sold; 3]]);
}

#[test]
fn cancelling_refunds_the_remaining_dates_and_stops_the_renewal() {
    let mut theatre = between_seasons(true);
    theatre.wait(SHOW_START_MS + DAY_MS - theatre.now_ms());
    theatre.roll_over();
    theatre.open();
    let mut cancel = |name, refund| {
        let Origin::Season(season_ticket) = theatre.right(name).origin else { panic!() };
        let command = CancelSubscription { season_ticket, organization: None, refund };
        theatre.apply(command.clone()).unwrap();
        assert_eq!(theatre.apply(command), Err(Conflict::NotContinuing.into()));
        assert_eq!(theatre.right(name).state, RightState::Ended);
        theatre.office.latest(theatre.state().season_ticket(season_ticket).unwrap().order).refunded_amount()
    };
    // The evening that is over costs its single price.
    assert_eq!((cancel("ada", Some(RefundId(1))), cancel("ben", None)), (2 * (BACK - 4_750), 0));
    theatre.offer(&theatre.right("ben"), &[]).unwrap();
    theatre.wait_days(ANSWER_MS);
    assert_eq!(theatre.right("ben").state, RightState::Lapsed, "a cancelled contract does not come back by itself");
    theatre.season = 0;
    assert_eq!([theatre.on_each_date(11), theatre.on_each_date(2)], [[Sold, Free, Free], [Sold; 3]]);
}

#[test]
fn a_subscription_that_ends_with_its_season_can_still_be_ended_at_once() {
    let mut theatre = between_seasons(true);
    let order = theatre.state().season_tickets_in(package(0)).next().unwrap().order;
    for (ending, refunded) in [(Ending::Term, 0), (Ending::Now, 2 * BACK), (Ending::Now, 2 * BACK)] {
        let notice = theatre.office.notice(order, Contract::Subscription, Some(ending));
        theatre.apply(notice).unwrap();
        assert_eq!(theatre.office.latest(order).refunded_amount(), refunded);
    }
}

#[test]
fn cancelling_before_the_invoice_is_paid_leaves_nothing_owed() {
    let mut theatre = Theatre::new(1, |_, package| package.is_continuing = true);
    theatre.import(vec![row("ada", 1, 1)]);
    theatre.open();
    theatre.answer(theatre.right("ada").id, Answer::Continue).unwrap();
    let RightState::Kept(id) = theatre.right("ada").state else { panic!() };
    let season_ticket = theatre.office.latest(id).season_seats()[0].id;
    theatre.apply(CancelSubscription { season_ticket, organization: None, refund: Some(RefundId(1)) }).unwrap();
    let balance = theatre.state().balance(&theatre.office.latest(id));
    assert_eq!((balance.unpaid, balance.owed_to_buyer, theatre.state().invoices_of(id).count()), (0, 0, 2));
    assert_eq!(theatre.right("ada").state, RightState::Cancelled(id));
    assert_eq!(theatre.answer(theatre.right("ada").id, Answer::Undo), Err(Conflict::RightNotOpen.into()));
}

#[test]
fn a_notice_cancels_a_continuing_subscription_but_cannot_withdraw_from_it() {
    let mut theatre = Theatre::new(1, |_, package| package.is_continuing = true);
    theatre.import(vec![row("ada", 1, 1)]);
    theatre.open();
    theatre.answer(theatre.right("ada").id, Answer::Continue).unwrap();
    let RightState::Kept(id) = theatre.right("ada").state else { panic!() };
    for (cancels_at, state) in [(None, RightState::Kept(id)), (Some(Ending::Term), RightState::Cancelled(id))] {
        let notice = theatre.office.notice(id, Contract::Subscription, cancels_at);
        assert_eq!(theatre.state().order_meant_by(SHOP, &notice.declaration).map(|order| order.id), Some(id));
        theatre.apply(notice).unwrap();
        assert_eq!((theatre.right("ada").state.clone(), theatre.office.latest(id).refunded_amount()), (state, 0));
    }
}

#[test]
fn a_refunded_subscriber_cannot_take_the_next_season_back() {
    let mut theatre = in_renewal(true);
    for (name, refund, undone) in
        [("ada", Some(RefundId(1)), Err(Conflict::RightNotOpen.into())), ("ben", None, Ok(()))]
    {
        let right = theatre.right(name);
        let Origin::Season(season_ticket) = right.origin else { panic!() };
        theatre.apply(CancelSubscription { season_ticket, organization: None, refund }).unwrap();
        assert_eq!(theatre.answer(right.id, Answer::Undo), undone, "{name}");
    }
}

#[test]
fn a_renewal_is_held_anew_if_one_of_its_dates_is_cancelled() {
    let mut theatre = in_renewal(false);
    let right = theatre.right("ben").id;
    theatre.hold(right).unwrap();
    theatre.office.update_showtime(date(1, 1), |details| details.state = ShowtimeState::Cancelled);
    assert_eq!(theatre.keep("ben", right).unwrap().tickets.len(), 2);
}

#[test]
fn a_right_follows_what_happens_to_last_seasons_order_and_customer() {
    let mut theatre = in_renewal(false);
    let (ada, ben) = (theatre.right("ada"), theatre.right("ben"));
    let (Origin::Season(adas), Origin::Season(bens)) = (ada.origin, ben.origin) else { panic!() };
    theatre.apply(SetSeasonTicket { id: adas, organization: SHOP, is_ended: true }).unwrap();
    assert_eq!(theatre.right("ada").state, RightState::Open, "one of her two seats is left");

    theatre.apply(CreateCustomer { organization: SHOP, details: details("cem") }).unwrap();
    let (id, order) = (
        theatre.state().customer_by_email(SHOP, &email("cem")).unwrap().id,
        theatre.state().season_ticket(bens).unwrap().order,
    );
    theatre.apply(ChangeCustomer { organization: SHOP, id, change: CustomerChange::TakeOrder(order) }).unwrap();
    assert_eq!(theatre.right("cem").id, ben.id);
    theatre.apply(EraseCustomer { organization: SHOP, id }).unwrap();
    assert_eq!((theatre.rights().len(), theatre.on_each_date(2), theatre.news(ben.id)), (1, [Free; 3], vec![]));
    assert_eq!(theatre.state().season_ticket(bens).unwrap().state, SeasonTicketState::Ended);
    theatre.roll_over();
    assert_eq!(theatre.rights().len(), 1);

    theatre.wait_days(ANSWER_MS);
    theatre.wait(SHOW_START_MS + SEASON_MS + RIGHT_KEPT_MS + 15 * DAY_MS - theatre.now_ms());
    assert_eq!(theatre.rights().len(), 0, "rights do not stay for ever");
}

pub(super) fn paid(name: &str, seat: u32, since_ms: u64) -> ImportedSubscriber {
    ImportedSubscriber { is_paid: Added(Some(())), ..row(name, seat, since_ms) }
}

#[test]
fn a_running_season_is_moved_in_without_money_or_e_mails_and_is_renewed() {
    let mut theatre = Theatre::new(2, |_, package| package.is_continuing = true);
    theatre.wait(SHOW_START_MS + DAY_MS - theatre.now_ms());
    theatre.sell_single(2, 12).unwrap();
    let (rows, messages) = (
        vec![paid("ada", 11, 700), row("ben", 2, 500), paid("ada", 12, 700)],
        theatre.state().messages_before(None).count(),
    );
    theatre.import(rows.clone());
    let RightState::Kept(id) = theatre.right("ada").state else { panic!("{:?}", theatre.right("ada")) };
    let order = theatre.office.latest(id);
    assert_eq!((order.tickets.len(), order.total.amount), (4, 2 * BACK * 2 / 3), "two of three dates are left");
    assert!(matches!(order.payment, Payment::Imported(_)) && theatre.state().unpaid(SHOP, id) == 0);
    assert_eq!((theatre.state().messages_before(None).count(), theatre.state().unnotified_buyers(SHOP)), (messages, 1));
    assert_eq!((&theatre.right("ben").state, theatre.state().imported_tickets(SHOP)), (&RightState::Draft, 0));

    // Ben turns out to have paid too, and nothing else changes.
    theatre.import(rows);
    assert!(matches!(theatre.import(vec![paid("ben", 2, 500)])[..], [RowOutcome::Completed(_)]));
    assert_eq!(theatre.state().season_tickets_in(package(0)).count(), 3);

    theatre.season = 1;
    theatre.import(vec![row("ben", 2, 500)]);
    theatre.roll_over();
    theatre.open();
    let rights: Vec<_> = theatre
        .rights()
        .iter()
        .map(|right| (right.since_ms, right.seats.len(), right.continues(theatre.state())))
        .collect();
    assert_eq!(rights, [(500, 1, true), (700, 2, true)], "the whole price has not gone up, and nobody is asked twice");
}

#[test]
fn a_season_ticket_replaces_its_evenings_that_were_imported_as_single_tickets() {
    let mut theatre = Theatre::new(1, |_, _| {});
    let showtimes = (0..DATES).map(|nth| {
        let showtime = theatre.state().showtime(date(0, nth)).unwrap();
        ImportShowtime { showtime: showtime.id, plan: HALL, prices_version: showtime.prices_version }
    });
    let evening = |nth: u16| ImportTicket { showtime: nth, ..imports::seat(nth.into(), 11) };
    let orders = vec![imports::old_order("1", &[evening(0), evening(1), evening(2), imports::seat(9, 12)])];
    let (first, source, showtimes) = (OrderId(7_000), "old.csv".into(), showtimes.collect());
    theatre
        .apply(ImportOrders { organization: SHOP, first, source, showtimes, orders, completions: Added(None) })
        .unwrap();
    let old = theatre.office.latest(first);
    let own = old.tickets.iter().filter(|one| one.place == TicketPlace::Seat(11)).map(|one| one.id).collect();
    let row = ImportedSubscriber { replaces: Added(Some(own)), ..paid("ada", 11, 700) };

    let wrong = ImportedSubscriber { ticket_type: "none".into(), ..row.clone() };
    assert!(matches!(theatre.import(vec![wrong])[..], [RowOutcome::Refused(_)]));
    assert_eq!(theatre.office.latest(first), old, "a row that is refused takes no ticket away");

    let messages = theatre.state().messages_before(None).count();
    theatre.import(vec![row]);
    assert!(matches!(theatre.right("ada").state, RightState::Kept(_)));
    let (state, old) = (theatre.state(), theatre.office.latest(first));
    assert_eq!(old.tickets.iter().filter(|one| one.is_valid()).count(), 1);
    let balance = state.balance(&old);
    assert_eq!((balance.paid.values().sum::<i64>(), balance.owed_to_buyer, balance.paid_out), (4_000, 0, 0));
    assert_eq!((state.messages_before(None).count(), invariants::check(state)), (messages, Vec::new()));
    let month = theatre.office.month_figures(theatre.office.this_month());
    assert_eq!(month.details.unwrap().imported, 4_000 + BACK);
    assert_eq!(
        (month.net_receipts(), month.tickets.len(), month.refunds.closing(), month.deferred.closing()),
        (0, 0, 0, 0)
    );
    assert_eq!(theatre.office.report(GroupBy::Event).total.takings(), 4_000 + BACK);
}

#[test]
fn an_import_that_is_repeated_leaves_a_subscriber_whom_staff_have_moved_or_ended() {
    let mut theatre = Theatre::new(1, |_, _| {});
    let rows = vec![row("ada", 11, 700), paid("ben", 2, 500)];
    theatre.import(rows.clone());
    theatre.offer(&theatre.right("ada"), &[15]).unwrap();
    let id = theatre.state().season_tickets_in(package(0)).next().unwrap().seat.id;
    theatre.apply(SetSeasonTicket { id, organization: SHOP, is_ended: true }).unwrap();
    let before = theatre.rights();
    assert!(theatre.import(rows).iter().all(|outcome| matches!(outcome, RowOutcome::Unchanged(_))));
    assert_eq!(theatre.rights(), before);
}
