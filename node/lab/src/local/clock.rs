//! Starts a new cluster in the past and moves it to the present, so that its sales have different dates.
//!
//! The nodes' clocks lag by the time in a file. After each change to it, cluster time is set as an operator would.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::Context as _;
use client::RestClient;
use serde_json::{Value, json};

const DAY_MS: u64 = 86_400_000;
const TIME_PATH: &str = "/api/v1/cluster/time";

pub(crate) struct LaggingClock {
    file: PathBuf,
}

impl LaggingClock {
    pub(crate) fn in_folder(folder: &Path) -> Self {
        Self { file: folder.join("clock-lag") }
    }

    /// The file for the nodes to read, unless the cluster has reached the present.
    pub(crate) fn lag_file(&self) -> Option<PathBuf> {
        self.file.exists().then(|| self.file.clone())
    }

    /// Goes back to the first day. Only for a cluster that has not been initialized.
    pub(crate) fn rewind(&self, days: u64) -> anyhow::Result<()> {
        self.write_lag(days * DAY_MS)
    }

    /// Moves the cluster forward to `days_ago`. A resumed demo may be past that day already, and then stays there.
    pub(crate) async fn advance(&self, operator: &mut RestClient, days_ago: u64) -> anyhow::Result<()> {
        if days_ago * DAY_MS < self.read_lag_ms() {
            self.write_lag(days_ago * DAY_MS)?;
        }
        let preview = operator.get(TIME_PATH).await?;
        if let Some(change_ms) = preview.pointer("/time/change_ms").and_then(Value::as_i64) {
            operator.put(TIME_PATH, &json!({"change_ms": change_ms})).await?;
        }
        Ok(())
    }

    /// After a break of some days, a cluster sells nothing until the date is confirmed.
    pub(crate) async fn confirm_leap(&self, operator: &mut RestClient) -> anyhow::Result<()> {
        let preview = operator.get(TIME_PATH).await?;
        let is_leap = preview.pointer("/time/condition").is_some_and(|condition| condition == "leap");
        if is_leap { self.advance(operator, 0).await } else { Ok(()) }
    }

    pub(crate) fn days_behind(&self) -> u64 {
        self.read_lag_ms() / DAY_MS
    }

    fn read_lag_ms(&self) -> u64 {
        fs::read_to_string(&self.file).ok().and_then(|text| text.parse().ok()).unwrap_or(0)
    }

    fn write_lag(&self, lag_ms: u64) -> anyhow::Result<()> {
        let written = if lag_ms == 0 {
            fs::remove_file(&self.file)
        } else {
            // The nodes must never read half a file.
            let next = self.file.with_extension("next");
            fs::write(&next, lag_ms.to_string()).and_then(|()| fs::rename(&next, &self.file))
        };
        written.with_context(|| self.file.display().to_string())
    }
}
