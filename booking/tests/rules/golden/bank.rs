//! Golden samples for bank transfers and for gift vouchers that are sold online.

use std::sync::Arc;

use booking::command::{
    DecideCredit, Decision, ImportCredits, NewGift, OrderGift, Pay, PayRest, PlaceOrder, RecordCredit, RefundOrder,
    SetBankAccount, SetGiftShop, StatementCredit,
};
use booking::finance::bank_transfers::credits::{Credit, CreditImportTotals, CreditState, Payer};
use booking::finance::bank_transfers::transfers::{Transfer, TransferMessage};
use booking::finance::bank_transfers::{BankAccount, Reminder};
use booking::finance::books::ledger::{Posting, PostingId, PostingKind};
use booking::finance::books::tenders::{Method, Tender};
use booking::finance::gift_vouchers::shop::GiftShop;
use booking::finance::money::{Currency, Money};
use booking::finance::payments::remote::{GiftPurchase, Remainder, RemotePayment};
use booking::ids::{CreditId, GiftId, MessageId, PaymentId, RefundId};
use booking::messages::{DeliveryStatus, Message, MessageKind};
use booking::selling::orders::{Order, Payment};
use booking::{Actor, Added, Command, Record, RecordKey, Reply};

use super::{HOLD, ORDER, ORG, buyer, order};

const CREDIT: CreditId = CreditId(0x71);
const REFUND: RefundId = RefundId(0x72);
const MONEY: Money = Money { amount: 7, currency: Currency::EUR };

fn account() -> BankAccount {
    let (holder, iban, bic) = ("h".into(), "i".into(), "b".into());
    BankAccount { is_offered: true, holder, iban, bic, currency: Currency::EUR, days: 1, grace_days: 2, share: 3 }
}

fn shop() -> GiftShop {
    GiftShop { is_offered: true, currency: Currency::EUR, amounts: vec![2], min: 1, max: 3 }
}

pub(super) fn payer() -> Payer {
    Payer { name: "n".into(), iban: "i".into(), text: "t".into() }
}

fn ordered_gift() -> GiftPurchase {
    GiftPurchase { gift: NewGift { id: GiftId(0x73), code: "ABC".into() }, message: "m".into() }
}

pub(super) fn credit(status: CreditState) -> Arc<Credit> {
    Arc::new(Credit {
        id: CREDIT,
        organization: ORG,
        amount: MONEY,
        payer: Some(payer()),
        is_manual: true,
        state: status,
        orders: vec![ORDER],
        remainder: 1,
        recorded_at_ms: 2,
        details: Added(None),
    })
}

pub(super) fn bank_commands() -> Vec<Command> {
    let (organization, order) = (ORG, ORDER);
    let online = PayRest::Online { id: PaymentId(1), return_url: Some("u".into()), token: Some("t".into()) };
    let place = [PayRest::Nothing, online, PayRest::Transfer].map(|rest| {
        let order = PlaceOrder {
            id: ORDER,
            organization: None,
            holds: vec![HOLD],
            buyer: buyer(),
            pay: Pay::Remote { gifts: vec!["ABC".into()], rest },
            voucher: None,
            answers: Vec::new(),
            beyond_limit: false,
            waiver: Added(None),
            customer: Added(None),
            consent: Added(None),
            lines: Added(None),
            campaign: Added(None),
        };
        Command::PlaceOrder(order.into())
    });
    let decide = [Decision::Assign(ORDER), Decision::Ignore, Decision::Returned]
        .map(|decision| Command::DecideCredit(DecideCredit { organization, credit: CREDIT, decision }.into()));
    let credits = vec![StatementCredit { id: CREDIT, amount: MONEY, payer: payer(), codes: vec![1] }];
    let refund = RefundOrder {
        id: REFUND,
        order,
        organization: None,
        tickets: Vec::new(),
        keeps_fees: true,
        reason: "r".into(),
        gift: Added(None),
        lines: Added(None),
        donate_to: Added(None),
    };
    let gift = OrderGift {
        id: ORDER,
        organization,
        amount: 1,
        ordered: ordered_gift(),
        buyer: buyer(),
        pay: PayRest::Transfer,
    };
    let others = [
        Command::SetBankAccount(SetBankAccount { organization, account: account() }.into()),
        Command::ImportCredits(ImportCredits { organization, credits }),
        Command::RecordCredit(RecordCredit { id: CREDIT, organization, order, amount: 1 }.into()),
        Command::SetGiftShop(SetGiftShop { organization, shop: shop() }.into()),
        Command::OrderGift(gift.into()),
        Command::RefundOrder(RefundOrder { gift: Added(Some(ordered_gift().gift)), ..refund }.into()),
    ];
    place.into_iter().chain(decide).chain(others).collect()
}

