//! Commands about passes in Apple Wallet and Google Wallet.

use serde::{Deserialize, Serialize};

use crate::merchants::Sealed;
use crate::wallets::{PassId, WalletId};

/// See [`super::Command::ChangeWallet`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeWallet {
    pub id: WalletId,
    pub change: WalletChange,
}

/// Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum WalletChange {
    Save {
        credentials: Sealed,
        expires_at_ms: Option<u64>,
    },
    /// The same credentials under a new cluster secret. Does nothing if they have been replaced in the meantime.
    Reseal {
        old: Sealed,
        new: Sealed,
    },
    Remove,
}

/// See [`super::Command::ChangePass`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangePass {
    pub id: PassId,
    pub change: PassChange,
}

/// Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum PassChange {
    /// Keeps it up to date from now on, beginning with one update.
    Add {
        push_token: Box<str>,
    },
    Remove,
    /// Its wallet was told about the state with this stamp.
    Told(u64),
    /// Why its wallet could not be told.
    Failed(Box<str>),
}
