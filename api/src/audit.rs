//! `/api/v1/audit`: the audit log, which says who did what, when and from where. An organization's log needs the scope
//! `audit`; operators can read all of them, and the cluster's own. Deliberately not here: what is recorded
//! (`booking::audit`).

use std::collections::VecDeque;
use std::convert::Infallible;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use axum::body::{Body, Bytes};
use axum::extract::State as Shared;
use axum::http::{HeaderValue, header};
use axum::response::Response;
use booking::audit::{AuditLog, Deed};
use booking::command::ReportAction;
use booking::ids::{ClientId, KeyId, OrganizationId, UserId};
use booking::{Actor, Command, Payload, Request, State};
use futures_util::stream;
use serde::Serialize;
use tokio::sync::Notify;
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::{App, own_request};
use crate::edge::LOG_INDEX;
use crate::hex::hex;
use crate::idempotency;
use crate::lists::{ListQuery, Page};
use crate::orders::csv::cells;
use crate::outcome::Outcome;
use crate::problem::Problem;
use crate::reading::{Consistency, Reading, fresh};
use crate::reply::Reply;
use crate::time::Time;

/// Deeds looked at for one page: bounds what it costs.
const LOOKED_AT_MAX: usize = 10_000;
/// Deeds taken out of the state at once: bounds the time that it is held.
const AT_ONCE_MAX: usize = 250;
/// Guessed accounts that wait to be written down; further ones are not.
const GUESSES_WAITING_MAX: usize = 1_000;
/// Filters that the lists have.
const FILTERS: [&str; 5] = ["actor", "action", "object", "from", "until"];
/// How often the leader looks whether deeds are old enough to be forgotten, and how long it waits between commands that do.
const LOOK_EACH: Duration = Duration::from_mins(10);
const PAUSE: Duration = Duration::from_millis(100);

/// An entry of the audit log.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Deed)]
pub(crate) struct DeedJson {
    number: u64,
    at: Time,
    /// ID of a user, API key or client; or `node`.
    actor: String,
    /// Its current name; null if it no longer exists.
    actor_name: Option<Box<str>>,
    /// What was done.
    action: &'static str,
    object: Box<str>,
    /// The current name, if the object is a user.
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
}

/// What somebody who acts for staff is called now.
pub(crate) fn actor_name(state: &State, actor: Actor) -> Option<Box<str>> {
    state.name_of(actor).map(Into::into)
}

/// What the actor is called now, and the object if it is a user.
type Names = (Option<Box<str>>, Option<Box<str>>);

/// Deeds as they are shown. Nothing is applied while names are looked up: so nothing is hashed then.
fn views(app: &App, deeds: &[Arc<Deed>]) -> Vec<DeedJson> {
    let names: Vec<Names> = {
        let state = app.cluster.state();
        let user = |deed: &Deed| Some(state.user(deed.object.parse().ok()?)?.name.clone());
        deeds.iter().map(|deed| (actor_name(&state, deed.actor), user(deed))).collect()
    };
    deeds.iter().zip(names).map(|(deed, names)| view(deed, names)).collect()
}

fn view(deed: &Deed, (actor_name, user_name): Names) -> DeedJson {
    let origin = deed.origin.as_deref();
    DeedJson {
        number: deed.id.number,
        at: Time(deed.at_ms),
        actor: deed.actor.to_string(),
        actor_name,
        action: deed.action.name(),
        object: deed.object.clone(),
        object_name: user_name,
        name: deed.name.clone(),
        count: deed.count,
        address: origin.and_then(|origin| origin.address).map(|address| address.to_string()),
        request_id: origin.map(|origin| origin.request.clone()),
        previous: hex(&deed.previous),
        hash: hex(&deed.hash()),
    }
}

/// Which deeds are wanted.
struct Wanted {
    log: AuditLog,
    actor: Option<String>,
    action: Option<String>,
    object: Option<String>,
    /// In ms: from, and before.
    done: (u64, u64),
}

