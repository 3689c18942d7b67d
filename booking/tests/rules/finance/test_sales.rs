//! Leaving Stripe's test mode voids what was bought in it.

use booking::Payload;
use booking::command::{ChangeMerchant, MerchantChange, PayRest};
use booking::finance::books::report::GroupBy;
use booking::finance::books::tenders::Method::Cash;
use booking::finance::merchants::{Mode, Sealed};
use booking::ids::TaskId;
use booking::selling::orders::{OrderState, Ticket};
use booking::{RULES_VERSION, rules_version};

use crate::box_office::{BoxOffice, TICKET_PRICE, all_by};
use crate::fixture::SHOP;

impl BoxOffice {
    fn switch_to(&mut self, mode: Mode) {
        let (key, webhook_secret) = (Some(Sealed([1].into())), Some(Sealed([2].into())));
        let keys = MerchantChange::SaveKeys { mode, reference: "acct_1".into(), key, webhook_secret };
        for change in [keys, MerchantChange::SetMode(Some(mode))] {
            self.apply(ChangeMerchant { organization: SHOP, change }.into_command()).unwrap();
        }
    }

    fn pay_by_card(&mut self, tickets: usize, vouchers: &[&str]) -> booking::ids::OrderId {
        let rest = self.by_card();
        let order = self.buy_with(tickets, vouchers, rest).unwrap();
        self.capture(order.id, order.due().amount).unwrap().id
    }

    fn settle(&mut self) {
        for _ in 0..3 {
            self.advance(1_000);
        }
        assert_eq!(booking::state::invariants::check(&self.fixture.state), [""; 0]);
    }
}

#[test]
fn tickets_and_vouchers_are_voided_and_leave_no_trace_in_the_books() {
    let mut office = BoxOffice::new();
    office.open_shop();
    office.sell_gift("REAL", 1_000, all_by(Cash)).unwrap();
    office.sell(1, all_by(Cash)).unwrap();
    let (report, month) = (office.report(GroupBy::Method), office.month_report(office.this_month()));

    office.switch_to(Mode::Test);
    let orders: Vec<_> = (0..25).map(|nth| office.pay_by_card(1, &["REAL"][..usize::from(nth == 0)])).collect();
    let rest = office.by_card();
    let gift = office.order_gift("TEST", 5_000, rest).unwrap();
    office.capture(gift.id, 5_000).unwrap();
    office.refund(&office.latest(orders[1]), &[], true).unwrap();
    let rest = office.by_card();
    let unpaid = office.buy_with(1, &[], rest).unwrap().id;
    assert_eq!(*office.month_report(office.this_month()).checks.test_sales, Some(26));

    office.switch_to(Mode::Live);
    office.settle();
    assert!(orders.iter().all(|id| !office.latest(*id).tickets.iter().any(Ticket::is_valid)));
    assert_eq!(office.latest(unpaid).state, OrderState::Cancelled);
    assert_eq!((office.left_on("TEST"), office.left_on("REAL")), (Some((0, 0)), Some((1_000, 1_000))));
    assert!(office.buy_with(1, &["TEST"], PayRest::Nothing).is_err());
    assert_eq!(office.report(GroupBy::Method), report);
    assert_eq!(office.month_report(office.this_month()).sections, month.sections);
    assert!(office.fixture.state.tasks(TaskId(0)).all(|task| task.order == unpaid), "Stripe is asked for no refund");

    let real = office.pay_by_card(1, &[]);
    office.switch_to(Mode::Test);
    office.switch_to(Mode::Live);
    office.settle();
    assert_eq!(
        (office.latest(real).state, office.report(GroupBy::Day).total.sold),
        (OrderState::Paid, 2 * TICKET_PRICE)
    );
}

#[test]
fn a_house_that_went_live_earlier_has_its_test_sales_voided_by_the_upgrade() {
    let mut office = BoxOffice::with_rules(rules_version::VOIDED_TEST_SALES - 1);
    office.switch_to(Mode::Test);
    let order = office.pay_by_card(1, &[]);
    office.switch_to(Mode::Live);
    office.settle();
    assert_eq!(office.latest(order).state, OrderState::Paid);
    office.fixture.must(booking::Command::RaiseRulesVersion(RULES_VERSION));
    office.settle();
    assert_eq!((office.latest(order).state, office.report(GroupBy::Day).total.sold), (OrderState::Refunded, 0));
}
