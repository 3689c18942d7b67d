//! `/api/v1/audit`: the audit log, which records who did what, when and from where. Reading an organization's log needs
//! the scope `audit`; operators can read every log, including the cluster's own. The `booking` crate decides what is
//! recorded.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use axum::body::{Body, Bytes};
use axum::extract::State as AxumState;
use axum::http::request::Parts;
use axum::http::{HeaderValue, header};
use axum::response::Response;
use booking::command::{ReportAction, ReportExport};
use booking::identity::audit::{AuditEntry, AuditLog};
use booking::ids::{ClientId, KeyId, UserId};
use booking::{Actor, Command, Record, Request, State};
use futures_util::stream;
use serde::{Deserialize, Serialize};
use tokio::sync::Notify;
use utoipa::ToSchema;

use super::audit_changes::{self, ChangeJson};
use crate::app::{App, idempotent_node_request};
use crate::http::caller::Caller;
use crate::http::headers::LOG_INDEX;
use crate::http::idempotency;
use crate::http::outcome::CommandResultExt;
use crate::http::pagination::{ListQuery, OrganizationFilter, Page};
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::{self, WriteRequest};
use crate::json::time::Time;
use crate::selling::orders::csv::format_line;

/// The maximum number of entries scanned for one page, which bounds the cost of a request.
const SCANNED_MAX: usize = 10_000;
/// Entries read per batch, which bounds how long the state is locked.
const BATCH_SIZE: usize = 250;
/// The maximum number of queued background commands. Further ones are dropped.
const DEFERRED_MAX: usize = 1_000;
/// How often the leader checks for expired audit entries.
const PURGE_CHECK_INTERVAL: Duration = Duration::from_mins(10);
const PURGE_PAUSE: Duration = Duration::from_millis(100);

