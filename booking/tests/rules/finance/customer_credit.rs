//! Whose credit a refund becomes, and what a merge and its undoing do to it.

use std::sync::Arc;

use booking::command::rejection::Conflict;
use booking::command::{
    ChangeCustomer, CreateCustomer, CustomerChange, EraseCustomer, ExchangeTickets, GiftChange, NewGift, Pay, PayRest,
    PlaceOrder, UndoMerge,
};
use booking::customers::CustomerDetails;
use booking::finance::books::tenders::Method::{Card, Cash, Gift};
use booking::finance::gift_vouchers::credit::code_ending;
use booking::ids::{CustomerId, GiftId, OrderId};
use booking::selling::exchanges::{ExchangeRule, LowerPrice};
use booking::selling::orders::{Buyer, Order};
use booking::{Added, Command, Payload, RULES_VERSION, Reply, rules_version};

use crate::box_office::{BoxOffice, SHOW, TICKET_PRICE, all_by, paying};
use crate::fixture::{EXCHANGE_RULE, SHOP, plain_order};
use crate::selling::exchanges::FRIDAY;

impl BoxOffice {
    /// Sells one ticket, and captures whatever goes through the provider.
    fn sell_to(&mut self, name: &str, email: &str, customer: Option<CustomerId>, pay: Pay) -> Arc<Order> {
        let buyer = Buyer { name: name.into(), email: email.into(), ..Buyer::default() };
        let (id, hold, organization) = (OrderId(self.next_id()), self.hold(SHOW, 1), pay.is_at_desk().then_some(SHOP));
        let place = PlaceOrder { organization, customer: Added(customer), ..plain_order(id, vec![hold], buyer, pay) };
        let order = self.apply_for_order(place.into_command()).unwrap();
        if order.online().is_some() { self.capture(id, order.due().amount).unwrap() } else { order }
    }

    /// Gives Bea the price of a ticket as credit with the code `BEAS`.
    fn bea_with_credit(&mut self) -> CustomerId {
        let order = self.sell_to("Bea", "bea@example.org", None, Pay::Cash);
        self.refund_to_gift(&order, "BEAS").unwrap();
        order.customer.unwrap()
    }

    fn credit(&self, customer: CustomerId) -> i64 {
        let state = &self.fixture.state;
        state.credit_of_customer(customer).into_iter().map(|gift| state.available_gift_balance(gift)).sum()
    }

    fn change_customer(&mut self, id: CustomerId, change: CustomerChange) {
        self.apply(ChangeCustomer { organization: SHOP, id, change }.into_command()).unwrap();
    }

    /// Bea is merged into Al, who has no e-mail address. Then the desk sells to Al with Bea's credit and address.
    fn after_wrong_merge() -> (Self, UndoMerge, OrderId) {
        let mut office = Self::new();
        let (other, details) = (office.bea_with_credit(), CustomerDetails { name: "Al".into(), ..Default::default() });
        let Ok(Reply::Customer(id)) = office.apply(CreateCustomer { organization: SHOP, details }.into_command())
        else {
            panic!()
        };
        office.advance(1);
        office.change_customer(id, CustomerChange::Merge(other));
        let pay = Pay::Desk(paying(&[(Gift, Some(4_150), "BEAS"), (Card, None, "")]).into());
        let order = office.sell_to("Al", "bea@example.org", Some(id), pay).id;
        let (moved_orders, moved_reservations) = Default::default();
        let undo = UndoMerge {
            organization: SHOP,
            id,
            other,
            moved_orders,
            moved_reservations,
            corrects_contacts: true,
            restores_credit: true,
        };
        (office, undo, order)
    }
}

#[test]
fn somebody_elses_voucher_gets_back_what_it_paid_and_the_rest_is_the_buyers_credit() {
    for code in ["BEAS", "PRESENT"] {
        let mut office = BoxOffice::new();
        let bea = office.bea_with_credit();
        office.sell_gift("PRESENT", TICKET_PRICE, all_by(Cash)).unwrap();
        office.reprice(SHOW, |prices| prices.tiers[0].types[0].price += 5_000);
        let pay = Pay::Remote { gifts: vec![code.into()], rest: office.by_card() };
        let order = office.sell_to("Al", "al@example.org", None, pay);
        office.refund_to_gift(&order, "ALS1").unwrap();
        let credit = [bea, order.customer.unwrap()].map(|customer| office.credit(customer));
        assert_eq!((office.left_on(code).unwrap().0, credit), (TICKET_PRICE, [TICKET_PRICE, 5_000]));
    }
}

#[test]
fn own_credit_is_topped_up_and_a_voucher_that_paid_at_the_desk_gets_its_balance_back() {
    let mut office = BoxOffice::new();
    let bea = office.bea_with_credit();
    let with_credit = || Pay::Desk(paying(&[(Gift, Some(1_000), "BEAS"), (Cash, None, "")]).into());
    let order = office.sell_to("Bea", "bea@example.org", None, with_credit());
    office.refund(&order, &[], false).unwrap();
    assert_eq!(
        (office.credit(bea), office.order_balance(order.id).owed_to_buyer),
        (TICKET_PRICE, TICKET_PRICE - 1_000)
    );
    let order = office.sell_to("Bea", "bea@example.org", None, with_credit());
    office.refund_to_gift(&order, "UNUSED").unwrap();
    assert_eq!((office.left_on("BEAS").unwrap().0, office.left_on("UNUSED")), (2 * TICKET_PRICE - 1_000, None));
}

