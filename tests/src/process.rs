//! Controls one real `usher node` process: starts it, signals it by pid to stop, pause or resume, and keeps its log.

use std::fs::File;
use std::net::SocketAddr;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::time::Duration;

use rustix::process::{Pid, Signal, kill_process};

use crate::http::{Call, Client, Failure, HttpResponse};
use crate::network::Addresses;
use crate::waiting::{until, until_with_context};

pub struct Node {
    /// Counted from 1.
    pub number: usize,
    pub http: SocketAddr,
    /// The address advertised to other nodes.
    pub peer: SocketAddr,
    /// The address on which the node listens for other nodes.
    pub peer_listen: SocketAddr,
    pub data: PathBuf,
    pub config: PathBuf,
    pub log: PathBuf,
    /// A prefix for the command line, such as `ip netns exec …`.
    pub command_prefix: Vec<String>,
    pub env: Vec<(String, String)>,
    /// A binary to run instead of the one under test, such as a released version.
    pub binary_override: Option<PathBuf>,
    /// How far the node's boot-time and monotonic clocks are ahead of the machine's. Takes effect at the next start.
    pub boot_offset_s: u64,
    child: Option<Child>,
    exited: Option<ExitStatus>,
}

/// The binary under test: `USHER_BIN` if it is set, otherwise the one in the same target folder as this executable.
pub fn binary() -> PathBuf {
    let file = std::env::var_os("USHER_BIN").map(PathBuf::from).or_else(|| {
        let here = std::env::current_exe().ok()?;
        // Cargo puts test executables in `deps/`, one folder below the binaries.
        let beside = here.parent()?.join("usher");
        Some(if beside.exists() { beside } else { here.parent()?.parent()?.join("usher") })
    });
    let file = file.expect("a path for the program under test");
    assert!(file.exists(), "{}: use `cargo xtask test cluster` or set USHER_BIN", file.display());
    file
}

impl Node {
    pub fn new(number: usize, addresses: Addresses, home: &Path) -> Self {
        Self {
            number,
            http: addresses.http,
            peer: addresses.peer,
            peer_listen: addresses.peer_listen,
            data: home.join("data"),
            config: home.join("config.toml"),
            log: home.join("usher.log"),
            command_prefix: Vec::new(),
            env: Vec::new(),
            binary_override: None,
            boot_offset_s: 0,
            child: None,
            exited: None,
        }
    }

    /// The binary used for the node's next start and for its command-line calls.
    pub fn binary(&self) -> PathBuf {
        self.binary_override.clone().unwrap_or_else(binary)
    }

    /// Starts the process without waiting for it to be ready.
    pub fn start(&mut self) {
        assert!(self.child.is_none(), "node {} runs already", self.number);
        let log = File::options().create(true).append(true).open(&self.log).expect("the node's log file");
        let mut argv = self.command_prefix.clone();
        if self.boot_offset_s > 0 {
            let ahead = self.boot_offset_s.to_string();
            argv.extend(["unshare", "--time", "--boottime", &ahead, "--monotonic", &ahead].map(str::to_owned));
        }
        argv.push(self.binary().to_string_lossy().into_owned());
        let child = Command::new(&argv[0])
            .args(&argv[1..])
            .args(["node", "--until-stdin-closes", "--config"])
            .arg(&self.config)
            .envs(self.env.iter().map(|(k, v)| (k, v)))
            // The pipe closes whenever the test process exits, even if it is killed, and the node then stops.
            .stdin(Stdio::piped())
            .stdout(log.try_clone().expect("the node's log file"))
            .stderr(log)
            .process_group(0)
            .spawn();
        self.child = Some(child.unwrap_or_else(|e| panic!("{argv:?}: {e}")));
        self.exited = None;
    }

    pub fn is_running(&mut self) -> bool {
        if let Some(child) = &mut self.child
            && let Ok(Some(status)) = child.try_wait()
        {
            self.exited = Some(status);
            self.child = None;
        }
        self.child.is_some()
    }

    /// The process id, unless the process was never started or is known to have exited.
    pub fn pid(&self) -> Option<u32> {
        self.child.as_ref().map(Child::id)
    }

    /// The exit status, or `None` while the process is running.
    pub fn exit_status(&mut self) -> Option<ExitStatus> {
        if self.is_running() { None } else { self.exited }
    }

    fn signal(&mut self, signal: Signal) {
        if self.is_running()
            && let Some(pid) = self.child.as_ref().and_then(|c| Pid::from_raw(c.id().cast_signed()))
        {
            kill_process(pid, signal).expect("a signal to a child");
        }
    }

    /// Sends SIGKILL and waits for the process to exit.
    pub fn kill(&mut self) {
        if let Some(mut child) = self.child.take() {
            let _ = child.kill();
            self.exited = child.wait().ok();
        }
    }

    /// Sends SIGTERM without waiting.
    pub fn terminate(&mut self) {
        self.signal(Signal::TERM);
    }

    /// Sends SIGSTOP.
    pub fn pause(&mut self) {
        self.signal(Signal::STOP);
    }

    /// Sends SIGCONT.
    pub fn resume(&mut self) {
        self.signal(Signal::CONT);
    }

    /// Waits until the process has exited. Panics if that takes longer than `within`.
    pub async fn exited(&mut self, within: Duration) -> ExitStatus {
        let what = format!("node {} ends", self.number);
        until(&what, within, async || if self.is_running() { None } else { self.exited }).await
    }

    /// Sends one request on a new connection.
    pub async fn call(&self, call: &Call) -> Result<HttpResponse, Failure> {
        crate::http::call(self.http, call).await
    }

    /// Waits until a GET of `path` returns 200. Panics if the process exits first.
    pub async fn wait_for_ok(&mut self, path: &str, within: Duration) {
        let what = format!("node {} answers {path} with 200", self.number);
        let mut client = Client::within(self.http, Duration::from_secs(2));
        let last = std::cell::RefCell::new("nothing was sent".to_owned());
        until_with_context(
            &what,
            within,
            || last.borrow().clone(),
            async || {
                assert!(self.is_running(), "node {} ended: {:?}\n{}", self.number, self.exited, self.last_lines(20));
                let response = client.send(&Call::get(path)).await;
                *last.borrow_mut() = match &response {
                    Ok(response) => response.summary(),
                    Err(failure) => failure.to_string(),
                };
                response.is_ok_and(|a| a.status == 200).then_some(())
            },
        )
        .await;
    }

    pub fn log_text(&self) -> String {
        String::from_utf8_lossy(&std::fs::read(&self.log).unwrap_or_default()).into_owned()
    }

    /// The last `count` lines of the node's log.
    pub fn last_lines(&self, count: usize) -> String {
        let text = self.log_text();
        let lines: Vec<&str> = text.lines().collect();
        lines[lines.len().saturating_sub(count)..].join("\n")
    }
}

impl Drop for Node {
    fn drop(&mut self) {
        self.kill();
    }
}
