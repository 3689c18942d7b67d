//! What changes when the state has been restored from a backup.

use booking::command::rejection::Conflict;
use booking::command::{
    BlockPlaces, ChangeSuccession, EraseBuyer, MarkRestored, OpenSales, Pay, ReportDateMismatch, ReportMessage,
    SendSetAside, SuccessionChange,
};
use booking::finance::books::invoices::TaxRounding;
use booking::finance::books::tenders::Method;
use booking::ids::{BlockId, MessageId, PaymentId, TicketId, compose};
use booking::limits::DAY_MS;
use booking::operations::backups::restore::SET_ASIDE;
use booking::state::invariants::Ownership;
use booking::{Command, Payload as _, RecordKey};

use crate::box_office::{BoxOffice, PLAN, SHOW, all_by};
use crate::fixture::{Fixture, MIDNIGHT_MS, SHOP, place_hold};
use crate::selling::waitlist;

fn mark(restored_at_ms: u64, close_sales: bool) -> Command {
    Command::MarkRestored(MarkRestored { restored_at_ms, close_sales })
}

impl BoxOffice {
    pub(crate) fn restored(&self, restored_at_ms: u64) -> Self {
        let mut copy = Self { fixture: self.fixture.clone(), ..*self };
        copy.apply(mark(restored_at_ms, false)).unwrap();
        copy
    }

    fn next_invoice_number(&mut self) -> String {
        let order = self.sell(1, all_by(Method::Cash)).unwrap();
        self.invoice(order.id, "Ada").unwrap();
        self.fixture.state.current_invoice(order.id).unwrap().number()
    }
}

#[test]
fn no_invoice_number_is_used_twice_however_often_a_backup_is_restored() {
    let mut office = BoxOffice::new();
    office.set_invoicing(TaxRounding::PerRate);
    assert_eq!(office.next_invoice_number(), "R-00001");
    let (mut first, mut second) = (office.restored(MIDNIGHT_MS), office.restored(MIDNIGHT_MS + 1_000));
    // The clock of this machine is wrong.
    let mut third = second.restored(0);
    let numbers = [&mut office, &mut first, &mut second, &mut third].map(BoxOffice::next_invoice_number);
    assert_eq!(numbers, ["R-00002", "R-NMKMG0-00002", "R-NMKMG1-00002", "R-NMKMG2-00002"]);
}

#[test]
fn a_credit_note_for_an_older_invoice_is_in_the_new_series() {
    let mut office = BoxOffice::new();
    office.set_invoicing(TaxRounding::PerRate);
    let order = office.sell(1, all_by(Method::Cash)).unwrap();
    office.invoice(order.id, "Ada").unwrap();
    let mut office = office.restored(MIDNIGHT_MS);
    office.refund(&order, &[], false).unwrap();
    let note = office.fixture.state.invoices_of(order.id).last().unwrap();
    assert_eq!((&*note.number(), note.corrects.as_deref()), ("R-NMKMG0-00002", Some("R-00001")));
}

#[test]
fn nothing_is_sold_until_sales_are_opened_but_seats_can_be_blocked() {
    let mut office = BoxOffice::new();
    let earlier = office.hold(SHOW, 1);
    office.apply(mark(MIDNIGHT_MS, true)).unwrap();
    let closed = Some(Conflict::SalesClosed.into());
    assert_eq!(office.apply(place_hold(900, SHOW, PLAN, &[5])).err(), closed);
    assert_eq!(office.place_order(vec![earlier], Pay::Cash).err(), closed);
    let (seats, areas, reason) = (vec![5], Vec::new(), "sold after the backup".into());
    let block = BlockPlaces {
        id: BlockId(1),
        organization: SHOP,
        showtime: SHOW,
        plan: PLAN,
        seats,
        areas,
        reason,
        release_minutes_before: booking::Added(None),
    };
    office.apply(Command::BlockPlaces(block)).unwrap();
    assert!(office.restored(MIDNIGHT_MS).fixture.state.are_sales_closed(), "another restore does not open them");

    office.apply(Command::OpenSales(OpenSales)).unwrap();
    office.place_order(vec![earlier], Pay::Cash).unwrap();
    assert_eq!(office.apply(Command::OpenSales(OpenSales)), Err(Conflict::SalesAlreadyOpen.into()));
}

#[test]
fn the_waitlist_gets_no_offers_while_sales_are_closed() {
    let (mut fixture, showtime) = waitlist::sold_out();
    waitlist::join(&mut fixture, 1, showtime, waitlist::preferences(1));
    fixture.must(mark(MIDNIGHT_MS, true));
    waitlist::refund_seats(&mut fixture, &[3]);
    waitlist::advance(&mut fixture, 1_000);
    assert_eq!(waitlist::offered(&fixture, 1), [0; 0]);
    fixture.must(Command::OpenSales(OpenSales));
    waitlist::advance(&mut fixture, 1_000);
    assert_eq!(waitlist::offered(&fixture, 1), [3]);
}

