//! Order lines: what an order sells beside places. A line's name, price and VAT are frozen when it is held or ordered.
//!
//! | step | gift voucher | extra | donation | membership |
//! |---|---|---|---|---|
//! | the order is placed | | takes stock | | is pending |
//! | it is paid | is issued | can be collected | | starts |
//! | it ends unpaid | | gives its stock back | | is removed |
//! | a refund names the line | is voided | gives its stock back | goes back | ends |
//! | its showtime's last ticket is refunded | stays | goes back unless it was collected | stays | stays |
//!
//! Lines are only ever appended, so a line's position names it.

use std::borrow::Cow;

use serde::{Deserialize, Serialize};

use crate::catalogue::prices::calculation::BASIS_POINTS_WHOLE;
use crate::command::text;
use crate::finance::books::items::ItemKind;
use crate::finance::payments::remote::GiftPurchase;
use crate::ids::{FundId, OrderId, RefundId, ShowtimeId};
use crate::limits;
use crate::selling::extras::SoldExtra;
use crate::selling::memberships::buying::SoldMembership;
use crate::selling::orders::{Order, OrderState};

/// Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Product {
    GiftVoucher(GiftPurchase),
    Extra(SoldExtra),
    Donation {
        fund: FundId,
        /// The refund whose money was donated. Such a line is not part of the order's total.
        instead_of: Option<RefundId>,
    },
    Membership(SoldMembership),
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct OrderLine {
    pub product: Product,
    /// Of the extra with its variant, of the fund or of the scheme. Empty for a gift voucher.
    pub name: Box<str>,
    pub quantity: u32,
    /// Of one, in minor units and including VAT.
    pub price: i64,
    /// In basis points.
    pub vat_rate: u32,
}

impl OrderLine {
    pub(crate) fn gift_voucher(purchase: GiftPurchase, value: i64) -> Self {
        Self { product: Product::GiftVoucher(purchase), name: Box::default(), quantity: 1, price: value, vat_rate: 0 }
    }

    pub const fn kind(&self) -> ItemKind {
        match self.product {
            Product::GiftVoucher(_) => ItemKind::GiftVoucher,
            Product::Extra(_) => ItemKind::Extra,
            Product::Donation { .. } => ItemKind::Donation,
            Product::Membership(_) => ItemKind::Membership,
        }
    }

    pub fn total(&self) -> i64 {
        self.price * i64::from(self.quantity)
    }

    pub const fn extra(&self) -> Option<&SoldExtra> {
        if let Product::Extra(extra) = &self.product { Some(extra) } else { None }
    }

    pub(crate) const fn extra_mut(&mut self) -> Option<&mut SoldExtra> {
        if let Product::Extra(extra) = &mut self.product { Some(extra) } else { None }
    }

    pub const fn membership(&self) -> Option<&SoldMembership> {
        if let Product::Membership(sold) = &self.product { Some(sold) } else { None }
    }

    /// The buyer's greeting, if the line is a membership.
    pub(crate) const fn gift_message_mut(&mut self) -> Option<&mut Option<Box<str>>> {
        if let Product::Membership(sold) = &mut self.product { Some(&mut sold.message.0) } else { None }
    }

    pub fn showtime(&self) -> Option<ShowtimeId> {
        self.extra().map(|extra| extra.showtime)
    }

    pub const fn instead_of(&self) -> Option<RefundId> {
        if let Product::Donation { instead_of, .. } = self.product { instead_of } else { None }
    }

    /// The line as it was ordered; `None` if it was added later.
    pub(crate) fn as_sold(&self) -> Option<Self> {
        let mut line = self.instead_of().is_none().then(|| self.clone())?;
        if let Some(extra) = line.extra_mut().filter(|extra| extra.collected.is_none()) {
            extra.showtime = extra.sold_for;
        }
        Some(line)
    }

    /// Whether the rules could have made the line.
    pub(crate) fn is_within_limits(&self) -> bool {
        let (quantity_max, rate_max) = match &self.product {
            Product::Extra(_) => (limits::EXTRA_QUANTITY_MAX, BASIS_POINTS_WHOLE),
            Product::GiftVoucher(_) | Product::Donation { .. } => (1, 0),
            Product::Membership(sold) => {
                (u32::from((1..=limits::MEMBERSHIP_MONTHS_MAX).contains(&sold.months)), BASIS_POINTS_WHOLE)
            }
        };
        (1..=quantity_max).contains(&self.quantity)
            && (0..=limits::AMOUNT_MAX).contains(&self.price)
            && self.vat_rate <= rate_max
            && text::at_most("name", &self.name, 2 * limits::NAME_CHARS_MAX).is_ok()
    }
}

/// The price of some lines, in minor units.
pub fn total(lines: &[OrderLine]) -> i64 {
    lines.iter().filter(|line| line.instead_of().is_none()).map(OrderLine::total).sum()
}

/// The form in which an order or a hold stores its lines, which adds no bytes if there are none.
pub(crate) fn stored(lines: Vec<OrderLine>) -> crate::Added<crate::store::shared::Shared<[OrderLine]>, 11> {
    crate::Added((!lines.is_empty()).then(|| lines.into_iter().collect()))
}

