//! Payment methods: validates the tenders that staff enter at the desk, and rounds cash. The state changes only later,
//! when `ledger::post` posts the tenders.

use serde::{Deserialize, Serialize};

use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{Actor, DeskPaymentInput, TenderInput, text};
use crate::finance::books::ledger::Posting;
use crate::finance::books::register;
use crate::finance::gift_vouchers::gift_changes::GiftState;
use crate::finance::money::{Currency, Money};
use crate::ids::{GiftId, OrganizationId, TillId};
use crate::limits;
use crate::state::State;

/// A payment method. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Method {
    Cash,
    /// On the organization's own card terminal.
    Card,
    /// To or from the organization's bank account.
    Transfer,
    /// To be paid later.
    Invoice,
    /// From or to the balance of a gift voucher.
    Gift,
    /// Through the payment provider.
    Online,
    /// In the ticket system that the order was imported from.
    Elsewhere,
    /// At a certified cash register outside Usher. The tender's reference is the number of its receipt.
    Register,
}

/// Each of these matches every method, so that a new one does not compile until it has an answer.
impl Method {
    /// Whether money changes hands. Invoices and gift vouchers only move a debt.
    pub const fn is_money(self) -> bool {
        match self {
            Self::Cash | Self::Card | Self::Transfer | Self::Online | Self::Elsewhere | Self::Register => true,
            Self::Invoice | Self::Gift => false,
        }
    }

    /// Whether staff enter it, and so can correct it.
    pub const fn is_manual(self) -> bool {
        match self {
            Self::Cash | Self::Card | Self::Transfer | Self::Invoice | Self::Gift | Self::Register => true,
            Self::Online | Self::Elsewhere => false,
        }
    }

    /// Whether its money passes through Usher's own till, which a house with another cash register does not use.
    pub const fn needs_own_register(self) -> bool {
        match self {
            Self::Cash | Self::Card => true,
            Self::Transfer | Self::Invoice | Self::Gift | Self::Online | Self::Elsewhere | Self::Register => false,
        }
    }

    /// Whether a payment can have several tenders of it from the same source.
    const fn can_repeat(self) -> bool {
        match self {
            Self::Card | Self::Transfer | Self::Invoice | Self::Online | Self::Elsewhere | Self::Register => true,
            Self::Cash | Self::Gift => false,
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Tender {
    pub method: Method,
    /// In minor units; negative if the organization pays. Cash is rounded.
    pub amount: i64,
    /// A gift voucher's code, or free text such as the number on the card terminal's receipt.
    pub reference: Box<str>,
    pub gift: Option<GiftId>,
}

impl Tender {
    #[must_use]
    pub fn negated(&self) -> Self {
        Self { amount: -self.amount, ..self.clone() }
    }

    /// Adds up tenders that have the same method and reference, and drops those that cancel out.
    pub(crate) fn net<'a>(tenders: impl Iterator<Item = &'a Self>) -> Vec<Self> {
        let mut sums: Vec<Self> = Vec::new();
        for tender in tenders {
            match sums.iter_mut().find(|sum| sum.method == tender.method && sum.reference == tender.reference) {
                Some(sum) => sum.amount += tender.amount,
                None => sums.push(tender.clone()),
            }
        }
        sums.retain(|sum| sum.amount != 0);
        sums
    }

    /// A list with one tender for the whole amount; empty if the amount is 0.
    pub(crate) fn only(method: Method, amount: i64) -> Box<[Self]> {
        (amount != 0).then(|| Self { method, amount, reference: Box::default(), gift: None }).into_iter().collect()
    }
}

/// A validated payment at the desk.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct DeskPayment {
    pub tenders: Box<[Tender]>,
    /// The gain or loss from cash rounding, in minor units. The tenders include it.
    pub rounding: i64,
}

impl DeskPayment {
    /// The sum of the tenders before rounding.
    pub fn amount(&self) -> i64 {
        self.tenders.iter().map(|tender| tender.amount).sum::<i64>() - self.rounding
    }

    /// Whether any part is to be paid later, on invoice.
    pub fn is_on_invoice(&self) -> bool {
        self.tenders.iter().any(|tender| tender.method == Method::Invoice)
    }

    /// Fills a posting with these tenders, followed by `other` for the opposite side of the transaction.
    pub(crate) fn into_posting(self, other: impl IntoIterator<Item = Tender>, mut posting: Posting) -> Posting {
        posting.tenders = self.tenders.into_iter().chain(other).collect();
        posting.rounding = self.rounding;
        posting
    }
}

/// What a payment at the desk is for, which decides the allowed methods.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum TenderPurpose {
    /// Tickets, which can be paid with any method available at the desk.
    Sale,
    /// The sale of a gift voucher, which cannot be paid on invoice or with another gift voucher.
    Gift,
    /// An open invoice, which may be paid in part.
    Invoice,
    /// A refund. A gift tender without a code stands for a new voucher, which the caller creates.
    Payout,
}