/// Some of them, the newest first.
struct Found {
    deeds: Vec<Arc<Deed>>,
    /// Number of the action to continue before; `None` at the end.
    next: Option<u64>,
    /// Everything applied up to this index is included.
    index: u64,
}

/// Whether it is how the log could name somebody.
fn is_actor(text: &str) -> bool {
    matches!(text, "node" | "buyer")
        || text.parse::<UserId>().is_ok()
        || text.parse::<KeyId>().is_ok()
        || text.parse::<ClientId>().is_ok()
}

impl Wanted {
    fn of(log: AuditLog, query: &ListQuery) -> Result<Self, Problem> {
        let actions: Vec<&str> = booking::audit::Action::ALL.iter().map(|action| action.name()).collect();
        if query.action.as_deref().is_some_and(|name| !actions.contains(&name)) {
            return Err(Problem::malformed("query", "action", &format!("expected one of {}", actions.join(", "))));
        }
        if query.actor.as_deref().is_some_and(|actor| !is_actor(actor)) {
            return Err(Problem::malformed(
                "query",
                "actor",
                "expected the id of a user, API key or client, or node or buyer",
            ));
        }
        let (actor, action, object) = (query.actor.clone(), query.action.clone(), query.object.clone());
        let done = (query.from.map_or(0, |at| at.0), query.until.map_or(u64::MAX, |at| at.0));
        Ok(Self { log, actor, action, object, done })
    }

    fn wants(&self, deed: &Deed) -> bool {
        (self.done.0..self.done.1).contains(&deed.at_ms)
            && self.action.as_deref().is_none_or(|name| name == deed.action.name())
            && self.object.as_deref().is_none_or(|id| id == &*deed.object)
            && self.actor.as_deref().is_none_or(|id| id == deed.actor.to_string())
    }

    fn find(&self, app: &App, (before, limit): (Option<u64>, usize)) -> Found {
        let mut last = before.map_or(u64::MAX, |number| number.saturating_sub(1));
        let mut page = Found { deeds: Vec::new(), next: None, index: app.cluster.state().index() };
        for _ in 0..LOOKED_AT_MAX / AT_ONCE_MAX {
            // Nothing is applied while they are taken out: so none is looked at here.
            let some: Vec<Arc<Deed>> =
                app.cluster.state().deeds_until(self.log, last).rev().take(AT_ONCE_MAX).cloned().collect();
            let all = some.len() < AT_ONCE_MAX;
            for deed in some {
                if page.deeds.len() >= limit {
                    return page;
                }
                page.next = Some(deed.id.number);
                last = deed.id.number.saturating_sub(1);
                if deed.at_ms < self.done.0 {
                    return Found { next: None, ..page };
                }
                if self.wants(&deed) {
                    page.deeds.push(deed);
                }
            }
            if all {
                return Found { next: None, ..page };
            }
        }
        page
    }
}

#[utoipa::path(get, path = "/api/v1/audit", tag = "Organization", summary = "List your organization's audit log",
    description = "What staff, API keys and other programs did, newest first. It does not include what buyers do; \
        scans are listed with their ticket.",
    params(("actor" = Option<String>, Query, description = "ID of a user, API key or client"),
        ("action" = Option<String>, Query, description = "Only this action"),
        ("object" = Option<String>, Query, description = "ID of the object that was changed"),
        ("from" = Option<Time>, Query, description = "At this time or later"),
        ("until" = Option<Time>, Query, description = "Before this time")),
    responses((status = 200, description = "A page of the audit log", body = Page<DeedJson>)))]
pub(crate) async fn list(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    let log = reading.caller.authorized()?.organization.into();
    let query: ListQuery = reading.query()?;
    query.only(&FILTERS)?;
    page(&app, log, &query).await
}

#[utoipa::path(get, path = "/api/v1/cluster/audit", tag = "Cluster", summary = "List the cluster's audit log",
    params(("organization" = Option<String>, Query, description = "That of this organization instead"),
        ("actor" = Option<String>, Query, description = "ID of a user, API key or client"),
        ("action" = Option<String>, Query, description = "Only this action"),
        ("object" = Option<String>, Query, description = "ID of the object that was changed"),
        ("from" = Option<Time>, Query, description = "At this time or later"),
        ("until" = Option<Time>, Query, description = "Before this time")),
    responses((status = 200, description = "A page of the audit log", body = Page<DeedJson>)))]