#[test]
fn credit_that_has_paid_for_its_own_order_does_not_turn_into_money() {
    let mut office = BoxOffice::with_friday_at(1_500);
    let rule = |lower_price| Some(ExchangeRule { max: 9, fee: 0, lower_price, ..EXCHANGE_RULE });
    office.change_event(|event| *event.exchanges = rule(LowerPrice::Credit));
    let id = office.bought_online(1).id;
    let down = office.request(id, FRIDAY);
    let code = down.gift.code.clone();
    office.exchange(down).unwrap();
    let (up, pay) = (office.request(id, SHOW), Pay::Remote { gifts: vec![code.clone()], rest: PayRest::Nothing });
    office.exchange(ExchangeTickets { pay, ..up }).unwrap();
    office.change_event(|event| *event.exchanges = rule(LowerPrice::Refund));
    office.change_date(id, FRIDAY).unwrap();
    assert_eq!((office.left_on(&code).unwrap().0, office.order_balance(id).owed_to_buyer), (3_000, 0));
}

#[test]
fn credit_follows_its_order_and_its_replacement_and_outlasts_an_erasure() {
    let mut office = BoxOffice::new();
    let bea = office.bea_with_credit();
    let anonymous = office.sell_to("", "", None, Pay::Cash);
    office.refund_to_gift(&anonymous, "FOUND").unwrap();
    office.change_gift("FOUND", GiftChange::Replace(NewGift { id: GiftId(9), code: "SECOND".into() })).unwrap();
    office.change_customer(bea, CustomerChange::TakeOrder(anonymous.id));
    assert_eq!(office.credit(bea), 2 * TICKET_PRICE);
    office.apply(EraseCustomer { organization: SHOP, id: bea }.into_command()).unwrap();
    let gift = office.fixture.state.gift(GiftId(9)).unwrap();
    assert_eq!((*gift.customer, gift.balance), (None, TICKET_PRICE));
}

#[test]
fn the_upgrade_names_the_customers_of_older_credit() {
    let mut office = BoxOffice::with_rules(rules_version::NAMED_CREDIT - 1);
    let bea = office.bea_with_credit();
    assert_eq!(office.credit(bea), TICKET_PRICE);
    office.apply(Command::RaiseRulesVersion(RULES_VERSION)).unwrap();
    assert_eq!(
        (*office.fixture.state.gift_by_code(SHOP, "BEAS").unwrap().customer, office.credit(bea)),
        (Some(bea), TICKET_PRICE)
    );
}

#[test]
fn undoing_a_merge_gives_spent_credit_back_and_takes_the_wrong_address_off_the_order() {
    let (mut office, undo, id) = BoxOffice::after_wrong_merge();
    let plan = office.fixture.state.plan_separation(&undo).unwrap();
    assert_eq!((plan.bookings.len(), plan.credit[0].amount, plan.credit[0].owner), (1, 4_150, undo.other));
    office.apply(undo.clone().into_command()).unwrap();
    let order = office.latest(id);
    assert_eq!((&*order.buyer.email, *order.customer, office.credit(undo.other)), ("", Some(undo.id), TICKET_PRICE));
    assert_eq!(office.order_balance(id).unpaid, 4_150);
    for customer in [undo.id, undo.other] {
        assert_eq!(
            office.fixture.state.customer(customer).unwrap().maintenance.undone_merges.as_ref().unwrap().len(),
            1
        );
    }

    // Al pays and is refunded, and none of that reaches Bea.
    office.pay_invoice(id, all_by(Cash)).unwrap();
    office.refund(&order, &[], false).unwrap();
    assert_eq!((office.order_balance(id).owed_to_buyer, office.credit(undo.other)), (TICKET_PRICE, TICKET_PRICE));
}

#[test]
fn an_order_that_was_really_the_other_persons_goes_to_them_with_nothing_to_restore() {
    let (mut office, undo, id) = BoxOffice::after_wrong_merge();
    let before_merge = office.fixture.state.orders_of_customer(undo.other).next().unwrap().id;
    let refused = office.apply(UndoMerge { moved_orders: vec![before_merge], ..undo.clone() }.into_command());
    assert_eq!(refused, Err(Conflict::NotBookedSinceMerge.into()));
    office.apply(UndoMerge { moved_orders: vec![id], ..undo.clone() }.into_command()).unwrap();
    let order = office.latest(id);
    assert_eq!(
        (&*order.buyer.name, &*order.buyer.email, *order.customer),
        ("Bea", "bea@example.org", Some(undo.other))
    );
    assert_eq!((office.credit(undo.other), office.order_balance(id).unpaid), (TICKET_PRICE - 4_150, 0));
}

#[test]
fn a_buyer_is_not_shown_the_code_of_credit_that_staff_spent_during_a_merge() {
    let (mut office, undo, id) = BoxOffice::after_wrong_merge();
    let is_hidden =
        |office: &BoxOffice, id| office.fixture.state.hides_code_from_buyer(&office.latest(id), office.gift_id("BEAS"));
    assert!(is_hidden(&office, id));
    office.apply(undo.clone().into_command()).unwrap();
    let own =
        office.sell_to("Bea", "bea@example.org", Some(undo.other), Pay::Desk(paying(&[(Gift, None, "BEAS")]).into()));
    assert_eq!([is_hidden(&office, id), is_hidden(&office, own.id)], [true, false]);
    assert_eq!(["ZJ4HZ2NWCZUD", "BEAS"].map(code_ending), ["…CZUD", "…S"]);
}

#[test]
fn credit_that_was_given_back_before_a_restore_is_listed_and_goes_back_once() {
    let (mut old, undo, order) = BoxOffice::after_wrong_merge();
    let mut new = old.losing(|old| drop(old.apply(undo.clone().into_command()).unwrap()));
    assert_eq!(new.listed().len(), 1);
    new.apply(undo.clone().into_command()).unwrap();
    assert_eq!((new.credit(undo.other), new.fixture.state.unpaid(SHOP, order)), (TICKET_PRICE, 4_150));
}
