//! The call list of a showtime that is called off, and the reservations that stay on it.

use std::collections::BTreeMap;

use booking::catalogue::ShowtimeState::{Cancelled, OnSale, Postponed};
use booking::command::{
    ChangeCustomer, CreateCustomer, CustomerChange, DeleteShowtime, EraseBuyer, EraseCustomer, SetRung,
};
use booking::customers::CustomerDetails;
use booking::finance::books::tenders::Method::Cash;
use booking::finance::refunds::choice::ChoiceDefault;
use booking::ids::{CustomerId, HoldId, OrderId, OrganizationId};
use booking::limits::DAY_MS;
use booking::selling::calls::Party;
use booking::selling::calls::list::Outcome::{self, Automatic, Credit, Exchanged, Refunded, Undecided};
use booking::selling::reservations::ReservationEnd;
use booking::{Payload, Rejection, Resource};

use super::exchanges::FRIDAY;
use crate::box_office::{BoxOffice, SHOW, all_by};
use crate::catalogue::choice::call_off;
use crate::fixture::{SHOP, SHOW_START_MS};

impl BoxOffice {
    fn reserved(&mut self, places: usize) -> (HoldId, CustomerId) {
        let hold = self.hold(SHOW, places);
        self.reserve(hold, ReservationEnd::BeforeStart(60)).unwrap();
        (hold, self.fixture.state.reservation(hold).unwrap().customer.unwrap())
    }

    /// Each party with its places, and whether it has been rung.
    fn calls(&self) -> Vec<(Party, u32, bool)> {
        let state = &self.fixture.state;
        let list = state.call_list(state.showtime(SHOW).unwrap());
        list.iter().map(|callee| (callee.party, callee.places, callee.rung.is_some())).collect()
    }

    fn ring(&mut self, party: Party, is_rung: bool) -> Result<(), Rejection> {
        self.apply(SetRung { organization: SHOP, showtime: SHOW, party, is_rung }.into_command()).map(drop)
    }

    fn outcomes(&self, order: OrderId) -> BTreeMap<Outcome, u32> {
        self.fixture.state.outcomes(self.fixture.state.showtime(SHOW).unwrap(), &self.latest(order))
    }
}

#[test]
fn a_cancelled_reservation_stays_with_its_customer_until_a_month_after_the_show() {
    let mut office = BoxOffice::new();
    let (hold, customer) = office.reserved(3);
    assert_eq!(office.calls(), []);
    office.update_showtime(SHOW, |details| details.state = Cancelled);
    let party = Party::Reservation(hold);
    assert_eq!((office.calls(), office.fixture.state.reservation(hold)), (vec![(party, 3, false)], None));
    for is_rung in [true, false, true] {
        office.ring(party, is_rung).unwrap();
        assert_eq!(office.calls(), [(party, 3, is_rung)]);
    }
    office.advance(SHOW_START_MS + 30 * DAY_MS - 1 - office.fixture.now_ms);
    assert_eq!(office.fixture.state.cancelled_reservations_of(customer).count(), 1);
    office.advance(1);
    assert_eq!((office.calls(), office.fixture.state.customer(customer)), (vec![], None));
}

#[test]
fn erasing_the_caller_or_deleting_the_showtime_leaves_nothing() {
    for way in 0..3 {
        let mut office = BoxOffice::new();
        let (_, id) = office.reserved(1);
        office.update_showtime(SHOW, |details| details.state = Cancelled);
        let command = match way {
            0 => EraseCustomer { organization: SHOP, id }.into_command(),
            1 => EraseBuyer { organization: SHOP, email: "Sedge@example.org".into(), after: OrderId(0) }.into_command(),
            _ => DeleteShowtime { organization: SHOP, id: SHOW }.into_command(),
        };
        office.apply(command).unwrap();
        let state = &office.fixture.state;
        assert_eq!((state.calls_at(SHOW).count(), state.customer(id)), (0, None), "{way}");
    }
}

