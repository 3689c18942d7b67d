//! Blocking, replacing and voiding gift vouchers, and finding them by a code that is typed differently.

use booking::command::rejection::{Conflict, Violation};
use booking::command::{ChangeGift, DeskPaymentInput, GiftChange, NewGift, PayRest};
use booking::finance::books::report::GroupBy;
use booking::finance::books::tenders::Method::{Card, Cash, Gift, Invoice, Transfer};
use booking::finance::gift_vouchers::gift_changes::GiftState;
use booking::ids::GiftId;
use booking::limits::{DAY_MS, GIFT_REPLACEMENTS_MAX};
use booking::selling::orders::OrderState;
use booking::{Command, RULES_VERSION, Rejection, Resource};

use crate::box_office::{BoxOffice, TICKET_PRICE, all_by, paying};
use crate::fixture::SHOP;

impl BoxOffice {
    pub(crate) fn gift_id(&self, code: &str) -> GiftId {
        self.fixture.state.gift_by_code(SHOP, code).unwrap().id
    }

    pub(crate) fn change_gift(&mut self, code: &str, change: GiftChange) -> Result<(), Rejection> {
        let change = ChangeGift { organization: SHOP, gift: self.gift_id(code), change, reason: "lost".into() };
        self.apply(Command::ChangeGift(change.into())).map(|_| ())
    }

    fn replace_gift(&mut self, old: &str, new: &str) -> Result<(), Rejection> {
        let new = NewGift { id: GiftId(self.next_id()), code: new.into() };
        self.change_gift(old, GiftChange::Replace(new))
    }

    fn gift_state(&self, code: &str) -> (GiftState, i64) {
        self.fixture.state.gift_by_code(SHOP, code).map(|gift| (gift.state(), gift.balance)).unwrap()
    }

    fn owed_on_gifts(&self) -> i64 {
        self.report(GroupBy::Event).payments.unwrap().owed.gifts
    }
}

fn with_gift(code: &str) -> DeskPaymentInput {
    paying(&[(Gift, None, code)])
}

#[test]
fn code_works_without_hyphens_with_spaces_and_in_any_case() {
    let mut office = BoxOffice::new();
    office.sell_gift("WINTER-4821-KD", 50_000, all_by(Cash)).unwrap();
    for typed in ["WINTER4821KD", "winter 4821 kd", "Win-ter4821\u{2013}KD"] {
        office.sell(1, with_gift(typed)).unwrap();
        office.buy_with(1, &[typed], PayRest::Nothing).unwrap();
    }
    assert_eq!(office.gift_state("WINTER-4821-KD").1, 50_000 - 6 * TICKET_PRICE);
    let twice = office.buy_with(1, &["WINTER4821KD", "WINTER-4821-KD"], PayRest::Nothing);
    assert_eq!(twice, Err(Violation::DuplicateTender.into()));
    assert_eq!(office.sell_gift("WINTER4821-KD", 1, all_by(Cash)), Err(Conflict::GiftCodeTaken.into()));
    assert_eq!(["", "---", "WINTER4821K"].map(|typed| office.left_on(typed)), [None; 3]);
}

#[test]
fn older_codes_that_differ_only_in_hyphens_stay_apart() {
    let mut office = BoxOffice::with_rules(8);
    for (code, amount) in [("AB-12", 100), ("A-B12", 200), ("CD-34", 300)] {
        office.sell_gift(code, amount, all_by(Cash)).unwrap();
    }
    assert_eq!(office.sell(1, with_gift("CD34")), Err(Rejection::NotFound(Resource::Gift)));
    office.fixture.must(Command::RaiseRulesVersion(RULES_VERSION));
    let balances = ["ab-12", "A-B12", "AB12", "CD34"].map(|typed| office.left_on(typed).map(|(balance, _)| balance));
    assert_eq!(balances, [Some(100), Some(200), None, Some(300)]);
    assert_eq!(office.sell_gift("AB12", 1, all_by(Cash)), Err(Conflict::GiftCodeTaken.into()));
}

