//! The tax on single-purpose gift vouchers, which is due when they are sold and not again when they are spent.
//!
//! Selling or voiding such a voucher counts the tax at the voucher's own rate. Tickets always count with their own tax,
//! so a voucher that pays for tickets takes back exactly its share of that tax, and a refund to a voucher restores it.

use crate::catalogue::prices::calculation::included_tax;
use crate::finance::books::items::TaxSum;
use crate::finance::books::ledger::{Posting, PostingKind};
use crate::finance::books::tenders::Tender;
use crate::state::{Context, State};

/// `amount × part / whole`, rounded half away from zero, so that a reversal cancels its original exactly.
pub(crate) fn pro_rata(amount: i64, part: i64, whole: i64) -> i64 {
    let (product, whole) = (i128::from(amount) * i128::from(part), i128::from(whole));
    let size = (2 * product.abs() + whole.abs()).checked_div(2 * whole.abs()).unwrap_or(0);
    i64::try_from(size * product.signum() * whole.signum()).unwrap_or(0)
}

/// Divides `amount` among the tax rates of what it pays for, in proportion.
pub(crate) fn divide(amount: i64, goods: &[TaxSum]) -> impl Iterator<Item = TaxSum> {
    let total: i64 = goods.iter().map(|sum| sum.gross).sum();
    goods.iter().scan(0, move |before, sum| {
        let gross = pro_rata(amount, *before + sum.gross, total) - pro_rata(amount, *before, total);
        *before += sum.gross;
        Some(TaxSum { rate: sum.rate, gross, tax: pro_rata(sum.tax, gross, sum.gross) })
    })
}

/// Gives a replacement the rate of the voucher that it replaces, whatever the setting is by now.
pub(crate) fn inherit_rate(state: &mut State, cx: &mut Context, posting: &Posting) {
    if !matches!(posting.kind, PostingKind::GiftReplaced(_)) {
        return;
    }
    let gift = |sign: i64| posting.tenders.iter().filter(|tender| tender.amount.signum() == sign).find_map(|t| t.gift);
    if let Some((rate, new)) = gift(1).and_then(|old| state.gift(old)).map(|old| old.tax_rate).zip(gift(-1)) {
        state.gift_vouchers.gifts.update(&mut cx.journal, new, |gift| gift.tax_rate = rate);
    }
}

impl State {
    fn tender_tax_rate(&self, tender: &Tender) -> Option<u32> {
        *self.gift(tender.gift?)?.tax_rate
    }

    /// What a posting's taxed vouchers add to the taxable sales, each sum with the position of its tender. Spending a
    /// voucher gives negative sums.
    pub fn gift_taxes(&self, posting: &Posting) -> Vec<(usize, TaxSum)> {
        let tenders = posting.tenders.iter().enumerate();
        let taxed_tenders: Vec<(usize, &Tender, u32)> =
            tenders.filter_map(|(nth, tender)| Some((nth, tender, self.tender_tax_rate(tender)?))).collect();
        // The previous ticket system has reported the tax on an imported voucher.
        if taxed_tenders.is_empty() || matches!(posting.kind, PostingKind::GiftImported(_)) {
            return Vec::new();
        }
        let goods = self.goods_of(posting.kind);
        let (mut taxes, mut before) = (Vec::new(), 0);
        for (nth, tender, rate) in taxed_tenders {
            let gross = -tender.amount;
            if goods.is_empty() || posting.kind.sells_gift(tender) {
                taxes.push((nth, TaxSum { rate, gross, tax: gross.signum() * included_tax(gross.abs(), rate) }));
                continue;
            }
            // Rounding the running total makes several vouchers take back the same as one.
            for (new, old) in divide(before + gross, &goods).zip(divide(before, &goods)) {
                taxes.push((nth, TaxSum { rate: new.rate, gross: new.gross - old.gross, tax: new.tax - old.tax }));
            }
            before += gross;
        }
        taxes.retain(|(_, sum)| (sum.gross, sum.tax) != (0, 0));
        taxes
    }

    /// What a posting pays for or pays back, by tax rate. Empty if it is about nothing but gift vouchers.
    fn goods_of(&self, kind: PostingKind) -> Vec<TaxSum> {
        let source = if let PostingKind::Payout(order, refund) | PostingKind::Credited(order, refund) = kind {
            self.order(order).map(|order| order.posting_behind(refund))
        } else if let PostingKind::Exchange(..) = kind {
            Some(kind)
        } else {
            kind.order().map(PostingKind::Sale)
        };
        let mut goods = Vec::new();
        for item in source.map_or_default(|kind| self.posting_items(kind)) {
            TaxSum::add(&mut goods, item.rate, item.gross, item.tax);
        }
        goods
    }
}
