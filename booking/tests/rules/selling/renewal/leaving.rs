//! Nobody is invited, reminded or invoiced for a seat that they have given up or already have.

use std::sync::Arc;

use booking::command::rejection::Conflict;
use booking::command::{EraseCustomer, HoldPackage, Pay, PlaceOrder, SetSeasonTicket};
use booking::finance::terminations::{Contract, Effect, Ending, TerminationState};
use booking::ids::{MessageId, OrderId, SeasonTicketId};
use booking::limits::DAY_MS;
use booking::selling::inventory::PlaceState::{Blocked, Free};
use booking::selling::memberships::benefits::Beneficiary;
use booking::selling::orders::{Buyer, Order};
use booking::selling::packages::renewal::{Answer, News, RightState};
use booking::selling::presales::{self, Presale, PresaleGroup};
use booking::{Added, Command, RULES_VERSION, Rejection, rules_version};

use super::examples::{between_seasons, in_renewal};
use super::{ANSWER_MS, BACK, Theatre, email, package};
use crate::box_office::BoxOffice;
use crate::finance::bank_transfers::BY_TRANSFER;
use crate::fixture::{SHOP, SHOW_START_MS, plain_order};

impl Theatre {
    /// The order with which somebody has subscribed in the first season.
    fn first_order(&self, name: &str) -> Arc<Order> {
        let mut all = self.state().season_tickets_in(package(0)).map(|one| self.office.latest(one.order));
        all.find(|order| *order.buyer.name == *name).unwrap()
    }

    pub(super) fn set_ended(&mut self, id: SeasonTicketId, is_ended: bool) -> Result<(), Rejection> {
        self.apply(SetSeasonTicket { id, organization: SHOP, is_ended }).map(drop)
    }

    fn set_seat_ended(&mut self, name: &str, nth: usize, is_ended: bool) {
        self.set_ended(self.first_order(name).season_seats()[nth].id, is_ended).unwrap();
    }

    pub(super) fn refund_seat(&mut self, order: &Order, id: SeasonTicketId) -> Result<(), Rejection> {
        let is_own = |nth: &usize| order.season_ticket_of(&order.tickets[*nth]) == Some(id);
        let tickets: Vec<_> = (0..order.tickets.len()).filter(is_own).collect();
        let refunded = self.office.refund(order, &tickets, false).map(drop);
        self.wait(0);
        refunded
    }

    /// `None` if staff have to deal with it.
    pub(super) fn give_notice(&mut self, order: OrderId, ending: Ending) -> Option<Effect> {
        let notice = self.office.notice(order, Contract::Subscription, Some(ending));
        self.apply(notice.clone()).ok()?;
        let TerminationState::CarriedOut(effect) = self.state().termination(notice.id)?.state else { return None };
        Some(effect)
    }

    pub(super) fn sell_to(
        &mut self,
        buyer: Buyer,
        seats: &[u32],
        pay: Pay,
        replaces: Option<bool>,
    ) -> Option<Arc<Order>> {
        let wanted = self.wanted(0, seats);
        self.apply(HoldPackage { package: package(self.season), wanted: wanted.clone() }).ok()?;
        let (id, organization) = (OrderId(self.office.next_id()), pay.is_at_desk().then_some(SHOP));
        let order = plain_order(id, vec![wanted.id], buyer, pay);
        self.apply(PlaceOrder { organization, replaces_offer: Added(replaces), ..order }).ok()?;
        Some(self.office.latest(id))
    }

    /// The seats and the price that the deadline has left somebody with.
    fn after_deadline(&mut self, name: &str) -> (Vec<u32>, i64) {
        self.wait_days(ANSWER_MS + 2 * DAY_MS);
        let right = self.right(name);
        let RightState::Kept(order) = right.state else { panic!("{right:?}") };
        (self.seats(&right), self.office.latest(order).total.amount)
    }

    fn sent(&self) -> Vec<&'static str> {
        self.state().messages_from(MessageId(0)).map(|message| message.kind.name()).collect()
    }
}

fn ada() -> Buyer {
    Buyer { name: "ada".into(), email: email("ada"), ..Buyer::default() }
}

