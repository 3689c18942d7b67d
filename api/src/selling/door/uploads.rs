//! `/api/v1/showtimes/{showtime}/scans/upload`: scans that a door made offline. Each gets its own result, so a
//! malformed or rejected scan does not keep the others from being recorded. The `booking` crate reconciles late scans
//! with those already recorded.

use std::collections::BTreeMap;

use axum::extract::State as AxumState;
use booking::command::ScanTicket;
use booking::ids::{OrganizationId, ShowtimeId, TicketId};
use booking::{Actor, Request};
use futures_util::future::join_all;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;

use super::{NoTicket, ScanBody, authorize_door, describe_verdict, scan_command};
use crate::app::App;
use crate::http::idempotency;
use crate::http::outcome::CommandResultExt;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::{LargeWriteRequest, parse};
use crate::json::time::Time;

const SCANS_MAX: usize = 500;
/// The size limit of an upload. A scan with its code takes about 300 bytes, plus the id and gate name that the door
/// chooses.
const UPLOAD_BYTES_MAX: usize = 512 * 1024;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = LateScan)]
pub(crate) struct LateScanBody {
    /// A random ID for each scan, so that uploading it again has no effect.
    #[schema(value_type = String, min_length = 16, max_length = 255)]
    id: Box<str>,
    /// When the scan was made.
    at: Time,
    scan: ScanBody,
}

/// Scans of an offline door, in any order.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct UploadBody {
    #[schema(max_items = 500, value_type = Vec<LateScanBody>)]
    scans: Vec<Value>,
}

struct ParsedScan {
    id: Box<str>,
    command: ScanTicket,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = UploadedScan)]
struct UploadedJson {
    /// ID of the scan; null if it could not be read.
    id: Option<Box<str>>,
    /// The same values as for a single scan. Also `let_in_since` (this scan was valid, but another door admitted
    /// somebody with the same ticket before this scan was uploaded) and `refused` (not recorded, see `why`).
    verdict: &'static str,
    /// False if somebody was admitted who should not have been, or the scan was refused.
    ok: bool,
    /// For `already_inside` and `let_in_since`: when the other person was admitted with this ticket.
    #[serde(skip_serializing_if = "Option::is_none")]
    since: Option<Time>,
    #[serde(skip_serializing_if = "Option::is_none")]
    gate: Option<Box<str>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    why: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Uploaded)]
pub(super) struct UploadJson {
    /// In the order of the upload.
    scans: Vec<UploadedJson>,
    /// The number of scans that admitted somebody who should not have been admitted.
    conflicts: usize,
    /// The number of scans that were not recorded. Do not upload them again unchanged.
    refused: usize,
}

fn refused(id: Option<Box<str>>, problem: &Problem) -> UploadedJson {
    let why = Some(problem.message().to_owned());
    UploadedJson { id, verdict: "refused", ok: false, since: None, gate: None, why }
}

/// Parses one scan of an upload. The error is the result to report for it.
fn parse_scan(value: &Value) -> Result<LateScanBody, UploadedJson> {
    let bytes = value.to_string();
    parse::<LateScanBody>(bytes.as_bytes()).map_err(|problem| {
        let id = value.get("id").and_then(Value::as_str).map(Into::into);
        refused(id, &problem)
    })
}

#[utoipa::path(post, path = "/api/v1/showtimes/{showtime}/scans/upload", tag = "At the door",
    summary = "Upload the scans of an offline door",
    description = "Up to 500 at a time. Scans are judged in the order they were made, also against scans by other \
        doors before and since. Each has its own result. Uploading a scan again has no effect, so if the request \
        fails, upload all of them again.", request_body = UploadBody,
    responses((status = 200, description = "The result of each scan", body = UploadJson)))]
pub(crate) async fn upload(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    LargeWriteRequest(request): LargeWriteRequest<UPLOAD_BYTES_MAX>,
) -> Result<ApiResponse, Problem> {
    let organization = authorize_door(&app, &request.caller, id).await?;
    let body: UploadBody = request.untyped_json()?;
    if body.scans.len() > SCANS_MAX {
        return Err(Problem::malformed("body", "/scans", "at most 500 scans"));
    }
    let mut results = Vec::with_capacity(body.scans.len());
    // Scans of the same ticket are proposed in sequence, because their order matters. Different tickets run
    // concurrently.
    let mut by_ticket: BTreeMap<TicketId, Vec<(usize, ParsedScan)>> = BTreeMap::new();
    for (nth, value) in body.scans.iter().enumerate() {
        let LateScanBody { id: scan, at, scan: body } = match parse_scan(value) {
            Ok(parsed) => parsed,
            Err(failure) => {
                results.push((nth, failure));
                continue;
            }
        };
        match scan_command(&app, organization, id, body, Some(at)).await {
            Ok(Ok(command)) => {
                by_ticket.entry(command.ticket).or_default().push((nth, ParsedScan { id: scan, command }));
            }
            Ok(Err(NoTicket(verdict))) => results
                .push((nth, UploadedJson { id: Some(scan), verdict, ok: false, since: None, gate: None, why: None })),
            Err(problem) if problem.kind() == Kind::MalformedRequest => {
                results.push((nth, refused(Some(scan), &problem)));
            }
            // The cluster is unavailable, so the client must retry the whole upload.
            Err(problem) => return Err(problem),
        }
    }
    let actor = request.caller.actor();
    let chains = by_ticket.into_values().map(|mut scans| async {
        scans.sort_by_key(|(_, parsed)| parsed.command.at_ms);
        let mut results = Vec::with_capacity(scans.len());
        for (nth, parsed) in scans {
            results.push((nth, record_scan(&app, organization, actor, parsed).await?));
        }
        Ok::<_, Problem>(results)
    });
    for chain in join_all(chains).await {
        results.extend(chain?);
    }
    results.sort_unstable_by_key(|(nth, _)| *nth);
    let scans: Vec<UploadedJson> = results.into_iter().map(|(_, scan)| scan).collect();
    let refused = scans.iter().filter(|scan| scan.why.is_some()).count();
    let conflicts = scans.iter().filter(|scan| !scan.ok).count() - refused;
    Ok(ApiResponse::ok(&UploadJson { scans, conflicts, refused })?.at_index(app.cluster.applied()))
}

async fn record_scan(
    app: &App,
    organization: OrganizationId,
    actor: Actor,
    parsed: ParsedScan,
) -> Result<UploadedJson, Problem> {
    let idempotency_key = match idempotency::for_scan(actor, &parsed.id, &parsed.command) {
        Ok(idempotency_key) => idempotency_key,
        Err(problem) => return Ok(refused(Some(parsed.id), &problem)),
    };
    let request = Request { actor, idempotency: Some(idempotency_key), command: parsed.command, origin: None };
    // If the cluster does not respond, the whole upload fails. The client retries it, and idempotency keys prevent
    // duplicates.
    let result = app.cluster.propose(organization, request).await?;
    if let Err(problem) = result.accepted() {
        return Ok(refused(Some(parsed.id), &problem));
    }
    let (name, ok, inside) = describe_verdict(&result.reply()?.verdict);
    let (since, gate) = inside.map(|(at_ms, gate)| (Time(at_ms), gate.into())).unzip();
    Ok(UploadedJson { id: Some(parsed.id), verdict: name, ok, since, gate, why: None })
}
