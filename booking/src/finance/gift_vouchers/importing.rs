//! Imports the gift vouchers and the credit that another system has issued. Their balances enter the books as paid
//! elsewhere, and that system has reported any tax on them. A file can be imported twice.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::gift_changes::{self, GiftAction, GiftState};
use super::{Gift, check_new, create, credit, shop};
use crate::command::rejection::{Conflict, Rejection, Violation};
use crate::command::{Actor, ImportGift, ImportGifts, text};
use crate::customers::importing;
use crate::customers::matching::name_words;
use crate::finance::books::ledger::{Posting, PostingKind, post};
use crate::finance::books::require_organization;
use crate::finance::books::tenders::{Method, Tender};
use crate::ids::{CustomerId, GiftId, OrganizationId};
use crate::limits;
use crate::state::{Context, State};

/// Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum GiftOutcome {
    Created,
    Unchanged,
    Refused(Rejection),
}

struct Import {
    organization: OrganizationId,
    by: Actor,
    /// The vouchers that earlier rows have created or been recognised as.
    listed: BTreeSet<GiftId>,
    /// Each customer's credit from earlier imports that had no code, and that no row has been recognised as yet.
    credits: BTreeMap<CustomerId, Vec<Arc<Gift>>>,
    by_name: CreditByName,
}

/// The credit from earlier imports that had no code, by its amount and the words of its customer's name. A customer
/// who has been erased has none.
type CreditByName = BTreeMap<(i64, Vec<String>), Vec<GiftId>>;

fn credit_by_name(state: &State, organization: OrganizationId) -> CreditByName {
    let mut all = CreditByName::new();
    let imported = state.gifts_before(organization, GiftId(u128::MAX));
    for gift in imported.filter(|gift| *gift.imported_with_code == Some(false) && gift.state() != GiftState::Voided) {
        let name = gift.customer.and_then(|id| state.customer(id)).map_or_default(|one| name_words(&one.details.name));
        if gift.customer.is_none() || !name.is_empty() {
            all.entry((gift.amount, name)).or_default().push(gift.id);
        }
    }
    all
}

impl Import {
    /// The voucher that an earlier import has made of a row. Credit without a code is known by its customer.
    fn earlier(&mut self, state: &State, row: &ImportGift, customer: Option<CustomerId>) -> Option<Arc<Gift>> {
        if row.had_code {
            return state.gift_by_code(self.organization, &row.gift.code).cloned();
        }
        let customer = customer?;
        let unlisted = self.credits.entry(customer).or_insert_with(|| {
            let all = state.credit_of_customer(customer).into_iter().filter_map(|id| state.gift_lineage(id).last());
            let imported =
                all.filter(|gift| *gift.imported_with_code == Some(false) && !self.listed.contains(&gift.id));
            imported.map(|gift| (gift.id, gift.clone())).collect::<BTreeMap<_, _>>().into_values().collect()
        });
        let same = unlisted.iter().position(|gift| gift.amount == row.balance.amount);
        same.map(|at| unlisted.remove(at)).or_else(|| unlisted.pop())
    }

    /// Whether an earlier import may have made credit of a row whose customer has been erased, or had another address.
    /// Nothing tells which of several such rows it was, so all of them are doubtful.
    fn is_doubtful(&mut self, row: &ImportGift) -> bool {
        let Some(customer) = row.customer.as_ref().filter(|_| !row.had_code) else { return false };
        [name_words(&customer.details.name), Vec::new()].into_iter().any(|name| {
            let Some(suspects) = self.by_name.get_mut(&(row.balance.amount, name)) else { return false };
            while suspects.pop_if(|gift| self.listed.contains(gift)).is_some() {}
            !suspects.is_empty()
        })
    }

    fn row(&mut self, state: &mut State, cx: &mut Context, row: &ImportGift) -> Result<GiftOutcome, Rejection> {
        let ImportGift { gift, had_code, balance, note, is_blocked, customer } = row;
        let organization = self.organization;
        text::between("balance", balance.amount, 1, limits::AMOUNT_MAX)?;
        text::at_most("note", note, limits::NAME_CHARS_MAX)?;
        if !had_code && customer.is_none() {
            return Err(Violation::GiftWithoutOwner.into());
        }
        let person = customer.as_ref().map(|person| {
            let recognised = if *had_code {
                importing::recognise_holder(state, organization, person, std::iter::empty())
            } else {
                importing::recognise(state, organization, person)
            };
            (person, recognised)
        });
        if let Some(earlier) = self.earlier(state, row, person.and_then(|(_, recognised)| recognised.known)) {
            return if earlier.imported_with_code.is_none() {
                Err(Conflict::GiftCodeTaken.into())
            } else if !self.listed.insert(earlier.id) {
                Err(Violation::GiftListedTwice.into())
            } else if (earlier.amount, earlier.currency) == (balance.amount, balance.currency) {
                Ok(GiftOutcome::Unchanged)
            } else {
                Err(Conflict::GiftBalanceDiffers.into())
            };
        }
        if self.is_doubtful(row) {
            return Err(Conflict::GiftMaybeImported.into());
        }
        check_new(state, organization, gift)?;
        let owner = person.map(|(person, recognised)| importing::complete(state, cx, organization, person, recognised));
        let owner = owner.transpose()?.map(|(id, _)| id);
        create(state, cx, organization, gift, *balance, note);
        state.gift_vouchers.gifts.update(&mut cx.journal, gift.id, |gift| *gift.imported_with_code = Some(*had_code));
        credit::set_customer(state, cx, gift.id, owner);
        let loaded = shop::tender(state, gift.id, -balance.amount);
        let tenders = Tender::only(Method::Elsewhere, balance.amount).into_iter().chain([loaded]).collect();
        let posting = Posting::new(PostingKind::GiftImported(gift.id), self.by, balance.currency);
        post(state, cx, organization, cx.now_ms, Posting { tenders, ..posting });
        if *is_blocked {
            gift_changes::add_step(state, cx, gift.id, self.by, GiftAction::Blocked, "");
        }
        self.listed.insert(gift.id);
        Ok(GiftOutcome::Created)
    }
}

pub(crate) fn import(
    state: &mut State,
    cx: &mut Context,
    by: Actor,
    c: &ImportGifts,
) -> Result<Box<[GiftOutcome]>, Rejection> {
    require_organization(state, c.organization)?;
    text::count("vouchers", c.rows.len(), 0, limits::IMPORTED_GIFTS_MAX)?;
    let by_name = credit_by_name(state, c.organization);
    let mut import =
        Import { organization: c.organization, by, listed: BTreeSet::new(), credits: BTreeMap::new(), by_name };
    Ok(c.rows.iter().map(|row| import.row(state, cx, row).unwrap_or_else(GiftOutcome::Refused)).collect())
}
