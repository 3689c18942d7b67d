//! Reservations, staff overrides of the sales rules, and scheduled reports.

use booking::catalogue::ShowtimeState;
use booking::command::rejection::Violation;
use booking::command::{Access, BestAvailable, EraseBuyer, Overrides, Pay, PlaceHold, Reserve, SetReportSchedule};
use booking::finance::books::schedule::ReportSchedule;
use booking::finance::books::tenders::Method;
use booking::ids::{HoldId, MessageId, OrderId, OrganizationId};
use booking::limits::DAY_MS;
use booking::messages::MessageKind;
use booking::selling::holds::HoldState;
use booking::selling::orders::Buyer;
use booking::selling::reservations::{ReservationEnd, ReservationMessageKind};
use booking::{Command, Rejection, Reply, Resource};

use crate::box_office::{BoxOffice, PLAN, SHOW, TICKET_PRICE, all_by};
use crate::fixture::{SHOP, SHOW_START_MS, empty_hold};

const HOUR_MS: u64 = 3_600_000;

impl BoxOffice {
    pub(crate) fn reserve(&mut self, hold: HoldId, until: ReservationEnd) -> Result<Reply, Rejection> {
        let buyer = Buyer { name: "Sedge".into(), email: "sedge@example.org".into(), ..Buyer::default() };
        self.apply(Command::Reserve(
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
        ))
    }

    fn reservation_messages(&self, hold: HoldId) -> Vec<ReservationMessageKind> {
        let kinds = self.fixture.state.messages_from(MessageId(0)).map(|message| &message.kind);
        let for_hold = |kind: &MessageKind| {
            if let MessageKind::Reservation(reservation) = kind {
                (reservation.hold == hold).then_some(reservation.kind)
            } else {
                None
            }
        };
        kinds.filter_map(for_hold).collect()
    }

    fn state_of(&self, hold: HoldId) -> (HoldState, bool) {
        (self.fixture.state.hold(hold).unwrap().state, self.fixture.state.reservation(hold).is_some())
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
        let hold = PlaceHold { best: Some(best), ..empty_hold(self.next_id(), SHOW, PLAN) };
        self.apply(Command::PlaceHold(hold.with_access(Access::Staff { organization: SHOP, overrides })))
            .map(|_| HoldId(self.last_id))
    }
}

#[test]
fn a_reservation_is_collected_or_lapses_after_a_reminder() {
    let mut office = BoxOffice::new();
    let starts_at_ms = office.fixture.now_ms + 10 * DAY_MS;
    office.update_showtime(SHOW, |details| details.starts_at_ms = starts_at_ms);
    let [collected, uncollected] = [2, 3].map(|count| office.hold(SHOW, count));
    assert_eq!(
        office.reserve(collected, ReservationEnd::Time(office.fixture.now_ms)),
        Err(Violation::DeadlinePassed.into())
    );
    assert_eq!(
        office.reserve(collected, ReservationEnd::Time(starts_at_ms + 2 * DAY_MS)),
        Err(Violation::DeadlineAfterShow.into())
    );
    for hold in [collected, uncollected, uncollected] {
        office.reserve(hold, ReservationEnd::BeforeStart(60)).unwrap();
    }
    office.advance(0);
    assert_eq!(office.fixture.state.next_due_ms(), Some(starts_at_ms - HOUR_MS - DAY_MS));
    office.reprice(SHOW, |prices| prices.tiers[0].types[0].price = 9_900);
    office.advance(5 * DAY_MS);
    let order = office.place_order(vec![collected], Pay::Desk(all_by(Method::Cash).into())).unwrap();
    assert_eq!(order.total.amount, 2 * TICKET_PRICE, "at the price of the day it was made");
    assert_eq!(office.state_of(collected), (HoldState::Confirmed(order.id), false));

    office.advance(4 * DAY_MS);
    office.advance(DAY_MS - HOUR_MS - 1);
    assert_eq!(
        (office.reservation_messages(collected), office.reservation_messages(uncollected)),
        (
            vec![ReservationMessageKind::Confirmed],
            vec![ReservationMessageKind::Confirmed, ReservationMessageKind::Ending]
        )
    );
    assert_eq!(office.state_of(uncollected), (HoldState::Active, true));
    office.advance(1);
    assert_eq!(office.state_of(uncollected), (HoldState::Expired, false));
    assert!(office.fixture.state.inventory(SHOW).unwrap().is_free(2));
}

#[test]
fn reservations_move_and_end_with_their_showtime() {
    let mut office = BoxOffice::new();
    let [relative, fixed] = [1, 1].map(|count| office.hold(SHOW, count));
    office.reserve(relative, ReservationEnd::BeforeStart(30)).unwrap();
    office.reserve(fixed, ReservationEnd::Time(SHOW_START_MS - HOUR_MS)).unwrap();
    office.update_showtime(SHOW, |details| details.starts_at_ms += 7 * DAY_MS);
    let ends = [relative, fixed].map(|hold| office.fixture.state.hold(hold).unwrap().expires_at_ms);
    assert_eq!(ends, [SHOW_START_MS + 7 * DAY_MS - HOUR_MS / 2, SHOW_START_MS - HOUR_MS]);
    office.update_showtime(SHOW, |details| details.reason = "the singer is ill".into());
    office.update_showtime(SHOW, |details| details.state = ShowtimeState::Postponed);
    assert_eq!(office.state_of(fixed), (HoldState::Active, true));
    office.update_showtime(SHOW, |details| details.state = ShowtimeState::Cancelled);
    assert_eq!(office.state_of(fixed), (HoldState::Released, false));
    assert_eq!(
        office.reservation_messages(relative),
        [
            ReservationMessageKind::Confirmed,
            ReservationMessageKind::Moved(SHOW_START_MS),
            ReservationMessageKind::Postponed,
            ReservationMessageKind::Cancelled
        ]
    );
}

