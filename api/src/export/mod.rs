//! `/api/v1/organizations/{organization}/export`: all of an organization's data at one log index, as a ZIP file. A
//! thread writes it from a copy of the state as fast as the client reads it, so it is never whole in memory or on disk.
//!
//! - `contents`: the table of the files, and of the records that are left out
//! - `catalogue`, `customers`, `sales`, `books`, `lists`, `settings`, `readme`: the files
//! - `output`, `packing`, `progress`: writing them, the ZIP stream, and how far it has come

mod books;
mod catalogue;
pub(crate) mod contents;
mod customers;
pub(crate) mod lists;
mod output;
mod packing;
pub(crate) mod progress;
mod readme;
mod sales;
mod settings;

use std::cell::RefCell;
use std::collections::HashMap;
use std::sync::Arc;

use axum::body::Body;
use axum::extract::State as AxumState;
use axum::http::header;
use axum::http::request::Parts;
use axum::response::{IntoResponse as _, Response};
use booking::State;
use booking::catalogue::Showtime;
use booking::command::ReportExport;
use booking::identity::api_keys::Scope;
use booking::ids::{OrganizationId, TicketId};
use documents::spreadsheet::Locale;
use futures_util::stream;
use search::names::{Umlauts, slug};
use tokio::runtime::Handle;
use tokio::sync::mpsc;

use crate::app::App;
use crate::http::headers::LOG_INDEX;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::identity::accounts::confirmation;
use crate::identity::audit;
use crate::json::time::Time;
use output::Output;

/// The most chunks that are written before the client has received them.
const CHUNKS_AHEAD: usize = 8;
/// A low thread priority, so that sales come first but a busy node does not starve the download.
const NICE: i32 = 10;

#[derive(Debug, thiserror::Error)]
enum Error {
    #[error(transparent)]
    Io(#[from] std::io::Error),
    #[error(transparent)]
    Zip(#[from] zip::result::ZipError),
    #[error(transparent)]
    Json(#[from] serde_json::Error),
    #[error(transparent)]
    Cluster(#[from] raft::Error),
    #[error("cannot write the invoice {0} as a PDF")]
    Invoice(String),
}

type Written = Result<(), Error>;

/// What the files are made from.
struct Source {
    app: App,
    state: State,
    organization: OrganizationId,
    index: u64,
    now_ms: u64,
    /// For the files that may have to be fetched from another node.
    runtime: Handle,
    /// The codes of tickets for performances to come, which are in three files and slow to sign.
    upcoming_codes: RefCell<HashMap<TicketId, Box<str>>>,
}

impl Source {
    /// The tables are in English whoever asks, so that programs can rely on their headings.
    fn locale() -> Locale {
        Locale::for_language(Some("en"))
    }

    fn name(&self) -> &str {
        self.state.organization(self.organization).map_or("", |organization| &organization.name)
    }

    fn showtimes(&self) -> impl Iterator<Item = &Arc<Showtime>> {
        let events = self.state.events().filter(|event| event.organization == self.organization);
        events.flat_map(|event| self.state.showtimes_of(event.id))
    }

    /// Visits items with a state that forgets the archived orders that it has read, so that memory stays bounded.
    fn each<T>(&self, mut items: impl Iterator<Item = T>, mut visit: impl FnMut(&State, T) -> Written) -> Written {
        let mut state = Box::new(self.state.clone());
        items.try_for_each(|item| {
            state.trim_archive_cache();
            visit(&state, item)
        })
    }
}

/// A part of a file name that every system accepts.
fn file_name(name: &str) -> String {
    let name = slug(name, Umlauts::AddE);
    name.chars().filter(|c| c.is_ascii_alphanumeric() || *c == '-').collect()
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/export", tag = "Organization",
    summary = "Export all of an organization's data",
    description = "A ZIP file of CSV and JSON files, invoices and pictures, all at one log index. Its `README.html` \
        explains them. It has personal data and the codes of tickets and vouchers, but no passwords or keys. It is \
        streamed, and breaks off if it cannot be completed.\n\nAlso needs the scopes `sell` and `members`, and among \
        members an owner; a browser has to confirm the password first. Recorded in the audit log. 409 with the reason \
        `export-running` while this node is exporting the organization, or four others.",
    extensions(("x-also-scopes" = json!(["sell", "members"]))),
    responses((status = 200, description = "The file", body = String, content_type = "application/zip")))]
pub(crate) async fn download(
    AxumState(app): AxumState<App>,
    Id(organization): Id<OrganizationId>,
    parts: Parts,
    request: ReadRequest,
) -> Result<Response, Problem> {
    let caller = &request.caller;
    caller.authorized()?.must_work_for(organization)?;
    [Scope::Sell, Scope::Members].into_iter().try_for_each(|scope| caller.must_have_scope(&[scope]))?;
    request.consistency(Consistency::Linearizable)?;
    confirmation::require(&app, caller, &request.headers)?;
    app.must_have_memory()?;
    let progress = app.exports.begin(organization)?;
    let customers = app.cluster.state().customer_count(organization) as u32;
    audit::record_export(&app, caller, &parts, ReportExport { organization, is_whole: true, customers }).await?;
    app.cluster.linearizable().await?;

    let (copy, now_ms, runtime) = (app.cluster.detach(), app.now_ms(), Handle::current());
    let (state, index) = (copy.state().clone(), copy.index());
    let source =
        Box::new(Source { app, state, organization, index, now_ms, runtime, upcoming_codes: RefCell::default() });
    let day: String = Time(now_ms).to_string().chars().take_while(|c| *c != 'T').collect();
    let disposition = format!("attachment; filename=\"usher-{}-{day}.zip\"", file_name(source.name()));
    let (sender, receiver) = mpsc::channel(CHUNKS_AHEAD);
    let write = move || {
        platform::set_thread_niceness(NICE);
        Output::write(&sender, progress, now_ms, |output| contents::write(&source, output));
    };
    std::thread::Builder::new().name("export".to_owned()).spawn(write).map_err(|error| {
        tracing::error!(%error, "cannot start a thread for an export");
        Kind::Internal.problem()
    })?;
    let body = stream::unfold(receiver, |mut receiver| async move { Some((receiver.recv().await?, receiver)) });
    let headers = [
        (header::CONTENT_TYPE, "application/zip".to_owned()),
        (header::CONTENT_DISPOSITION, disposition),
        (header::CACHE_CONTROL, "no-store".to_owned()),
        (LOG_INDEX, index.to_string()),
    ];
    Ok((headers, Body::from_stream(body)).into_response())
}
