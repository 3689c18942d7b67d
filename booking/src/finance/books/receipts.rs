//! Receipts for sales, payments and refunds. They are not stored: each is derived from the ledger, with every
//! correction applied.

use std::ops::Range;

use crate::command::Actor;
use crate::finance::books::invoice_lines;
use crate::finance::books::invoices::InvoiceLine;
use crate::finance::books::items::{ItemKind, TaxSum};
use crate::finance::books::ledger::{Posting, PostingId, PostingKind};
use crate::finance::books::tenders::{Method, Tender};
use crate::finance::money::Currency;
use crate::finance::refunds::{Refund, RefundState};
use crate::ids::{GiftId, RefundId, TillId};
use crate::selling::orders::Order;
use crate::state::State;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReceiptKind {
    Sale,
    InvoicePayment,
    Refund,
    GiftSale,
    /// A gift voucher was voided, or the order that bought it was refunded.
    GiftRefund,
    Exchange,
}

/// A line of a receipt that is not part of the takings.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OtherLine {
    pub kind: ItemKind,
    /// Of the fund.
    pub name: Box<str>,
    pub amount: i64,
}

/// Amounts are in minor units, and negative if the organization pays.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Receipt {
    /// The posting that the receipt is for. If there are several, the last one that is not a correction.
    pub posting: PostingId,
    pub kind: ReceiptKind,
    pub by: Actor,
    pub till: Option<TillId>,
    pub currency: Currency,
    /// The takings. Receipts for gift vouchers alone and for invoice payments have none.
    pub lines: Vec<(ItemKind, InvoiceLine)>,
    /// Donations, and the gift voucher of an order that has more.
    pub others: Vec<OtherLine>,
    /// The indexes of the order's parts that were sold.
    pub parts: Range<usize>,
    pub taxes: Vec<TaxSum>,
    /// They add up to the total and the rounding.
    pub tenders: Vec<Tender>,
    pub rounding: i64,
}

impl Receipt {
    /// The total before cash rounding.
    pub fn total(&self) -> i64 {
        self.tenders.iter().map(|tender| tender.amount).sum::<i64>() - self.rounding
    }
}

impl State {
    /// The receipts of an order, oldest first. A payment that was reversed has none, and a refund has one once it has
    /// been paid in full.
    pub fn order_receipts(&self, order: &Order) -> Vec<Receipt> {
        let originals = self.postings_of(order.id).filter(|(_, posting)| posting.correction.is_none());
        let payments = originals.filter_map(|(id, posting)| {
            if posting.kind == PostingKind::Sale(order.id) {
                Some(self.with_items(self.receipt(ReceiptKind::Sale, &[id])?, order, posting.kind))
            } else if posting.kind == PostingKind::GiftOrdered(order.id) {
                self.receipt(ReceiptKind::GiftSale, &[id])
            } else if posting.kind == PostingKind::InvoicePaid(order.id) {
                self.receipt(ReceiptKind::InvoicePayment, &[id])
            } else {
                let returned = self.completed_refund(order, RefundId(order.exchange_behind(posting.kind)?.id.0))?;
                let receipt = self.receipt(ReceiptKind::Exchange, &[vec![id], returned].concat())?;
                Some(self.with_items(receipt, order, posting.kind))
            }
        });
        let refunds = order.refunds.iter().filter(|refund| refund.has_own_posting() && order.was_paid());
        let mut all: Vec<Receipt> = payments.chain(refunds.filter_map(|one| self.refund_receipt(order, one))).collect();
        all.sort_by_key(|receipt| receipt.posting);
        all
    }

    /// The receipts for selling a gift voucher at the desk and for voiding it, oldest first.
    pub fn gift_receipts(&self, gift: GiftId) -> Vec<Receipt> {
        let receipts = self.postings_in_memory_of_gift(gift).filter_map(|(id, posting)| {
            let is_sold = matches!(posting.kind, PostingKind::GiftSold(_));
            if is_sold && posting.correction.is_none() {
                self.receipt(ReceiptKind::GiftSale, &[id])
            } else if is_sold || posting.kind == PostingKind::GiftVoided(gift) {
                self.receipt(ReceiptKind::GiftRefund, &[id])
            } else {
                None
            }
        });
        receipts.collect()
    }

    /// The postings of a refund and its parts; `None` until all of them are paid.
    fn completed_refund(&self, order: &Order, id: RefundId) -> Option<Vec<PostingId>> {
        let parts = order.refund_parts(id).map(|part| (part.state == RefundState::Done).then_some(Some(part.id)));
        let parts = parts.collect::<Option<Vec<_>>>()?;
        let is_part = |posting: &Posting| posting.correction.is_none() && parts.contains(&posting.kind.refund());
        Some(self.postings_of(order.id).filter(|(_, one)| is_part(one)).map(|(id, _)| id).collect())
    }