#[test]
fn everybody_is_rung_again_about_the_next_change() {
    let mut office = BoxOffice::new();
    let (reserved, sold) = (Party::Reservation(office.reserved(2).0), office.sell(1, all_by(Cash)).unwrap().id);
    for state in [Postponed, OnSale, Cancelled] {
        office.advance(1);
        office.update_showtime(SHOW, |details| details.state = state);
        assert_eq!(office.calls(), [(reserved, 2, false), (Party::Order(sold), 1, false)], "{state:?}");
        office.ring(reserved, true).unwrap();
        office.ring(Party::Order(sold), true).unwrap();
    }
    assert_eq!(office.ring(Party::Order(OrderId(7)), true), Err(Rejection::NotFound(Resource::Order)));
    let foreign = SetRung { organization: OrganizationId(9), showtime: SHOW, party: reserved, is_rung: false };
    assert_eq!(office.apply(foreign.into_command()), Err(Rejection::NotFound(Resource::Showtime)));
}

#[test]
fn those_who_book_after_a_move_know_the_new_date() {
    let mut office = BoxOffice::new();
    let before = office.sell(1, all_by(Cash)).unwrap().id;
    office.update_showtime(SHOW, |details| details.starts_at_ms += DAY_MS);
    office.advance(1);
    office.sell(1, all_by(Cash)).unwrap();
    assert_eq!(office.calls(), [(Party::Order(before), 1, false)]);
}

#[test]
fn each_ticket_counts_with_what_its_buyer_chose() {
    let mut office = BoxOffice::with_friday_at(4_500);
    let [moving, refunding, silent] = [(); 3].map(|()| office.bought_online(2).id);
    let [crediting, partly, earlier] = [(); 3].map(|()| office.sell(2, all_by(Cash)).unwrap());
    office.refund(&earlier, &[], false).unwrap();
    office.advance(1);
    call_off(&mut office, Cancelled, ChoiceDefault::Refund).unwrap();
    office.change_date(moving, FRIDAY).unwrap();
    office.refund_by_buyer(refunding).unwrap();
    let half_credited = office.refund_to_gift(&crediting, "CREDIT").unwrap();
    office.refund_to_gift(&half_credited, "MORE").unwrap();
    office.refund(&partly, &[0], false).unwrap();
    let orders = [moving, refunding, crediting.id, partly.id, silent, earlier.id];
    let expected = |rest: Outcome| {
        let both = |outcome| BTreeMap::from([(outcome, 2)]);
        [both(Exchanged), both(Refunded), both(Credit), [(Refunded, 1), (rest, 1)].into(), both(rest), [].into()]
    };
    assert_eq!(orders.map(|order| office.outcomes(order)), expected(Undecided));
    office.advance(DAY_MS);
    assert_eq!(orders.map(|order| office.outcomes(order)), expected(Automatic));
    let state = &office.fixture.state;
    let unaware = state.call_list(state.showtime(SHOW).unwrap()).into_iter().filter(|callee| !callee.has_chosen());
    assert_eq!(unaware.map(|callee| callee.party).collect::<Vec<_>>(), [silent, partly.id].map(Party::Order));
}

#[test]
fn nothing_is_kept_before_all_nodes_know_of_it() {
    let mut office = BoxOffice::with_rules(10);
    office.reserved(1);
    office.update_showtime(SHOW, |details| details.state = Cancelled);
    assert_eq!((office.calls(), *office.fixture.state.showtime(SHOW).unwrap().rescheduled_at_ms), (vec![], None));
}

#[test]
fn a_caller_stays_on_the_list_through_a_merge_and_is_rung_again_if_a_restore_lost_the_call() {
    let mut office = BoxOffice::new();
    let (hold, caller) = office.reserved(2);
    office.update_showtime(SHOW, |details| details.state = Cancelled);
    let details =
        CustomerDetails { name: "Ann".into(), emails: ["ann@example.org".into()].into(), ..CustomerDetails::default() };
    office.apply(CreateCustomer { organization: SHOP, details }.into_command()).unwrap();
    let id = office.fixture.state.customer_by_email(SHOP, "ann@example.org").unwrap().id;
    let (backup, party) = (office.clone(), Party::Reservation(hold));
    office.ring(party, true).unwrap();
    for (change, owner) in [(CustomerChange::Merge(caller), id), (CustomerChange::Unmerge(caller), caller)] {
        office.apply(ChangeCustomer { organization: SHOP, id, change }.into_command()).unwrap();
        assert_eq!(office.calls(), [(party, 2, true)]);
        assert_eq!(office.fixture.state.cancelled_reservations_of(owner).count(), 1);
    }
    assert_eq!(backup.restored(office.fixture.now_ms).calls(), [(party, 2, false)]);
}
