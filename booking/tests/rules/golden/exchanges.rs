//! Golden samples for exchanges, resale and the buyers' choice.

use booking::command::{CancellationRefunds, ChangeShowtimes, ExchangeTickets, OfferChoice, SetResale, StaffTerms};
use booking::finance::books::ledger::{Posting, PostingKind};
use booking::finance::books::tenders::DeskPayment;
use booking::finance::refunds::choice::{BuyerChoice, ChoiceDefault};
use booking::finance::refunds::resale::Resale;
use booking::finance::refunds::showtime::RefundProgress;
use booking::finance::refunds::{Refund, RefundCause, RefundRoute, RefundTerms};
use booking::ids::{ExchangeId, HoldId, MessageId, OrderId, RefundId, TicketId};
use booking::messages::{DeliveryStatus, Message, MessageKind};
use booking::selling::exchanges::{Exchange, ExchangeAmounts, ExchangeOrder, LowerPrice};
use booking::selling::orders::{Order, OrderStep};
use booking::{Actor, Added, Command, Payload, Record};

use super::{ORDER, ORG, SHOW, event, order, showtime};
use crate::fixture;

fn choice(default: ChoiceDefault) -> BuyerChoice {
    BuyerChoice { until_ms: 1, default, secret: 2 }
}

pub(super) fn commands() -> [Command; 5] {
    let exchange = |lower_price| {
        Payload::into_command(ExchangeTickets {
            staff: Some(StaffTerms {
                organization: ORG,
                fee: 4,
                lower_price,
                waives_difference: true,
                beyond_limit: false,
            }),
            ticket_types: vec![(TicketId(5), "t".into())],
            expected_difference: Some(-6),
            ..fixture::exchange(1, ORDER, vec![TicketId(2)], vec![HoldId(3)])
        })
    };
    let refunds = CancellationRefunds::Choice(choice(ChoiceDefault::Keep));
    [
        exchange(LowerPrice::Credit),
        exchange(LowerPrice::Keep),
        SetResale { organization: Some(ORG), ticket: TicketId(1), is_returned: true, more_tickets: Added(None) }
            .into_command(),
        OfferChoice { organization: ORG, showtime: SHOW, choice: choice(ChoiceDefault::Refund) }.into_command(),
        ChangeShowtimes { organization: ORG, showtimes: Vec::new(), refunds, fingerprint: 3 }.into_command(),
    ]
}

pub(super) fn exchanged_order() -> Order {
    let exchange = Exchange {
        id: ExchangeId(1),
        at_ms: 2,
        by: Actor::Buyer,
        is_at_desk: false,
        counts_for_rule: true,
        tickets: [TicketId(3)].into(),
        parts: 4..5,
        first_ticket: 6,
        replaces: [Some(TicketId(3)), None].into(),
        amounts: ExchangeAmounts { old_value: 7, new_value: 8, fee: 9, kept: 10 },
        paid: DeskPayment::default(),
        exchange_order: Some(OrderId(1)),
        refund_terms: Some(RefundTerms { until_ms: Some(11), keeps_fees: true }),
    };
    let mut order = order();
    *order.exchanges = Some([exchange.clone()].into());
    let (reference, retyped) = (order.booking_reference(), order.parts.clone());
    *order.exchange_order = Some(ExchangeOrder { order: ORDER, reference, exchange, retyped, fingerprint: 12 }.into());
    *order.parts[0].places.per_order.get_or_insert_default().of_exchange = Some(());
    *order.tickets[0].resale = Some(Resale { index: 13, is_wanted_back: true }.into());
    let refund = |(cause, route)| Refund { cause: Added(Some(cause)), route: Added(route), ..order.refunds[0].clone() };
    let kinds = [
        (RefundCause::Exchange(1), Some(RefundRoute::Desk)),
        (RefundCause::PartOf(RefundId(2)), Some(RefundRoute::ExchangeOrder(OrderId(3)))),
        (RefundCause::Resale, None),
    ];
    order.refunds = kinds.map(refund).into();
    let steps = [
        OrderStep::Exchanged(ExchangeId(1)),
        OrderStep::ExchangeFailed,
        OrderStep::Returned(TicketId(2)),
        OrderStep::TakenBack(TicketId(2)),
    ];
    order.history = steps.map(|step| (1, Actor::Buyer, step)).into();
    order
}

pub(super) fn records() -> [Record; 7] {
    let (mut event, mut showtime) = (event(), showtime());
    (*event.details.exchanges, *event.details.resale) = (Some(fixture::EXCHANGE_RULE), Some(()));
    *showtime.choice = Some(choice(ChoiceDefault::Credit).into());
    *showtime.choice_withdrawn = Some(());
    showtime.refunding = showtime.refunding.map(|old| RefundProgress { credit_secret: Added(Some(3)), ..*old }.into());
    let message = |kind| {
        let (id, organization, delivery) = (MessageId(1), Some(ORG), DeliveryStatus::Waiting);
        Record::Message(
            Message { id, organization, to: "a@b.cd".into(), kind, created_at_ms: 1, queued_at_ms: 2, delivery }.into(),
        )
    };
    let posting = Posting {
        kind: PostingKind::Exchange(ORDER, 1),
        by: Actor::Buyer,
        till: None,
        currency: order().total.currency,
        tenders: [].into(),
        rounding: 0,
        owed: 2,
        correction: Added(None),
    };
    [
        Record::Event(event.into()),
        Record::Showtime(showtime.into()),
        Record::Order(exchanged_order().into()),
        Record::Posting(posting.into()),
        message(MessageKind::Exchanged(ORDER, 1)),
        message(MessageKind::ExchangeFailed(ORDER)),
        message(MessageKind::Resale(ORDER)),
    ]
}
