//! Ways to pay: checks what staff enter at the desk, and rounds cash. Changes nothing; `ledger::post` does that.

use serde::{Deserialize, Serialize};

use crate::books::ledger::Posting;
use crate::command::{Actor, Offered, Tendering};
use crate::ids::{GiftId, OrganizationId, TillId};
use crate::limits;
use crate::money::{Currency, Money};
use crate::rejection::{Conflict, Rejection, Thing, Violation};
use crate::state::State;
use crate::text;

/// A way to pay. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Method {
    Cash,
    /// On the house's own terminal.
    Card,
    /// To or from the house's bank account.
    Transfer,
    /// To be paid later.
    Invoice,
    /// From or to the balance of a gift voucher.
    Gift,
    /// Through the payment provider.
    Online,
    /// In the ticket system that the order was imported from.
    Elsewhere,
}

impl Method {
    /// Whether money changes hands. Invoices and gift vouchers only move a debt.
    pub fn is_money(self) -> bool {
        !matches!(self, Self::Invoice | Self::Gift)
    }
}

/// An amount paid in one way.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Tender {
    pub method: Method,
    /// In minor units; negative if the house pays. Cash is rounded.
    pub amount: i64,
    /// The number on the terminal's receipt, for example; the code of a gift voucher.
    pub reference: Box<str>,
    pub gift: Option<GiftId>,
}

impl Tender {
    /// A whole amount in one way; no tender if it is 0.
    pub(crate) fn only(method: Method, amount: i64) -> Box<[Self]> {
        (amount != 0).then(|| Self { method, amount, reference: Box::default(), gift: None }).into_iter().collect()
    }
}

/// How something was paid at the desk.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Tendered {
    pub tenders: Box<[Tender]>,
    /// What rounding the cash gained or lost, in minor units. The tenders include it.
    pub rounding: i64,
}

impl Tendered {
    /// Their sum before rounding.
    pub fn amount(&self) -> i64 {
        self.tenders.iter().map(|tender| tender.amount).sum::<i64>() - self.rounding
    }

    /// Whether some of it is to be paid later.
    pub fn is_on_invoice(&self) -> bool {
        self.tenders.iter().any(|tender| tender.method == Method::Invoice)
    }

    /// Puts them into a posting, with one more for the other side of the deal.
    pub(crate) fn onto(self, other: impl IntoIterator<Item = Tender>, mut posting: Posting) -> Posting {
        posting.tenders = self.tenders.into_iter().chain(other).collect();
        posting.rounding = self.rounding;
        posting
    }
}

/// What tenders are for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// Tickets: any way that the desk has.
    Sale,
    /// A gift voucher: only money.
    Gift,
    /// An open invoice, which may be paid in part.
    Invoice,
    /// A refund. A gift voucher without a code is a new one, and the caller fills it in.
    Payout,
}

/// Who takes or pays out money, for whom.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Desk {
    pub(crate) organization: OrganizationId,
    pub(crate) clerk: Actor,
}

/// An amount as a multiple of the smallest coin, rounded half up.
pub fn round(amount: i64, step: i64) -> i64 {
    let step = step.max(1);
    (amount + step / 2) / step * step
}

impl Desk {
    pub(crate) fn till(self, state: &State, currency: Currency) -> Option<TillId> {
        state.till_for(self.organization, self.clerk, currency).map(|till| till.id)
    }

    /// Checks that what is offered covers what is due. The amounts of a payout come back negative.
    pub(crate) fn take(
        self,
        state: &State,
        c: &Tendering,
        due: Money,
        purpose: Purpose,
    ) -> Result<Tendered, Rejection> {
        let amounts = amounts(&c.offered, due.amount, purpose)?;
        text::between("cash_step", c.cash_step, 1, limits::CASH_STEP_MAX)?;
        let till = state.till_for(self.organization, self.clerk, due.currency);
        let step = till.map_or(c.cash_step, |till| till.cash_step);
        let sign = if purpose == Purpose::Payout { -1 } else { 1 };
        let (mut tenders, mut rounding) = (Vec::<Tender>::new(), 0);
        for (offered, asked) in c.offered.iter().zip(amounts).filter(|(_, amount)| *amount != 0) {
            let mut tender = self.tender(state, offered, Money { amount: asked, ..due }, purpose)?;
            let is_cash = tender.method == Method::Cash;
            let once = is_cash || tender.method == Method::Gift;
            if once && tenders.iter().any(|other| (other.method, other.gift) == (tender.method, tender.gift)) {
                return Err(Violation::DuplicateTender.into());
            }
            if is_cash {
                tender.amount = round(asked, step);
                rounding = sign * (tender.amount - asked);
            }
            if is_cash && sign < 0 && till.is_some_and(|till| till.expected_cash() < tender.amount) {
                return Err(Conflict::NotEnoughCash.into());
            }
            tenders.push(Tender { amount: sign * tender.amount, ..tender });
        }
        Ok(Tendered { tenders: tenders.into(), rounding })
    }

    fn tender(self, state: &State, offered: &Offered, money: Money, purpose: Purpose) -> Result<Tender, Rejection> {
        let Offered { method, reference, .. } = offered;
        text::at_most("reference", reference, limits::LABEL_CHARS_MAX)?;
        let is_allowed = match method {
            Method::Cash | Method::Card | Method::Transfer => true,
            Method::Invoice => matches!(purpose, Purpose::Sale | Purpose::Payout),
            Method::Gift => purpose != Purpose::Gift,
            Method::Online | Method::Elsewhere => false,
        };
        if !is_allowed {
            return Err(Violation::MethodNotAllowed.into());
        }
        let tender = Tender { method: *method, amount: money.amount, reference: reference.clone(), gift: None };
        if *method != Method::Gift || (purpose == Purpose::Payout && reference.is_empty()) {
            return Ok(tender);
        }
        let gift = state.gift_by_code(self.organization, reference).ok_or(Rejection::NotFound(Thing::Gift))?;
        if gift.currency != money.currency {
            return Err(Violation::GiftInOtherCurrency.into());
        }
        if purpose != Purpose::Payout && state.available(gift.id) < money.amount {
            return Err(Conflict::GiftBalanceTooLow.into());
        }
        Ok(Tender { reference: gift.code.clone(), gift: Some(gift.id), ..tender })
    }
}

/// The amount of each tender: the one that names none takes the rest.
fn amounts(offered: &[Offered], due: i64, purpose: Purpose) -> Result<Vec<i64>, Rejection> {
    text::count("tenders", offered.len(), 1, limits::TENDERS_MAX)?;
    let named = || offered.iter().filter_map(|one| one.amount);
    for amount in named() {
        text::between("amount", amount, 0, limits::TENDER_MAX)?;
    }
    let sum: i64 = named().sum();
    let fits = match offered.len() - named().count() {
        0 => sum == due || (purpose == Purpose::Invoice && 0 < sum && sum < due),
        1 => sum <= due,
        _ => return Err(Violation::SeveralTendersOpen.into()),
    };
    if !fits {
        return Err(Violation::TendersDiffer { sum, due }.into());
    }
    Ok(offered.iter().map(|one| one.amount.unwrap_or(due - sum)).collect())
}
