//! Gift vouchers: money that the organization owes to the holder of a code. Their balances follow from the ledger.
//! Discounts are in `selling::promo_codes`.
//!
//! - `shop`, `withdrawal`: buying one online, and withdrawing from that purchase
//! - `credit`: refunding to them, and whose they are then
//! - `gift_changes`: blocking, replacing and voiding them
//! - `importing`: bringing their balances from another system
//! - `gift_tax`: the tax on single-purpose gift vouchers

pub mod credit;
pub mod gift_changes;
pub(crate) mod gift_tax;
pub mod importing;
pub mod shop;
pub mod withdrawal;

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{Actor, NewGift, SellGift, text};
use crate::finance::books::ledger::{Posting, PostingKind, post};
use crate::finance::books::require_organization;
use crate::finance::books::tenders::{Desk, Tender, TenderPurpose};
use crate::finance::gift_vouchers::gift_changes::GiftStep;
use crate::finance::money::{Currency, Money};
use crate::ids::{CustomerId, GiftId, OrganizationId};
use crate::selling::promo_codes::Code;
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table, owner};
use crate::{Added, limits, rules_version};

/// A gift voucher. Amounts are in minor units.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Gift {
    pub id: GiftId,
    pub organization: OrganizationId,
    /// In upper case.
    pub code: Box<str>,
    pub currency: Currency,
    /// The value at the time of issue.
    pub amount: i64,
    /// For a voucher that was taxed when it was issued, the rate in basis points.
    pub tax_rate: Added<u32, 9>,
    pub balance: i64,
    /// An internal note for staff.
    pub note: Box<str>,
    pub issued_at_ms: u64,
    /// When it was blocked, replaced or voided, oldest first.
    pub history: Added<Vec<GiftStep>, 9>,
    /// Whose credit it is, if a refund has issued it or an import says so. This may be a record that has been merged
    /// into another.
    pub customer: Added<CustomerId, 11>,
    /// Present if it came from another system: whether it had its code there.
    pub imported_with_code: Added<bool, 13>,
}

pub(crate) type Gifts = Table<Gift, GiftIndex>;

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct GiftIndex {
    by_code: ChunkMap<(OrganizationId, Code), GiftId>,
    /// Older codes may differ only in their hyphens, so a plain code can belong to several vouchers.
    plain_codes: ChunkMap<(OrganizationId, PlainCode, GiftId), ()>,
    by_organization: ChunkMap<(OrganizationId, GiftId), ()>,
    by_customer: ChunkMap<(CustomerId, GiftId), ()>,
}

/// A code in upper case, without hyphens and spaces.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct PlainCode([u8; limits::VOUCHER_CODE_CHARS_MAX]);

impl PlainCode {
    /// Also drops the dashes that word processors and phones put in place of hyphens.
    fn parse(text: &str) -> Option<Self> {
        let mut plain = [0; limits::VOUCHER_CODE_CHARS_MAX];
        let is_separator = |c: &char| matches!(c, '-' | ' ' | '\t' | '\u{a0}' | '\u{2010}'..='\u{2015}' | '\u{2212}');
        for (at, c) in text.chars().filter(|c| !is_separator(c)).enumerate() {
            *plain.get_mut(at)? = u8::try_from(c).ok().filter(u8::is_ascii_graphic)?.to_ascii_uppercase();
        }
        (plain.first() != Some(&0)).then_some(Self(plain))
    }
}

impl Index<Gift> for GiftIndex {
    type Entry = (OrganizationId, Option<Code>, GiftId, Option<CustomerId>);

    fn entry(id: GiftId, gift: &Arc<Gift>) -> Self::Entry {
        (gift.organization, Code::parse(&gift.code), id, *gift.customer)
    }

    fn set(&mut self, &(organization, code, id, customer): &Self::Entry, is_present: bool) {
        if let Some(customer) = customer {
            self.by_customer.set((customer, id), (), is_present);
        }
        if let Some(code) = code {
            self.by_code.set((organization, code), id, is_present);
        }
        if let Some(plain) = code.and_then(|code| PlainCode::parse(code.as_str())) {
            self.plain_codes.set((organization, plain, id), (), is_present);
        }
        self.by_organization.set((organization, id), (), is_present);
    }
}

#[derive(Debug, Clone, Default)]
pub(crate) struct GiftVouchers {
    gifts: Gifts,
    shops: Table<shop::GiftShop>,
}

owner!(GiftVouchers { gifts: Gift, shops: shop::GiftShop });

