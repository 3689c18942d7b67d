//! Process helpers: finding tools, waiting for a process with a timeout, and killing it.

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail};

use crate::cache;

/// How often a running process is polled.
const POLL_INTERVAL: Duration = Duration::from_millis(50);

pub(crate) fn root() -> PathBuf {
    let here = Path::new(env!("CARGO_MANIFEST_DIR"));
    here.ancestors().nth(2).unwrap_or(here).to_owned()
}

/// Cargo's target folder. All steps share it, so that nothing is built twice.
pub(crate) fn target() -> PathBuf {
    std::env::var_os("CARGO_TARGET_DIR").map_or_else(|| root().join("target"), PathBuf::from)
}

/// A command for the same cargo that runs this task, in the repository's root.
pub(crate) fn cargo() -> Command {
    let mut command = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    command.current_dir(root());
    command
}

/// Finds an external tool in the cache, where `.ci/install` installs it, or else on the `PATH`.
pub(crate) fn tool(name: &str) -> Option<PathBuf> {
    tool_folders().into_iter().map(|folder| folder.join(name)).find(|file| file.is_file())
}

/// The `PATH` for tests that look for tools themselves.
pub(crate) fn path_with_tools() -> Result<OsString> {
    Ok(std::env::join_paths(tool_folders())?)
}

fn tool_folders() -> Vec<PathBuf> {
    let path = std::env::var_os("PATH").unwrap_or_default();
    std::iter::once(cache::tools()).chain(std::env::split_paths(&path)).collect()
}

/// Runs a short command and returns its standard output.
pub(crate) fn stdout_of(command: &mut Command) -> Result<String> {
    let program = command.get_program().display().to_string();
    let output = command.output().with_context(|| format!("cannot start {program}"))?;
    if !output.status.success() {
        bail!("{program} ended with {}: {}", output.status, String::from_utf8_lossy(&output.stderr).trim_end());
    }
    Ok(String::from_utf8(output.stdout)?)
}

/// Wraps a command so that it runs only when the CPU would otherwise be idle. `nice` is not enough: nodes use batch
/// scheduling, so they would still wait for a niced process's time slice to end.
pub(crate) fn at_idle_priority(command: &Command) -> Command {
    let Some(chrt) = tool("chrt") else { return copy_settings(Command::new(command.get_program()), command) };
    let mut idle = Command::new(chrt);
    idle.args(["--idle", "0"]).arg(command.get_program());
    copy_settings(idle, command)
}

/// A command for a program that creates mounts and networks. Without the privileges for that, it runs as root in a
/// user namespace with its own network, if the system allows it.
pub(crate) fn with_namespaces(program: &Path) -> Command {
    // `ip netns` keeps its names in `/run`.
    const SET_UP: &str = "mount -t tmpfs tmpfs /run; ip link set lo up; exec \"$0\" \"$@\"";
    let as_root = |program: &Path| {
        let mut command = Command::new("unshare");
        command.args(["--map-root-user", "--mount", "--net", "sh", "-ec", SET_UP]).arg(program);
        command
    };
    let is_allowed = stdout_of(Command::new("unshare").args(["--mount", "--net", "true"])).is_ok();
    if !is_allowed && stdout_of(&mut as_root(Path::new("true"))).is_ok() {
        return as_root(program);
    }
    Command::new(program)
}

/// Copies the arguments, working directory and environment of `from` to `to`.
fn copy_settings(mut to: Command, from: &Command) -> Command {
    to.args(from.get_args());
    if let Some(folder) = from.get_current_dir() {
        to.current_dir(folder);
    }
    for (name, value) in from.get_envs() {
        match value {
            Some(value) => to.env(name, value),
            None => to.env_remove(name),
        };
    }
    to
}

/// The CPU time of a process and its exited children, or `None` if `/proc` does not report it.
pub(crate) fn cpu_time(pid: u32) -> Option<Duration> {
    let stat = std::fs::read_to_string(format!("/proc/{pid}/stat")).ok()?;
    // The first field after the name in parentheses is field 3. Fields 14 to 17 are the process's and its children's
    // times, in hundredths of a second.
    let fields = stat.rsplit_once(')')?.1.split_whitespace().skip(11).take(4);
    let ticks: Option<u64> = fields.map(|field| field.parse::<u64>().ok()).sum();
    Some(Duration::from_millis(ticks? * 10))
}

/// Waits for a process to exit. After `timeout`, kills it and all its descendants, and returns `None`.
pub(crate) fn wait(child: &mut Child, timeout: Duration) -> Result<Option<ExitStatus>> {
    wait_polling(child, timeout, || Ok(()))
}

/// Like `wait`, but calls `on_poll` repeatedly while waiting.
pub(crate) fn wait_polling(
    child: &mut Child,
    timeout: Duration,
    mut on_poll: impl FnMut() -> std::io::Result<()>,
) -> Result<Option<ExitStatus>> {
    let began = now();
    loop {
        on_poll()?;
        if let Some(status) = child.try_wait()? {
            return Ok(Some(status));
        }
        if began.elapsed() > timeout {
            // Kill the descendants first: once their parent is gone, they can no longer be identified.
            for pid in descendants(child.id()) {
                signal(pid, "KILL");
            }
            child.kill()?;
            child.wait()?;
            return Ok(None);
        }
        std::thread::sleep(POLL_INTERVAL);
    }
}

/// Sends a signal to one process. `name` is as for `kill`, such as `TERM`.
pub(crate) fn signal(pid: u32, name: &str) {
    // Ignore errors: the process may have exited already.
    // The shell has its own `kill`, whereas the program of that name is in a package that may be missing.
    drop(Command::new("sh").args(["-c", &format!("kill -s {name} {pid}")]).status());
}

/// The ids of all descendants of a process, in breadth-first order.
fn descendants(ancestor: u32) -> Vec<u32> {
    let all: Vec<(u32, u32)> =
        std::fs::read_dir("/proc").map_or_else(|_| Vec::new(), |d| d.filter_map(pid_and_parent).collect());
    let mut found = vec![ancestor];
    let mut next = 0;
    while let Some(current) = found.get(next).copied() {
        found.extend(all.iter().filter(|(_, parent)| *parent == current).map(|(pid, _)| *pid));
        next += 1;
    }
    found.split_off(1)
}

/// The id of a process and of its parent, from an entry in `/proc`.
fn pid_and_parent(entry: std::io::Result<std::fs::DirEntry>) -> Option<(u32, u32)> {
    let path = entry.ok()?.path();
    let pid: u32 = path.file_name()?.to_str()?.parse().ok()?;
    let stat = std::fs::read_to_string(path.join("stat")).ok()?;
    // The name in parentheses is followed by the state and the parent's id.
    let parent = stat.rsplit_once(')')?.1.split_whitespace().nth(1)?.parse().ok()?;
    Some((pid, parent))
}

#[expect(clippy::disallowed_methods, reason = "a build step takes as long as it takes: no simulated time here")]
pub(crate) fn now() -> Instant {
    Instant::now()
}