#[test]
fn blocked_voucher_keeps_its_balance_and_pays_nothing() {
    let mut office = BoxOffice::new();
    office.sell_gift("ONE", 20_000, all_by(Cash)).unwrap();
    assert_eq!(office.change_gift("ONE", GiftChange::Unblock), Err(Conflict::GiftNotBlocked.into()));
    office.change_gift("ONE", GiftChange::Block).unwrap();
    assert_eq!(office.change_gift("ONE", GiftChange::Block), Err(Conflict::GiftBlocked.into()));
    assert_eq!(office.sell(1, with_gift("ONE")), Err(Conflict::GiftBlocked.into()));
    assert_eq!(office.buy_with(1, &["ONE"], PayRest::Nothing), Err(Conflict::GiftBlocked.into()));
    assert_eq!((office.left_on("ONE"), office.owed_on_gifts()), (Some((20_000, 0)), 20_000));
    office.change_gift("ONE", GiftChange::Unblock).unwrap();
    office.sell(1, with_gift("ONE")).unwrap();
}

#[test]
fn late_payment_cannot_spend_a_voucher_that_was_blocked_meanwhile() {
    let mut office = BoxOffice::new();
    office.sell_gift("ONE", 1_000, all_by(Cash)).unwrap();
    let card = office.by_card();
    let order = office.buy_with(1, &["ONE"], card).unwrap().id;
    office.change_gift("ONE", GiftChange::Block).unwrap();
    assert_eq!(office.fixture.state.orders_reserving_gift(office.gift_id("ONE")).collect::<Vec<_>>(), [order]);
    assert_eq!(office.replace_gift("ONE", "TWO"), Err(Conflict::GiftReserved.into()));
    assert_eq!(office.change_gift("ONE", GiftChange::VoidSale), Err(Conflict::GiftReserved.into()));
    office.advance(DAY_MS);
    assert_ne!(office.capture(order, TICKET_PRICE - 1_000).unwrap().state, OrderState::Paid);
    assert_eq!(office.gift_state("ONE"), (GiftState::Blocked, 1_000));
}

#[test]
fn replacement_gets_the_balance_and_later_refunds_without_showing_its_code() {
    let mut office = BoxOffice::new();
    office.sell_gift("OLD", 20_000, all_by(Cash)).unwrap();
    let online = office.buy_with(1, &["OLD"], PayRest::Nothing).unwrap();
    let at_desk = office.sell(1, with_gift("OLD")).unwrap();
    assert_eq!(office.replace_gift("OLD", "O-LD"), Err(Conflict::GiftCodeTaken.into()));
    office.replace_gift("OLD", "MIDDLE").unwrap();
    office.replace_gift("MIDDLE", "NEW").unwrap();
    assert_eq!(office.gift_state("NEW"), (GiftState::Active, 20_000 - 2 * TICKET_PRICE));
    assert_eq!(office.sell(1, with_gift("OLD")), Err(Conflict::GiftReplaced.into()));
    assert_eq!(office.change_gift("OLD", GiftChange::Unblock), Err(Conflict::GiftReplaced.into()));
    assert_eq!(office.change_gift("NEW", GiftChange::VoidAndPayOut(all_by(Cash))), Err(Conflict::GiftInUse.into()));

    let refund = office.refund(&online, &[], false).unwrap();
    let named = office.fixture.state.refund_gift_credits(online.id, refund, u64::MAX);
    let named = named.iter().map(|tender| &*tender.reference);
    assert_eq!(named.collect::<Vec<_>>(), ["OLD"]);
    office.refund(&at_desk, &[], false).unwrap();
    assert_eq!((office.gift_state("OLD").1, office.gift_state("NEW").1, office.owed_on_gifts()), (0, 20_000, 20_000));
    office.change_gift("NEW", GiftChange::VoidSale).unwrap();
    assert_eq!(office.owed_on_gifts(), 0);
}

#[test]
fn replacements_are_limited() {
    let mut office = BoxOffice::new();
    office.sell_gift("CODE0", 100, all_by(Cash)).unwrap();
    let mut replace = |n: usize| office.replace_gift(&format!("CODE{n}"), &format!("CODE{}", n + 1));
    assert!((0..GIFT_REPLACEMENTS_MAX).all(|n| replace(n).is_ok()));
    assert!(replace(GIFT_REPLACEMENTS_MAX).is_err());
}