#[test]
fn only_a_cluster_that_was_opened_as_the_real_one_is_live() {
    let (mut real, is_live) = (BoxOffice::new(), |office: &BoxOffice| office.fixture.state.is_live());
    assert!(is_live(&real));
    real.apply(mark(MIDNIGHT_MS, true)).unwrap();
    assert!(!is_live(&real));
    let mut copy = BoxOffice { fixture: real.fixture.clone(), ..real };
    let take_over = || ChangeSuccession(SuccessionChange::TakeOver { is_confirmed: true }).into_command();
    real.apply(take_over()).unwrap();
    assert!(is_live(&real));

    copy.apply(ChangeSuccession(SuccessionChange::OpenAsCopy).into_command()).unwrap();
    copy.sell(1, all_by(Method::Cash)).unwrap();
    assert_eq!(copy.apply(take_over()), Err(Conflict::DataOfCopy.into()));
    assert!(!is_live(&copy));
    // A backup of the copy has its practice sales.
    copy.apply(mark(MIDNIGHT_MS, true)).unwrap();
    assert_eq!(copy.apply(take_over()), Err(Conflict::DataOfCopy.into()));
    copy.apply(ChangeSuccession(SuccessionChange::OpenAsCopy).into_command()).unwrap();
    assert!(!is_live(&copy));
}

#[test]
fn the_days_until_sales_are_opened_do_not_count_against_a_waiting_message() {
    let mut office = BoxOffice::new();
    office.sell(1, all_by(Method::Cash)).unwrap();
    let message = office.fixture.state.messages_from(MessageId(0)).next().unwrap().clone();
    office.advance(DAY_MS);
    office.apply(mark(office.fixture.now_ms, true)).unwrap();
    office.advance(5 * DAY_MS);
    let is_late_in =
        |office: &BoxOffice, ms| office.fixture.state.is_message_late(&message, office.fixture.now_ms + ms);
    assert!(!is_late_in(&office, 0));
    office.apply(Command::OpenSales(OpenSales)).unwrap();
    assert_eq!([DAY_MS - 1, DAY_MS].map(|ms| is_late_in(&office, ms)), [false, true]);
}

#[test]
fn tickets_are_worth_sending_until_their_showtime_begins() {
    let mut office = BoxOffice::new();
    office.sell(1, all_by(Method::Cash)).unwrap();
    let state = &office.fixture.state;
    let tickets = &state.messages_from(MessageId(0)).next().unwrap().kind;
    let start_ms = state.showtime(SHOW).unwrap().details.starts_at_ms;
    assert_eq!([start_ms - 1, start_ms].map(|now_ms| tickets.is_current(state, now_ms)), [true, false]);
    let failure = booking::messages::MessageKind::PaymentFailed(tickets.order().unwrap());
    assert!(!failure.is_current(state, start_ms - 1));
}

#[test]
fn nothing_is_sold_or_opened_while_the_clocks_deny_the_date() {
    let (mut office, mismatch) = (BoxOffice::new(), Some(Conflict::DateMismatch.into()));
    let earlier = office.hold(SHOW, 1);
    office.apply(ReportDateMismatch(true).into_command()).unwrap();
    assert_eq!(office.apply(place_hold(900, SHOW, PLAN, &[5])).err(), mismatch);
    assert_eq!(office.place_order(vec![earlier], Pay::Cash).err(), mismatch);
    assert!(!office.restored(MIDNIGHT_MS).fixture.state.awaits_opening(), "the date is another matter");

    office.apply(mark(MIDNIGHT_MS, true)).unwrap();
    assert_eq!(office.apply(Command::OpenSales(OpenSales)).err(), mismatch);
    office.apply(ReportDateMismatch(false).into_command()).unwrap();
    assert_eq!(office.place_order(vec![earlier], Pay::Cash).err(), Some(Conflict::SalesClosed.into()));
    office.apply(Command::OpenSales(OpenSales)).unwrap();
    office.place_order(vec![earlier], Pay::Cash).unwrap();
}

#[test]
fn the_waitlist_gets_its_offers_once_the_date_is_confirmed() {
    let (mut fixture, showtime) = waitlist::sold_out();
    waitlist::join(&mut fixture, 1, showtime, waitlist::preferences(1));
    fixture.must(ReportDateMismatch(true).into_command());
    waitlist::refund_seats(&mut fixture, &[3]);
    waitlist::advance(&mut fixture, 1_000);
    assert_eq!(waitlist::offered(&fixture, 1), [0; 0]);
    fixture.must(Command::SetTime(fixture.state.set_time_command(1_000)));
    waitlist::advance(&mut fixture, 1_000);
    assert_eq!(waitlist::offered(&fixture, 1), [3]);
}