#[test]
fn one_of_a_couple_who_stops_during_the_renewal_is_not_invoiced() {
    for is_refunded in [false, true] {
        let mut theatre = in_renewal(true);
        let order = theatre.first_order("ada");
        if is_refunded {
            theatre.refund_seat(&order, order.season_seats()[1].id).unwrap();
        } else {
            theatre.set_seat_ended("ada", 1, true);
        }
        assert_eq!([11, 12].map(|seat| theatre.on_each_date(seat)), [[Blocked; 3], [Free; 3]]);
        assert_eq!(theatre.news(theatre.right("ada").id), [News::Invited; 2]);
        assert_eq!(theatre.after_deadline("ada"), (vec![11], BACK));
    }
}

#[test]
fn a_party_that_has_moved_loses_a_seat_too() {
    let mut theatre = in_renewal(true);
    theatre.offer(&theatre.right("ada"), &[21, 22]).unwrap();
    theatre.set_seat_ended("ada", 0, true);
    assert_eq!(theatre.after_deadline("ada"), (vec![21], BACK));
}

#[test]
fn bringing_season_tickets_back_brings_the_offer_back_unless_it_was_declined() {
    let mut theatre = in_renewal(true);
    for is_ended in [true, false] {
        theatre.set_seat_ended("ada", 0, is_ended);
        theatre.set_seat_ended("ada", 1, is_ended);
        assert_eq!(theatre.right("ada").state == RightState::Ended, is_ended);
    }
    theatre.answer(theatre.right("ben").id, Answer::End).unwrap();
    theatre.set_seat_ended("ben", 0, true);
    theatre.set_seat_ended("ben", 0, false);
    assert_eq!(theatre.right("ben").state, RightState::Ended);
    assert_eq!(theatre.after_deadline("ada"), (vec![11, 12], 2 * BACK));
}

#[test]
fn the_upgrade_takes_an_ended_seat_out_of_an_open_offer() {
    let office = BoxOffice::with_rules(rules_version::FOLLOWING_RIGHTS - 1);
    let mut theatre = Theatre::in_office(office, 2, |_, package| package.is_continuing = true);
    theatre.subscribe("ada", &[11, 12]).unwrap();
    theatre.season = 1;
    theatre.roll_over();
    theatre.open();
    theatre.set_seat_ended("ada", 0, true);
    assert_eq!(theatre.seats(&theatre.right("ada")), [11, 12]);
    theatre.office.fixture.must(Command::RaiseRulesVersion(RULES_VERSION));
    theatre.wait(0);
    assert_eq!(theatre.after_deadline("ada"), (vec![12], BACK));
}

#[test]
fn a_sale_at_the_desk_takes_the_place_of_the_offer_unless_it_is_an_addition() {
    let cases: [(&[u32], _, &[u32]); 4] = [
        (&[21, 22], None, &[21, 22]),
        (&[21], None, &[11, 12]),
        (&[21], Some(true), &[21]),
        (&[21, 22], Some(false), &[11, 12]),
    ];
    for (sold, replaces, renewed) in cases {
        let mut theatre = in_renewal(true);
        let since_ms = theatre.right("ada").since_ms;
        theatre.sell_to(ada(), sold, Pay::Cash, replaces).unwrap();
        assert_eq!(theatre.after_deadline("ada").0, renewed, "{sold:?}, {replaces:?}");
        assert_eq!(theatre.on_each_date(11) == [Free; 3], sold == renewed);
        let renewing = theatre.state().season_tickets_in(package(1)).filter(|one| one.since_ms == since_ms);
        assert_eq!(renewing.count(), renewed.len());
    }
}

#[test]
fn taking_back_the_sale_that_replaced_an_offer_opens_the_offer_again() {
    let mut theatre = in_renewal(true);
    let order = theatre.sell_to(ada(), &[21, 22], Pay::Cash, None).unwrap();
    theatre.office.refund(&order, &[], false).unwrap();
    theatre.wait(0);
    assert_eq!(theatre.after_deadline("ada"), (vec![11, 12], 2 * BACK));
}

