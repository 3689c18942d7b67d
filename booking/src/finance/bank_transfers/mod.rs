//! Payment by bank transfer, which takes days to arrive.
//!
//! ```text
//!                     enough has arrived
//!  Pending (seats kept) ───────────────► Paid
//!     │ time is up     │ cancelled         ▲ enough has arrived, the seats are free, the show has not begun
//!     ▼                ▼                   │
//!   Failed           Cancelled             │
//!     └────────────────────────────────────┘
//! ```
//! An order takes exactly its price from its credits, or nothing. Any other money (too little, too much, paid twice or
//! too late) stays with its credit and is owed to the payer until it pays an order or staff return it.
//!
//! - This file: an organization's bank account and its terms for transfers.
//! - `transfers`: orders that await a transfer.
//! - `credits`: money that arrived in the account, and the orders that it pays.
//! - `booking_day`, `early`: when that money counts in the ledger, also if it came before a refund.
//! - `credit_index`: what credits are found by.
//! - `statements`: importing a statement's lines, and column mappings for CSV files.
//! - `periods`: the days that the statements cover.
//! - `questions`: transfers that were also recorded by hand, and asking staff whether two records are the same money.
//! - `corrections`: reversing a credit, and undoing decisions about it.
//! - `reminders`: e-mails about transfers and invoices that are due.
//!
//! Statement files, IBANs and the format of payment references are handled in the `bank` crate.

mod archived;
pub(crate) mod booking_day;
pub(crate) mod corrections;
mod credit_index;
pub mod credits;
mod early;
pub mod periods;
pub mod questions;
pub(crate) mod reminders;
pub mod statements;
pub mod transfers;

use std::sync::Arc;

use serde::{Deserialize, Serialize};

pub use reminders::Reminder;

use crate::command::rejection::Rejection;
use crate::command::{Actor, SetBankAccount, text};
use crate::finance::books::require_organization;
use crate::finance::money::Currency;
use crate::ids::OrganizationId;
use crate::messages::MessageKind;
use crate::messages::owners::{self, Setting};
use crate::state::{Context, State};
use crate::store::table::{Table, owner};
use crate::{limits, rules_version};

#[derive(Debug, Clone, Default)]
pub(crate) struct Bank {
    accounts: Table<BankAccount>,
    credits: credit_index::Credits,
    mappings: Table<statements::ColumnMapping>,
    reminders: Table<Reminder>,
    statement_ends: Table<periods::StatementEnd>,
}

owner!(Bank {
    accounts: BankAccount,
    credits: credits::Credit,
    mappings: statements::ColumnMapping,
    reminders: Reminder,
    statement_ends: periods::StatementEnd
});

/// An organization's bank account and its terms for payment by transfer.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct BankAccount {
    /// Whether buyers can choose to pay by transfer. Invoices name the account either way.
    pub is_offered: bool,
    pub holder: Box<str>,
    pub iban: Box<str>,
    /// May be empty.
    pub bic: Box<str>,
    pub currency: Currency,
    /// Days that buyers have to pay.
    pub days: u8,
    /// Days that seats stay held after the payment deadline, to allow for the bank's processing and the next import.
    pub grace_days: u8,
    /// The percentage of a showtime's places that may await transfers. Ordering costs nothing, so without this limit
    /// anybody could take a whole showtime off sale.
    pub share: u8,
}

/// What owners are told when the IBAN changes.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct IbanChange {
    pub organization: OrganizationId,
    pub actor: Actor,
    /// `None` if this is the organization's first account.
    pub before: Option<Box<str>>,
    pub after: Box<str>,
}

pub(crate) fn set(state: &mut State, cx: &mut Context, actor: Actor, c: &SetBankAccount) -> Result<(), Rejection> {
    require_organization(state, c.organization)?;
    let BankAccount { holder, iban, bic, days, grace_days, share, is_offered: _, currency: _ } = &c.account;
    text::name("holder", holder)?;
    text::name("iban", iban)?;
    text::at_most("bic", bic, limits::LABEL_CHARS_MAX)?;
    text::between("days", *days, 1, limits::TRANSFER_DAYS_MAX)?;
    text::between("grace_days", *grace_days, 0, limits::GRACE_DAYS_MAX)?;
    text::between("share", *share, 1, 100)?;
    let old = state.bank_account(c.organization).cloned();
    let before = old.as_ref().map(|account| account.iban.clone());
    state.bank.accounts.insert(&mut cx.journal, c.organization, Arc::new(c.account.clone()));
    if before.as_ref() != Some(iban) && state.follows(rules_version::IBAN_NOTICES) {
        let change = IbanChange { organization: c.organization, actor, before, after: iban.clone() };
        owners::tell(state, cx, c.organization, &MessageKind::IbanChanged(Box::new(change)));
    } else if old.is_some_and(|old| old.holder != *holder || old.bic != *bic) {
        let setting = Setting::BankDetails { holder: holder.clone(), bic: bic.clone() };
        owners::tell_of(state, cx, c.organization, actor, setting);
    }
    Ok(())
}

impl State {
    /// An organization's bank account; `None` until it has entered one.
    pub fn bank_account(&self, organization: OrganizationId) -> Option<&Arc<BankAccount>> {
        self.bank.accounts.get(&organization)
    }

    /// The account that buyers may pay into. A copy offers none, because the real box office would get the money.
    pub fn offered_bank_account(&self, organization: OrganizationId) -> Option<&Arc<BankAccount>> {
        self.bank_account(organization).filter(|account| account.is_offered && !self.is_copy())
    }
}
