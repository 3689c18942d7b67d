//! `/api/v1/changes`: an organization's change feed, for integrations. `view` converts a change event to JSON, and
//! `snapshot` lists all current objects as a starting point. The `booking` crate decides what counts as a change;
//! `webhooks` pushes changes.

pub(crate) mod snapshot;
pub(crate) mod view;

use std::fmt;
use std::str::FromStr;
use std::sync::Arc;
use std::time::Duration;

use axum::extract::State as AxumState;
use booking::ids::{ChangeEventId, OrganizationId};
use booking::integrations::change_feed::{self, ChangeEvent, FeedPosition};
use booking::operations::archive::{ArchiveSegment, Stream};
use booking::{Record, RecordKey};
use raft::StateGuard;
use serde::{Deserialize, Serialize};
use tokio::time::Instant;
use utoipa::ToSchema;

use crate::app::App;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, ReadRequest};
use crate::http::response::ApiResponse;
use view::ChangeJson;

const DEFAULT_LIMIT: usize = 100;
const LIMIT_MAX: usize = 500;
/// A page ends once the estimated size of its objects, in kilobytes, reaches this. See [`view::weight`].
const WEIGHT_MAX: usize = 5_000;
/// The maximum number of changes scanned per request, because the state is locked meanwhile.
const SCANNED_MAX: usize = 5_000;
const WAIT_S_MAX: u64 = 30;
/// How often a long-polling request checks whether the node is shutting down.
const SHUTDOWN_CHECK_INTERVAL: Duration = Duration::from_millis(500);
/// The minimum time between two scans by a long-polling request, however busy the log is.
const POLL_INTERVAL: Duration = Duration::from_millis(25);

/// A client's position in the feed.
#[derive(Debug, Clone, Copy)]
struct Cursor {
    point: FeedPosition,
    /// The cluster's epoch when the cursor was issued. A different epoch means that a backup was restored, after which
    /// log indexes refer to different changes. `None` if the cursor is a plain log index.
    epoch: Option<u64>,
}

impl fmt::Display for Cursor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}-{}", self.point.index, self.point.nth, self.epoch.unwrap_or_default())
    }
}

impl FromStr for Cursor {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        let numbers: Vec<u64> = text.splitn(3, '-').map(str::parse).collect::<Result<_, _>>().map_err(drop)?;
        match numbers[..] {
            [index] => Ok(Self { point: FeedPosition::end_of(index), epoch: None }),
            [index, nth, epoch] => {
                Ok(Self { point: FeedPosition { index, nth: nth.try_into().map_err(drop)? }, epoch: Some(epoch) })
            }
            _ => Err(()),
        }
    }
}

/// Fails if the pattern matches no type of change.
pub(crate) fn check_pattern(part: &str, at: &str, pattern: &str) -> Result<(), Problem> {
    if change_feed::Kind::feed_kinds().any(|kind| kind.matches(pattern)) {
        return Ok(());
    }
    let names = change_feed::Kind::feed_kinds().map(change_feed::Kind::name).collect::<Vec<_>>().join(", ");
    Err(Problem::malformed(part, at, &format!("expected `*`, a group such as `order.*`, or one of {names}")))
}

fn limit(requested: Option<usize>) -> Result<usize, Problem> {
    let limit = Some(requested.unwrap_or(DEFAULT_LIMIT)).filter(|limit| (1..=LIMIT_MAX).contains(limit));
    limit.ok_or_else(|| Problem::malformed("query", "limit", &format!("expected 1 to {LIMIT_MAX}")))
}

/// Authorises the caller and returns the organization whose feed it reads. The read is linearizable by default, so that
/// an empty page means that nothing happened, not that the node is cut off.
async fn authorize_feed(
    app: &App,
    request: &ReadRequest,
    consistency: Option<Consistency>,
) -> Result<OrganizationId, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.read(consistency.unwrap_or(Consistency::Linearizable)).await?;
    Ok(organization)
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Query {
    after: Option<String>,
    types: Option<String>,
    limit: Option<usize>,
    wait: Option<u64>,
    consistency: Option<Consistency>,
}

impl Query {
    fn kinds(&self) -> Result<Vec<change_feed::Kind>, Problem> {
        let patterns: Vec<&str> = self.types.as_deref().unwrap_or("*").split(',').map(str::trim).collect();
        patterns.iter().try_for_each(|pattern| check_pattern("query", "types", pattern))?;
        Ok(change_feed::Kind::feed_kinds()
            .filter(|kind| patterns.iter().any(|pattern| kind.matches(pattern)))
            .collect())
    }

    fn after(&self) -> Result<Option<Cursor>, Problem> {
        let malformed =
            |()| Problem::malformed("query", "after", "expected a log index, or `next` of an earlier response");
        self.after.as_deref().map(str::parse).transpose().map_err(malformed)
    }

    fn wait(&self) -> Result<Duration, Problem> {
        let wait = Some(self.wait.unwrap_or(0)).filter(|seconds| *seconds <= WAIT_S_MAX).map(Duration::from_secs);
        wait.ok_or_else(|| Problem::malformed("query", "wait", &format!("expected 0 to {WAIT_S_MAX} seconds")))
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Changes)]
struct ChangesJson {
    /// Oldest first.
    items: Vec<ChangeJson>,
    /// Send this as `after` in the next request, even if there were no items.
    next: String,
    /// Whether more changes are available right away.
    more: bool,
}

