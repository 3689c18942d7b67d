//! Commands about bank transfers. `organization` is always the caller's.

use serde::{Deserialize, Serialize};

use crate::bank::BankAccount;
use crate::bank::credits::Payer;
use crate::ids::{CreditId, OrderId, OrganizationId};
use crate::money::Money;

/// See [`super::Command::SetBankAccount`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetBankAccount {
    pub organization: OrganizationId,
    pub account: BankAccount,
}

/// A credit in a bank statement.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Booked {
    /// The same whenever this credit is imported.
    pub id: CreditId,
    pub amount: Money,
    pub payer: Payer,
    /// The numbers of the references in its text.
    pub codes: Vec<u64>,
}

/// See [`super::Command::ImportCredits`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportCredits {
    pub organization: OrganizationId,
    pub credits: Vec<Booked>,
}

/// See [`super::Command::RecordCredit`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordCredit {
    pub id: CreditId,
    pub organization: OrganizationId,
    pub order: OrderId,
    /// In minor units of the order's currency.
    pub amount: i64,
}

/// What staff say of a credit.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Decision {
    /// It, or what is left of it, is for this order.
    Assign(OrderId),
    /// It has nothing to do with tickets.
    Ignore,
    /// What was left of it has been sent back.
    Returned,
}

/// See [`super::Command::DecideCredit`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DecideCredit {
    pub organization: OrganizationId,
    pub credit: CreditId,
    pub decision: Decision,
}
