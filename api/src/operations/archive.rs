//! Checking the files of the archive, giving up those that are lost, and the gaps that this leaves.

use axum::extract::State as AxumState;
use axum::http::StatusCode;
use booking::Rejection;
use booking::command::GiveUpSegment;
use booking::command::rejection::Conflict;
use booking::identity::audit::AuditLog;
use booking::operations::archive::{ArchiveGap, Stream, describe_segments};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::http::outcome::CommandResultExt as _;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::time::Time;

/// The contents of a file of the archive that is lost.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ArchiveGap)]
pub(crate) struct GapJson {
    /// `orders`, `audit` or `changes`.
    kind: &'static str,
    /// When the orders were placed, or the records written. Others of that time may be in other files.
    from: Time,
    to: Time,
    /// Of all organizations.
    orders: u32,
}

impl GapJson {
    pub(crate) fn new(gap: &ArchiveGap) -> Self {
        let kind = match gap.id.stream {
            Stream::Orders => "orders",
            Stream::Audit(_) => "audit",
            Stream::Changes(_) => "changes",
        };
        Self { kind, from: Time(*gap.time_ms.start()), to: Time(*gap.time_ms.end()), orders: gap.orders }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = LostArchiveFile)]
struct LostFileJson {
    /// Its name in `files/`.
    file: String,
    /// True until this node has seen that the continuous backup lacks it too. It cannot be given up before.
    may_be_in_backup: bool,
    #[serde(flatten)]
    contents: GapJson,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Archive)]
struct ArchiveJson {
    orders: usize,
    /// The checks that this node has finished since its start.
    checks_finished: u64,
    /// The progress of the latest check, which also reads the pictures.
    files_read: usize,
    files: usize,
    /// How many files this node lacks and could not fetch.
    missing: u64,
    /// Those of them of which every node has said that it has no sound copy.
    lost: Vec<LostFileJson>,
    given_up: Vec<GapJson>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ArchiveCheck)]
struct CheckJson {
    /// The check is done when `checks_finished` of the same node has reached this.
    number: u64,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ArchiveGaps)]
struct GapsJson {
    items: Vec<GapJson>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct GiveUpBody {
    /// One of the `lost` files.
    file: String,
}

/// Describes the segments that are missing on every node; `None` if there are none.
pub(crate) fn describe_lost(app: &App) -> Option<String> {
    describe_segments(app.cluster.lost_segments().iter(), Time)
}

#[utoipa::path(get, path = "/api/v1/cluster/archive", tag = "Cluster", summary = "Get the condition of the archive",
    responses((status = 200, description = "As this node sees it", body = ArchiveJson)))]
pub(crate) async fn read(AxumState(app): AxumState<App>) -> Result<ApiResponse, Problem> {
    let (check, missing) = (app.cluster.file_check(), app.cluster.metrics().segments_missing);
    let lost = app.cluster.lost_segments().into_iter();
    let lost = lost.map(|one| LostFileJson {
        file: hex::encode(one.file),
        may_be_in_backup: app.cluster.may_be_in_backup(&one.file),
        contents: GapJson::new(&one.as_gap()),
    });
    let lost: Vec<_> = lost.collect();
    let state = app.cluster.state();
    ApiResponse::ok(&ArchiveJson {
        orders: state.archived_orders_len(),
        checks_finished: check.finished,
        files_read: check.files_read,
        files: check.files,
        missing: missing.max(lost.len() as u64),
        lost,
        given_up: state.archive_gaps().map(|gap| GapJson::new(gap)).collect(),
    })
}

#[utoipa::path(post, path = "/api/v1/cluster/archive/check", tag = "Cluster", summary = "Check this node's files now",
    description = "The node reads all its files, and replaces damaged ones with copies from other nodes.",
    responses((status = 202, description = "The check has been requested", body = CheckJson)))]
pub(crate) async fn check(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    request.no_body()?;
    ApiResponse::json(StatusCode::ACCEPTED, &CheckJson { number: app.cluster.check_files() })
}

#[utoipa::path(post, path = "/api/v1/cluster/archive/give-up", tag = "Cluster", summary = "Give up a lost file of the archive",
    description = "Lists, exports and erasures then work without its contents. This cannot be undone. Orders that can \
        still be read in this node's copy are saved. 409 unless every node and the continuous backup are \
        known to have no sound copy.",
    request_body = GiveUpBody, responses((status = 204, description = "Given up")))]
pub(crate) async fn give_up(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let GiveUpBody { file } = request.json()?;
    app.cluster.linearizable().await?;
    let segment = app.cluster.state().archive_segments().find(|segment| hex::encode(segment.file) == file).cloned();
    let segment = segment.ok_or_else(|| Kind::NotFound.detail("the archive has no such file"))?;
    if app.cluster.may_be_in_backup(&segment.file) {
        return Err(Kind::Conflict.detail(
            "the continuous backup may still have this file: try again in a minute, see `usher backup status`, or turn \
             the backup off if it is lost too",
        ));
    } else if !app.cluster.prepare_to_give_up(&segment).await? {
        return Err(Kind::Conflict.detail("a node has this file, or has not answered"));
    }
    let result = app.propose(&request, None, GiveUpSegment { id: segment.id }).await?;
    // The segment has gone if all its orders could be saved.
    if result.outcome != Err(Rejection::from(Conflict::SegmentOutdated)) {
        result.accepted()?;
    }
    Ok(ApiResponse::no_content().with_result(&result))
}

#[utoipa::path(get, path = "/api/v1/archive-gaps", tag = "Holds and orders", summary = "List what is lost from the archive",
    description = "Lists, reports and exports lack these records, because an operator has given up their file. While \
        orders are lacking, those responses have the header `Usher-Archive-Gap`.",
    responses((status = 200, description = "Usually none", body = GapsJson)))]
pub(crate) async fn list_gaps(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let state = app.read(request.consistency(Consistency::Local)?).await?;
    let own = [Stream::Orders, Stream::Audit(AuditLog::from(organization)), Stream::Changes(organization)];
    let items = state.archive_gaps().filter(|gap| own.contains(&gap.id.stream)).map(|gap| GapJson::new(gap)).collect();
    Ok(state.ok(&GapsJson { items })?.with_body_etag())
}