/// An entry of the audit log.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Deed)]
pub(crate) struct AuditEntryJson {
    number: u64,
    at: Time,
    /// ID of a user, API key or client; or `node`.
    actor: String,
    /// The actor's current name; null if the actor no longer exists.
    actor_name: Option<Box<str>>,
    /// What was done.
    action: &'static str,
    object: Box<str>,
    /// The current name of a user, the booking reference of an order, or the number of a ticket.
    object_name: Option<Box<str>>,
    /// Name of the object at that time, or a member's new role.
    name: Box<str>,
    /// Number of objects, if there were several.
    count: u32,
    address: Option<String>,
    request_id: Option<Box<str>>,
    /// SHA-256 hash of the previous entry when this one was written.
    previous: String,
    /// SHA-256 hash of this entry as it is now.
    hash: String,
    /// The object's present date, if it is a showtime.
    #[serde(skip_serializing_if = "Option::is_none")]
    performance: Option<PerformanceJson>,
    /// The fields that were changed. The hash covers them in entries from version 0.8.0 on.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    changes: Vec<ChangeJson>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = AuditPerformance)]
pub(crate) struct PerformanceJson {
    starts_at: Time,
    zone: String,
}

pub(crate) fn performance(state: &State, object: &str) -> Option<PerformanceJson> {
    let details = &state.showtime(object.parse().ok()?)?.details;
    Some(PerformanceJson { starts_at: Time(details.starts_at_ms), zone: details.zone.to_string() })
}

/// The current name of a user, API key or client.
pub(crate) fn actor_name(state: &State, actor: Actor) -> Option<Box<str>> {
    state.actor_name(actor).map(Into::into)
}

/// The name by which people know a user, a customer, an order or a ticket. A season ticket has that of its order.
pub(crate) fn object_name(state: &State, object: &str) -> Option<Box<str>> {
    if let Ok(order) = object.parse() {
        return Some(state.booking_reference(order)?.to_string().into());
    }
    if let Ok(ticket) = object.parse() {
        return Some(state.order_of_ticket(ticket)?.ticket_number(ticket).to_string().into());
    }
    if let Ok(season_ticket) = object.parse() {
        return Some(state.booking_reference(state.season_ticket(season_ticket)?.order)?.to_string().into());
    }
    if let Ok(customer) = object.parse() {
        return Some(state.customer_record(customer)?.details.name.clone());
    }
    Some(state.user(object.parse().ok()?)?.name.clone())
}

/// The current names of the actor and of the object.
type Names = (Option<Box<str>>, Option<Box<str>>, Option<PerformanceJson>);

/// Converts audit entries to JSON. The state is locked only to look up names; hashing happens afterwards, so that it
/// does not delay writes.
fn entries_json(app: &App, entries: &[Arc<AuditEntry>]) -> Vec<AuditEntryJson> {
    // An entry may name an archived order. With a copy of the state, its file is not read under the lock.
    let state = State::clone(&app.cluster.state());
    entries.iter().map(|entry| named_json(&state, entry)).collect()
}

pub(crate) fn named_json(state: &State, entry: &AuditEntry) -> AuditEntryJson {
    let object = &entry.object;
    entry_json(entry, (actor_name(state, entry.actor), object_name(state, object), performance(state, object)))
}

fn entry_json(entry: &AuditEntry, (actor_name, object_name, performance): Names) -> AuditEntryJson {
    let origin = entry.origin.as_deref();
    AuditEntryJson {
        number: entry.id.number,
        at: Time(entry.at_ms),
        actor: entry.actor.to_string(),
        actor_name,
        action: entry.action.name(),
        object: entry.object.clone(),
        object_name,
        name: entry.name.clone(),
        count: entry.count,
        address: origin.and_then(|origin| origin.address).map(|address| address.to_string()),
        request_id: origin.map(|origin| origin.request_id.clone()),
        previous: hex::encode(entry.previous),
        hash: hex::encode(entry.hash()),
        performance,
        changes: entry.changes.iter().flatten().map(ChangeJson::new).collect(),
    }
}

#[derive(Debug, Deserialize)]
struct AuditQuery {
    actor: Option<String>,
    action: Option<String>,
    object: Option<String>,
    from: Option<Time>,
    until: Option<Time>,
}

struct AuditFilter {
    log: AuditLog,
    actor: Option<String>,
    action: Option<String>,
    object: Option<String>,
    /// The start (inclusive) and end (exclusive) of the time range.
    time_range_ms: (u64, u64),
}

/// A page of matching entries, newest first.
struct AuditPage {
    entries: Vec<Arc<AuditEntry>>,
    /// The entry number before which the next page starts; `None` on the last page.
    next: Option<u64>,
    /// The page reflects at least the Raft log up to this index.
    index: u64,
}

/// Whether the text is `node`, `buyer`, or the id of a user, API key or client.
fn is_actor(text: &str) -> bool {
    matches!(text, "node" | "buyer")
        || text.parse::<UserId>().is_ok()
        || text.parse::<KeyId>().is_ok()
        || text.parse::<ClientId>().is_ok()
}

impl AuditFilter {
    fn new(log: AuditLog, query: AuditQuery) -> Result<Self, Problem> {
        let actions: Vec<&str> = booking::identity::audit::Action::ALL.iter().map(|action| action.name()).collect();
        if query.action.as_deref().is_some_and(|names| names.split(',').any(|name| !actions.contains(&name))) {
            return Err(Problem::malformed("query", "action", &format!("expected one of {}", actions.join(", "))));
        }
        if query.actor.as_deref().is_some_and(|actor| !is_actor(actor)) {
            return Err(Problem::malformed(
                "query",
                "actor",
                "expected the id of a user, API key or client, or node or buyer",
            ));
        }
        let AuditQuery { actor, action, object, from, until } = query;
        let time_range_ms = (from.map_or(0, |at| at.0), until.map_or(u64::MAX, |at| at.0));
        Ok(Self { log, actor, action, object, time_range_ms })
    }

    fn matches(&self, entry: &AuditEntry) -> bool {
        (self.time_range_ms.0..self.time_range_ms.1).contains(&entry.at_ms)
            && self.action.as_deref().is_none_or(|names| names.split(',').any(|name| name == entry.action.name()))
            && self.object.as_deref().is_none_or(|id| id == &*entry.object)
            && self.actor.as_deref().is_none_or(|id| id == entry.actor.to_string())
    }