    fn refund_receipt(&self, order: &Order, refund: &Refund) -> Option<Receipt> {
        let ids = self.completed_refund(order, refund.id)?;
        let kind = if order.is_only_gift() && !order.payment.is_at_desk() {
            ReceiptKind::GiftRefund
        } else {
            ReceiptKind::Refund
        };
        let (id, paid) = self.completing_posting(&ids)?;
        let receipt = Receipt { posting: id, by: paid.by, till: paid.till, ..self.receipt(kind, &ids)? };
        Some(self.with_items(receipt, order, PostingKind::Refund(order.id, refund.id)))
    }

    /// The last of a refund's postings, apart from those with which a chargeback has later taken its credit back. A
    /// receipt that has been handed out keeps its number and its time.
    fn completing_posting(&self, ids: &[PostingId]) -> Option<(PostingId, &Posting)> {
        let is_set_off =
            |id: &PostingId| self.posting(*id).is_some_and(|one| matches!(one.kind, PostingKind::ChargebackSetOff(..)));
        let is_credit =
            |id: &PostingId| self.posting(*id).is_some_and(|one| matches!(one.kind, PostingKind::Credited(..)));
        let moves_credit = |ids: &[PostingId]| ids.iter().any(is_set_off) && ids.iter().any(is_credit);
        let mut commands = ids.chunk_by(|one, next| one.index == next.index);
        let first = commands.next()?;
        let id = *commands.rfind(|ids| !moves_credit(ids)).unwrap_or(first).last()?;
        Some((id, self.posting(id)?))
    }

    /// A receipt for the sum of some postings and their corrections; `None` if they come to nothing.
    fn receipt(&self, kind: ReceiptKind, ids: &[PostingId]) -> Option<Receipt> {
        let id = *ids.last()?;
        let last = self.posting(id)?;
        let all = || ids.iter().flat_map(|id| self.with_corrections(*id)).map(|(_, posting)| posting);
        let opposite_side = match kind {
            ReceiptKind::InvoicePayment => Some(Method::Invoice),
            ReceiptKind::GiftSale | ReceiptKind::GiftRefund => Some(Method::Gift),
            ReceiptKind::Sale | ReceiptKind::Refund | ReceiptKind::Exchange => None,
        };
        let mut tenders = Tender::net(all().flat_map(Posting::payments));
        tenders.retain(|tender| Some(tender.method) != opposite_side);
        // What a bank transfer paid was posted when it arrived, and shows here only as a debt that was used up.
        let by_transfer = if last.kind.refund().is_some() { 0 } else { -all().map(|one| one.owed).sum::<i64>() };
        let standing = last.kind.order().and_then(|order| self.credit_payments(order).remove(&id)).unwrap_or(0);
        tenders.extend(Tender::only(Method::Transfer, standing));
        if kind != ReceiptKind::InvoicePayment {
            // The sale stands when its transfer is taken back, and is then owed like one on invoice.
            tenders.extend(Tender::only(Method::Invoice, by_transfer - standing));
        }
        let charged_back = all().filter(|posting| matches!(posting.kind, PostingKind::ChargebackSetOff(..)));
        tenders.extend(Tender::only(Method::Online, charged_back.map(|posting| posting.owed).sum()));
        let rounding = all().map(|posting| posting.rounding).sum();
        let (by, till, currency) = (last.by, last.till, last.currency);
        let (lines, others, taxes) = Default::default();
        let receipt =
            Receipt { posting: id, kind, by, till, currency, lines, others, parts: 0..0, taxes, tenders, rounding };
        let is_donated = || self.all_items(last.kind).iter().any(|item| item.kind == ItemKind::Donation);
        (receipt.total() != 0 || is_donated() || matches!(kind, ReceiptKind::Sale | ReceiptKind::Exchange))
            .then_some(receipt)
    }

    fn with_items(&self, mut receipt: Receipt, order: &Order, kind: PostingKind) -> Receipt {
        if let Some(exchange) = order.exchange_behind(kind) {
            receipt.parts = exchange.parts.start.into()..exchange.parts.end.into();
        } else if kind == PostingKind::Sale(order.id) {
            receipt.parts = 0..order.first_parts().len();
        }
        for item in self.all_items(kind) {
            if item.kind.booking().is_takings {
                receipt.lines.push((item.kind, invoice_lines::line(self, order, &item)));
                TaxSum::add(&mut receipt.taxes, item.rate, item.gross, item.tax);
            } else if let Some(line) = item.order_line(order).filter(|_| receipt.kind != ReceiptKind::GiftRefund) {
                receipt.others.push(OtherLine { kind: item.kind, name: line.name.clone(), amount: item.gross });
            }
        }
        receipt
    }
}
