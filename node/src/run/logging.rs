//! Where a node's log lines go: standard error, one line each, as text or JSON; those of requests to a file, if one is
//! configured. Deliberately no rotation: that is journald's, the container's or logrotate's work.

use std::fs::File;
use std::io;
use std::sync::OnceLock;

use anyhow::Context;
use tracing::Metadata;
use tracing_subscriber::EnvFilter;
use tracing_subscriber::fmt::MakeWriter;
use tracing_subscriber::fmt::writer::EitherWriter;

use super::batched::Batched;
use crate::config::{Log, LogFormat};

/// Where the lines of requests go.
static REQUESTS: OnceLock<Batched> = OnceLock::new();

/// Sets the process's log up, once.
/// One filter stands before all: with one per layer, tracing now and then loses a line (tokio-rs/tracing#2519).
pub(crate) fn start(log: &Log) -> anyhow::Result<()> {
    let filter: EnvFilter = log.level.parse()?;
    // openraft tells its every step at info, and at warn of each message that a peer did not answer; what matters of it is told
    // by raft in our words. Its outer shell calls it an error when a message meets a node that is stopping.
    let quiet = ["openraft=error", "openraft::raft=off", "sled=warn", "hyper=warn", "rustls=warn"];
    let named = |module: &str| log.level.contains(module.split('=').next().unwrap_or(module));
    let mut filter =
        quiet.iter().filter(|d| !named(d)).filter_map(|d| d.parse().ok()).fold(filter, EnvFilter::add_directive);
    let file = &log.requests_file;
    let requests = if file.as_os_str().is_empty() {
        Batched::start(io::stderr())?
    } else {
        filter = filter.add_directive(format!("{}=info", api::REQUESTS).parse()?);
        Batched::start(
            File::options().create(true).append(true).open(file).with_context(|| file.display().to_string())?,
        )?
    };
    let requests = REQUESTS.get_or_init(|| requests);
    let lines = tracing_subscriber::fmt().with_env_filter(filter).with_writer(Places { requests }).with_ansi(false);
    let set = match log.format {
        LogFormat::Text => lines.compact().try_init(),
        LogFormat::Json => lines.json().try_init(),
    };
    set.map_err(anyhow::Error::from_boxed)
}

/// Writes the lines that are still waiting. Call it before the process ends.
pub(crate) fn flush() {
    if let Some(requests) = REQUESTS.get() {
        requests.write_now();
    }
}

/// Where lines go.
struct Places {
    requests: &'static Batched,
}

impl MakeWriter<'_> for Places {
    type Writer = EitherWriter<&'static Batched, io::Stderr>;

    /// Any other line is written at once, after the requests that came before it.
    fn make_writer(&self) -> Self::Writer {
        self.requests.write_now();
        EitherWriter::B(io::stderr())
    }

    fn make_writer_for(&self, line: &Metadata<'_>) -> Self::Writer {
        if line.target() == api::REQUESTS { EitherWriter::A(self.requests) } else { self.make_writer() }
    }
}