/// The clerk who takes or pays out money, and their organization.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Desk {
    pub(crate) organization: OrganizationId,
    pub(crate) clerk: Actor,
}

/// Rounds an amount half up to a multiple of `step`, the smallest coin.
pub fn round(amount: i64, step: i64) -> i64 {
    let step = step.max(1);
    (amount + step / 2) / step * step
}

impl Desk {
    pub(crate) fn till(self, state: &State, currency: Currency) -> Option<TillId> {
        state.till_for(self.organization, self.clerk, currency).map(|till| till.id)
    }

    /// Validates the tenders and checks that they cover the amount due. The amounts of a payout are returned as
    /// negative.
    pub(crate) fn accept(
        self,
        state: &State,
        c: &DeskPaymentInput,
        due: Money,
        purpose: TenderPurpose,
    ) -> Result<DeskPayment, Rejection> {
        let amounts = amounts(&c.tenders, due.amount, purpose)?;
        text::between("cash_step", c.cash_step, 1, limits::CASH_STEP_MAX)?;
        let till = state.till_for(self.organization, self.clerk, due.currency);
        let step = till.map_or(c.cash_step, |till| till.cash_step);
        let sign = if purpose == TenderPurpose::Payout { -1 } else { 1 };
        let (mut tenders, mut rounding) = (Vec::<Tender>::new(), 0);
        for (offered, requested) in c.tenders.iter().zip(amounts).filter(|(_, amount)| *amount != 0) {
            let mut tender = self.tender(state, offered, Money { amount: requested, ..due }, purpose)?;
            let is_cash = tender.method == Method::Cash;
            if !tender.method.can_repeat()
                && tenders.iter().any(|other| (other.method, other.gift) == (tender.method, tender.gift))
            {
                return Err(Violation::DuplicateTender.into());
            }
            if is_cash && till.is_none() && state.requires_till(self.organization, self.clerk) {
                return Err(Conflict::TillRequired.into());
            }
            if is_cash {
                tender.amount = round(requested, step);
                rounding = sign * (tender.amount - requested);
            }
            if is_cash && sign < 0 && till.is_some_and(|till| till.expected_cash() < tender.amount) {
                return Err(Conflict::NotEnoughCash.into());
            }
            tenders.push(Tender { amount: sign * tender.amount, ..tender });
        }
        Ok(DeskPayment { tenders: tenders.into(), rounding })
    }

    fn tender(
        self,
        state: &State,
        offered: &TenderInput,
        money: Money,
        purpose: TenderPurpose,
    ) -> Result<Tender, Rejection> {
        let TenderInput { method, reference, .. } = offered;
        text::at_most("reference", reference, limits::LABEL_CHARS_MAX)?;
        let is_allowed = match method {
            Method::Cash | Method::Card | Method::Transfer | Method::Register => true,
            Method::Invoice => matches!(purpose, TenderPurpose::Sale | TenderPurpose::Payout),
            Method::Gift => purpose != TenderPurpose::Gift,
            Method::Online | Method::Elsewhere => false,
        };
        if !is_allowed {
            return Err(Violation::MethodNotAllowed.into());
        }
        register::check_tender(state, self.organization, offered, purpose)?;
        let tender = Tender { method: *method, amount: money.amount, reference: reference.clone(), gift: None };
        if *method != Method::Gift || (purpose == TenderPurpose::Payout && reference.is_empty()) {
            return Ok(tender);
        }
        let gift = state.gift_by_code(self.organization, reference).ok_or(Rejection::NotFound(Resource::Gift))?;
        if gift.currency != money.currency {
            return Err(Violation::GiftInOtherCurrency.into());
        }
        // A refund may go to a blocked voucher, or through a replaced one to its successor.
        if purpose != TenderPurpose::Payout || gift.state() == GiftState::Voided {
            gift.check_spendable()?;
        }
        if purpose != TenderPurpose::Payout {
            state.check_gift_covers(gift.id, money.amount)?;
        }
        Ok(Tender { reference: gift.code.clone(), gift: Some(gift.id), ..tender })
    }
}

/// The amount of each tender. One tender may leave its amount open, and then takes the remainder.
fn amounts(offered: &[TenderInput], due: i64, purpose: TenderPurpose) -> Result<Vec<i64>, Rejection> {
    text::count("tenders", offered.len(), 1, limits::TENDERS_MAX)?;
    let given = || offered.iter().filter_map(|input| input.amount);
    for amount in given() {
        text::between("amount", amount, 0, limits::TENDER_MAX)?;
    }
    let sum: i64 = given().sum();
    let fits = match offered.len() - given().count() {
        0 => sum == due || (purpose == TenderPurpose::Invoice && 0 < sum && sum < due),
        1 => sum <= due,
        _ => return Err(Violation::SeveralTendersOpen.into()),
    };
    if !fits {
        return Err(Violation::TendersDiffer { sum, due }.into());
    }
    Ok(offered.iter().map(|input| input.amount.unwrap_or(due - sum)).collect())
}
