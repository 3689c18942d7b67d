//! Sets up a node's log: one line per event on standard error, as text or JSON. Request lines go to a file if one is
//! configured. Rotation is left to journald, the container runtime or logrotate.

use std::fmt;
use std::fs::File;
use std::io;
use std::sync::OnceLock;

use anyhow::Context;
use tracing::field::{Field, Visit};
use tracing::{Event, Metadata, Subscriber};
use tracing_subscriber::EnvFilter;
use tracing_subscriber::fmt::format::{Compact, Format, Writer};
use tracing_subscriber::fmt::time::{FormatTime, SystemTime};
use tracing_subscriber::fmt::writer::EitherWriter;
use tracing_subscriber::fmt::{FmtContext, FormatEvent, FormatFields, MakeWriter};
use tracing_subscriber::registry::LookupSpan;

use super::batched_writer::BatchedWriter;
use crate::config::{Log, LogFormat};

static REQUEST_LOG: OnceLock<BatchedWriter> = OnceLock::new();

/// Sets up logging for the process. Call it only once.
///
/// There is a single global filter: with one per layer, tracing occasionally loses a line (tokio-rs/tracing#2519).
pub(crate) fn start(log: &Log) -> anyhow::Result<()> {
    let filter: EnvFilter = log.level.parse()?;
    // openraft logs every step at info level, and every unanswered message at warn level; the `raft` crate logs what
    // matters itself. `openraft::raft` logs an error when a message reaches a node that is stopping.
    let quiet = ["openraft=error", "openraft::raft=off", "sled=warn", "hyper=warn", "rustls=warn"];
    let is_configured = |module: &str| log.level.contains(module.split('=').next().unwrap_or(module));
    let mut filter = quiet
        .iter()
        .filter(|d| !is_configured(d))
        .filter_map(|d| d.parse().ok())
        .fold(filter, EnvFilter::add_directive);
    let file = &log.requests_file;
    let requests = if file.as_os_str().is_empty() {
        BatchedWriter::start(io::stderr())?
    } else {
        filter = filter.add_directive(format!("{}=info", api::REQUEST_LOG_TARGET).parse()?);
        BatchedWriter::start(
            File::options().create(true).append(true).open(file).with_context(|| file.display().to_string())?,
        )?
    };
    let requests = REQUEST_LOG.get_or_init(|| requests);
    let subscriber =
        tracing_subscriber::fmt().with_env_filter(filter).with_writer(LogRouter { requests }).with_ansi(false);
    let set = match log.format {
        LogFormat::Text => subscriber.event_format(TextLines(Format::default().compact().with_ansi(false))).try_init(),
        LogFormat::Json => subscriber.json().try_init(),
    };
    set.map_err(anyhow::Error::from_boxed)
}

/// Writes the buffered lines. Call it before the process ends.
pub(crate) fn flush() {
    if let Some(requests) = REQUEST_LOG.get() {
        requests.write_now();
    }
}

/// Routes request lines to the batched writer, and all other lines to standard error.
struct LogRouter {
    requests: &'static BatchedWriter,
}

impl MakeWriter<'_> for LogRouter {
    type Writer = EitherWriter<&'static BatchedWriter, io::Stderr>;

    /// Lines other than request lines are written at once, after flushing the request lines that came before them.
    fn make_writer(&self) -> Self::Writer {
        self.requests.write_now();
        EitherWriter::B(io::stderr())
    }

    fn make_writer_for(&self, line: &Metadata<'_>) -> Self::Writer {
        if line.target() == api::REQUEST_LOG_TARGET { EitherWriter::A(self.requests) } else { self.make_writer() }
    }
}

/// Tracing's compact format, with a shorter way to the same text for request lines.
struct TextLines(Format<Compact>);

impl<S: Subscriber + for<'a> LookupSpan<'a>, N: for<'a> FormatFields<'a> + 'static> FormatEvent<S, N> for TextLines {
    fn format_event(&self, context: &FmtContext<'_, S, N>, mut line: Writer<'_>, event: &Event<'_>) -> fmt::Result {
        if event.metadata().target() != api::REQUEST_LOG_TARGET {
            return self.0.format_event(context, line, event);
        }
        SystemTime.format_time(&mut line)?;
        ["  INFO ", api::REQUEST_LOG_TARGET, ":"].into_iter().try_for_each(|text| line.write_str(text))?;
        let mut fields = RequestFields(line, Ok(()));
        event.record(&mut fields);
        fields.1.and_then(|()| fields.0.write_char('\n'))
    }
}

struct RequestFields<'a>(Writer<'a>, fmt::Result);

impl RequestFields<'_> {
    fn write(&mut self, texts: &[&str]) {
        self.1 = self.1.and_then(|()| texts.iter().try_for_each(|text| self.0.write_str(text)));
    }
}

impl Visit for RequestFields<'_> {
    /// The texts of a request line are ids and routes, which need no escaping.
    fn record_str(&mut self, field: &Field, value: &str) {
        self.write(&[" ", field.name(), "=\"", value, "\""]);
    }

    fn record_debug(&mut self, field: &Field, value: &dyn fmt::Debug) {
        self.write(&[" ", field.name(), "="]);
        self.1 = self.1.and_then(|()| write!(self.0, "{value:?}"));
    }
}