    /// The next entries from number `last` backwards. They are copied and filtered afterwards, because the node cannot
    /// apply writes while the state is locked.
    async fn batch(&self, app: &App, last: u64) -> Result<Vec<Arc<AuditEntry>>, Problem> {
        let segment = {
            let state = app.cluster.state();
            let Some(mut segment) = state.audit_segment(self.log, last) else {
                return Ok(state.audit_entries_until(self.log, last).rev().take(BATCH_SIZE).cloned().collect());
            };
            while *segment.time_ms.start() >= self.time_range_ms.1 || *segment.time_ms.end() < self.time_range_ms.0 {
                let Some(earlier) = state.audit_segment(self.log, segment.first as u64 - 1) else {
                    return Ok(Vec::new());
                };
                segment = earlier;
            }
            segment.clone()
        };
        let records = app.cluster.read_segment(&segment).await?.into_iter().rev();
        let entries =
            records.filter_map(|(_, record)| if let Record::AuditEntry(entry) = record { Some(entry) } else { None });
        Ok(entries.filter(|entry| entry.id.number <= last).collect())
    }

    async fn find(&self, app: &App, before: Option<u64>, limit: usize) -> Result<AuditPage, Problem> {
        let mut last = before.map_or(u64::MAX, |number| number.saturating_sub(1));
        let mut page = AuditPage { entries: Vec::new(), next: None, index: app.cluster.state().index() };
        // Where cluster time was set back, an earlier entry can have a later date.
        let is_in_order = app.cluster.state().time_set_back_from_ms() < self.time_range_ms.0;
        let mut scanned = 0;
        while scanned < SCANNED_MAX {
            let batch = self.batch(app, last).await?;
            if batch.is_empty() {
                return Ok(AuditPage { next: None, ..page });
            }
            scanned += batch.len();
            for entry in batch {
                if page.entries.len() >= limit {
                    return Ok(page);
                }
                page.next = Some(entry.id.number);
                last = entry.id.number.saturating_sub(1);
                if entry.at_ms < self.time_range_ms.0 && is_in_order {
                    return Ok(AuditPage { next: None, ..page });
                }
                if self.matches(&entry) {
                    page.entries.push(entry);
                }
            }
        }
        Ok(page)
    }
}

#[utoipa::path(get, path = "/api/v1/audit", tag = "Organization", summary = "List your organization's audit log",
    description = "What staff, API keys and other programs did, newest first. It does not include what buyers do; \
        scans are listed with their ticket.",
    params(("actor" = Option<String>, Query, description = "ID of a user, API key or client"),
        ("action" = Option<String>, Query, description = "Only these actions, separated by commas"),
        ("object" = Option<String>, Query, description = "ID of the object that was changed"),
        ("from" = Option<Time>, Query, description = "At this time or later"),
        ("until" = Option<Time>, Query, description = "Before this time")),
    responses((status = 200, description = "A page of the audit log", body = Page<AuditEntryJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let log = request.caller.authorized()?.organization.into();
    let (query, filter) = request.list()?;
    page_response(&app, AuditFilter::new(log, filter)?, &query).await
}

#[utoipa::path(get, path = "/api/v1/cluster/audit", tag = "Cluster", summary = "List the cluster's audit log",
    params(("organization" = Option<String>, Query, description = "That of this organization instead"),
        ("actor" = Option<String>, Query, description = "ID of a user, API key or client"),
        ("action" = Option<String>, Query, description = "Only these actions, separated by commas"),
        ("object" = Option<String>, Query, description = "ID of the object that was changed"),
        ("from" = Option<Time>, Query, description = "At this time or later"),
        ("until" = Option<Time>, Query, description = "Before this time")),
    responses((status = 200, description = "A page of the audit log", body = Page<AuditEntryJson>)))]
pub(crate) async fn list_any(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let (query, filter) = query_of_any_log(&request)?;
    page_response(&app, filter, &query).await
}

fn query_of_any_log(request: &ReadRequest) -> Result<(ListQuery, AuditFilter), Problem> {
    let (query, filter, OrganizationFilter { organization }) = request.list_with()?;
    Ok((query, AuditFilter::new(organization.map_or(AuditLog::Cluster, AuditLog::from), filter)?))
}

