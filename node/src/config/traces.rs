//! `[traces]`.

use std::path::PathBuf;

use serde::{Deserialize, Serialize};

/// `[traces]`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Traces {
    /// Where a collector takes OTLP over HTTP; empty: nothing is traced.
    pub(crate) url: String,
    /// File with headers for it, one on each line.
    pub(crate) headers_file: PathBuf,
    /// One of so many requests without `traceparent` is traced; 0: none.
    pub(crate) one_in: u32,
}

impl Default for Traces {
    fn default() -> Self {
        Self { url: String::new(), headers_file: PathBuf::new(), one_in: 100 }
    }
}
