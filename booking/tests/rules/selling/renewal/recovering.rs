//! Whoever renews has their seat on every date that takes place.

use booking::catalogue::changes::{Preview, PreviewRequest, ShowtimeEdit};
use booking::catalogue::{ShowtimeDetails, ShowtimeState};
use booking::command::{CancelSubscription, CancellationRefunds, UnblockPlaces};
use booking::ids::{OrderId, RefundId, RightId};
use booking::limits::{DAY_MS, UNDO_MS};
use booking::selling::inventory::PlaceState::{Blocked, Free, Sold};
use booking::selling::orders::{OrderState, TicketPlace};
use booking::selling::packages::renewal::{Answer, News, RightState};

use super::examples::{between_seasons, in_renewal};
use super::{ANSWER_MS, BACK, FRONT, Theatre, date};
use crate::finance::bank_transfers::{BY_TRANSFER, bank_credit};
use crate::fixture::SHOP;

impl Theatre {
    pub(super) fn set_date(&mut self, nth: usize, state: ShowtimeState) {
        let id = date(self.season, nth);
        let details = ShowtimeDetails { state, ..self.state().showtime(id).unwrap().details.clone() };
        let edits = vec![ShowtimeEdit { id, details, include: Some(true) }];
        let request =
            PreviewRequest { organization: SHOP, edits, refunds: CancellationRefunds::Later, prices_of: None };
        self.apply(Preview::new(self.state(), request, self.now_ms()).unwrap().command()).unwrap();
        self.wait(UNDO_MS);
    }

    pub(super) fn order_by_transfer(&mut self, name: &str, right: RightId) -> Option<OrderId> {
        let hold = self.hold(right).ok()?;
        self.order(name, hold, BY_TRANSFER).ok().map(|order| order.id)
    }

    pub(super) fn transfer(&mut self, order: OrderId) {
        let credit = bank_credit(self.office.next_id(), self.office.latest(order).total.amount, &[order]);
        self.office.import(vec![credit]);
        self.wait(0);
    }
}

#[test]
fn a_postponed_date_is_renewed_with_the_rest() {
    let mut theatre = in_renewal(true);
    theatre.set_date(1, ShowtimeState::Postponed);
    assert_eq!(theatre.keep("ben", theatre.right("ben").id).unwrap().total.amount, FRONT);
    theatre.wait_days(ANSWER_MS);
    assert_eq!(theatre.right("ada").quoted, 2 * BACK);
    theatre.set_date(1, ShowtimeState::OnSale);
    assert_eq!([2, 11, 12].map(|seat| theatre.on_each_date(seat)), [[Sold; 3]; 3]);
}

#[test]
fn an_offer_stands_when_it_comes_to_need_substitutes_on_most_dates() {
    let mut theatre = between_seasons(false);
    theatre.block(0, &[11]).unwrap();
    theatre.block(1, &[11]).unwrap();
    theatre.set_date(1, ShowtimeState::Cancelled);
    theatre.roll_over();
    theatre.open();
    theatre.set_date(1, ShowtimeState::OnSale);
    assert_eq!(theatre.keep("ada", theatre.right("ada").id).unwrap().tickets.len(), 6);
    assert_eq!(theatre.on_each_date(11), [Blocked, Blocked, Sold]);
}

#[test]
fn a_cancelled_date_that_goes_ahead_has_seats_for_those_who_renewed_or_still_may() {
    let mut theatre = between_seasons(false);
    theatre.block(1, &[11]).unwrap();
    theatre.set_date(1, ShowtimeState::Cancelled);
    theatre.roll_over();
    theatre.open();
    assert_eq!(theatre.keep("ben", theatre.right("ben").id).unwrap().total.amount, FRONT * 2 / 3);
    theatre.set_date(1, ShowtimeState::OnSale);
    assert_eq!(theatre.on_each_date(2), [Sold, Blocked, Sold]);
    assert_eq!(theatre.right("ben").blocked_on(theatre.state(), date(1, 1)), [TicketPlace::Seat(2)]);
    assert_eq!(theatre.right("ada").blocked_on(theatre.state(), date(1, 1)).len(), 2, "substitutes");
    assert_eq!(theatre.keep("ada", theatre.right("ada").id).unwrap().tickets.len(), 6);

    let id = theatre.state().blocks_of(date(1, 1)).find(|block| *block.seats == [2]).unwrap().id;
    theatre.apply(UnblockPlaces { id, organization: SHOP, showtime: date(1, 1) }).unwrap();
    assert_eq!(theatre.on_each_date(2), [Sold, Free, Sold]);

    theatre.season = 2;
    theatre.roll_over();
    theatre.open();
    assert_eq!(*theatre.right("ben").agreed, Some(FRONT), "the same price for all dates is no rise");
}

#[test]
fn undoing_a_renewal_at_the_desk_makes_the_subscriber_undecided_again() {
    let mut theatre = in_renewal(true);
    let before = theatre.right("ada");
    let order = theatre.keep("ada", before.id).unwrap();
    theatre.office.refund(&order, &[], false).unwrap();
    theatre.wait(0);
    let ada = theatre.right("ada");
    assert_eq!(
        (&ada.state, ada.since_ms, theatre.on_each_date(11)),
        (&RightState::Open, before.since_ms, [Blocked; 3])
    );
    assert!(ada.continues(theatre.state()) && theatre.news(ada.id).pop() == Some(News::Invited));

    let order = theatre.keep("ada", ada.id).unwrap();
    theatre.wait(DAY_MS);
    theatre.office.refund(&order, &[], false).unwrap();
    assert_eq!((&theatre.right("ada").state, theatre.on_each_date(11)), (&RightState::Cancelled(order.id), [Free; 3]));

    let order = theatre.keep("ben", theatre.right("ben").id).unwrap();
    let season_ticket = order.season_seats()[0].id;
    theatre.apply(CancelSubscription { season_ticket, organization: Some(SHOP), refund: Some(RefundId(1)) }).unwrap();
    assert_eq!(theatre.right("ben").state, RightState::Cancelled(order.id), "cancelling is no undoing");
}

#[test]
fn a_late_transfer_renews_a_right_that_is_still_open() {
    for is_in_checkout in [false, true] {
        let mut theatre = in_renewal(true);
        theatre.office.enable_transfers(100);
        let ada = theatre.right("ada").id;
        let order = theatre.order_by_transfer("ada", ada).unwrap();
        theatre.wait_days(12 * DAY_MS);
        assert_eq!(
            (theatre.office.latest(order).state, &theatre.right("ada").state),
            (OrderState::Failed, &RightState::Open)
        );
        if is_in_checkout {
            theatre.hold(ada).unwrap();
        }
        theatre.transfer(order);
        theatre.wait_days(ANSWER_MS);
        assert_eq!((&theatre.right("ada").state, theatre.on_each_date(11)), (&RightState::Kept(order), [Sold; 3]));
    }
}

#[test]
fn a_late_transfer_takes_no_seat_that_is_paid_for_in_another_way() {
    let mut theatre = in_renewal(true);
    theatre.office.enable_transfers(100);
    let ada = theatre.right("ada").id;
    let order = theatre.order_by_transfer("ada", ada).unwrap();
    theatre.wait_days(12 * DAY_MS);
    theatre.answer(ada, Answer::Continue).unwrap();
    theatre.transfer(order);
    assert_eq!(theatre.office.latest(order).state, OrderState::Failed);
}
