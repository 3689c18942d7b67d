//! One node of a local cluster: a process with its configuration file.

use std::ffi::OsString;
use std::path::PathBuf;
use std::time::Duration;

use client::Address;

use super::{LocalProcess, Ports};

pub(crate) struct LocalNode {
    /// The node's position in the cluster, starting at 1.
    pub(crate) number: usize,
    pub(crate) ports: Ports,
    /// The path of the configuration file.
    pub(crate) config: PathBuf,
    /// Passed to the node as `--clock-lag-file`.
    pub(crate) clock_lag_file: Option<PathBuf>,
    process: LocalProcess,
}

impl LocalNode {
    pub(super) fn new(number: usize, ports: Ports, node_dir: &std::path::Path, config: PathBuf) -> Self {
        let process = LocalProcess::new(format!("node {number}"), ports.http, node_dir.join("usher.log"));
        Self { number, ports, config, clock_lag_file: None, process }
    }

    /// The node's HTTP address.
    pub(crate) fn address(&self) -> Address {
        self.process.address()
    }

    pub(crate) fn log_file(&self) -> PathBuf {
        self.process.log_file()
    }

    /// The process id, or `None` if the node is not running.
    pub(crate) fn pid(&self) -> Option<u32> {
        self.process.pid()
    }

    /// Whether the node was started and has not been seen to exit.
    pub(crate) fn is_running(&self) -> bool {
        self.process.is_running()
    }

    pub(crate) fn start(&mut self) -> anyhow::Result<()> {
        let mut arguments: Vec<OsString> = vec!["node".into(), "--config".into(), self.config.clone().into()];
        if let Some(file) = &self.clock_lag_file {
            arguments.push("--clock-lag-file".into());
            arguments.push(file.into());
        }
        self.process.start(&arguments, &[])
    }

    /// Waits until a GET of `path` succeeds. If the node exits or the timeout passes, the error includes the last lines
    /// of its log.
    pub(crate) async fn wait_for(&mut self, path: &str, timeout: Duration) -> anyhow::Result<()> {
        self.process.wait_for(path, timeout).await
    }

    /// Whether the process has exited or was never started.
    pub(crate) fn has_exited(&mut self) -> bool {
        self.process.has_exited()
    }

    /// Sends SIGTERM.
    pub(crate) fn terminate(&mut self) {
        self.process.terminate();
    }

    /// Sends SIGKILL and waits for the process to exit.
    pub(crate) fn kill(&mut self) {
        self.process.kill();
    }
}
