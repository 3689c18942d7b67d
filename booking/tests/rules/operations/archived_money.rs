//! Orders with credit, gift vouchers, exchanges and returns leave memory too.

use booking::command::{FindOrders, Pay, PayRest, SetRetention};
use booking::finance::books::tenders::Method::Cash;
use booking::ids::{MessageId, OrderId};
use booking::limits::DAY_MS;
use booking::messages::MessageKind;
use booking::operations::archive::ArchivePolicy;
use booking::{Payload, Position, Record, Rejection};

use crate::box_office::{BoxOffice, SHOW, TICKET_PRICE, all_by};
use crate::fixture::{EXCHANGE_RULE, MIDNIGHT_MS, SHOP, SHOW_START_MS, archived_twin};
use crate::selling::exchanges::FRIDAY;

impl BoxOffice {
    /// The archive finds an order by the time in its id.
    pub(crate) fn with_dated_ids() -> Self {
        Self { last_id: OrderId::mint(MIDNIGHT_MS, 0).0, ..Self::new() }
    }

    /// Archives what is due a month after the shows, and returns the number of orders that stay in memory.
    pub(crate) fn archive_later(&mut self) -> usize {
        self.advance((SHOW_START_MS + 30 * DAY_MS).saturating_sub(self.fixture.now_ms));
        self.fixture.index += 1;
        let (state, at) = (&mut self.fixture.state, Position { index: self.fixture.index, offset: 0 });
        archived_twin::send_messages(state, at);
        let due = state.orders_to_archive(ArchivePolicy::default()).concat();
        archived_twin::archive(state, at, &due);
        let mut left = 0;
        state.records(&mut |_, record| left += usize::from(matches!(record, Record::Order(_))));
        left
    }
}

#[test]
fn credit_and_vouchers_keep_their_balance_and_their_history() {
    let mut office = BoxOffice::with_dated_ids();
    office.open_shop();
    let card = office.by_card();
    let bought = office.order_gift("PRESENT", 10_000, card).unwrap();
    office.captured(&bought);
    office.buy_with(1, &["PRESENT"], PayRest::Nothing).unwrap();
    let order = office.sell(2, all_by(Cash)).unwrap();
    office.refund_to_gift(&order, "CREDIT").unwrap();
    let history = |office: &BoxOffice| {
        ["PRESENT", "CREDIT"].map(|code| office.fixture.state.gift_entries(office.gift_id(code)).collect::<Vec<_>>())
    };
    let before = history(&office);
    assert_eq!(office.archive_later(), 0);
    assert_eq!((history(&office), office.fixture.state.orders_len()), (before, 3));

    office.update_showtime(FRIDAY, |details| details.starts_at_ms += 100 * DAY_MS);
    let holds = vec![office.hold(FRIDAY, 2)];
    let pay = Pay::Remote { gifts: vec!["CREDIT".into(), "PRESENT".into()], rest: PayRest::Nothing };
    office.place_order(holds, pay).unwrap();
    assert_eq!(office.left_on("PRESENT").unwrap().0, 10_000 - 2 * TICKET_PRICE);
}

#[test]
fn credit_is_found_by_its_address_after_its_order_was_archived() {
    let mut office = BoxOffice::with_dated_ids();
    let order = office.sell(2, all_by(Cash)).unwrap();
    office.refund_to_gift(&order, "CREDIT").unwrap();
    assert_eq!(office.archive_later(), 0);
    for (email, expected) in [("bea@example.org", 0), ("ada@example.org", 1)] {
        let find = FindOrders { email: email.into() }.into_command();
        if let Err(Rejection::Archived(keys)) = office.apply(find.clone()) {
            office.fixture.must(office.fixture.state.next_recall(&keys).unwrap().into_command());
            office.apply(find).unwrap();
        }
        let messages = office.fixture.state.messages_from(MessageId(0));
        assert_eq!(messages.filter(|message| message.kind == MessageKind::OrderLinks(order.id)).count(), expected);
    }
}

#[test]
fn the_buyer_of_an_archived_voucher_is_anonymized_in_time() {
    let mut office = BoxOffice::with_dated_ids();
    office.open_shop();
    let card = office.by_card();
    let bought = office.order_gift("PRESENT", 10_000, card).unwrap();
    office.captured(&bought);
    assert_eq!(office.archive_later(), 0);
    office.apply(SetRetention { organization: SHOP, months: Some(12) }.into_command()).unwrap();
    assert_eq!(office.fixture.state.keys_to_recall(), []);
    office.advance(365 * DAY_MS);
    let keys = office.fixture.state.keys_to_recall();
    office.apply(office.fixture.state.next_recall(&keys).unwrap().into_command()).unwrap();
    office.advance(1_000);
    assert_eq!((&*office.latest(bought.id).buyer.email, office.fixture.state.keys_to_recall()), ("", vec![]));
}

#[test]
fn a_difference_that_was_paid_online_is_archived_with_its_order() {
    let mut office = BoxOffice::with_dated_ids();
    office.reprice(FRIDAY, |prices| prices.tiers[0].types[0].price = 5_500);
    office.change_event(|event| *event.exchanges = Some(EXCHANGE_RULE));
    let order = office.bought_online(2);
    office.change_date(order.id, FRIDAY).unwrap();
    let paid = office.captured(&office.fixture.state.pending_exchange_order(order.id).unwrap().clone());
    let balance = office.order_balance(order.id);
    assert_eq!(office.archive_later(), 0);
    assert_eq!((office.order_balance(order.id), office.latest(paid.order).received()), (balance, 2_000));
    assert_eq!(
        office.fixture.state.orders_of(SHOP, OrderId::ALL).filter(|one| one.exchange_order.is_none()).count(),
        1
    );
}

#[test]
fn a_return_that_nobody_bought_is_archived() {
    let mut office = BoxOffice::with_dated_ids();
    office.change_event(|event| *event.resale = Some(()));
    let order = office.bought_online(2);
    office.block_the_rest();
    office.set_resale(order.tickets[0].id, true).unwrap();
    assert_eq!(office.archive_later(), 0);
    assert_eq!((office.latest(order.id).refunded_amount(), office.latest(order.id).places_at(SHOW) > 0), (0, true));
}
