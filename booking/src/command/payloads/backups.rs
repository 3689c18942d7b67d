//! Commands about the cluster's continuous backup, and about what follows a restore.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::command::{Command, NewGift};
use crate::finance::lost_sales::LostSale;
use crate::finance::lost_sales::search::Source;
use crate::finance::merchants::Sealed;
use crate::ids::{LostChangeId, OrderId, OrganizationId};
use crate::operations::backups::lost_changes::{LossTopic, LostChange};
use crate::operations::backups::succession::{Successor, Takeover};
use crate::operations::backups::{BackupSettings, Verification};
use crate::rules_version;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeBackup(pub BackupChange);

/// Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum BackupChange {
    Set(BackupSettings),
    TurnOff,
    /// Replaces the sealed secrets with the same ones under a new cluster secret, unless they have changed meanwhile.
    Reseal {
        old: Sealed,
        new: Sealed,
    },
    Verified(Verification),
}

/// Applied to the state of a backup before a new cluster starts from it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MarkRestored {
    /// The time of the restore by the machine's clock. Cluster time is still that of the backup.
    pub restored_at_ms: u64,
    pub close_sales: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpenSales;

/// Queues a batch of the messages that a restore has set aside.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SendSetAside;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeSuccession(pub SuccessionChange);

/// Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum SuccessionChange {
    /// Opens sales as the successor. Unless it is confirmed, this is refused if another cluster seems to be selling.
    TakeOver {
        is_confirmed: bool,
    },
    /// Opens sales and turns the backup off, so that no other cluster notices.
    OpenAsCopy,
    Replaced {
        by: Successor,
        takeover_seen: Option<Takeover>,
    },
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AddLostSale(pub LostSale);

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DecideLostSale {
    pub organization: OrganizationId,
    pub order: OrderId,
    pub decision: LostSaleDecision,
    /// For a gift voucher whose code is lost.
    pub gift: NewGift,
}

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum LostSaleDecision {
    Restore,
    Refund,
    /// Takes it off the list and frees its places, without booking anything.
    Dismiss,
    Reopen,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeLostSalesSearch(pub SearchChange);

/// Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum SearchChange {
    Restart,
    /// `result` is the time at which the reading began, or why it failed.
    Checked {
        requested_at_ms: u64,
        source: Source,
        result: Result<u64, Box<str>>,
    },
    HistoryRead {
        history: Box<str>,
        index: u64,
    },
    OtherClusterSeen,
    /// As `HistoryRead`, with the lost commands since the last reading that are not repeated.
    HistoryCounted {
        history: Box<str>,
        index: u64,
        counts: BTreeMap<LossTopic, u32>,
        /// Whether a part of the log could not be read.
        has_gap: bool,
    },
}

impl SearchChange {
    pub(crate) const fn since(&self) -> u32 {
        if matches!(self, Self::HistoryCounted { .. }) {
            rules_version::LOST_CHANGES
        } else {
            rules_version::LOST_SALES
        }
    }
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct RepeatLost {
    pub history: Box<str>,
    /// The log index, and the number of this command among those that are repeated for that entry.
    pub position: (u64, u32),
    /// `None` if it is a further step of a command that has been counted.
    pub topic: Option<LossTopic>,
    pub command: Command,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AddLostChange {
    pub history: Box<str>,
    /// The log index, and a number that sorts the changes of that entry.
    pub position: (u64, u32),
    /// It is repeated at once if it is `Waiting`.
    pub change: LostChange,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct DecideLostChange {
    pub id: LostChangeId,
    pub decision: LostChangeDecision,
}

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum LostChangeDecision {
    /// Ticks it off.
    Done,
    Reopen,
    Repeat,
}