#[test]
fn older_rules_only_confirm_a_moved_reservation_again() {
    let mut office = BoxOffice::with_rules(8);
    let hold = office.hold(SHOW, 1);
    office.reserve(hold, ReservationEnd::BeforeStart(30)).unwrap();
    office.update_showtime(SHOW, |details| details.starts_at_ms += DAY_MS);
    office.update_showtime(SHOW, |details| details.state = ShowtimeState::Postponed);
    assert_eq!(office.reservation_messages(hold), [ReservationMessageKind::Confirmed; 2]);
}

#[test]
fn erasing_a_buyer_releases_their_reservation() {
    let mut office = BoxOffice::new();
    let hold = office.hold(SHOW, 1);
    office.reserve(hold, ReservationEnd::BeforeStart(60)).unwrap();
    office
        .apply(Command::EraseBuyer(EraseBuyer {
            organization: SHOP,
            email: "SEDGE@example.org".into(),
            after: OrderId(0),
        }))
        .unwrap();
    assert_eq!(office.state_of(hold), (HoldState::Released, false));
    assert!(office.reservation_messages(hold).is_empty());
}

#[test]
fn each_override_lifts_one_rule_and_is_audited() {
    let none = Overrides::default();
    let (early, late, group) = (
        Overrides { before_sale: true, ..none },
        Overrides { after_sale: true, ..none },
        Overrides { group: true, ..none },
    );
    let mut office = BoxOffice::new();
    let opens_ms = office.fixture.now_ms + HOUR_MS;
    office.update_showtime(SHOW, |details| details.on_sale_from_ms = Some(opens_ms));
    assert_eq!(
        office.staff_hold(
            2,
            Overrides { before_sale: false, after_sale: true, group: true, blocked: booking::Added(None) }
        ),
        Err(Rejection::NotOnSale { from_ms: Some(opens_ms) })
    );
    office.staff_hold(2, early).unwrap();

    office.advance(HOUR_MS);
    assert_eq!(office.staff_hold(200, early), Err(Rejection::TooManyPlaces { max: 10 }));
    assert_eq!(office.staff_hold(501, group), Err(Rejection::TooManyPlaces { max: 500 }));
    let class = office.staff_hold(200, group).unwrap();
    assert_eq!(office.place_order(vec![class], Pay::Desk(all_by(Method::Invoice).into())).unwrap().tickets.len(), 200);

    office.fixture.now_ms = SHOW_START_MS + HOUR_MS / 4;
    assert_eq!(office.staff_hold(1, early), Err(Rejection::NotOnSale { from_ms: None }));
    office.update_showtime(SHOW, |details| details.state = ShowtimeState::Closed);
    office.staff_hold(1, late).unwrap();
    let foreign =
        empty_hold(9, SHOW, PLAN).with_access(Access::Staff { organization: OrganizationId(99), overrides: late });
    assert_eq!(office.apply(Command::PlaceHold(foreign)), Err(Rejection::NotFound(Resource::Showtime)));
    office.advance(DAY_MS);
    assert_eq!(office.staff_hold(1, late), Err(Rejection::NotOnSale { from_ms: None }));

    let entries = office.fixture.state.audit_entries(SHOP).filter(|entry| entry.action.name() == "hold_overridden");
    assert_eq!(entries.map(|entry| &*entry.name).collect::<Vec<_>>(), ["before_sale", "group", "after_sale"]);
}

#[test]
fn a_report_is_sent_once_for_each_period_and_once_after_an_outage() {
    let mut office = BoxOffice::new();
    let first_ms = office.fixture.now_ms + HOUR_MS;
    let schedule = ReportSchedule {
        to: vec!["kim@example.org".into()],
        days: 1,
        zone: "UTC".into(),
        language: "en".into(),
        next_ms: first_ms,
    };
    office.apply(Command::SetReportSchedule(SetReportSchedule { organization: SHOP, schedule }.into())).unwrap();
    for ms in [HOUR_MS - 1, 1, 1, DAY_MS, 5 * DAY_MS] {
        office.advance(ms);
    }
    let due =
        |kind: &MessageKind| if let MessageKind::Report(report) = kind { Some(report.due_ms - first_ms) } else { None };
    assert_eq!(
        office.fixture.state.messages_from(MessageId(0)).filter_map(|message| due(&message.kind)).collect::<Vec<_>>(),
        [0, DAY_MS, 6 * DAY_MS]
    );
    assert_eq!(office.fixture.state.next_due_ms(), Some(first_ms + 7 * DAY_MS));
}