async fn page_response(app: &App, filter: AuditFilter, query: &ListQuery) -> Result<ApiResponse, Problem> {
    let (limit, before) = (query.limit()?, query.after::<u64>()?);
    app.read(query.consistency.unwrap_or(Consistency::Local)).await?;
    let matched = filter.find(app, before, limit).await?;
    let items = entries_json(app, &matched.entries);
    Ok(ApiResponse::ok(&Page { items, next_cursor: matched.next.map(|number| number.to_string()) })?
        .at_index(matched.index))
}

pub(crate) const COLUMNS: &str =
    "number,at,actor,actor_name,action,object,object_name,name,count,address,request_id,previous,hash,changes\r\n";

pub(crate) fn csv_line(entry: &AuditEntryJson) -> String {
    format_line(&[
        entry.number.to_string().as_str(),
        &entry.at.to_string(),
        &entry.actor,
        entry.actor_name.as_deref().unwrap_or_default(),
        entry.action,
        &entry.object,
        entry.object_name.as_deref().unwrap_or_default(),
        &entry.name,
        &entry.count.to_string(),
        entry.address.as_deref().unwrap_or_default(),
        entry.request_id.as_deref().unwrap_or_default(),
        &entry.previous,
        &entry.hash,
        &audit_changes::to_text(&entry.changes),
    ])
}

#[utoipa::path(get, path = "/api/v1/audit.csv", tag = "Organization",
    summary = "Export your organization's audit log as CSV",
    description = "Takes the same filters as the list. Newest first, in UTF-8.",
    params(("actor" = Option<String>, Query, description = "ID of a user, API key or client"),
        ("action" = Option<String>, Query, description = "Only these actions, separated by commas"),
        ("object" = Option<String>, Query, description = "ID of the object that was changed"),
        ("from" = Option<Time>, Query, description = "At this time or later"),
        ("until" = Option<Time>, Query, description = "Before this time")),
    responses((status = 200, description = "The CSV file", body = String, content_type = "text/csv")))]
pub(crate) async fn export(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<Response, Problem> {
    let log = request.caller.authorized()?.organization.into();
    let (query, filter) = request.list()?;
    csv_response(app, AuditFilter::new(log, filter)?, &query).await
}

#[utoipa::path(get, path = "/api/v1/cluster/audit.csv", tag = "Cluster",
    summary = "Export the cluster's audit log as CSV",
    params(("organization" = Option<String>, Query, description = "That of this organization instead"),
        ("actor" = Option<String>, Query, description = "ID of a user, API key or client"),
        ("action" = Option<String>, Query, description = "Only these actions, separated by commas"),
        ("object" = Option<String>, Query, description = "ID of the object that was changed"),
        ("from" = Option<Time>, Query, description = "At this time or later"),
        ("until" = Option<Time>, Query, description = "Before this time")),
    responses((status = 200, description = "The CSV file", body = String, content_type = "text/csv")))]
pub(crate) async fn export_any(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<Response, Problem> {
    let (query, filter) = query_of_any_log(&request)?;
    csv_response(app, filter, &query).await
}

async fn csv_response(app: App, filter: AuditFilter, query: &ListQuery) -> Result<Response, Problem> {
    query.reject_pagination()?;
    app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let index = app.cluster.applied();
    let head = stream::iter([Ok(Bytes::from_static(COLUMNS.as_bytes()))]);
    // Streamed in batches. The third item of the tuple is the next cursor, or `None` at the end.
    let lines = stream::unfold((app, filter, Some(None)), |(app, filter, before)| async move {
        let matched = match filter.find(&app, before?, BATCH_SIZE).await {
            Ok(matched) => matched,
            // The error breaks the download off, so that nobody takes a part of the log for all of it.
            Err(problem) => return Some((Err(std::io::Error::other(problem.message())), (app, filter, None))),
        };
        let entries = raft::check_archive_reads_sync(|| entries_json(&app, &matched.entries));
        let lines = entries.map(|entries| entries.iter().map(csv_line).collect::<String>().into());
        Some((lines.map_err(std::io::Error::other), (app, filter, matched.next.map(Some))))
    });
    let mut response = Response::new(Body::from_stream(futures_util::StreamExt::chain(head, lines)));
    let headers = response.headers_mut();
    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("text/csv; charset=utf-8; header=present"));
    headers.insert(header::CONTENT_DISPOSITION, HeaderValue::from_static("attachment; filename=\"audit.csv\""));
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    headers.insert(LOG_INDEX, index.into());
    Ok(response)
}

