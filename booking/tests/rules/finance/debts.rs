//! What is owed either way, and that automatic erasure waits for it.

use booking::Payload;
use booking::catalogue::ShowtimeState;
use booking::command::{Decision, SetRetention};
use booking::finance::books::balance::Debts;
use booking::finance::books::tenders::Method::{Cash, Invoice};
use booking::ids::{CreditId, OrderId};
use booking::limits::DAY_MS;

use super::bank_transfers::bank_credit;
use crate::box_office::{BoxOffice, SHOW, TICKET_PRICE, all_by};
use crate::fixture::SHOP;

#[test]
fn an_order_keeps_its_buyer_until_nothing_is_owed_either_way() {
    let mut office = BoxOffice::with_transfers();
    let [settled, refunded] = [0; 2].map(|_| office.sell(1, all_by(Cash)).unwrap());
    let [unpaid, overpaid] = [0; 2].map(|_| office.sell(1, all_by(Invoice)).unwrap());
    let refund = office.refund(&refunded, &[], false).unwrap();
    office.import(vec![bank_credit(1, TICKET_PRICE + 20_000, &[overpaid.id])]);
    let orders = [settled.id, refunded.id, unpaid.id, overpaid.id];
    let debts = orders.map(|id| office.fixture.state.debts(&office.latest(id)));
    let expected = [(0, 0), (TICKET_PRICE, 0), (0, TICKET_PRICE), (20_000, 0)];
    assert_eq!(debts, expected.map(|(to_buyer, by_buyer)| Debts { to_buyer, by_buyer }));

    office.update_showtime(SHOW, |details| details.state = ShowtimeState::Cancelled);
    office.apply(SetRetention { organization: SHOP, months: Some(1) }.into_command()).unwrap();
    let starts_at_ms = office.fixture.state.showtime(SHOW).unwrap().details.starts_at_ms;
    office.advance(starts_at_ms + 31 * DAY_MS - office.fixture.now_ms);
    let named = |office: &BoxOffice| orders.map(|id: OrderId| !office.latest(id).buyer.name.is_empty());
    assert_eq!(named(&office), [false, true, true, true]);

    office.pay_out(refunded.id, refund, all_by(Cash)).unwrap();
    office.decide(CreditId(1), Decision::Returned).unwrap();
    office.advance(DAY_MS);
    assert_eq!(named(&office), [false, false, true, false]);
    office.write_off(unpaid.id, true).unwrap();
    office.advance(DAY_MS);
    assert_eq!(named(&office), [false; 4]);
}
