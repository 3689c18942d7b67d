//! What a buyer keeps when an order is not paid: a waitlist offer, and the choice of other seats.

use booking::catalogue::ShowtimeState;
use booking::catalogue::prices::calculation::Discount;
use booking::command::rejection::{Conflict, Resource};
use booking::command::{CancelOrder, CreateVouchers, PaymentEvent, PlaceHold, ReplaceOrder};
use booking::ids::{HoldId, MessageId, OrderId, PlanId, RefundId, ShowtimeId, VoucherId};
use booking::messages::MessageKind;
use booking::selling::inventory::PlaceState;
use booking::selling::orders::{OrderState, OrderStatus};
use booking::selling::waitlist::{EntryState, WaitlistMessageKind};
use booking::state::invariants;
use booking::{Command, RULES_VERSION, Rejection, limits};

use super::waitlist::{advance, entry_state, free_count, join, offered, preferences};
use crate::finance::refunds::{Shop, online_order};
use crate::fixture::{SHOP, UNANSWERED_ORDER_MS, empty_hold, sell};

const SHOWTIME: ShowtimeId = ShowtimeId(1);
const ORDER: OrderId = OrderId(500);

/// Two people wait. The first was offered seat 0, and has ordered it without paying. Returns the offer too.
fn ordered_offer(rules: u32) -> (Shop, HoldId) {
    let mut shop = Shop::with_rules(rules);
    let sold = shop.paid_order(&[(1, &[0, 1, 2, 3, 4, 5, 6, 7])]);
    (1..=2).for_each(|id| join(&mut shop.fixture, id, SHOWTIME, preferences(1)));
    shop.refund(sold, Some(SHOP), &[0], false).unwrap();
    let EntryState::Offered(offer) = entry_state(&shop.fixture, 1) else { panic!("no offer") };
    shop.fixture.must(Command::PlaceOrder(online_order(ORDER, vec![offer]).into()));
    (shop, offer)
}

fn cancel(shop: &mut Shop) {
    let cancel = CancelOrder { order: ORDER, organization: None, refund: RefundId(1), reason: "".into() };
    shop.fixture.must(Command::CancelOrder(cancel));
}

fn lapse(shop: &mut Shop) {
    advance(&mut shop.fixture, UNANSWERED_ORDER_MS);
}

fn expiry_notices(shop: &Shop) -> usize {
    let is_notice = |kind: &MessageKind| matches!(kind, MessageKind::Waitlist(_, WaitlistMessageKind::Lapsed));
    shop.fixture.state.messages_from(MessageId(0)).filter(|message| is_notice(&message.kind)).count()
}

#[test]
fn offer_stands_until_its_time_however_its_order_ends() {
    type Ending = fn(&mut Shop);
    let refuse = |shop: &mut Shop| shop.report_payment(ORDER, PaymentEvent::Refused { reason: "no".into() });
    let endings: [(Ending, OrderStatus); 3] =
        [(cancel, OrderStatus::Cancelled), (lapse, OrderStatus::TimedOut), (refuse, OrderStatus::Failed)];
    for (end, status) in endings {
        let (mut shop, offer) = ordered_offer(RULES_VERSION);
        let ends_at_ms = shop.fixture.state.now_ms() + limits::OFFER_MS;
        end(&mut shop);
        assert_eq!(invariants::check(&shop.fixture.state), Vec::<String>::new());
        assert_eq!(shop.fixture.state.order_status(&shop.get(ORDER)), status);
        assert_eq!((offered(&shop.fixture, 1), entry_state(&shop.fixture, 2)), (vec![0], EntryState::Waiting));
        let hold = shop.fixture.state.hold(offer).unwrap();
        assert_eq!((hold.expires_at_ms, hold.places.total()), (ends_at_ms, 4_750), "{status:?}");
        shop.fixture.must(sell(501, offer.0));
        assert_eq!(entry_state(&shop.fixture, 1), EntryState::Claimed(OrderId(501)));
    }
}

#[test]
fn offer_that_stands_again_goes_to_the_next_at_its_time() {
    let (mut shop, _) = ordered_offer(RULES_VERSION);
    cancel(&mut shop);
    advance(&mut shop.fixture, limits::OFFER_MS);
    assert_eq!((entry_state(&shop.fixture, 1), offered(&shop.fixture, 2)), (EntryState::Expired, vec![0]));
    assert_eq!(expiry_notices(&shop), 1);
}

#[test]
fn order_that_outlasts_its_offer_gives_no_more_time() {
    let (mut shop, offer) = ordered_offer(RULES_VERSION);
    cancel(&mut shop);
    advance(&mut shop.fixture, limits::OFFER_MS - 60_000);
    shop.fixture.must(Command::PlaceOrder(online_order(OrderId(501), vec![offer]).into()));
    lapse(&mut shop);
    assert_eq!((entry_state(&shop.fixture, 1), offered(&shop.fixture, 2)), (EntryState::Expired, vec![0]));
}

#[test]
fn late_payment_takes_the_seats_of_its_own_offer() {
    let (mut shop, _) = ordered_offer(RULES_VERSION);
    lapse(&mut shop);
    shop.report_payment(ORDER, PaymentEvent::Captured { amount: shop.get(ORDER).total });
    assert_eq!((shop.get(ORDER).state, entry_state(&shop.fixture, 1)), (OrderState::Paid, EntryState::Claimed(ORDER)));
    assert_eq!((entry_state(&shop.fixture, 2), free_count(&shop.fixture, SHOWTIME)), (EntryState::Waiting, 0));
}

