//! The books, reservations and scheduled reports when cluster time is set.

use booking::Command;
use booking::command::SetReportSchedule;
use booking::finance::books::schedule::ReportSchedule;
use booking::finance::books::tenders::Method;
use booking::limits::DAY_MS;
use booking::selling::reservations::ReservationEnd;

use crate::box_office::{BoxOffice, SHOW, all_by};
use crate::fixture::{MIDNIGHT_MS, SHOP};
use crate::time::{DAY, set_time};

#[test]
fn a_reservation_keeps_its_date() {
    let mut office = BoxOffice::new();
    let (hold, ends_at_ms) = (office.hold(SHOW, 1), MIDNIGHT_MS + 10 * DAY_MS);
    office.reserve(hold, ReservationEnd::Time(ends_at_ms)).unwrap();
    let is_irreversible = |to_ms| office.fixture.state.preview_time(to_ms).is_irreversible();
    assert_eq!([ends_at_ms - 1, ends_at_ms].map(is_irreversible), [false, true]);
    for by_ms in [DAY, -40 * DAY] {
        set_time(&mut office.fixture, by_ms);
        assert_eq!(office.fixture.state.hold(hold).unwrap().expires_at_ms, ends_at_ms);
    }
}

#[test]
fn a_leap_over_a_showtime_on_sale_is_implausible() {
    let state = BoxOffice::new().fixture.state;
    let ends_at_ms = state.showtime(SHOW).unwrap().sales_end_ms();
    let is_plausible = |to_ms| state.preview_time(to_ms).is_plausible_leap();
    assert_eq!([state.now_ms() + 1, ends_at_ms].map(is_plausible), [true, false]);
}

#[test]
fn postings_keep_their_dates_and_a_refund_never_precedes_its_sale() {
    let mut office = BoxOffice::new();
    office.advance(40 * DAY_MS);
    let ahead = office.sell(1, all_by(Method::Card)).unwrap();
    assert_eq!(office.fixture.state.preview_time(MIDNIGHT_MS).postings_ahead, 1);
    set_time(&mut office.fixture, -40 * DAY);
    office.refund(&ahead, &[], false).unwrap();
    let today = office.sell(1, all_by(Method::Card)).unwrap();
    let dates = |order| office.fixture.state.postings_of(order).map(|(id, _)| id.at_ms).collect::<Vec<_>>();
    assert_eq!((dates(ahead.id), dates(today.id)), (vec![MIDNIGHT_MS + 40 * DAY_MS; 2], vec![MIDNIGHT_MS]));
}

#[test]
fn a_closed_month_stays_as_it_is_after_a_step_back() {
    let mut office = BoxOffice::new();
    let month = office.this_month();
    office.advance(40 * DAY_MS);
    office.close_month(office.month_report(month)).unwrap();
    assert_eq!(office.fixture.state.preview_time(MIDNIGHT_MS).closed_months_ahead, 1);
    set_time(&mut office.fixture, -40 * DAY);
    let order = office.sell(1, all_by(Method::Card)).unwrap();
    let state = &office.fixture.state;
    assert_eq!(state.postings_of(order.id).next().unwrap().0.at_ms, state.closed_until_ms(SHOP));
}

#[test]
fn reports_resume_after_a_step_back() {
    let mut office = BoxOffice::new();
    let (to, next_ms) = (vec!["ada@x.org".into()], MIDNIGHT_MS + DAY_MS);
    let schedule = ReportSchedule { to, days: 7, zone: "UTC".into(), language: "en".into(), next_ms };
    office.apply(Command::SetReportSchedule(SetReportSchedule { organization: SHOP, schedule }.into())).unwrap();
    office.advance(40 * DAY_MS);
    set_time(&mut office.fixture, -40 * DAY);
    assert_eq!(office.fixture.state.report_schedule(SHOP).unwrap().next_ms, next_ms);
}
