//! `[alerts]`: who is e-mailed when something is wrong with the cluster.

use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Alerts {
    /// Addresses beside those of the operators.
    pub(crate) to: Vec<String>,
    /// How long a condition must last, or be over, before it is reported.
    pub(crate) delay_s: u64,
    pub(crate) accept_single_node: bool,
}

impl Default for Alerts {
    fn default() -> Self {
        Self { to: Vec::new(), delay_s: 120, accept_single_node: false }
    }
}
