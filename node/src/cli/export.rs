//! `usher export`: saves all of an organization's data as a ZIP file.

use std::cell::Cell;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::Context as _;
use clap::Args;
use client::{Method, RestError};
use serde_json::{Value, json};

use super::accounts::own_organization;
use super::download::Download;
use super::{Globals, progress_printer};

const POLL_INTERVAL: Duration = Duration::from_secs(1);

#[derive(Debug, Args)]
pub(super) struct ExportArgs {
    /// The file to write. It must not exist yet.
    #[arg(default_value = "usher-export.zip")]
    file: PathBuf,
}

pub(super) async fn export(args: &ExportArgs, globals: &Globals) -> anyhow::Result<()> {
    let (mut rest, mut download) = (globals.rest(), Download::create(&args.file)?);
    let path = format!("/api/v1/organizations/{}/export", own_organization(&mut rest).await?);
    let (progress_path, bytes, print) = (format!("{path}/progress"), Cell::new(0), progress_printer());
    let show_progress = async {
        loop {
            tokio::time::sleep(POLL_INTERVAL).await;
            let progress = rest.get(&progress_path).await.unwrap_or_default();
            let steps = |name| progress.get(name).and_then(Value::as_u64).unwrap_or(0);
            let percent = (100 * steps("done")).checked_div(steps("total")).map(|percent| format!("{percent} %, "));
            print(&format!("exporting: {}{} MB", percent.unwrap_or_default(), bytes.get() / 1_000_000));
        }
    };
    let mut downloader = globals.rest();
    let received = tokio::select! {
        received = download.receive(&mut downloader, Method::GET, &path, &bytes) => received,
        never = show_progress => never,
    };
    if received.as_ref().is_err_and(|error| !matches!(error, RestError::Problem { .. })) {
        let progress = globals.rest().get(&progress_path).await.unwrap_or_default();
        let why = progress.get("failure").and_then(Value::as_str).map_or_default(|why| format!(" ({why})"));
        return received.with_context(|| format!("the export broke off, and nothing was saved{why}"));
    }
    received?;
    let opened = zip::ZipArchive::new(std::fs::File::open(download.partial_path())?);
    let files = opened.context("the export is incomplete, and nothing was saved")?.len();
    download.keep()?;
    let (name, bytes) = (args.file.display(), bytes.get());
    globals.output().result(&json!({"file": name.to_string(), "bytes": bytes, "files": files}), || {
        format!("{name}: {files} files, {bytes} bytes. README.html inside explains them")
    });
    Ok(())
}