impl Order {
    /// Before rules 11 a gift voucher was stored with the payment. It is a line here too.
    pub fn lines(&self) -> Cow<'_, [OrderLine]> {
        match self.remote().and_then(|remote| remote.gift_purchase.as_ref()) {
            Some(purchase) => vec![OrderLine::gift_voucher(purchase.clone(), self.total.amount)].into(),
            None => self.stored_lines().into(),
        }
    }

    /// Empty for an order from before rules 11.
    pub fn stored_lines(&self) -> &[OrderLine] {
        self.lines.as_deref().unwrap_or_default()
    }

    pub fn has_lines(&self) -> bool {
        self.lines.is_some() || self.gift_purchase().is_some()
    }

    /// The extras, with the positions of their lines.
    pub fn extras(&self) -> impl Iterator<Item = (u16, &OrderLine, &SoldExtra)> + Clone {
        (0..).zip(self.stored_lines()).filter_map(|(nth, line)| Some((nth, line, line.extra()?)))
    }

    /// The memberships, with the positions of their lines.
    pub fn memberships(&self) -> impl Iterator<Item = (u16, &SoldMembership)> {
        (0..).zip(self.stored_lines()).filter_map(|(nth, line)| Some((nth, line.membership()?)))
    }

    /// The gift voucher that the order buys. There is at most one.
    pub fn gift_purchase(&self) -> Option<&GiftPurchase> {
        let mut in_lines = self.stored_lines().iter().filter_map(|line| match &line.product {
            Product::GiftVoucher(purchase) => Some(purchase),
            Product::Extra(_) | Product::Donation { .. } | Product::Membership(_) => None,
        });
        in_lines.next().or_else(|| self.remote()?.gift_purchase.as_ref())
    }

    pub(crate) fn gift_purchase_mut(&mut self) -> Option<&mut GiftPurchase> {
        if self.lines.is_none() {
            return self.remote_mut()?.gift_purchase.as_mut();
        }
        self.lines.as_mut()?.iter_mut().find_map(|line| match &mut line.product {
            Product::GiftVoucher(purchase) => Some(purchase),
            Product::Extra(_) | Product::Donation { .. } | Product::Membership(_) => None,
        })
    }

    /// Gives the gift memberships the greetings that they have in `other`, or none.
    pub(crate) fn copy_gift_messages(&mut self, other: Option<&Self>) {
        let theirs = other.map_or(&[][..], Self::stored_lines);
        for (nth, line) in self.lines.as_mut().into_iter().flat_map(|lines| lines.iter_mut()).enumerate() {
            if let Some(message) = line.gift_message_mut() {
                *message = theirs.get(nth).and_then(|line| line.membership()?.message.0.clone());
            }
        }
    }

    /// The position and the price of the gift voucher's line.
    pub fn gift_line(&self) -> Option<(u16, i64)> {
        let lines = self.lines();
        (0..).zip(&*lines).find(|(_, line)| line.kind() == ItemKind::GiftVoucher).map(|(nth, line)| (nth, line.price))
    }

    pub fn is_only_gift(&self) -> bool {
        self.parts.is_empty() && self.stored_lines().len() <= 1 && self.gift_purchase().is_some()
    }

    /// Whether the order sells something, but nothing for a showtime.
    pub fn is_undated(&self) -> bool {
        self.has_lines() && self.parts.is_empty() && self.extras().next().is_none()
    }

    /// The order with the tickets that this one's extras go with.
    pub fn ticket_order(&self) -> OrderId {
        self.adds_to.unwrap_or(self.id)
    }

    /// How many of a line are reserved or paid for, and have not been refunded.
    pub fn left_of_line(&self, nth: u16) -> u32 {
        let is_over = matches!(self.state, OrderState::Cancelled | OrderState::Failed | OrderState::Refunded);
        let quantity = self.lines().get(usize::from(nth)).filter(|_| !is_over).map_or(0, |line| line.quantity);
        let refunded = self.refunds.iter().flat_map(|refund| refund.lines.iter().flatten());
        quantity.saturating_sub(refunded.filter(|one| one.line == nth).map(|one| one.quantity).sum())
    }

    /// What the organization has been paid and has not refunded for lines of a kind, in minor units.
    pub fn kept_for(&self, kind: ItemKind) -> i64 {
        let lines = self.lines();
        let is_of_kind = |nth: u16| lines.get(usize::from(nth)).is_some_and(|line| line.kind() == kind);
        let sold: i64 = lines.iter().filter(|line| line.kind() == kind).map(OrderLine::total).sum();
        let refunded = self.refunds.iter().flat_map(|refund| self.refunded_lines(refund));
        let refunded: i64 = refunded.filter(|one| is_of_kind(one.line)).map(|one| one.amount).sum();
        if self.was_paid() { sold - refunded } else { 0 }
    }

    /// The part of what was received and not refunded that counts as takings, in minor units.
    pub fn kept_takings(&self) -> i64 {
        let others = ItemKind::ALL.into_iter().filter(|kind| self.has_lines() && !kind.booking().is_takings);
        self.received() - self.refunded_amount() - others.map(|kind| self.kept_for(kind)).sum::<i64>()
    }
}