pub(super) fn bank_replies() -> Vec<Reply> {
    let tally = CreditImportTotals { known: 1, paid: 2, short: 3, to_return: 4, unmatched: 5 };
    vec![Reply::Credits(tally), Reply::Credit(credit(CreditState::Assigned))]
}

fn orders() -> impl Iterator<Item = (RecordKey, Record)> {
    let online = super::orders::online();
    let rests = [
        Remainder::Nothing,
        Remainder::Online(online),
        Remainder::Transfer(Transfer { pay_by_ms: 1, kept_until_ms: 2 }),
    ];
    rests.into_iter().map(|rest| {
        let gifts = [Tender { method: Method::Gift, amount: 1, reference: "ABC".into(), gift: Some(GiftId(1)) }].into();
        let payment =
            Payment::Remote(RemotePayment { gifts, remainder: rest, gift_purchase: Some(ordered_gift()) }.into());
        (RecordKey::Order(ORDER), Record::Order(Order { payment, ..order() }.into()))
    })
}

pub(super) fn bank_records() -> Vec<(RecordKey, Record)> {
    use CreditState::{Assigned, Duplicate, Ignored, Returned, Unmatched};
    let credits = [Unmatched, Ignored, Assigned, Returned, Duplicate]
        .map(|status| (RecordKey::Credit(CREDIT), Record::Credit(credit(status))));
    let posting_kinds = [
        PostingKind::Credited(ORDER, REFUND),
        PostingKind::GiftOrdered(ORDER),
        PostingKind::CreditReceived(CREDIT),
        PostingKind::CreditReturned(CREDIT),
    ];
    let postings = posting_kinds.map(|matter| {
        let (by, currency, tenders) = (Actor::Node, Currency::EUR, Box::default());
        let id = PostingId { organization: ORG, at_ms: 1, index: 2, nth: (3, 0) };
        let posting =
            Posting { kind: matter, by, till: None, currency, tenders, rounding: 0, owed: 1, correction: Added(None) };
        (RecordKey::Posting(id), Record::Posting(posting.into()))
    });
    let update = [
        TransferMessage::Instructions,
        TransferMessage::DueSoon,
        TransferMessage::Short,
        TransferMessage::Ended,
        TransferMessage::Returning,
    ];
    let kinds = update.map(|update| MessageKind::BankTransfer(ORDER, update)).into_iter().chain([
        MessageKind::Gift(ORDER),
        MessageKind::Invoice(ORDER, 1),
        MessageKind::InvoiceDue(ORDER, 1),
        MessageKind::RefundByGiftOrBank(ORDER, REFUND),
    ]);
    let messages = kinds.map(|kind| {
        let (id, to, delivery) = (MessageId(0x60), "a@b.cd".into(), DeliveryStatus::Waiting);
        let message = Message { id, organization: Some(ORG), to, kind, created_at_ms: 1, queued_at_ms: 2, delivery };
        (RecordKey::Message(id), Record::Message(message.into()))
    });
    let others = [
        (RecordKey::BankAccount(ORG), Record::BankAccount(account().into())),
        (RecordKey::PaymentReminder(1, ORDER), Record::PaymentReminder(Reminder.into())),
        (RecordKey::GiftShop(ORG), Record::GiftShop(shop().into())),
    ];
    orders().chain(credits).chain(postings).chain(messages).chain(others).collect()
}
