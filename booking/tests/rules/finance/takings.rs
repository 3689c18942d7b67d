//! A showtime's takings: the amount paid for its valid tickets, as orders are paid and refunded.

use std::sync::Arc;

use booking::catalogue::prices::{Fee, FeeAmount, Per};
use booking::ids::ShowtimeId;

use super::refunds::Shop;
use crate::fixture::SHOP;

#[test]
fn takings_are_the_amount_paid_for_valid_tickets() {
    let mut shop = Shop::new();
    shop.update_showtime(1, |details| {
        let fee = Fee { name: "handling".into(), amount: FeeAmount::Absolute(300), per: Per::Order };
        Arc::make_mut(&mut details.prices).fees.push(fee);
    });
    let takings = |shop: &Shop| [1, 2].map(|id| shop.fixture.state.takings(ShowtimeId(id)));
    shop.pending_order(&[(1, &[7])]);
    assert_eq!(takings(&shop), [0, 0], "nothing is paid yet");
    let both = shop.paid_order(&[(1, &[0, 1]), (2, &[0])]);
    assert_eq!(takings(&shop), [2 * 4_750 + 300, 4_750]);
    let one = shop.paid_order(&[(2, &[1])]);
    assert_eq!(takings(&shop), [2 * 4_750 + 300, 2 * 4_750]);
    shop.refund(both, Some(SHOP), &[0], false).unwrap();
    assert_eq!(takings(&shop), [4_750 + 300, 2 * 4_750], "the fee of the order goes with its last ticket");
    shop.refund(one, Some(SHOP), &[], true).unwrap();
    assert_eq!(takings(&shop), [4_750 + 300, 4_750], "a fee that was kept is not for a valid ticket");
    shop.refund(both, Some(SHOP), &[], false).unwrap();
    assert_eq!(takings(&shop), [0, 0]);
}