pub(crate) fn sell(state: &mut State, cx: &mut Context, actor: Actor, c: &SellGift) -> Result<Arc<Gift>, Rejection> {
    require_organization(state, c.organization)?;
    text::between("amount", c.value.amount, 1, limits::AMOUNT_MAX)?;
    text::at_most("note", &c.note, limits::NAME_CHARS_MAX)?;
    let desk = Desk { organization: c.organization, clerk: actor };
    let paid = desk.accept(state, &c.payment, c.value, TenderPurpose::Gift)?;
    let loaded = issue(state, cx, c.organization, &c.gift, c.value, &c.note)?;
    let posting = Posting::new(PostingKind::GiftSold(c.gift.id), actor, c.value.currency);
    let posting = Posting { till: desk.till(state, c.value.currency), ..posting };
    post(state, cx, c.organization, cx.now_ms, paid.into_posting(Some(loaded), posting));
    state.gift(c.gift.id).cloned().ok_or(Rejection::NotFound(Resource::Gift))
}

/// Creates a gift voucher with a balance of 0, and returns the tender that adds `value` to the balance when posted.
pub(crate) fn issue(
    state: &mut State,
    cx: &mut Context,
    organization: OrganizationId,
    new: &NewGift,
    value: Money,
    note: &str,
) -> Result<Tender, Rejection> {
    check_new(state, organization, new)?;
    create(state, cx, organization, new, value, note);
    Ok(shop::tender(state, new.id, -value.amount))
}

/// Checks that the code is valid, and that neither the code nor the id is taken.
pub(crate) fn check_new(state: &State, organization: OrganizationId, new: &NewGift) -> Result<(), Rejection> {
    let (min, max) = (limits::VOUCHER_CODE_CHARS_MIN, limits::VOUCHER_CODE_CHARS_MAX);
    Code::parse(&new.code).ok_or(Violation::BadVoucherCode { min, max })?;
    let is_taken = state.gift_by_code(organization, &new.code).is_some()
        || state.gifts_by_plain_code(organization, &new.code).next().is_some();
    if state.gift_vouchers.gifts.contains(&new.id) || is_taken {
        return Err(Conflict::GiftCodeTaken.into());
    }
    Ok(())
}

/// Creates a gift voucher with a balance of 0. The caller must have called [`check_new`].
pub(crate) fn create(
    state: &mut State,
    cx: &mut Context,
    organization: OrganizationId,
    new: &NewGift,
    Money { amount, currency }: Money,
    note: &str,
) {
    let code = Code::parse(&new.code).map_or_default(|code| code.as_str().into());
    let (id, note, issued_at_ms) = (new.id, note.into(), cx.now_ms);
    let tax_rate = Added(state.accounting_settings(organization).and_then(|settings| settings.gift_tax_rate));
    let gift = Gift {
        id,
        organization,
        code,
        currency,
        amount,
        tax_rate,
        balance: 0,
        note,
        issued_at_ms,
        history: Added(None),
        customer: Added(None),
        imported_with_code: Added(None),
    };
    state.gift_vouchers.gifts.insert(&mut cx.journal, id, Arc::new(gift));
}

/// Applies a posting to the balances of its gift vouchers. A `sign` of −1 reverses the posting.
pub(crate) fn apply_posting(state: &mut State, cx: &mut Context, posting: &Posting, sign: i64) {
    for (id, amount) in posting.tenders.iter().filter_map(|tender| Some((tender.gift?, tender.amount))) {
        state.gift_vouchers.gifts.update(&mut cx.journal, id, |gift| gift.balance -= sign * amount);
    }
}

impl State {
    pub fn gift(&self, id: GiftId) -> Option<&Arc<Gift>> {
        self.gift_vouchers.gifts.get(&id)
    }

    /// The gift voucher with this code, in any case. Hyphens and spaces matter only if they tell two vouchers apart.
    pub fn gift_by_code(&self, organization: OrganizationId, code: &str) -> Option<&Arc<Gift>> {
        let exact =
            Code::parse(code).and_then(|code| self.gift_vouchers.gifts.index().by_code.get(&(organization, code)));
        let mut similar = self.gifts_by_plain_code(organization, code);
        self.gift(exact.copied().or_else(|| similar.next().filter(|_| similar.next().is_none()))?)
    }

    /// The gift vouchers whose codes differ from this one at most in hyphens and spaces.
    fn gifts_by_plain_code(&self, organization: OrganizationId, code: &str) -> impl Iterator<Item = GiftId> {
        let plain = PlainCode::parse(code).filter(|_| self.follows(rules_version::CORRECTIONS));
        plain.into_iter().flat_map(move |plain| {
            let keys = (organization, plain, GiftId(0))..=(organization, plain, GiftId(u128::MAX));
            self.gift_vouchers.gifts.index().plain_codes.range(keys).map(|((.., id), ())| *id)
        })
    }

    pub fn has_gifts(&self, organization: OrganizationId) -> bool {
        self.gifts_before(organization, GiftId(u128::MAX)).next().is_some()
    }

    /// The gift vouchers of an organization with ids before `end`, newest first.
    pub fn gifts_before(&self, organization: OrganizationId, end: GiftId) -> impl Iterator<Item = &Arc<Gift>> {
        let ids =
            self.gift_vouchers.gifts.index().by_organization.range((organization, GiftId(0))..(organization, end));
        ids.rev().filter_map(|((_, id), ())| self.gift(*id))
    }
}
