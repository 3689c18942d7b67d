//! What a restore does with each kind of command, and how many of each topic it has lost.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// What becomes of a command that a restore has lost, if the old cluster's log still has it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Loss {
    /// It happens again by itself, or nobody misses it.
    Harmless,
    /// `finance::lost_sales` finds its effect, and books it or offers it to staff.
    Sale,
    /// The restored cluster repeats it, and offers it if that fails.
    Repeated(LossTopic),
    /// It grants access or consent, so it is repeated only if staff ask for that.
    Offered(LossTopic),
    /// Staff enter it again. This is never enough for what a customer has done, because nobody else knows of it.
    Listed(LossTopic),
}

/// A line of the report. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum LossTopic {
    Erasures,
    /// Of marketing, text messages and waitlists.
    Refusals,
    /// Keys, sessions, roles and passwords that have ended.
    Access,
    /// Tickets that were transferred or reissued.
    TicketCodes,
    /// Changes to showtimes, including their prices and their cancellation.
    Performances,
    Reservations,
    Blocks,
    SeatChanges,
    Returns,
    ImportedTickets,
    Bank,
    Invoices,
    Tills,
    Corrections,
    Months,
    Scans,
    OrderDetails,
    Customers,
    Waitlists,
    Messages,
    Programme,
    PromoCodes,
    /// Accounts, keys and rights that were granted.
    Accounts,
    Settings,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct LossCount {
    pub repeated: u32,
    /// Those that have not been repeated.
    pub missing: u32,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct LossReport {
    pub counts: BTreeMap<LossTopic, LossCount>,
    /// Whether a part of the log could not be read.
    pub has_gap: bool,
    /// The position of the last command of each history that has been repeated.
    pub repeated_up_to: BTreeMap<Box<str>, (u64, u32)>,
}

impl LossReport {
    pub(crate) fn add(&mut self, counts: &BTreeMap<LossTopic, u32>, has_gap: bool) {
        self.has_gap |= has_gap;
        for (topic, count) in counts {
            let sum = &mut self.counts.entry(*topic).or_default().missing;
            *sum = sum.saturating_add(*count);
        }
    }
}
