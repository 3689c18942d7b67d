//! `usher top`: the whole cluster on one screen, for example during an on-sale. It reads `GET /api/v1/cluster` once a
//! second, and acts through the same calls as `usher cluster`.
//!
//! - `source`: fetching the status from any node that responds
//! - `meter`: rates and latencies from the counters in successive responses
//! - `controls`: key handling
//! - `draw`: rendering the screen

mod controls;
mod draw;
mod meter;
mod source;

use std::pin::pin;
use std::time::Duration;

use clap::Args;
use client::{RestError, StopSignals};
use crossterm::event::KeyEvent;
use futures_util::stream::{self, FuturesUnordered};
use futures_util::{Stream, StreamExt};
use serde_json::json;
use tokio::signal::unix::{SignalKind, signal};
use tokio::time::{Instant, MissedTickBehavior, interval, interval_at};

use crate::cli::Globals;
use crate::terminal::{self, AlternateScreen, Keyboard, Screen};
use controls::{Controls, Step};
use meter::{Meter, Summary};
use source::StatusSource;

const REFRESH_INTERVAL: Duration = Duration::from_secs(1);

/// The arguments of `usher top`.
#[derive(Debug, Args)]
#[command(after_help = "Keys: up and down select a node, d drains it or puts it back into service, t transfers \
    leadership to it, q quits. Both actions ask first. The API key needs the scope `cluster`. Without a terminal, or \
    with --json, it prints a line each second.")]
pub(crate) struct TopArgs {
    /// Measure for a second, print the screen once and exit.
    #[arg(long)]
    once: bool,
}

/// Shows the cluster until `q` or Ctrl-C.
pub(crate) async fn run(args: TopArgs, globals: &Globals) -> anyhow::Result<()> {
    let (mut source, mut meter) = (StatusSource::new(globals.server.clone(), globals.key.clone()), Meter::default());
    source.asks_members = !globals.is_local_key;
    let status = source.status().await?;
    let first = meter.record(source.address(), &status);
    let mut summaries = pin!(summaries(source, meter));
    if args.once {
        let summary = summaries.next().await.unwrap_or(Ok(first))?;
        globals.output().result(&json!(summary), || draw::screen(&summary, Duration::ZERO, None, Screen::scrolling()));
        return Ok(());
    }
    let mut signals = StopSignals::listen(false)?;
    let shown = async {
        if !globals.json && terminal::is_ansi_terminal() {
            show(first, summaries, globals.key.as_deref()).await
        } else {
            print(summaries, globals.json).await
        }
    };
    tokio::select! {
        ended = shown => ended,
        _ = signals.recv() => Ok(()),
    }
}

/// Yields a summary or an error each second.
fn summaries(source: StatusSource, meter: Meter) -> impl Stream<Item = Result<Summary, RestError>> {
    let mut ticker = interval_at(Instant::now() + REFRESH_INTERVAL, REFRESH_INTERVAL);
    ticker.set_missed_tick_behavior(MissedTickBehavior::Delay);
    stream::unfold((source, meter, ticker), |(mut source, mut meter, mut ticker)| async move {
        ticker.tick().await;
        let summary = source.status().await.map(|status| meter.record(source.address(), &status));
        Some((summary, (source, meter, ticker)))
    })
}

/// Whether the API key is no longer accepted, in which case retrying does not help.
fn is_final(failure: &RestError) -> bool {
    matches!(failure, RestError::Problem { status: 401 | 403, .. })
}

/// Prints a line each second, until standard output is closed.
async fn print(
    mut summaries: impl Stream<Item = Result<Summary, RestError>> + Unpin,
    as_json: bool,
) -> anyhow::Result<()> {
    while let Some(summary) = summaries.next().await {
        let line = match summary {
            Ok(summary) if as_json => json!(summary).to_string(),
            Ok(summary) => draw::line(&summary),
            Err(failure) if is_final(&failure) => return Err(failure.into()),
            Err(failure) => {
                client::print_error(&format!("no node answers: {failure}"));
                continue;
            }
        };
        if terminal::write_stdout(&format!("{line}\n")).is_err() {
            break;
        }
    }
    Ok(())
}

/// Runs the live screen. Keys are handled at once, even while a request is pending.
async fn show(
    mut summary: Summary,
    mut summaries: impl Stream<Item = Result<Summary, RestError>> + Unpin,
    api_key: Option<&str>,
) -> anyhow::Result<()> {
    let mut resized = signal(SignalKind::window_change())?;
    let mut keyboard = Keyboard::open()?;
    let _alternate = AlternateScreen::enter();
    let mut controls = keyboard.is_some().then(Controls::default);
    let (mut received_at, mut ageing) = (Instant::now(), interval(REFRESH_INTERVAL));
    let mut acting = FuturesUnordered::new();
    loop {
        if let Some(controls) = &mut controls {
            controls.sync_selection(&summary.nodes);
        }
        terminal::redraw(&draw::screen(&summary, received_at.elapsed(), controls.as_ref(), Screen::current()));
        tokio::select! {
            Some(next) = summaries.next() => match next {
                Ok(next) => (summary, received_at) = (next, Instant::now()),
                Err(failure) if is_final(&failure) => return Err(failure.into()),
                // Keep the old summary. The screen shows how old its figures are.
                Err(_) => {}
            },
            key = next_key(keyboard.as_mut()) => {
                match controls.as_mut().zip(key).map_or(Step::Quit, |(controls, key)| controls.press(key, &summary.nodes)) {
                    Step::Stay => {}
                    Step::Quit => return Ok(()),
                    Step::Act(action) => acting.push(source::act(summary.server.clone(), api_key, action)),
                }
            }
            Some(outcome) = acting.next() => {
                if let Some(controls) = &mut controls {
                    controls.finished(outcome);
                }
            }
            _ = resized.recv() => {}
            _ = ageing.tick() => {}
        }
    }
}

async fn next_key(keyboard: Option<&mut Keyboard>) -> Option<KeyEvent> {
    match keyboard {
        Some(keyboard) => keyboard.next_key().await,
        None => std::future::pending().await,
    }
}