struct FeedPage {
    changes: Vec<(ChangeEventId, Arc<ChangeEvent>)>,
    next: Cursor,
    more: bool,
    index: u64,
    scanned: usize,
    weight: usize,
}

struct FeedScan<'a> {
    organization: OrganizationId,
    kinds: &'a [change_feed::Kind],
    limit: usize,
}

impl FeedScan<'_> {
    async fn read(&self, app: &App, after: Option<Cursor>) -> Result<FeedPage, Problem> {
        let (mut page, mut archived) = {
            let state = app.cluster.state();
            let next = after.unwrap_or(Cursor { point: state.horizon(self.organization), epoch: None });
            let mut page = FeedPage { changes: Vec::new(), next, more: true, index: 0, scanned: 0, weight: 0 };
            let archived = self.continue_in_memory(&state, &mut page)?;
            (page, archived)
        };
        while let Some(segment) = archived {
            for record in app.cluster.read_segment(&segment).await? {
                if let (RecordKey::ChangeEvent(id), Record::ChangeEvent(change)) = record
                    && id.position() > page.next.point
                    && !self.add(&mut page, id, &change)
                {
                    return Ok(page);
                }
            }
            archived = self.continue_in_memory(&app.cluster.state(), &mut page)?;
        }
        Ok(page)
    }

    /// Fills the page, unless its next changes are in the archive: then it returns their segment.
    fn continue_in_memory(
        &self,
        state: &StateGuard<'_>,
        page: &mut FeedPage,
    ) -> Result<Option<Arc<ArchiveSegment>>, Problem> {
        let (horizon, epoch, after) = (state.horizon(self.organization), Some(state.meta().epoch), page.next);
        if after.epoch.is_some() && after.epoch != epoch {
            return Err(Kind::ChangesGone.detail("the cluster has been restored from a backup since"));
        } else if after.point.index > state.index() {
            let why = "the log has not reached this index: the cluster may have been restored";
            return Err(Kind::ChangesGone.detail(why));
        } else if after.point < horizon {
            return Err(Kind::ChangesGone.detail(format!("changes up to log index {} are not kept", horizon.index)));
        }
        (page.next.epoch, page.index) = (epoch, state.index());
        let segment = state.segments_after(Stream::Changes(self.organization), after.point.offset()).next().cloned();
        let mut changes = state.change_events(self.organization, after.point);
        if segment.is_none() && changes.all(|(id, change)| self.add(page, id, change)) {
            (page.next.point, page.more) = (FeedPosition::end_of(page.index), false);
        }
        Ok(segment)
    }

    /// Returns false if the page is full.
    fn add(&self, page: &mut FeedPage, id: ChangeEventId, change: &Arc<ChangeEvent>) -> bool {
        if page.changes.len() == self.limit || page.weight >= WEIGHT_MAX || page.scanned == SCANNED_MAX {
            return false;
        }
        (page.next.point, page.scanned) = (id.position(), page.scanned + 1);
        if self.kinds.contains(&change.kind) {
            page.weight += view::weight(&change.object);
            page.changes.push((id, change.clone()));
        }
        true
    }
}

#[utoipa::path(get, path = "/api/v1/changes", tag = "Changes and webhooks", summary = "Read the change feed",
    description = "Everything that happens to the organization's orders, tickets, refunds, scans, events, showtimes, \
        waitlists and customers, in order and without gaps. You can go on at any node. Changes are kept for 31 days; \
        if those you ask for are gone, the answer is 410 `changes-gone`, and you start over from `/changes/snapshot`. \
        Prefer `next` to a log index, because a page can end within a log entry, and only `next` notices a restore.",
    params(
        ("after" = Option<String>, Query, description = "`next` of the previous response, `after` of a snapshot, or a log index. Without it: from the oldest change that is kept"),
        ("types" = Option<String>, Query, description = "Only these types, separated by commas, such as `order.paid,ticket.*`"),
        ("limit" = Option<u32>, Query, minimum = 1, maximum = 500, description = "Maximum number of changes; 100 by default"),
        ("wait" = Option<u32>, Query, maximum = 30, description = "If there is no change yet, wait up to this many seconds for one")),
    responses((status = 200, description = "The next changes", body = ChangesJson)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let query: Query = request.query()?;
    let (kinds, limit, mut after) = (query.kinds()?, limit(query.limit)?, query.after()?);
    let deadline = Instant::now() + query.wait()?;
    let organization = authorize_feed(&app, &request, query.consistency).await?;
    if after.is_some_and(|after| after.point.index > app.cluster.applied()) {
        // The cursor may come from a node that is ahead of this one.
        app.cluster.linearizable().await?;
    }
    let scan = FeedScan { organization, kinds: &kinds, limit };
    loop {
        let FeedPage { changes, next, more, index, .. } = scan.read(&app, after).await?;
        let remaining = deadline.saturating_duration_since(Instant::now());
        if more || !changes.is_empty() || remaining.is_zero() || app.is_draining() {
            let items = changes.iter().map(|(id, change)| view::change_json(&app, *id, change)).collect();
            return Ok(ApiResponse::ok(&ChangesJson { items, next: next.to_string(), more })?.at_index(index));
        }
        after = Some(next);
        let next_entry = app.cluster.wait_applied(index + 1, remaining.min(SHUTDOWN_CHECK_INTERVAL));
        drop(tokio::join!(next_entry, tokio::time::sleep(POLL_INTERVAL)));
    }
}
