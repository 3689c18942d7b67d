//! The choice of another date, credit or a refund after a showtime is called off.

use booking::catalogue::ShowtimeState::{self, Cancelled, OnSale, Postponed};
use booking::command::OfferChoice;
use booking::command::rejection::Conflict;
use booking::finance::refunds::choice::{BuyerChoice, ChoiceDefault};
use booking::limits::DAY_MS;
use booking::selling::exchanges::{ExchangeRule, LowerPrice};
use booking::state::invariants;
use booking::{Payload, Rejection};

use crate::box_office::{BoxOffice, SHOW, TICKET_PRICE};
use crate::fixture::{EXCHANGE_RULE, SHOP};
use crate::selling::exchanges::{FRIDAY, self_service, valid};

pub(crate) fn call_off(office: &mut BoxOffice, state: ShowtimeState, default: ChoiceDefault) -> Result<(), Rejection> {
    office.update_showtime(SHOW, |details| details.state = state);
    let choice = BuyerChoice { until_ms: office.fixture.now_ms + DAY_MS, default, secret: 7 };
    office.apply(OfferChoice { organization: SHOP, showtime: SHOW, choice }.into_command()).map(drop)
}

#[test]
fn buyers_choose_whatever_the_rules_say_and_the_rest_get_the_default() {
    let defaults = [
        (Cancelled, ChoiceDefault::Refund, (0, TICKET_PRICE, 0)),
        (Cancelled, ChoiceDefault::Credit, (0, 0, 1)),
        (Postponed, ChoiceDefault::Refund, (0, TICKET_PRICE, 0)),
        (Postponed, ChoiceDefault::Keep, (1, 0, 0)),
    ];
    for (called_off, default, expected) in defaults {
        let mut office = BoxOffice::with_friday_at(5_300);
        office.change_event(|event| event.refunds = None);
        let [moving, refunding, silent] = [(); 3].map(|()| office.bought_online(1).id);
        call_off(&mut office, called_off, default).unwrap();
        assert_eq!(office.change_date(moving, FRIDAY).unwrap().exchanges()[0].amounts.difference(), 0);
        assert_eq!(office.refund_by_buyer(refunding).unwrap().refunded_amount(), TICKET_PRICE);
        office.advance(DAY_MS - 1);
        assert!(office.latest(silent).refunds.is_empty());
        assert_eq!(office.fixture.state.next_due_ms(), Some(office.fixture.now_ms + 1));
        office.advance(1);
        let (order, state) = (office.latest(silent), &office.fixture.state);
        assert_eq!((valid(&order).len(), state.owed_to_buyer(&order), state.issued_credit(&order).len()), expected);
        assert_eq!((valid(&office.latest(moving)).len(), invariants::check(state)), (1, Vec::new()));
    }
}

#[test]
fn a_new_date_ends_the_choice_and_cancelled_tickets_cannot_be_kept() {
    let mut office = BoxOffice::new();
    let order = office.bought_online(1);
    call_off(&mut office, Postponed, ChoiceDefault::Refund).unwrap();
    assert_eq!(call_off(&mut office, OnSale, ChoiceDefault::Refund), Err(Conflict::ChoiceNotPossible.into()));
    office.advance(DAY_MS);
    assert_eq!(office.latest(order.id), order);
    assert_eq!(call_off(&mut office, Cancelled, ChoiceDefault::Keep), Err(Conflict::ChoiceNotPossible.into()));
}

#[test]
fn leaving_a_postponed_date_costs_no_fee_even_without_a_choice() {
    let rule = ExchangeRule { free: 0, lower_price: LowerPrice::Keep, ..EXCHANGE_RULE };
    let (mut office, order) = self_service(4_000, rule);
    office.update_showtime(SHOW, |details| details.state = Postponed);
    let amounts = office.change_date(order.id, FRIDAY).unwrap().exchanges()[0].amounts;
    assert_eq!((amounts.fee, amounts.kept), (0, 0));
    assert!(amounts.difference() < 0, "the lower price comes back");
}
