//! Golden samples for the seller's details and for withdrawing from a purchase.

use std::sync::Arc;

use booking::command::{SendWithdrawalLinks, WithdrawOrder};
use booking::finance::gift_vouchers::withdrawal::WithdrawalMessage;
use booking::identity::brand::Seller;
use booking::ids::{MessageId, RefundId};
use booking::messages::{DeliveryStatus, Message, MessageKind};
use booking::selling::orders::{Order, OrderStep};
use booking::{Actor, Command, Record};

use super::{ORDER, ORG, order, organization};

pub(super) fn commands() -> Vec<Command> {
    vec![
        Command::WithdrawOrder(WithdrawOrder { order: ORDER, organization: Some(ORG), refund: RefundId(1) }),
        Command::SendWithdrawalLinks(SendWithdrawalLinks { email: "a@b.cd".into() }),
    ]
}

pub(super) fn records() -> Vec<Record> {
    let mut selling = organization();
    *selling.brand.seller = Some(Box::new(Seller {
        name: "n".into(),
        address: "a".into(),
        represented_by: "r".into(),
        register: "g".into(),
        vat_id: "v".into(),
        phone: "p".into(),
        text: "t".into(),
    }));
    let message = |kind| {
        Record::Message(Arc::new(Message {
            id: MessageId(0x72),
            organization: Some(ORG),
            to: "a@b.cd".into(),
            kind: MessageKind::Withdrawal(ORDER, kind),
            created_at_ms: 1,
            queued_at_ms: 2,
            delivery: DeliveryStatus::Waiting,
        }))
    };
    vec![
        Record::Organization(Arc::new(selling)),
        Record::Order(Arc::new(Order { history: [(1, Actor::Buyer, OrderStep::Withdrawn)].into(), ..order() })),
        message(WithdrawalMessage::Links),
        message(WithdrawalMessage::Received),
    ]
}