/// Records an operation on the cluster before it is carried out. Fails if the audit entry cannot be written.
pub(crate) async fn must_record(
    app: &App,
    request: &WriteRequest,
    audit_action: booking::identity::audit::Action,
    object: String,
) -> Result<(), Problem> {
    let command = Command::ReportAction(ReportAction { action: audit_action, object: object.into(), user: None });
    let result = app.cluster.propose(None, request.command_request(idempotency::minted(), command)).await?;
    result.accepted()?;
    Ok(())
}

/// Records an operation on the cluster that has already happened. A failure is only logged.
pub(crate) async fn record(
    app: &App,
    request: &WriteRequest,
    audit_action: booking::identity::audit::Action,
    object: String,
) {
    if let Err(problem) = must_record(app, request, audit_action, object).await {
        tracing::error!(
            action = audit_action.name(),
            problem = problem.message(),
            "an action could not be written to the audit log"
        );
    }
}

/// Records a download of personal data before it begins.
pub(crate) async fn record_export(
    app: &App,
    caller: &Caller,
    parts: &Parts,
    export: ReportExport,
) -> Result<(), Problem> {
    let (idempotency, origin) = (Some(idempotency::minted()), Some(Box::new(write_request::origin(parts))));
    let request = Request { actor: caller.actor(), idempotency, command: Command::ReportExport(export), origin };
    app.cluster.propose(export.organization, request).await?.accepted()?;
    Ok(())
}

/// Commands that are proposed in the background, so that response times do not reveal whether an audit entry was
/// written.
#[derive(Default)]
pub(crate) struct DeferredCommands {
    queue: Mutex<VecDeque<Request>>,
    wake: Notify,
}

/// Records that someone is guessing an account's password or code. Only for audited users, and at most once an hour.
pub(crate) fn record_guessing(
    app: &App,
    request: &WriteRequest,
    email: &str,
    audit_action: booking::identity::audit::Action,
) {
    let user = app.cluster.state().user_by_address(email).filter(|user| user.is_audited()).map(|user| user.id);
    if user.is_none() || !app.identity.sign_in_attempts.should_report(email) {
        return;
    }
    let command = Command::ReportAction(ReportAction { action: audit_action, object: Box::default(), user });
    enqueue(
        app,
        Request { origin: Some(Box::new(request.origin())), ..request.command_request(idempotency::minted(), command) },
    );
}

fn enqueue(app: &App, request: Request) {
    let mut queue = app.identity.deferred_commands.queue.lock().unwrap_or_else(PoisonError::into_inner);
    if queue.len() < DEFERRED_MAX {
        queue.push_back(request);
        app.identity.deferred_commands.wake.notify_one();
    }
}

/// The background task that proposes queued commands.
pub(crate) async fn propose_deferred(app: &App) -> ! {
    loop {
        app.identity.deferred_commands.wake.notified().await;
        while let Some(request) = {
            let mut queue = app.identity.deferred_commands.queue.lock().unwrap_or_else(PoisonError::into_inner);
            queue.pop_front()
        } {
            // Failures are ignored: guessing that continues is reported again an hour later.
            drop(app.cluster.propose(None, request).await);
        }
    }
}

/// The background task that purges entries past their retention period while this node is the leader.
pub(crate) async fn purge_expired(app: &App) -> ! {
    loop {
        app.cluster.wait_for_leadership(true).await;
        let now_ms = app.cluster.state().erasure_time_ms(app.now_ms());
        let until_ms = now_ms.saturating_sub(app.config.audit_retention.as_millis() as u64);
        let due = app.cluster.state().audit_entry_before(until_ms).is_some();
        if due {
            drop(app.cluster.propose(None, idempotent_node_request(Command::PurgeAuditEntries(until_ms))).await);
        }
        tokio::time::sleep(if due { PURGE_PAUSE } else { PURGE_CHECK_INTERVAL }).await;
    }
}
