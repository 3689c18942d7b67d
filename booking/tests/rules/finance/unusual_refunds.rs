//! Which refunds a manager is shown.

use booking::catalogue::ShowtimeState::Cancelled;
use booking::finance::books::ledger::PostingKind;
use booking::finance::books::tenders::Method::{self, Card, Cash, Gift, Transfer};
use booking::finance::books::unusual_refunds::Unusual::{self, AfterStart, OtherMethod};

use crate::box_office::{ALL_TIME, BoxOffice, CLERK, SHOW, TICKET_PRICE, all_by, paying};
use crate::fixture::{SHOP, SHOW_START_MS};

impl BoxOffice {
    fn unusual(&self) -> Vec<(Vec<Unusual>, i64)> {
        let all = self.fixture.state.unusual_refunds(SHOP, ALL_TIME).into_iter();
        all.map(|one| (one.why.into_iter().collect(), one.amount.amount)).collect()
    }
}

#[test]
fn cash_or_a_card_may_only_get_back_what_it_paid() {
    let cases: [(Method, Method, bool); 6] = [
        (Cash, Cash, false),
        (Card, Card, false),
        (Card, Cash, true),
        (Cash, Card, true),
        (Card, Transfer, false),
        (Card, Gift, false),
    ];
    for (paid, repaid, is_unusual) in cases {
        let mut office = BoxOffice::new();
        let order = office.sell(1, all_by(paid)).unwrap();
        let refund = office.refund(&order, &[], false).unwrap();
        assert_eq!(office.fixture.state.is_unusual_payout(&order, TICKET_PRICE, &all_by(repaid), CLERK), is_unusual);
        office.pay_out(order.id, refund, all_by(repaid)).unwrap();
        assert_eq!(office.unusual(), Vec::from_iter(is_unusual.then(|| (vec![OtherMethod], TICKET_PRICE))));
    }
}

#[test]
fn a_split_payment_covers_only_its_share_and_a_reversed_payout_is_not_listed() {
    let mut office = BoxOffice::new();
    let order = office.sell(2, paying(&[(Cash, Some(TICKET_PRICE), ""), (Card, None, "")])).unwrap();
    for (nth, listed) in [(0, 0), (1, 1)] {
        office.advance(1);
        let refund = office.refund(&order, &[nth], false).unwrap();
        office.pay_out(order.id, refund, all_by(Cash)).unwrap();
        assert_eq!(office.unusual().len(), listed);
    }
    let payouts = office.fixture.state.postings_of(order.id);
    let (last, _) = payouts.filter(|(_, posting)| matches!(posting.kind, PostingKind::Payout(..))).last().unwrap();
    office.reverse_posting(last, None).unwrap();
    assert_eq!(office.unusual(), []);
}

#[test]
fn a_refund_after_the_start_is_listed_unless_the_show_was_abandoned() {
    let mut office = BoxOffice::new();
    let order = office.sell(2, all_by(Cash)).unwrap();
    office.refund(&order, &[0], false).unwrap();
    office.advance(SHOW_START_MS - office.fixture.now_ms);
    office.refund(&order, &[1], false).unwrap();
    assert_eq!(office.unusual(), [(vec![AfterStart], TICKET_PRICE)]);
    office.update_showtime(SHOW, |details| details.state = Cancelled);
    assert_eq!(office.unusual(), []);
}
