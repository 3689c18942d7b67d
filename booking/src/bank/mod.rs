//! Money that arrives in days: bank transfers.
//!
//! ```text
//!                     enough has arrived
//!  Pending (seats kept) ───────────────► Paid
//!     │ time is up     │ cancelled         ▲ enough has arrived, the seats are free, and the show has not begun
//!     ▼                ▼                   │
//!   Failed ──────────────────────────────┘
//! ```
//! An order takes exactly what it costs, or nothing. Whatever else arrives (too little, too much, twice, too late) stays
//! with its credit and is owed to the payer until it pays an order or staff send it back.
//!
//! | file | what |
//! |---|---|
//! | `mod` | an organization's account, and on which terms it takes transfers |
//! | `transfers` | orders that wait for one |
//! | `credits` | what arrived in the account, and what it pays |
//! | `reminders` | e-mails about transfers and invoices that are due |
//!
//! Deliberately not here: bank files, IBANs and how a reference is written (`api`).

pub mod credits;
pub(crate) mod reminders;
pub mod transfers;

use std::sync::Arc;

use serde::{Deserialize, Serialize};

pub use reminders::Reminder;

use crate::books::must_exist;
use crate::command::SetBankAccount;
use crate::ids::OrganizationId;
use crate::money::Currency;
use crate::rejection::Rejection;
use crate::state::{Context, State};
use crate::store::table::{Table, owner};
use crate::{limits, text};

/// The owners of all records about transfers.
#[derive(Debug, Clone, Default)]
pub(crate) struct Bank {
    accounts: Table<BankAccount>,
    credits: credits::Credits,
    reminders: Table<Reminder>,
}

owner!(Bank { accounts: BankAccount, credits: credits::Credit, reminders: Reminder });

/// Where an organization takes transfers, and on which terms.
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
    /// Days that seats are kept after that, for the bank and for the next import.
    pub grace_days: u8,
    /// The percentage of a showtime's places that may wait for transfers. Ordering costs nothing, so without this
    /// anybody could take a whole house off sale.
    pub share: u8,
}

pub(crate) fn set(state: &mut State, cx: &mut Context, c: &SetBankAccount) -> Result<(), Rejection> {
    must_exist(state, c.organization)?;
    let BankAccount { holder, iban, bic, days, grace_days, share, is_offered: _, currency: _ } = &c.account;
    text::name("holder", holder)?;
    text::name("iban", iban)?;
    text::at_most("bic", bic, limits::LABEL_CHARS_MAX)?;
    text::between("days", *days, 1, limits::TRANSFER_DAYS_MAX)?;
    text::between("grace_days", *grace_days, 0, limits::GRACE_DAYS_MAX)?;
    text::between("share", *share, 1, 100)?;
    state.bank.accounts.insert(&mut cx.journal, c.organization, Arc::new(c.account.clone()));
    Ok(())
}

impl State {
    /// An organization's bank account; none before it has entered one.
    pub fn bank_account(&self, organization: OrganizationId) -> Option<&Arc<BankAccount>> {
        self.bank.accounts.get(&organization)
    }
}
