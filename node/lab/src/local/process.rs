//! Starts, monitors and stops a child process that runs this same binary. Signals are sent only to its own pid.

use std::ffi::{OsStr, OsString};
use std::fs::File;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use anyhow::{Context, bail};
use client::{Address, RestClient};
use rustix::process::{Pid, Signal, kill_process};
use tokio::time::Instant;

use super::POLL_INTERVAL;

/// A process that serves HTTP on this machine. Dropping this value kills the process.
pub(crate) struct LocalProcess {
    /// Used in error messages.
    name: String,
    address: Address,
    log_file: PathBuf,
    child: Option<Child>,
}

impl LocalProcess {
    /// Describes a process that will serve on `port`, without starting it.
    pub(crate) fn new(name: String, port: u16, log_file: PathBuf) -> Self {
        let address = Address { tls: false, host: "127.0.0.1".to_owned(), port };
        Self { name, address, log_file, child: None }
    }

    /// The process's HTTP address.
    pub(crate) fn address(&self) -> Address {
        self.address.clone()
    }

    pub(crate) fn log_file(&self) -> PathBuf {
        self.log_file.clone()
    }

    /// The process id, or `None` if it is not running.
    pub(crate) fn pid(&self) -> Option<u32> {
        self.child.as_ref().map(Child::id)
    }

    /// Whether the process was started and has not been seen to exit.
    pub(crate) fn is_running(&self) -> bool {
        self.child.is_some()
    }

    /// Starts the process with these arguments. `variables` are added to the inherited environment.
    pub(crate) fn start(&mut self, arguments: &[OsString], variables: &[(&str, &str)]) -> anyhow::Result<()> {
        let binary = std::env::current_exe().context("this program's own path")?;
        let log = File::options().create(true).append(true).open(&self.log_file)?;
        let mut command = Command::new(&binary);
        // Inherited configuration overrides would give every node the same port or folder.
        for (name, _) in std::env::vars_os() {
            if name.to_str().is_some_and(|n| n.starts_with("USHER_") && n.contains("__")) {
                command.env_remove(name);
            }
        }
        let child = command
            .args(arguments)
            .envs(variables.iter().copied())
            // The pipe to the child's standard input closes even if this process is killed, and the child then exits
            // too.
            .arg("--until-stdin-closes")
            .stdin(Stdio::piped())
            .stdout(log.try_clone()?)
            .stderr(log)
            // Ctrl-C in the terminal must reach only this process, which then stops its children.
            .process_group(0)
            .spawn()
            .with_context(|| binary.display().to_string())?;
        self.child = Some(child);
        Ok(())
    }

    /// Waits until a GET of `path` succeeds. If the process exits or the timeout passes, the error includes the last
    /// lines of its log.
    pub(crate) async fn wait_for(&mut self, path: &str, timeout: Duration) -> anyhow::Result<()> {
        let deadline = Instant::now() + timeout;
        let mut rest = RestClient::new(self.address(), None).with_retry_window(Duration::ZERO);
        loop {
            let error_text = match rest.get(path).await {
                Ok(_) => return Ok(()),
                Err(failure) => failure.to_string(),
            };
            if self.has_exited() {
                bail!("{} stopped while starting:\n{}", self.name, last_lines(&self.log_file));
            }
            if Instant::now() > deadline {
                bail!(
                    "{} is not ready after {timeout:?} ({path}: {error_text}):\n{}",
                    self.name,
                    last_lines(&self.log_file)
                );
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }

    /// Whether the process has exited or was never started.
    pub(crate) fn has_exited(&mut self) -> bool {
        let exited = match &mut self.child {
            None => true,
            Some(child) => !matches!(child.try_wait(), Ok(None)),
        };
        if exited {
            self.child = None;
        }
        exited
    }

    /// Sends SIGTERM.
    pub(crate) fn terminate(&mut self) {
        if !self.has_exited()
            && let Some(pid) = self.pid().and_then(|pid| Pid::from_raw(pid.cast_signed()))
        {
            // The process may have just exited.
            let _ = kill_process(pid, Signal::TERM);
        }
    }

    /// Sends SIGKILL and waits for the process to exit.
    pub(crate) fn kill(&mut self) {
        if let Some(mut child) = self.child.take() {
            // Both fail only if the process has already exited.
            drop(child.kill());
            drop(child.wait());
        }
    }

    /// Sends SIGTERM, and kills the process if it is still running after `timeout`.
    pub(crate) async fn stop(&mut self, timeout: Duration) {
        self.terminate();
        let deadline = Instant::now() + timeout;
        while !self.has_exited() && Instant::now() < deadline {
            tokio::time::sleep(POLL_INTERVAL).await;
        }
        self.kill();
    }
}

impl Drop for LocalProcess {
    fn drop(&mut self) {
        self.kill();
    }
}

/// The end of a process's log, for an error message.
fn last_lines(file: &Path) -> String {
    const LINES: usize = 15;
    let text = std::fs::read_to_string(file).unwrap_or_default();
    let lines: Vec<&str> = text.lines().collect();
    lines.get(lines.len().saturating_sub(LINES)..).unwrap_or_default().join("\n")
}

/// Quotes a path or an argument for a shell, if that is needed.
pub(crate) fn shell_word(word: impl AsRef<OsStr>) -> String {
    // Only a zero byte cannot be quoted, and no path has one.
    shlex::try_quote(&word.as_ref().to_string_lossy()).unwrap_or_default().into_owned()
}

/// How to start this program from a shell. It is seldom on the `PATH` when the demo runs.
pub(crate) fn shell_program() -> String {
    std::env::current_exe().map_or_else(|_| "usher".to_owned(), shell_word)
}
