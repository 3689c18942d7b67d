//! Commands about bank transfers. `organization` is always the caller's.

use serde::{Deserialize, Serialize};

use crate::Added;
use crate::finance::bank_transfers::BankAccount;
use crate::finance::bank_transfers::credits::Payer;
use crate::finance::bank_transfers::periods::StatementPeriod;
use crate::finance::bank_transfers::statements::{ColumnMapping, Source};
use crate::finance::money::Money;
use crate::ids::{CreditId, OrderId, OrganizationId};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetBankAccount {
    pub organization: OrganizationId,
    pub account: BankAccount,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StatementCredit {
    /// The same every time this credit is imported.
    pub id: CreditId,
    pub amount: Money,
    pub payer: Payer,
    /// The numbers of the payment references found in the remittance text.
    pub codes: Vec<u64>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportCredits {
    pub organization: OrganizationId,
    pub credits: Vec<StatementCredit>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordCredit {
    pub id: CreditId,
    pub organization: OrganizationId,
    pub order: OrderId,
    /// In minor units of the order's currency.
    pub amount: i64,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Decision {
    /// Assigns the credit, or its remainder, to this order.
    Assign(OrderId),
    /// The credit is unrelated to tickets.
    Ignore,
    /// The remainder has been sent back to the payer.
    Returned,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DecideCredit {
    pub organization: OrganizationId,
    pub credit: CreditId,
    pub decision: Decision,
}

/// Whether a line of a statement is a transfer that an earlier statement has listed. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    New,
    Same(CreditId),
    /// Staff have to decide.
    Perhaps(CreditId),
    /// A new transfer from a batch whose sum an earlier file seems to have listed as this credit.
    PartOf(CreditId),
}

impl Verdict {
    pub const fn other(self) -> Option<CreditId> {
        match self {
            Self::New => None,
            Self::Same(id) | Self::Perhaps(id) | Self::PartOf(id) => Some(id),
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StatementLine {
    pub credit: StatementCredit,
    pub source: Source,
    pub verdict: Verdict,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportStatement {
    pub organization: OrganizationId,
    /// How many credits the organization had when the verdicts were made.
    pub credit_count: u32,
    pub lines: Vec<StatementLine>,
}

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Answer {
    /// The credit is the same transfer as its counterpart. If staff typed another amount, the statement's counts.
    Same,
    Another,
    /// The credit is one of several transfers that staff recorded as one.
    Part,
    /// Staff have checked the amount of a credit that was recorded by hand.
    AmountIsRight,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AnswerCredit {
    pub organization: OrganizationId,
    pub credit: CreditId,
    pub answer: Answer,
}

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum CreditCorrection {
    /// A credit that was recorded by hand never arrived, or not with this amount.
    Reverse,
    /// A statement's credit is not for its orders.
    Unassign,
    /// The remainder was not sent back after all.
    UndoReturn,
    UndoIgnore,
    /// Takes back the answer "the same transfer", so that the question is open again.
    UndoSame,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CorrectCredit {
    pub organization: OrganizationId,
    pub credit: CreditId,
    pub correction: CreditCorrection,
    pub reason: Box<str>,
    /// The line with which the bank took the credit back. The correction then counts on that line's day.
    pub reversal: Added<CreditId, 10>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetColumnMapping {
    pub organization: OrganizationId,
    /// A hash of the header of the bank's CSV files.
    pub fingerprint: u64,
    pub mapping: ColumnMapping,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordStatementEnd {
    pub organization: OrganizationId,
    /// The start of the statement's last day in UTC.
    pub day_ms: u64,
    pub period: Added<StatementPeriod, 13>,
}