pub(crate) async fn list_any(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    let query: ListQuery = reading.query()?;
    page(&app, any(&query)?, &query).await
}

fn any(query: &ListQuery) -> Result<AuditLog, Problem> {
    let filters: Vec<&str> = FILTERS.into_iter().chain(["organization"]).collect();
    query.only(&filters)?;
    let organization: Option<OrganizationId> = ListQuery::filter("organization", query.organization.as_ref())?;
    Ok(organization.map_or(AuditLog::Cluster, AuditLog::from))
}

async fn page(app: &App, log: AuditLog, query: &ListQuery) -> Result<Reply, Problem> {
    let wanted = Wanted::of(log, query)?;
    let (limit, before) = (query.limit()?, query.after::<u64>()?);
    fresh(app, query.consistency.unwrap_or(Consistency::Local)).await?;
    let found = wanted.find(app, (before, limit));
    let items = views(app, &found.deeds);
    Ok(Reply::ok(&Page { items, next_cursor: found.next.map(|number| number.to_string()) })?.at(found.index))
}

const COLUMNS: &str =
    "number,at,actor,actor_name,action,object,object_name,name,count,address,request_id,previous,hash\r\n";

fn line(deed: &DeedJson) -> String {
    cells(&[
        deed.number.to_string().as_str(),
        &deed.at.to_string(),
        &deed.actor,
        deed.actor_name.as_deref().unwrap_or_default(),
        deed.action,
        &deed.object,
        deed.object_name.as_deref().unwrap_or_default(),
        &deed.name,
        &deed.count.to_string(),
        deed.address.as_deref().unwrap_or_default(),
        deed.request_id.as_deref().unwrap_or_default(),
        &deed.previous,
        &deed.hash,
    ])
}

#[utoipa::path(get, path = "/api/v1/audit.csv", tag = "Organization",
    summary = "Export your organization's audit log as CSV",
    description = "Takes the same filters as the list. Newest first, in UTF-8.",
    params(("actor" = Option<String>, Query, description = "ID of a user, API key or client"),
        ("action" = Option<String>, Query, description = "Only this action"),
        ("object" = Option<String>, Query, description = "ID of the object that was changed"),
        ("from" = Option<Time>, Query, description = "At this time or later"),
        ("until" = Option<Time>, Query, description = "Before this time")),
    responses((status = 200, description = "The CSV file", body = String, content_type = "text/csv")))]
pub(crate) async fn export(Shared(app): Shared<App>, reading: Reading) -> Result<Response, Problem> {
    let log = reading.caller.authorized()?.organization.into();
    let query: ListQuery = reading.query()?;
    query.only(&FILTERS)?;
    table(app, log, &query).await
}

#[utoipa::path(get, path = "/api/v1/cluster/audit.csv", tag = "Cluster",
    summary = "Export the cluster's audit log as CSV",
    params(("organization" = Option<String>, Query, description = "That of this organization instead"),
        ("actor" = Option<String>, Query, description = "ID of a user, API key or client"),
        ("action" = Option<String>, Query, description = "Only this action"),
        ("object" = Option<String>, Query, description = "ID of the object that was changed"),
        ("from" = Option<Time>, Query, description = "At this time or later"),
        ("until" = Option<Time>, Query, description = "Before this time")),
    responses((status = 200, description = "The CSV file", body = String, content_type = "text/csv")))]
pub(crate) async fn export_any(Shared(app): Shared<App>, reading: Reading) -> Result<Response, Problem> {
    let query: ListQuery = reading.query()?;
    let log = any(&query)?;
    table(app, log, &query).await
}