#[test]
fn seats_that_are_set_aside_for_a_party_stay_so_while_sales_are_closed() {
    let (mut fixture, showtime) = waitlist::sold_out();
    for (id, quantity) in [(1, 4), (2, 1)] {
        waitlist::join(&mut fixture, id, showtime, waitlist::preferences(quantity));
    }
    waitlist::refund_seats(&mut fixture, &[0, 1]);
    fixture.must(mark(MIDNIGHT_MS, true));
    waitlist::refund_seats(&mut fixture, &[2, 3]);
    fixture.must(Command::OpenSales(OpenSales));
    waitlist::advance(&mut fixture, 1_000);
    assert_eq!([1, 2].map(|id| waitlist::offered(&fixture, id).len()), [4, 0]);
}

#[test]
fn only_codes_that_are_newer_than_the_backup_count_as_issued_after_it() {
    let mut office = BoxOffice::new();
    let kept = office.sell(1, all_by(Method::Cash)).unwrap().tickets[0].id;
    let [older, newer] = [MIDNIGHT_MS - 1, MIDNIGHT_MS + 1].map(|at_ms| TicketId(compose(at_ms, 7)));
    assert!(!office.fixture.state.was_issued_after_backup(newer, 0), "nothing has been restored");
    let mut office = office.restored(MIDNIGHT_MS);
    office.advance(60_000);
    for state in [&office.fixture.state, &office.restored(MIDNIGHT_MS).fixture.state] {
        let verdicts = [(kept, 0), (kept, 1), (older, 0), (newer, 0)];
        assert_eq!(verdicts.map(|(id, code)| state.was_issued_after_backup(id, code)), [false, true, false, true]);
    }
}

#[test]
fn messages_that_were_set_aside_can_be_sent_after_all() {
    let mut office = BoxOffice::new();
    for _ in 0..2 {
        office.sell(1, all_by(Method::Cash)).unwrap();
    }
    let mut office = office.restored(MIDNIGHT_MS);
    let ids: Vec<MessageId> = office.fixture.state.messages_from(MessageId(0)).map(|message| message.id).collect();
    for (id, why) in ids.iter().zip([SET_ASIDE, "no such mailbox"]) {
        office.apply(Command::ReportMessage(ReportMessage { id: *id, error: Some(why.into()) })).unwrap();
    }
    assert_eq!(office.fixture.state.messages_set_aside().collect::<Vec<_>>(), ids[..1]);
    office.apply(Command::SendSetAside(SendSetAside)).unwrap();
    let waiting: Vec<bool> = ids.iter().map(|id| office.fixture.state.message(*id).unwrap().is_waiting()).collect();
    assert_eq!(waiting, [true, false]);
}

#[test]
fn the_provider_is_told_who_pays_for_which_seats_unless_the_buyer_is_erased() {
    let mut office = BoxOffice::new();
    let hold = office.hold(SHOW, 2);
    let order =
        office.place_order(vec![hold], Pay::Online { id: PaymentId(1), return_url: None, token: None }).unwrap();
    let reference = order.online().unwrap().reference.as_deref().unwrap();
    assert_eq!(&*reference.buyer, "Ada <ada@example.org>");
    let plan = office.fixture.state.plan(PLAN).unwrap();
    assert!(reference.places.ends_with(&format!("({SHOW}): {}, {}", plan.label(0), plan.label(1))), "{reference:?}");

    office.advance(3_600_000);
    office
        .apply(Command::EraseBuyer(EraseBuyer {
            organization: SHOP,
            email: "ada@example.org".into(),
            after: booking::ids::OrderId(0),
        }))
        .unwrap();
    assert!(!format!("{:?}", office.fixture.state.order(order.id)).contains("Ada"));
}

/// The rules never let it happen, so the second owner comes from another timeline.
#[test]
fn a_seat_with_two_owners_is_noticed() {
    let mut one = Fixture::new();
    let showtime = one.open(1, &waitlist::small_plan());
    let mut other = one.clone();
    one.must(place_hold(1, showtime, waitlist::PLAN, &[4]));
    let (mut ownership, broken) = Ownership::of(&one.state);
    assert_eq!(broken, [""; 0]);
    let touched: Vec<RecordKey> = other.must(place_hold(2, showtime, waitlist::PLAN, &[3, 4])).touched;
    let broken = ownership.update(&other.state, &touched);
    assert!(matches!(&broken[..], [only] if only.contains("has two owners")), "{broken:?}");
}

#[test]
fn closings_get_the_series_of_invoices() {
    let office = BoxOffice::new();
    let numbers = [office.restored(MIDNIGHT_MS).into(), office.into()].map(|mut office: Box<BoxOffice>| {
        let till = office.open_till("Desk", 0, 1).unwrap().id;
        office.close_till(till, 0, None, "").unwrap().closing.as_ref().unwrap().full_number()
    });
    assert_eq!(numbers, ["NMKMG0-1", "1"]);
}
