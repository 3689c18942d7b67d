//! Samples of lost exchanges, refunds and disputes, and of the commands that a restore repeats or counts.

use booking::command::{Actor, AddLostSale, ChangeLostSalesSearch, NewGift, RepeatLost, SearchChange};
use booking::finance::books::tenders::DeskPayment;
use booking::finance::lost_sales::contents::{ExchangeContents, OrderContents, RefundContents};
use booking::finance::lost_sales::search::LostSalesSearch;
use booking::finance::lost_sales::{LostSale, RefundPaid};
use booking::finance::merchants::disputes::DisputeState;
use booking::ids::{GiftId, RefundId};
use booking::operations::backups::lost_commands::{LossCount, LossReport, LossTopic};
use booking::selling::orders::{Order, OrderStep};
use booking::{Added, Command, Payload, Record};

use super::{ORDER, Pinned, order, pinned};

fn sale() -> LostSale {
    let exchanged = super::exchanges::exchanged_order();
    let exchange = Added(Some(Box::new(ExchangeContents {
        order: ORDER,
        reference: exchanged.booking_reference(),
        exchange: exchanged.exchanges()[0].clone(),
        tickets: [1].into(),
        replaces: [Some(2)].into(),
        retyped: order().parts,
        issued: order().tickets.to_vec(),
    })));
    let contents = RefundContents {
        order: ORDER,
        id: RefundId(3),
        total: 4,
        tickets: [5].into(),
        keeps_fees: true,
        returned: Some(([].into(), [6].into())),
        is_resale: true,
        tickets_issued: 7,
        exchange: Some(OrderContents { exchange: exchange.clone(), ..OrderContents::default() }),
        credit: vec![(NewGift { id: GiftId(8), code: "G".into() }, 9)],
        lines: Added(None),
        donation: Added(None),
    };
    let mut sale = super::lost_sales::sale();
    sale.order.as_mut().unwrap().exchange = exchange;
    let [first, second, _] = &mut sale.refunds[..] else { panic!("{sale:?}") };
    (*first.payment, *first.attempt, *first.contents) = (Some(ORDER), Some(1), Some(contents.into()));
    (first.paid, second.paid) = (RefundPaid::Promised, RefundPaid::Failed { reference: Some("r".into()) });
    *sale.disputes = Some(vec![super::merchants::dispute(DisputeState::Lost)]);
    *sale.invoice_payments = Some(vec![DeskPayment::default()]);
    sale
}

pub(super) fn pin(pinned: &mut Pinned) {
    pinned.pin_command(&AddLostSale(sale()).into_command());
    for topic in (0_u32..).map_while(|nth| pinned::decode::<LossTopic>(&pinned::encode(&nth)).ok()) {
        pinned.pin("LossTopic", &topic);
    }
    let topic = LossTopic::Access;
    let repeat = RepeatLost { history: "h".into(), position: (1, 2), topic: Some(topic), command: Command::Tick };
    pinned.pin_command(&repeat.into_command());
    let counted =
        SearchChange::HistoryCounted { history: "h".into(), index: 1, counts: [(topic, 2)].into(), has_gap: true };
    pinned.pin_command(&ChangeLostSalesSearch(counted).into_command());
    let report = LossReport {
        counts: [(topic, LossCount { repeated: 1, missing: 2 })].into(),
        has_gap: true,
        repeated_up_to: [("h".into(), (3, 4))].into(),
    };
    let search = LostSalesSearch { report: Added(Some(report)), ..LostSalesSearch::default() };
    pinned.pin("Record", &Record::LostSalesSearch(search.into()));
    let history = [(1, Actor::Node, OrderStep::ExchangeRestored)].into();
    pinned.pin("Record", &Record::Order(Order { history, ..order() }.into()));
}
