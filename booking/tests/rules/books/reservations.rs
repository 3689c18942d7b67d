//! Reservations, the rules that staff may set aside, and reports that are sent by themselves.

use booking::books::schedule::ReportSchedule;
use booking::books::tenders::Method;
use booking::catalogue::ShowtimeState;
use booking::command::{Access, BestAvailable, EraseBuyer, Overrides, Pay, PlaceHold, Reserve, SetReportSchedule};
use booking::holds::HoldState;
use booking::ids::{HoldId, MailId, OrderId, OrganizationId};
use booking::letters::Letter;
use booking::limits::DAY_MS;
use booking::orders::Buyer;
use booking::rejection::Violation;
use booking::reservations::{Told, Until};
use booking::{Command, Rejection, Reply, Thing};

use super::{Office, PLAN, SHOW, TICKET, all_by};
use crate::house::{CURTAIN_MS, SHOP, hold_of};

const HOUR_MS: u64 = 3_600_000;

impl Office {
    pub(super) fn reserve(&mut self, hold: HoldId, until: Until) -> Result<Reply, Rejection> {
        let buyer = Buyer { name: "Sedge".into(), email: "sedge@example.org".into(), ..Buyer::default() };
        self.ask(Command::Reserve(Reserve { organization: SHOP, hold, buyer, note: "".into(), until }.into()))
    }

    fn told(&self, hold: HoldId) -> Vec<Told> {
        let letters = self.house.state.mails(MailId(0)).map(|mail| &mail.letter);
        let about = |letter: &Letter| {
            if let Letter::Reservation(of) = letter { (of.hold == hold).then_some(of.told) } else { None }
        };
        letters.filter_map(about).collect()
    }

    fn state_of(&self, hold: HoldId) -> (HoldState, bool) {
        (self.house.state.hold(hold).unwrap().state, self.house.state.reservation(hold).is_some())
    }

    fn staff_hold(&mut self, quantity: u32, overrides: Overrides) -> Result<HoldId, Rejection> {
        let best = BestAvailable {
            quantity,
            tier: None,
            section: None,
            accessible: 0,
            spread: 0,
            pick: Vec::new(),
            types: Vec::new(),
        };
        let hold = PlaceHold { best: Some(best), ..hold_of(self.id(), SHOW, PLAN) };
        self.ask(Command::PlaceHold(hold.with_access(Access::Staff { organization: SHOP, overrides })))
            .map(|_| HoldId(self.made))
    }
}

#[test]
fn a_reservation_is_collected_or_lapses_after_a_reminder() {
    let mut office = Office::new();
    let starts_at_ms = office.house.now_ms + 10 * DAY_MS;
    office.change(SHOW, |details| details.starts_at_ms = starts_at_ms);
    let [collected, forgotten] = [2, 3].map(|count| office.hold(SHOW, count));
    assert_eq!(office.reserve(collected, Until::Time(office.house.now_ms)), Err(Violation::DeadlinePassed.into()));
    assert_eq!(
        office.reserve(collected, Until::Time(starts_at_ms + 2 * DAY_MS)),
        Err(Violation::DeadlineAfterShow.into())
    );
    for hold in [collected, forgotten, forgotten] {
        office.reserve(hold, Until::BeforeStart(60)).unwrap();
    }
    office.pass(0);
    assert_eq!(office.house.state.next_due_ms(), Some(starts_at_ms - HOUR_MS - DAY_MS));
    office.reprice(SHOW, |prices| prices.tiers[0].types[0].price = 9_900);
    office.pass(5 * DAY_MS);
    let order = office.place(vec![collected], Pay::Desk(all_by(Method::Cash).into())).unwrap();
    assert_eq!(order.total.amount, 2 * TICKET, "at the price of the day it was made");
    assert_eq!(office.state_of(collected), (HoldState::Confirmed(order.id), false));

    office.pass(4 * DAY_MS);
    office.pass(DAY_MS - HOUR_MS - 1);
    assert_eq!((office.told(collected), office.told(forgotten)), (vec![Told::Kept], vec![Told::Kept, Told::Ending]));
    assert_eq!(office.state_of(forgotten), (HoldState::Active, true));
    office.pass(1);
    assert_eq!(office.state_of(forgotten), (HoldState::Expired, false));
    assert!(office.house.state.inventory(SHOW).unwrap().is_free(2));
}

