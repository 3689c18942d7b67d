//! Samples of lost sales, and of clusters that replace each other.

use std::sync::Arc;

use booking::command::{
    AddLostSale, ChangeLostSalesSearch, ChangeSuccession, DecideLostSale, LostSaleDecision, NewGift, SearchChange,
    SuccessionChange,
};
use booking::finance::books::tenders::DeskPayment;
use booking::finance::books::tills::Till;
use booking::finance::lost_sales::contents::OrderContents;
use booking::finance::lost_sales::search::{LostSalesSearch, Source, SourceCheck};
use booking::finance::lost_sales::{LostChange, LostOrder, LostRefund, LostSale, RefundPaid};
use booking::finance::merchants::AccountId;
use booking::finance::payments::PaymentReference;
use booking::ids::{GiftId, OrderId, RefundId};
use booking::operations::backups::succession::{Succession, Successor, Takeover};
use booking::selling::orders::{Order, OrderStep, Payment};
use booking::{Actor, Added, Command, Record, RecordKey};

use super::{ORG, order};

const TAKEOVER: Takeover = Takeover { index: 1, at_ms: 2 };

fn gift() -> NewGift {
    NewGift { id: GiftId(3), code: "G".into() }
}

fn successor() -> Successor {
    Successor { since_ms: 4, nodes: vec!["n".into()] }
}

pub(super) fn sale() -> LostSale {
    let paid = [
        RefundPaid::Provider { reference: Some("r".into()), is_done: true },
        RefundPaid::Desk(DeskPayment { tenders: [].into(), rounding: 1 }),
        RefundPaid::WithoutMoney(Some(gift())),
    ];
    let refunds = paid.map(|paid| LostRefund {
        id: RefundId(5),
        amount: 6,
        tickets: [1].into(),
        keeps_fees: true,
        paid,
        payment: Added(None),
        attempt: Added(None),
        contents: Added(None),
    });
    let lost = LostOrder {
        order: order(),
        is_from_log: true,
        prices: vec![Arc::default()],
        places: "p".into(),
        desk_gift: Some(gift()),
        exchange: Added(None),
    };
    LostSale {
        order: Some(lost.into()),
        refunds: refunds.into(),
        change: Some(LostChange::GiftVoided),
        is_dismissed: true,
        ..LostSale::empty(ORG, OrderId(7))
    }
}

pub(super) fn commands() -> Vec<Command> {
    use LostSaleDecision::{Dismiss, Refund, Reopen, Restore};
    let successions = [
        SuccessionChange::TakeOver { is_confirmed: true },
        SuccessionChange::OpenAsCopy,
        SuccessionChange::Replaced { by: successor(), takeover_seen: Some(TAKEOVER) },
    ];
    let searches = [
        SearchChange::Restart,
        SearchChange::Checked { requested_at_ms: 1, source: Source::Backup, result: Ok(2) },
        SearchChange::HistoryRead { history: "h".into(), index: 3 },
        SearchChange::OtherClusterSeen,
    ];
    let decide = |decision| DecideLostSale { organization: ORG, order: OrderId(7), decision, gift: gift() };
    let mut all = vec![Command::AddLostSale(AddLostSale(sale()).into())];
    all.extend(successions.map(|change| Command::ChangeSuccession(ChangeSuccession(change).into())));
    all.extend(searches.map(|change| Command::ChangeLostSalesSearch(ChangeLostSalesSearch(change).into())));
    all.extend([Restore, Refund, Dismiss, Reopen].map(|decision| Command::DecideLostSale(decide(decision).into())));
    all
}

pub(super) fn records() -> Vec<(RecordKey, Record)> {
    let source = Source::Provider(Some(AccountId { organization: ORG, number: 1 }));
    let search = LostSalesSearch {
        since_ms: 1,
        requested_at_ms: 2,
        checks: [(source, SourceCheck { read_at_ms: Some(3), problem: Some("p".into()) })].into(),
        histories: [("h".into(), 4)].into(),
        has_seen_other_cluster: true,
        report: Added(None),
    };
    vec![
        (RecordKey::Succession(()), Record::Succession(Arc::new(Succession::Successor(TAKEOVER)))),
        (RecordKey::Succession(()), Record::Succession(Arc::new(Succession::Replaced(successor())))),
        (RecordKey::LostSale(OrderId(7)), Record::LostSale(Arc::new(sale()))),
        (RecordKey::LostSalesSearch(()), Record::LostSalesSearch(Arc::new(search))),
    ]
}

pub(super) fn order_with_contents() -> Record {
    let contents = OrderContents {
        parts: order().parts,
        gifts: vec![(GiftId(1), 2)],
        bought_gift: Some(GiftId(3)),
        language: Some("de".into()),
        exchange: Added(None),
        season_seats: Added(None),
        lines: Added(None),
        adds_to: Added(None),
    };
    let mut online = super::orders::online();
    *online.reference =
        Some(Box::new(PaymentReference { contents: Added(Some(contents)), ..PaymentReference::default() }));
    let history = [(1, Actor::Node, OrderStep::Restored)].into();
    Record::Order(Arc::new(Order { payment: Payment::Online(online.into()), history, ..order() }))
}

pub(super) fn till_with_series() -> Record {
    let mut till = Till::clone(&super::books::till());
    *till.closing.as_mut().unwrap().series = Some("S".into());
    Record::Till(Arc::new(till))
}
