//! Gift vouchers: money that the house owes to whoever has the code. The ledger keeps their balances.
//! Deliberately not here: codes that lower a price (`vouchers`).

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::books::ledger::{Matter, Posting, post};
use crate::books::tenders::{Desk, Purpose, Tender};
use crate::books::{must_exist, shop};
use crate::command::{Actor, NewGift, SellGift};
use crate::ids::{GiftId, OrganizationId};
use crate::money::{Currency, Money};
use crate::rejection::{Conflict, Rejection, Thing, Violation};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table};
use crate::vouchers::Code;
use crate::{limits, text};

/// A gift voucher. Amounts are in minor units.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Gift {
    pub id: GiftId,
    pub organization: OrganizationId,
    /// In capitals.
    pub code: Box<str>,
    pub currency: Currency,
    /// What it was worth when it was issued.
    pub amount: i64,
    pub balance: i64,
    /// For staff.
    pub note: Box<str>,
    pub issued_at_ms: u64,
}

pub(crate) type Gifts = Table<Gift, GiftIndex>;

/// What gift vouchers are found by.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct GiftIndex {
    by_code: ChunkMap<(OrganizationId, Code), GiftId>,
    by_organization: ChunkMap<(OrganizationId, GiftId), ()>,
}

impl Index<Gift> for GiftIndex {
    type Entry = (OrganizationId, Option<Code>, GiftId);

    fn entry(id: GiftId, gift: &Arc<Gift>) -> Self::Entry {
        (gift.organization, Code::read(&gift.code), id)
    }

    fn set(&mut self, &(organization, code, id): &Self::Entry, is_there: bool) {
        if let Some(code) = code {
            self.by_code.set((organization, code), id, is_there);
        }
        self.by_organization.set((organization, id), (), is_there);
    }
}

pub(crate) fn sell(state: &mut State, cx: &mut Context, actor: Actor, c: &SellGift) -> Result<Arc<Gift>, Rejection> {
    must_exist(state, c.organization)?;
    text::between("amount", c.value.amount, 1, limits::AMOUNT_MAX)?;
    text::at_most("note", &c.note, limits::NAME_CHARS_MAX)?;
    let desk = Desk { organization: c.organization, clerk: actor };
    let paid = desk.take(state, &c.tendering, c.value, Purpose::Gift)?;
    let loaded = issue(state, cx, c.organization, &c.gift, c.value, &c.note)?;
    let posting = Posting::of(Matter::GiftSold(c.gift.id), actor, c.value.currency);
    let posting = Posting { till: desk.till(state, c.value.currency), ..posting };
    post(state, cx, c.organization, cx.now_ms, paid.onto(Some(loaded), posting));
    state.gift(c.gift.id).cloned().ok_or(Rejection::NotFound(Thing::Gift))
}

/// Creates an empty voucher, and returns the tender that loads it once it is posted.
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

/// Checks that a voucher can have this id and code.
pub(crate) fn check_new(state: &State, organization: OrganizationId, new: &NewGift) -> Result<(), Rejection> {
    let (min, max) = (limits::VOUCHER_CODE_CHARS_MIN, limits::VOUCHER_CODE_CHARS_MAX);
    Code::read(&new.code).ok_or(Violation::BadVoucherCode { min, max })?;
    if state.books.gifts.contains(&new.id) || state.gift_by_code(organization, &new.code).is_some() {
        return Err(Conflict::GiftCodeTaken.into());
    }
    Ok(())
}

/// Creates an empty voucher whose id and code were checked.
pub(crate) fn create(
    state: &mut State,
    cx: &mut Context,
    organization: OrganizationId,
    new: &NewGift,
    Money { amount, currency }: Money,
    note: &str,
) {
    let code = Code::read(&new.code).map(|code| code.text().into()).unwrap_or_default();
    let (id, note, issued_at_ms) = (new.id, note.into(), cx.now_ms);
    let gift = Gift { id, organization, code, currency, amount, balance: 0, note, issued_at_ms };
    state.books.gifts.insert(&mut cx.journal, id, Arc::new(gift));
}

/// Counts a posting in the balances of its vouchers; with a sign of −1, takes it out again.
pub(crate) fn count(state: &mut State, cx: &mut Context, posting: &Posting, sign: i64) {
    for (id, amount) in posting.tenders.iter().filter_map(|tender| Some((tender.gift?, tender.amount))) {
        state.books.gifts.update(&mut cx.journal, id, |gift| gift.balance -= sign * amount);
    }
}

/// Reading.
impl State {
    /// A gift voucher.
    pub fn gift(&self, id: GiftId) -> Option<&Arc<Gift>> {
        self.books.gifts.get(&id)
    }

    /// The gift voucher with a code, as people type it.
    pub fn gift_by_code(&self, organization: OrganizationId, code: &str) -> Option<&Arc<Gift>> {
        self.gift(*self.books.gifts.index().by_code.get(&(organization, Code::read(code)?))?)
    }

    /// Whether an organization has ever issued one.
    pub fn has_gifts(&self, organization: OrganizationId) -> bool {
        self.gifts_before(organization, GiftId(u128::MAX)).next().is_some()
    }

    /// The gift vouchers of an organization before one, newest first.
    pub fn gifts_before(&self, organization: OrganizationId, end: GiftId) -> impl Iterator<Item = &Arc<Gift>> {
        let ids = self.books.gifts.index().by_organization.range((organization, GiftId(0))..(organization, end));
        ids.rev().filter_map(|((_, id), ())| self.gift(*id))
    }
}