#[test]
fn reservations_move_and_end_with_their_showtime() {
    let mut office = Office::new();
    let [relative, fixed] = [1, 1].map(|count| office.hold(SHOW, count));
    office.reserve(relative, Until::BeforeStart(30)).unwrap();
    office.reserve(fixed, Until::Time(CURTAIN_MS - HOUR_MS)).unwrap();
    office.change(SHOW, |details| details.starts_at_ms += 7 * DAY_MS);
    let ends = [relative, fixed].map(|hold| office.house.state.hold(hold).unwrap().expires_at_ms);
    assert_eq!(ends, [CURTAIN_MS + 7 * DAY_MS - HOUR_MS / 2, CURTAIN_MS - HOUR_MS]);
    office.change(SHOW, |details| details.state = ShowtimeState::Cancelled);
    assert_eq!(office.state_of(fixed), (HoldState::Released, false));
    assert_eq!(office.told(relative), [Told::Kept, Told::Kept, Told::Cancelled]);
}

#[test]
fn somebody_who_is_erased_has_no_reservation() {
    let mut office = Office::new();
    let hold = office.hold(SHOW, 1);
    office.reserve(hold, Until::BeforeStart(60)).unwrap();
    office
        .ask(Command::EraseBuyer(EraseBuyer {
            organization: SHOP,
            email: "SEDGE@example.org".into(),
            after: OrderId(0),
        }))
        .unwrap();
    assert_eq!(office.state_of(hold), (HoldState::Released, false));
}

#[test]
fn each_override_sets_one_rule_aside_and_is_in_the_audit_log() {
    let none = Overrides::default();
    let (early, late, group) = (
        Overrides { before_sale: true, ..none },
        Overrides { after_sale: true, ..none },
        Overrides { group: true, ..none },
    );
    let mut office = Office::new();
    let opens_ms = office.house.now_ms + HOUR_MS;
    office.change(SHOW, |details| details.on_sale_from_ms = Some(opens_ms));
    assert_eq!(
        office.staff_hold(2, Overrides { before_sale: false, after_sale: true, group: true }),
        Err(Rejection::NotOnSale { from_ms: Some(opens_ms) })
    );
    office.staff_hold(2, early).unwrap();

    office.pass(HOUR_MS);
    assert_eq!(office.staff_hold(200, early), Err(Rejection::TooManyPlaces { max: 10 }));
    assert_eq!(office.staff_hold(501, group), Err(Rejection::TooManyPlaces { max: 500 }));
    let class = office.staff_hold(200, group).unwrap();
    assert_eq!(office.place(vec![class], Pay::Desk(all_by(Method::Invoice).into())).unwrap().tickets.len(), 200);

    office.house.now_ms = CURTAIN_MS + HOUR_MS / 4;
    assert_eq!(office.staff_hold(1, early), Err(Rejection::NotOnSale { from_ms: None }));
    office.change(SHOW, |details| details.state = ShowtimeState::Closed);
    office.staff_hold(1, late).unwrap();
    let foreign =
        hold_of(9, SHOW, PLAN).with_access(Access::Staff { organization: OrganizationId(99), overrides: late });
    assert_eq!(office.ask(Command::PlaceHold(foreign)), Err(Rejection::NotFound(Thing::Showtime)));
    office.pass(DAY_MS);
    assert_eq!(office.staff_hold(1, late), Err(Rejection::NotOnSale { from_ms: None }));

    let deeds = office.house.state.deeds(SHOP).filter(|deed| deed.action.name() == "hold_overridden");
    assert_eq!(deeds.map(|deed| &*deed.name).collect::<Vec<_>>(), ["before_sale", "group", "after_sale"]);
}

#[test]
fn a_report_is_sent_once_for_each_period_and_once_after_an_outage() {
    let mut office = Office::new();
    let first_ms = office.house.now_ms + HOUR_MS;
    let schedule = ReportSchedule {
        to: vec!["kim@example.org".into()],
        days: 1,
        zone: "UTC".into(),
        language: "en".into(),
        next_ms: first_ms,
    };
    office.ask(Command::SetReportSchedule(SetReportSchedule { organization: SHOP, schedule }.into())).unwrap();
    for ms in [HOUR_MS - 1, 1, 1, DAY_MS, 5 * DAY_MS] {
        office.pass(ms);
    }
    let due = |letter: &Letter| if let Letter::Report(report) = letter { Some(report.due_ms - first_ms) } else { None };
    assert_eq!(
        office.house.state.mails(MailId(0)).filter_map(|mail| due(&mail.letter)).collect::<Vec<_>>(),
        [0, DAY_MS, 6 * DAY_MS]
    );
    assert_eq!(office.house.state.next_due_ms(), Some(first_ms + 7 * DAY_MS));
}
