//! Funds, and donations to them. A donation is a line of an order. It bears no fee and no VAT, is not part of the
//! takings, and is on no invoice. A chargeback takes an order's donations first, because nobody owes a donation.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{SetFund, text};
use crate::finance::books::items::{Item, ItemKind};
use crate::finance::books::ledger::{Posting, PostingId};
use crate::finance::books::require_organization;
use crate::finance::refunds::split::RefundSplit;
use crate::ids::{FundId, OrganizationId, RefundId};
use crate::limits;
use crate::selling::orders::Order;
use crate::selling::orders::lines::{OrderLine, Product};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table, owner};

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct FundDetails {
    pub name: Box<str>,
    pub description: Box<str>,
    /// The amounts that the basket suggests, in minor units.
    pub amounts: Vec<i64>,
    pub is_offered: bool,
}

/// It is never deleted, because orders refer to it.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Fund {
    pub id: FundId,
    pub organization: OrganizationId,
    pub details: FundDetails,
    /// Log index of the last change.
    pub version: u64,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Funds {
    all: Table<Fund, FundIndex>,
}

owner!(Funds { all: Fund });

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct FundIndex(ChunkMap<(OrganizationId, FundId), ()>);

impl Index<Fund> for FundIndex {
    type Entry = (OrganizationId, FundId);

    fn entry(id: FundId, fund: &Arc<Fund>) -> Self::Entry {
        (fund.organization, id)
    }

    fn set(&mut self, entry: &Self::Entry, present: bool) {
        self.0.set(*entry, (), present);
    }
}

/// Creates or replaces a fund.
pub(crate) fn set(state: &mut State, cx: &mut Context, c: &SetFund) -> Result<Arc<Fund>, Rejection> {
    require_organization(state, c.organization)?;
    let FundDetails { name, description, amounts, is_offered: _ } = &c.details;
    text::name("name", name)?;
    text::at_most("description", description, limits::REASON_CHARS_MAX)?;
    text::count("amounts", amounts.len(), 0, limits::GIFT_AMOUNTS_MAX)?;
    amounts.iter().try_for_each(|amount| text::between("amounts", *amount, 1, limits::AMOUNT_MAX))?;
    let stored = state.fund(c.id).map(|fund| (fund.organization, fund.version));
    if crate::command::is_new(stored, (c.organization, c.expected), Resource::Fund)? {
        text::count("funds", state.funds_of(c.organization).count() + 1, 1, limits::FUNDS_MAX)?;
    }
    let fund = Fund { id: c.id, organization: c.organization, details: c.details.clone(), version: cx.at.index };
    let fund = Arc::new(fund);
    state.funds.all.insert(&mut cx.journal, c.id, fund.clone());
    Ok(fund)
}

pub(crate) fn line(
    state: &State,
    organization: OrganizationId,
    fund: FundId,
    amount: i64,
    instead_of: Option<RefundId>,
) -> Result<OrderLine, Rejection> {
    let own = state.fund(fund).filter(|one| one.organization == organization);
    let details = &own.ok_or(Rejection::NotFound(Resource::Fund))?.details;
    if !details.is_offered {
        return Err(Conflict::FundClosed.into());
    }
    text::between("donations.amount", amount, 1, limits::AMOUNT_MAX)?;
    let product = Product::Donation { fund, instead_of };
    Ok(OrderLine { product, name: details.name.clone(), quantity: 1, price: amount, vat_rate: 0 })
}

/// The donation of what a refund would return. Only money can be donated: not what would come off an unpaid invoice, go
/// back to a gift voucher, or is with the cardholder's bank.
pub(crate) fn instead_of_refund(
    state: &State,
    order: &Order,
    fund: FundId,
    refund: RefundId,
    amount: i64,
) -> Result<OrderLine, Rejection> {
    let split = RefundSplit::new(state, order, amount, false);
    let in_money = split.to_pay_out + split.by_provider.iter().map(|(_, part)| part).sum::<i64>();
    let is_example = order.parts.iter().any(|part| state.is_example(part.showtime));
    if amount == 0 || in_money != amount || is_example || state.balance(order).disputed > 0 {
        return Err(Conflict::NothingToDonate.into());
    }
    line(state, order.organization, fund, amount, Some(refund))
}

impl State {
    pub fn fund(&self, id: FundId) -> Option<&Arc<Fund>> {
        self.funds.all.get(&id)
    }

    /// Oldest first.
    pub fn funds_of(&self, organization: OrganizationId) -> impl Iterator<Item = &Arc<Fund>> {
        let range = (organization, FundId(0))..=(organization, FundId(u128::MAX));
        self.funds.all.index().0.range(range).filter_map(|((_, id), ())| self.fund(*id))
    }
}

/// An order's donations as some of its postings leave them.
#[derive(Default)]
struct Donations {
    /// One for each line of the order, less refunds.
    items: Vec<Item>,
    open_chargeback: i64,
    /// Chargebacks under older rules did not reach the donations in the books.
    are_reduced: bool,
}

impl Donations {
    fn add(&mut self, state: &State, posting: &Posting) {
        for item in state.posting_items(posting.kind).into_iter().filter(|item| item.kind == ItemKind::Donation) {
            match self.items.iter_mut().find(|other| other.source == item.source) {
                Some(other) => other.gross += item.gross,
                None => self.items.push(item),
            }
        }
        self.open_chargeback += posting.uncovered_chargeback();
        self.are_reduced |= posting.reduces_donations.is_some();
    }

    /// Each donation, with the part of it that has been charged back.
    fn with_losses(&self) -> impl Iterator<Item = (Item, i64)> {
        self.items.iter().scan(self.open_chargeback, |open, item| {
            let lost = item.gross.min(*open).max(0);
            *open -= lost;
            Some((*item, lost))
        })
    }

    fn booked_losses(&self) -> Vec<i64> {
        self.with_losses().map(|(_, lost)| if self.are_reduced { lost } else { 0 }).collect()
    }
}

impl Order {
    fn has_donations(&self) -> bool {
        self.stored_lines().iter().any(|line| line.kind() == ItemKind::Donation)
    }
}

impl State {
    /// What an order has given to each fund, less refunds and chargebacks, in minor units.
    pub fn donated(&self, order: &Order) -> Vec<(FundId, i64)> {
        let mut donations = Donations::default();
        if order.has_donations() {
            self.postings_of(order.id).for_each(|(_, posting)| donations.add(self, posting));
        }
        let given = donations.with_losses().filter_map(|(item, lost)| {
            let Product::Donation { fund, .. } = item.order_line(order)?.product else { return None };
            (item.gross > lost).then_some((fund, item.gross - lost))
        });
        given.collect()
    }

    /// What a posting changes in the charged-back part of its order's donations, as items without a quantity.
    pub(crate) fn charged_back_donations(&self, id: PostingId, posting: &Posting) -> Vec<Item> {
        let order = posting.kind.order().and_then(|id| self.order(id));
        let Some(order) = order.filter(|order| order.has_donations()) else { return Vec::new() };
        let mut donations = Donations::default();
        for (_, earlier) in self.postings_of(order.id).take_while(|(other, _)| *other < id) {
            donations.add(self, earlier);
        }
        let before = donations.booked_losses().into_iter().chain(std::iter::repeat(0));
        donations.add(self, posting);
        let changes = donations.items.iter().zip(before.zip(donations.booked_losses()));
        let items = changes.map(|(item, (before, after))| Item { quantity: 0, gross: before - after, ..*item });
        items.filter(|item| item.gross != 0).collect()
    }
}