#[test]
fn the_deadline_waits_for_a_transfer_that_would_replace_the_offer() {
    let mut theatre = in_renewal(true);
    theatre.office.enable_transfers(100);
    theatre.wait_days(ANSWER_MS - DAY_MS);
    let order = theatre.sell_to(ada(), &[21, 22], BY_TRANSFER, None).unwrap();
    theatre.wait_days(3 * DAY_MS);
    assert_eq!(theatre.right("ada").state, RightState::Open);
    theatre.transfer(order.id);
    assert_eq!(theatre.right("ada").state, RightState::Kept(order.id));
}

#[test]
fn a_subscription_for_one_season_is_not_offered_again_once_it_is_cancelled() {
    let mut theatre = between_seasons(false);
    theatre.give_notice(theatre.first_order("ben").id, Ending::Term).unwrap();
    theatre.roll_over();
    theatre.open();
    theatre.give_notice(theatre.first_order("ada").id, Ending::Term).unwrap();
    theatre.wait_days(ANSWER_MS + DAY_MS);
    let [right] = &theatre.rights()[..] else { panic!() };
    assert_eq!((&right.state, theatre.news(right.id)), (&RightState::Ended, vec![News::Invited]));
    assert!(theatre.first_order("ada").tickets.iter().all(booking::selling::orders::Ticket::is_valid));
}

#[test]
fn a_notice_also_ends_a_pause_that_has_been_carried_over() {
    let mut theatre = in_renewal(true);
    theatre.answer(theatre.right("ada").id, Answer::Pause).unwrap();
    theatre.season = 2;
    theatre.roll_over();
    theatre.give_notice(theatre.first_order("ada").id, Ending::Term).unwrap();
    assert_eq!(theatre.right("ada").state, RightState::Ended);
}

#[test]
fn cancelling_an_invoiced_season_sends_one_message_and_names_what_stands() {
    let mut theatre = in_renewal(true);
    theatre.after_deadline("ada");
    let effect = theatre.give_notice(theatre.first_order("ada").id, Ending::Term).unwrap();
    assert_eq!(*effect.renewed_as, Some(package(1)));

    let RightState::Kept(invoiced) = theatre.right("ada").state else { panic!() };
    let before = theatre.sent().len();
    let effect = theatre.give_notice(invoiced, Ending::Now).unwrap();
    assert_eq!((effect.refund.amount, *effect.off_invoice), (2 * BACK, Some(2 * BACK)));
    assert_eq!(theatre.sent().len(), before + 1, "{:?}", theatre.sent());
}

#[test]
fn whoever_has_paid_for_the_season_keeps_its_presale_until_it_is_over() {
    let mut theatre = between_seasons(true);
    let has_presale = |theatre: &Theatre, name: &str| {
        let who = Beneficiary { customer: *theatre.first_order(name).customer, joining: None };
        let presale = Presale { group: PresaleGroup::Package(package(0)), from_ms: 0 };
        presales::for_beneficiary(theatre.state(), &[presale], who, theatre.now_ms()).is_some()
    };
    theatre.give_notice(theatre.first_order("ada").id, Ending::Term).unwrap();
    theatre.give_notice(theatre.first_order("ben").id, Ending::Now).unwrap();
    assert_eq!(["ada", "ben"].map(|name| has_presale(&theatre, name)), [true, false]);
    theatre.wait(SHOW_START_MS + 13 * DAY_MS - theatre.now_ms());
    assert!(has_presale(&theatre, "ada"));
    theatre.wait(2 * DAY_MS);
    assert!(!has_presale(&theatre, "ada"));
}

#[test]
fn an_erased_subscribers_seat_cannot_be_brought_back() {
    let mut theatre = between_seasons(true);
    let order = theatre.first_order("ada");
    theatre.apply(EraseCustomer { organization: SHOP, id: order.customer.unwrap() }).unwrap();
    assert_eq!(theatre.set_ended(order.season_seats()[0].id, false), Err(Conflict::SubscriberErased.into()));
}

#[test]
fn an_unpaid_season_is_named_in_the_next_offer() {
    let mut theatre = in_renewal(true);
    assert_eq!(theatre.right("ada").arrears(theatre.state()), 0);
    theatre.after_deadline("ada");
    theatre.season = 2;
    theatre.roll_over();
    assert_eq!(theatre.right("ada").arrears(theatre.state()), 2 * BACK);
}
