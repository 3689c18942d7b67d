//! Writing off the rest of an invoice, such as a discount that the buyer took. It lowers the takings and their VAT, in
//! proportion to what the order has kept. Money that arrives later, or a refund, reverses it first: the buyer never
//! gets back what they have not paid.

use crate::Added;
use crate::command::Actor;
use crate::finance::books::items::Item;
use crate::finance::books::ledger::{Correction, Posting, PostingId, PostingKind, post};
use crate::finance::books::tenders::{Method, Tender};
use crate::finance::gift_vouchers::gift_tax::pro_rata;
use crate::ids::OrderId;
use crate::selling::orders::{Order, OrderStep, add_step, change};
use crate::state::{Context, State};

pub(crate) fn write_off(state: &mut State, cx: &mut Context, by: Actor, order: &Order, amount: i64) {
    let posting = Posting::new(PostingKind::WrittenOff(order.id), by, order.total.currency);
    let tenders = Tender::only(Method::Invoice, -amount);
    post(state, cx, order.organization, cx.now_ms, Posting { tenders, ..posting });
    change(state, cx, order.id, |order, now_ms| add_step(order, now_ms, by, OrderStep::WrittenOff(true)));
}

/// Makes what was written off unpaid again.
pub(crate) fn reverse(state: &mut State, cx: &mut Context, by: Actor, order: &Order) {
    let standing = state.standing_write_offs(order.id).map(|(id, posting)| (id, posting.clone()));
    for (of, original) in standing.collect::<Vec<_>>() {
        let reversal = Posting {
            by,
            tenders: original.tenders.iter().map(Tender::negated).collect(),
            correction: Added(Some(Box::new(Correction { of, reason: Box::default() }))),
            ..original
        };
        post(state, cx, order.organization, cx.now_ms, reversal);
        change(state, cx, order.id, |order, now_ms| add_step(order, now_ms, by, OrderStep::WrittenOff(false)));
    }
}

impl State {
    fn standing_write_offs(&self, order: OrderId) -> impl Iterator<Item = (PostingId, &Posting)> {
        self.postings_of(order).filter(move |(id, posting)| {
            posting.kind == PostingKind::WrittenOff(order)
                && posting.correction.is_none()
                && self.correction_of(*id).is_none()
        })
    }

    /// In minor units.
    pub fn unpaid_written_off(&self, order: OrderId) -> i64 {
        self.standing_write_offs(order).map(|(_, posting)| -posting.by_method(Method::Invoice)).sum()
    }

    /// What can be written off, in minor units. Money that was paid back but never received is no lost sale.
    pub(crate) fn writable_off(&self, order: &Order) -> i64 {
        let takings: i64 = self.kept_items(order.id, |_| true).iter().map(|item| item.gross).sum();
        self.still_to_pay(order).min(takings - self.unpaid_written_off(order.id)).max(0)
    }

    /// The takings that some of an order's postings leave.
    fn kept_items(&self, order: OrderId, is_included: impl Fn(&PostingId) -> bool) -> Vec<Item> {
        let included = self.postings_of(order).filter(|(id, _)| is_included(id));
        let items = included.flat_map(|(_, posting)| self.posting_items(posting.kind));
        let mut kept: Vec<Item> = Vec::new();
        for item in items.filter(|item| item.kind.booking().is_takings) {
            let key = |item: &Item| (item.kind, item.source, item.line, item.voucher, item.rate, item.vat_rate);
            if let Some(same) = kept.iter_mut().find(|other| key(other) == key(&item)) {
                same.gross += item.gross;
                same.tax += item.tax;
                same.levy += item.levy;
            } else {
                kept.push(item);
            }
        }
        kept
    }

    /// The shares of an order's items that a write-off or its reversal changes. They have no quantity.
    pub(super) fn written_off_items(&self, id: PostingId, posting: &Posting) -> Vec<Item> {
        let PostingKind::WrittenOff(order) = posting.kind else { return Vec::new() };
        let original = posting.correction.as_ref().map_or(id, |correction| correction.of);
        // A posting that is made later may be dated earlier, and must not change the shares.
        let kept = self.kept_items(order, |other| (other.index, other.nth) < (original.index, original.nth));
        let (amount, total) = (posting.by_method(Method::Invoice), kept.iter().map(|item| item.gross).sum());
        let shares = kept.into_iter().scan(0, |before, item| {
            let gross = pro_rata(amount, *before + item.gross, total) - pro_rata(amount, *before, total);
            *before += item.gross;
            let [vat, levy] = [item.tax - item.levy, item.levy].map(|tax| pro_rata(tax, gross, item.gross));
            Some(Item { quantity: 0, gross, discount: 0, tax: vat + levy, levy, ..item })
        });
        shares.filter(|item| item.gross != 0).collect()
    }
}
