//! What a reader left out or assumed, apart from entries that it could not read.

use std::fmt;

use crate::Role;

/// It is displayed as one English sentence. Lines are counted from 1, and column indexes from 0.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Notice {
    /// A line that is not an entry. `text` is its start.
    SkippedLine { line: usize, cause: SkipCause, text: String },
    /// A column that has values, but was only searched for payment references.
    UnusedColumn { index: usize, name: String },
    /// A column whose role was inferred from its values.
    GuessedColumn { index: usize, name: String, role: Role },
    /// No amount is negative and no column gives a direction, so every entry was read as a credit.
    UnsignedAmounts,
    /// No amount is negative, so the entries at which the balance falls were read as debits.
    DebitsByBalance,
    /// No date shows whether the day or the month comes first. `text` is the first such date.
    AmbiguousDates { line: usize, text: String },
    /// A credit that has one currency beside its amount and another in its column. Until staff have chosen, it is read
    /// in the first.
    ConflictingCurrency { line: usize, beside_amount: String, in_column: String },
    /// A credit whose status does not say that the money has arrived. It counts as pending.
    UnknownStatus { line: usize, status: String },
    /// A file in an archive that was not read, with one English sentence that says why.
    SkippedFile { name: String, reason: String },
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SkipCause {
    /// It is above the table.
    Title,
    /// It is a balance or a total.
    Balance,
    RepeatedHeader,
    /// It has no amount.
    Note,
    /// Another file in the archive has the same entry.
    Duplicate,
}

fn column_label(index: usize, name: &str) -> String {
    if name.is_empty() { format!("Column {}", index + 1) } else { format!("The column \"{name}\"") }
}

impl fmt::Display for Notice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::SkippedLine { line, cause, text } => {
                let cause = match cause {
                    SkipCause::Title => "is above the table",
                    SkipCause::Balance => "is a balance or a total",
                    SkipCause::RepeatedHeader => "repeats the header",
                    SkipCause::Note => "has no amount",
                    SkipCause::Duplicate => "is also in another file",
                };
                write!(f, "Line {line} (\"{text}\") {cause} and was skipped.")
            }
            Self::UnusedColumn { index, name } => write!(f, "{} was not used.", column_label(*index, name)),
            Self::GuessedColumn { index, name, role } => {
                let role = if *role == Role::Direction {
                    "saying credit or debit"
                } else if *role == Role::BatchItemAmount {
                    "the amounts of a batch's transfers"
                } else {
                    "the payer's message"
                };
                write!(f, "{} was read as {role}.", column_label(*index, name))
            }
            Self::UnsignedAmounts => {
                f.write_str("Nothing in this file marks an entry as a debit, so all entries were read as credits.")
            }
            Self::DebitsByBalance => f.write_str(
                "The amounts have no signs, so entries that lower the balance were read as debits. Check the oldest \
                 entry, which has no balance before it.",
            ),
            Self::AmbiguousDates { line, text } => {
                write!(f, "Dates such as \"{text}\" in line {line} could have the day or the month first.")
            }
            Self::ConflictingCurrency { line, beside_amount, in_column } => {
                write!(f, "The amount in line {line} is marked as {beside_amount}, but its column says {in_column}.")
            }
            Self::UnknownStatus { line, status } => write!(
                f,
                "Line {line} has the status \"{status}\" and was skipped. If that means booked, set the status \
                 column to be ignored."
            ),
            Self::SkippedFile { name, reason } => write!(f, "\"{name}\" was not read. {reason}"),
        }
    }
}
