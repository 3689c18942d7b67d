//! Turns traced requests into spans. The node that answered a request asks all nodes when they synced and applied its
//! log entry, and exports their spans with its own. Each time is by the clock of the node that it is about.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use axum::http::Method;
use futures_util::future::join_all;
use raft::{Proposed, Stretch};
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

use super::Traced;
use crate::app::App;
use crate::cluster::{Question, ask};

/// Time for the slowest follower to apply what has been answered: it hears of a commit with the next heartbeat at the latest.
const SETTLED_AFTER: Duration = Duration::from_millis(500);
/// Entries that one question asks about.
const ASKED_MAX: usize = 1_000;

/// When something began and ended, in ns since 1970.
type During = (u64, u64);

/// The value of an attribute.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Attribute {
    /// A text.
    Text(String),
    /// A number.
    Number(u64),
}

/// Something that a node did for a request.
#[derive(Debug, Clone)]
pub struct Span {
    /// The trace's id.
    pub trace: u128,
    /// Its own.
    pub id: u64,
    /// Its parent's.
    pub parent: Option<u64>,
    /// The node that did it.
    pub node: u64,
    /// What it was.
    pub name: String,
    /// When it began and ended, in ns since 1970.
    pub during: During,
    /// Whether it is the request itself, and not a step of it.
    pub is_request: bool,
    /// Whether the cluster failed, as opposed to refusing.
    pub has_failed: bool,
    /// By the names of OpenTelemetry's conventions, where it has some.
    pub attributes: Vec<(&'static str, Attribute)>,
}

impl Span {
    fn child(&self, node: u64, name: &str, (began, ended): During) -> Self {
        Self {
            trace: self.trace,
            id: rand::random_range(1..=u64::MAX),
            parent: Some(self.id),
            node,
            name: name.to_owned(),
            // Two machines' clocks may disagree.
            during: (began, ended.max(began)),
            is_request: false,
            has_failed: false,
            attributes: Vec::new(),
        }
    }
}

/// Says what the wall clock showed at an instant.
struct Clock(Instant, u64);

impl Clock {
    #[expect(clippy::disallowed_methods, reason = "spans need more than milliseconds, and nothing is decided by them")]
    fn now() -> Self {
        Self(Instant::now(), SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_nanos() as u64)
    }

    fn during(&self, (began, ended): Stretch) -> During {
        let at = |instant| self.1.saturating_sub(self.0.saturating_duration_since(instant).as_nanos() as u64);
        (at(began), at(ended))
    }
}

/// What a node says of one entry.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub(crate) struct Times {
    sync: Option<During>,
    apply: Option<During>,
}

/// This node's answer about some entries.
pub(crate) fn times(app: &App, indexes: &[u64]) -> BTreeMap<u64, Times> {
    let known: Vec<_> =
        indexes.iter().take(ASKED_MAX).filter_map(|index| Some((*index, app.cluster.entry_times(*index)?))).collect();
    let clock = Clock::now();
    let during = |stretch: Option<Stretch>| stretch.map(|stretch| clock.during(stretch));
    known.into_iter().map(|(index, of)| (index, Times { sync: during(of.sync), apply: during(of.apply) })).collect()
}

/// What each node said, by log index.
type Said = Vec<(u64, BTreeMap<u64, Times>)>;

/// The spans of the requests that were traced since the last call. A node that does not answer has none in them.
pub(crate) async fn take(app: &App) -> Vec<Span> {
    let traced = std::mem::take(&mut *app.traces.waiting());
    let indexes: BTreeSet<u64> = traced.iter().flat_map(|one| &one.proposed).filter_map(|one| one.index).collect();
    let status = app.cluster.status();
    let mut said = Said::new();
    if !indexes.is_empty() {
        tokio::time::sleep(SETTLED_AFTER).await;
        let indexes: &Vec<u64> = &indexes.into_iter().take(ASKED_MAX).collect();
        let answers = status.members.iter().map(|member| async move {
            let answer = ask(app, member.id, Question::Times(indexes.clone())).await;
            (member.id, answer.and_then(|answer| serde_json::from_value(answer).ok()).unwrap_or_default())
        });
        said = join_all(answers).await;
    }
    let clock = Clock::now();
    traced.into_iter().flat_map(|one| of_request(one, status.id, &clock, &said)).collect()
}

fn of_request(traced: Traced, me: u64, clock: &Clock, said: &Said) -> Vec<Span> {
    let usual = [Method::GET, Method::HEAD, Method::POST, Method::PUT, Method::PATCH, Method::DELETE, Method::OPTIONS];
    let method = usual.contains(&traced.method).then(|| traced.method.as_str());
    let route = Some(traced.route).filter(|route| route.starts_with('/'));
    let mut attributes = vec![
        ("http.request.method", Attribute::Text(method.unwrap_or("_OTHER").to_owned())),
        ("http.response.status_code", Attribute::Number(traced.status.into())),
        ("usher.request.id", Attribute::Text(traced.request_id)),
    ];
    attributes.extend(route.map(|route| ("http.route", Attribute::Text(route.to_owned()))));
    let request = Span {
        trace: traced.trace,
        id: rand::random_range(1..=u64::MAX),
        parent: traced.parent,
        node: me,
        name: [method.unwrap_or("HTTP")].into_iter().chain(route).collect::<Vec<_>>().join(" "),
        during: clock.during(traced.took),
        is_request: true,
        has_failed: traced.status >= 500,
        attributes,
    };
    let mut spans: Vec<Span> = traced.proposed.iter().flat_map(|one| of_proposal(&request, one, clock, said)).collect();
    let last = traced.proposed.last().map(|last| clock.during(last.took));
    spans.extend(last.map(|(_, ended)| request.child(me, "answer", (ended, request.during.1))));
    spans.push(request);
    spans
}

fn of_proposal(request: &Span, proposed: &Proposed, clock: &Clock, said: &Said) -> Vec<Span> {
    let me = request.node;
    let propose =
        Span { has_failed: proposed.index.is_none(), ..request.child(me, "propose", clock.during(proposed.took)) };
    let Some(index) = proposed.index else { return vec![propose] };
    let nodes = said.iter().filter_map(|(node, times)| Some((*node, *times.get(&index)?)));
    let leader = nodes.clone().find(|(node, _)| Some(*node) == proposed.leader);
    let mut spans = Vec::new();
    let mut entry = propose.clone();
    if let Some((leader, Times { sync: Some((logged, _)), apply: Some((_, applied)) })) = leader {
        spans.push(propose.child(me, if leader == me { "wait" } else { "forward" }, (propose.during.0, logged)));
        let attributes = vec![("usher.log.index", Attribute::Number(index))];
        entry = Span { attributes, ..propose.child(leader, "log entry", (logged, applied)) };
        spans.push(entry.clone());
    }
    for (node, times) in nodes {
        spans.extend(times.sync.map(|during| entry.child(node, "sync", during)));
        spans.extend(times.apply.map(|during| entry.child(node, "apply", during)));
    }
    spans.push(propose);
    spans
}