async fn table(app: App, log: AuditLog, query: &ListQuery) -> Result<Response, Problem> {
    query.whole()?;
    let wanted = Wanted::of(log, query)?;
    fresh(&app, query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let index = app.cluster.applied();
    let head = stream::iter([Ok::<_, Infallible>(Bytes::from_static(COLUMNS.as_bytes()))]);
    // Written while it is read: the number before which to go on, or none at the end.
    let lines = stream::unfold((app, wanted, Some(None)), |(app, wanted, before)| async move {
        let found = wanted.find(&app, (before?, AT_ONCE_MAX));
        let lines: String = views(&app, &found.deeds).iter().map(line).collect();
        Some((Ok(lines.into()), (app, wanted, found.next.map(Some))))
    });
    let mut response = Response::new(Body::from_stream(futures_util::StreamExt::chain(head, lines)));
    let headers = response.headers_mut();
    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("text/csv; charset=utf-8; header=present"));
    headers.insert(header::CONTENT_DISPOSITION, HeaderValue::from_static("attachment; filename=\"audit.csv\""));
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    headers.insert(LOG_INDEX, index.into());
    Ok(response)
}

/// Writes down what is about to be done to the cluster itself; refuses if that cannot be.
pub(crate) async fn must_report(
    app: &App,
    action: &Action,
    what: booking::audit::Action,
    object: String,
) -> Result<(), Problem> {
    let command = Command::ReportAction(ReportAction { action: what, object: object.into(), user: None });
    let answer = app.cluster.propose(None, action.request(idempotency::minted(), command)).await?;
    answer.accepted()?;
    Ok(())
}

/// Writes down what was done to the cluster itself: it was, whatever becomes of this.
pub(crate) async fn report(app: &App, action: &Action, what: booking::audit::Action, object: String) {
    if let Err(problem) = must_report(app, action, what, object).await {
        tracing::error!(
            action = what.name(),
            problem = problem.says(),
            "an action could not be written to the audit log"
        );
    }
}

/// What is to be written down once whoever caused it was answered: how long that took must not tell whether it was.
#[derive(Default)]
pub(crate) struct Guesses {
    waiting: Mutex<VecDeque<Request>>,
    some: Notify,
}

/// Has it written down that somebody guesses what opens an account, if its user works anywhere; once an hour.
pub(crate) fn guessed(app: &App, action: &Action, email: &str, what: booking::audit::Action) {
    let user = app.cluster.state().user_by_address(email).filter(|user| user.is_audited()).map(|user| user.id);
    if user.is_none() || !app.attempts.is_news(email) {
        return;
    }
    let command = Command::ReportAction(ReportAction { action: what, object: Box::default(), user });
    push(app, Request { origin: Some(Box::new(action.origin())), ..action.request(idempotency::minted(), command) });
}

/// Has the node say something to the rules in a moment, where nobody can wait for it.
pub(crate) fn later(app: &App, command: impl Payload) {
    push(app, own_request(command).untyped());
}

fn push(app: &App, request: Request) {
    let mut waiting = app.guesses.waiting.lock().unwrap_or_else(PoisonError::into_inner);
    if waiting.len() < GUESSES_WAITING_MAX {
        waiting.push_back(request);
        app.guesses.some.notify_one();
    }
}

/// Says what is waiting to be said, such as who guesses.
pub(crate) async fn tell_guesses(app: &App) -> Infallible {
    loop {
        app.guesses.some.notified().await;
        while let Some(request) = {
            let mut waiting = app.guesses.waiting.lock().unwrap_or_else(PoisonError::into_inner);
            waiting.pop_front()
        } {
            // One that cannot be written down now is told anew, if what it is about goes on.
            drop(app.cluster.propose(None, request).await);
        }
    }
}

/// Has deeds forgotten that are older than they are kept, as long as this node leads.
pub(crate) async fn forget_old(app: &App) -> Infallible {
    loop {
        app.cluster.wait_until_leads(true).await;
        let until_ms = app.now_ms().saturating_sub(app.config.audit_kept.as_millis() as u64);
        let due = app.cluster.state().deed_before(until_ms).is_some();
        if due {
            drop(app.cluster.propose(None, own_request(Command::ForgetDeeds(until_ms))).await);
        }
        tokio::time::sleep(if due { PAUSE } else { LOOK_EACH }).await;
    }
}