#[test]
fn voiding_a_mistyped_sale_leaves_the_till_and_the_takings_as_before() {
    let mut office = BoxOffice::new();
    let till = office.open_till("Foyer", 1_000, 5).unwrap().id;
    office.sell_gift("TYPO", 100_002, paying(&[(Card, Some(40_000), "T-1"), (Cash, None, "")])).unwrap();
    let (before, index) = (office.report(GroupBy::Event), office.fixture.index);
    office.change_gift("TYPO", GiftChange::VoidSale).unwrap();
    let till = office.fixture.state.till(till).unwrap();
    assert_eq!((till.expected_cash(), till.totals.gifts_sold, till.totals.rounding), (1_000, 0, 0));
    let payments = office.report(GroupBy::Event).payments.unwrap();
    assert!(payments.flows.iter().all(|flow| (flow.received, flow.paid_out) == (0, 0)), "{payments:?}");
    assert_eq!((office.gift_state("TYPO"), payments.owed.gifts), ((GiftState::Voided, 0), 0));
    assert_eq!(office.report_at(index, crate::box_office::ALL_TIME, GroupBy::Event), before);
    assert_eq!(office.change_gift("TYPO", GiftChange::VoidSale), Err(Conflict::GiftVoided.into()));
    assert_eq!(office.sell(1, with_gift("TYPO")), Err(Conflict::GiftVoided.into()));
}

#[test]
fn voiding_pays_out_only_money_that_is_there() {
    let mut office = BoxOffice::new();
    office.sell_gift("ONE", 10_000, all_by(Card)).unwrap();
    office.sell_gift("TWO", 10_000, all_by(Cash)).unwrap();
    let till = office.open_till("Foyer", 15_000, 1).unwrap().id;
    let void = |method| GiftChange::VoidAndPayOut(all_by(method));
    for method in [Gift, Invoice] {
        assert_eq!(office.change_gift("ONE", void(method)), Err(Violation::MethodNotAllowed.into()));
    }
    let unexplained =
        ChangeGift { organization: SHOP, gift: office.gift_id("ONE"), change: void(Cash), reason: " ".into() };
    assert!(office.apply(Command::ChangeGift(unexplained.into())).is_err());
    office.change_gift("ONE", void(Cash)).unwrap();
    assert_eq!((office.fixture.state.till(till).unwrap().expected_cash(), office.owed_on_gifts()), (5_000, 10_000));
    for change in [void(Cash), GiftChange::VoidSale] {
        assert_eq!(office.change_gift("TWO", change), Err(Conflict::NotEnoughCash.into()));
    }
}

#[test]
fn voucher_from_a_refund_is_paid_out_and_one_bought_online_is_refunded_with_its_order() {
    let mut office = BoxOffice::new();
    let order = office.sell(1, all_by(Card)).unwrap();
    office.refund_to_gift(&order, "CREDIT").unwrap();
    assert_eq!(office.change_gift("CREDIT", GiftChange::VoidSale), Err(Conflict::GiftSaleNotReversible.into()));
    office.change_gift("CREDIT", GiftChange::VoidAndPayOut(all_by(Transfer))).unwrap();

    office.open_shop();
    let card = office.by_card();
    let order = office.order_gift("WEB", 5_000, card).unwrap().id;
    office.capture(order, 5_000).unwrap();
    office.replace_gift("WEB", "PAPER").unwrap();
    office.change_gift("PAPER", GiftChange::Block).unwrap();
    let in_cash = GiftChange::VoidAndPayOut(all_by(Cash));
    assert_eq!(office.change_gift("PAPER", in_cash), Err(Conflict::GiftBoughtOnline.into()));
    assert_eq!(office.cancel(order).unwrap().refunds[0].amount, 5_000);
    assert_eq!((office.gift_state("PAPER"), office.owed_on_gifts()), ((GiftState::Voided, 0), 0));
}

#[test]
fn refund_to_a_voided_voucher_reopens_it() {
    let mut office = BoxOffice::new();
    office.sell_gift("ONE", TICKET_PRICE, all_by(Cash)).unwrap();
    let spent = office.buy_with(1, &["ONE"], PayRest::Nothing).unwrap();
    let other = office.sell(1, all_by(Cash)).unwrap();
    let refund = office.refund(&other, &[], false).unwrap();
    office.pay_out(other.id, refund, with_gift("ONE")).unwrap();
    office.change_gift("ONE", GiftChange::VoidAndPayOut(all_by(Cash))).unwrap();
    office.refund(&spent, &[], false).unwrap();
    assert_eq!(office.gift_state("ONE"), (GiftState::Active, TICKET_PRICE));
}