#[test]
fn late_payment_is_refunded_if_the_offer_was_bought_again() {
    let (mut shop, offer) = ordered_offer(RULES_VERSION);
    lapse(&mut shop);
    shop.fixture.must(sell(501, offer.0));
    shop.report_payment(ORDER, PaymentEvent::Captured { amount: shop.get(ORDER).total });
    assert_eq!((shop.get(ORDER).state, shop.get(ORDER).refunds.len()), (OrderState::Failed, 1));
}

#[test]
fn offer_does_not_stand_for_a_cancelled_showtime() {
    let (mut shop, _) = ordered_offer(RULES_VERSION);
    shop.update_showtime(1, |details| details.state = ShowtimeState::Cancelled);
    lapse(&mut shop);
    assert_eq!((entry_state(&shop.fixture, 1), expiry_notices(&shop)), (EntryState::Expired, 0));
}

#[test]
fn offer_ends_with_its_order_under_rules_12() {
    let (mut shop, _) = ordered_offer(12);
    cancel(&mut shop);
    assert_eq!(offered(&shop.fixture, 2), [0]);
}

fn wanted(seats: &[u32]) -> PlaceHold {
    PlaceHold { seats: seats.to_vec(), ..empty_hold(900, SHOWTIME, PlanId(1)) }
}

fn replace(shop: &mut Shop, order: OrderId, hold: PlaceHold) -> Result<(), Rejection> {
    let applied = shop.fixture.apply(Command::ReplaceOrder(Box::new(ReplaceOrder { order, hold })), None);
    assert_eq!(invariants::check(&shop.fixture.state), Vec::<String>::new());
    applied.reply.map(drop)
}

fn seats(shop: &Shop) -> Vec<PlaceState> {
    let inventory = shop.fixture.state.inventory(SHOWTIME).unwrap();
    (0..4).map(|seat| inventory.seat(seat).unwrap().state()).collect()
}

#[test]
fn new_hold_may_have_seats_of_the_order_that_it_replaces() {
    use PlaceState::{Free, Held};
    let mut shop = Shop::new();
    let order = shop.pending_order(&[(1, &[0, 1])]);
    replace(&mut shop, order, wanted(&[1, 2])).unwrap();
    assert_eq!((shop.get(order).state, seats(&shop)), (OrderState::Cancelled, vec![Free, Held, Held, Free]));
}

#[test]
fn order_stays_if_its_replacement_is_refused() {
    let mut shop = Shop::new();
    let order = shop.pending_order(&[(1, &[0, 1])]);
    shop.paid_order(&[(1, &[2])]);
    let before = (shop.get(order), seats(&shop), shop.fixture.state.tasks(booking::ids::TaskId(0)).count());
    assert!(replace(&mut shop, order, wanted(&[1, 2])).is_err());
    assert_eq!((shop.get(order), seats(&shop), shop.fixture.state.tasks(booking::ids::TaskId(0)).count()), before);
}

#[test]
fn only_an_unpaid_order_for_the_same_showtime_is_replaced() {
    let mut shop = Shop::new();
    let (paid, elsewhere) = (shop.paid_order(&[(1, &[0])]), shop.pending_order(&[(2, &[0])]));
    assert_eq!(replace(&mut shop, paid, wanted(&[1])), Err(Conflict::OrderAlreadyPaid.into()));
    assert_eq!(replace(&mut shop, elsewhere, wanted(&[1])), Err(Rejection::NotFound(Resource::Order)));
    assert_eq!((shop.get(paid).state, shop.get(elsewhere).state), (OrderState::Paid, OrderState::Pending));
}

#[test]
fn replacement_may_use_the_last_use_of_the_orders_code() {
    let mut shop = Shop::new();
    let mut details = crate::catalogue::prices::voucher(Discount::Share(5_000));
    details.max_uses = Some(1);
    let create = CreateVouchers { first: VoucherId(1), organization: SHOP, codes: vec!["HALF".into()], details };
    shop.fixture.must(Command::CreateVouchers(create.into()));
    let with_code = |id, seat| PlaceHold { id: HoldId(id), voucher: Some("HALF".into()), ..wanted(&[seat]) };
    shop.fixture.must(Command::PlaceHold(with_code(1, 0)));
    shop.fixture.must(Command::PlaceOrder(online_order(ORDER, vec![HoldId(1)]).into()));
    replace(&mut shop, ORDER, with_code(2, 1)).unwrap();
    assert_eq!(shop.fixture.state.hold(HoldId(2)).unwrap().places.total(), 2_250 + 250);
}

#[test]
fn those_who_wait_come_first_for_the_seats_of_a_replaced_order() {
    let mut shop = Shop::new();
    let order = shop.pending_order(&[(1, &[0])]);
    shop.paid_order(&[(1, &[1, 2, 3, 4, 5, 6, 7])]);
    join(&mut shop.fixture, 1, SHOWTIME, preferences(1));
    assert!(replace(&mut shop, order, wanted(&[0])).is_err());
    assert_eq!((shop.get(order).state, entry_state(&shop.fixture, 1)), (OrderState::Pending, EntryState::Waiting));
}
