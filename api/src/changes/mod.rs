//! `/api/v1/changes`: an organization's change feed, for other programs. `view`: one change as JSON; `snapshot`: everything
//! as it is now, to start from. Deliberately not here: what counts as a change (`booking::notices`), and pushing them (`webhooks`).

pub(crate) mod snapshot;
pub(crate) mod view;

use std::fmt;
use std::str::FromStr;
use std::sync::Arc;
use std::time::Duration;

use axum::extract::State as Shared;
use booking::ids::{NoticeId, OrganizationId};
use booking::notices::{self, Notice, Point};
use booking::rules_version;
use serde::{Deserialize, Serialize};
use tokio::time::Instant;
use utoipa::ToSchema;

use crate::app::App;
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Reading, fresh};
use crate::reply::Reply;
use view::ChangeJson;

const LIMIT: usize = 100;
const LIMIT_MAX: usize = 500;
/// A page ends once its objects have this many tickets and other parts, which keeps it to a few megabytes.
const WEIGHT_MAX: usize = 5_000;
/// Changes that one request looks through: the state cannot be written meanwhile.
const LOOKED_AT_MAX: usize = 5_000;
const WAIT_S_MAX: u64 = 30;
/// How often a waiting request looks whether the node is stopping.
const STOP_NOTICED_WITHIN: Duration = Duration::from_millis(500);
/// A waiting request looks at the feed no more often than this, however busy the log is.
const LOOK_EVERY: Duration = Duration::from_millis(25);

/// Where a reader has got to.
#[derive(Debug, Clone, Copy)]
struct Cursor {
    point: Point,
    /// Tells a restored backup, whose log indexes mean other changes. A plain log index has none.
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
            [index] => Ok(Self { point: Point::end_of(index), epoch: None }),
            [index, nth, epoch] => {
                Ok(Self { point: Point { index, nth: nth.try_into().map_err(drop)? }, epoch: Some(epoch) })
            }
            _ => Err(()),
        }
    }
}

/// Refuses a pattern that names no type of change.
pub(crate) fn check_pattern(part: &str, at: &str, pattern: &str) -> Result<(), Problem> {
    if notices::Kind::of_feed().any(|kind| kind.matches(pattern)) {
        return Ok(());
    }
    let names = notices::Kind::of_feed().map(notices::Kind::name).collect::<Vec<_>>().join(", ");
    Err(Problem::malformed(part, at, &format!("expected `*`, a group such as `order.*`, or one of {names}")))
}

fn limit(asked: Option<usize>) -> Result<usize, Problem> {
    let limit = Some(asked.unwrap_or(LIMIT)).filter(|limit| (1..=LIMIT_MAX).contains(limit));
    limit.ok_or_else(|| Problem::malformed("query", "limit", &format!("expected 1 to {LIMIT_MAX}")))
}

/// Whose feed the caller reads. By default the node first makes sure that it is not cut off, so that silence means that
/// nothing happened.
async fn open(app: &App, reading: &Reading, consistency: Option<Consistency>) -> Result<OrganizationId, Problem> {
    let organization = reading.caller.authorized()?.organization;
    fresh(app, consistency.unwrap_or(Consistency::Linearizable)).await?;
    if app.cluster.state().meta().rules_version < rules_version::CHANGE_FEED {
        return Err(Problem::upgrading("the change feed starts once every node of the cluster has been upgraded"));
    }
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
    fn kinds(&self) -> Result<Vec<notices::Kind>, Problem> {
        let patterns: Vec<&str> = self.types.as_deref().unwrap_or("*").split(',').map(str::trim).collect();
        patterns.iter().try_for_each(|pattern| check_pattern("query", "types", pattern))?;
        Ok(notices::Kind::of_feed().filter(|kind| patterns.iter().any(|pattern| kind.matches(pattern))).collect())
    }

    fn after(&self) -> Result<Option<Cursor>, Problem> {
        let wrong = |()| Problem::malformed("query", "after", "expected a log index, or `next` of an earlier response");
        self.after.as_deref().map(str::parse).transpose().map_err(wrong)
    }

    fn wait(&self) -> Result<Duration, Problem> {
        let wait = Some(self.wait.unwrap_or(0)).filter(|seconds| *seconds <= WAIT_S_MAX).map(Duration::from_secs);
        wait.ok_or_else(|| Problem::malformed("query", "wait", &format!("expected 0 to {WAIT_S_MAX} seconds")))
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Changes)]
struct ChangesJson {
    /// The oldest first.
    items: Vec<ChangeJson>,
    /// Send it as `after` next time, also if there were no items.
    next: String,
    /// Whether the next request should follow at once.
    more: bool,
}

/// One look at the feed.
struct Found {
    notices: Vec<(NoticeId, Arc<Notice>)>,
    next: Cursor,
    more: bool,
    index: u64,
}

fn look(
    app: &App,
    organization: OrganizationId,
    after: Option<Cursor>,
    (kinds, limit): (&[notices::Kind], usize),
) -> Result<Found, Problem> {
    let state = app.cluster.state();
    let (horizon, epoch, index) = (state.horizon(organization), Some(state.meta().epoch), state.index());
    let after = after.unwrap_or(Cursor { point: horizon, epoch });
    if after.epoch.is_some() && after.epoch != epoch {
        return Err(Kind::ChangesGone.detail("the cluster has been restored from a backup since"));
    }
    if after.point.index > index {
        return Err(Kind::ChangesGone.detail("the log has not reached this index: the cluster may have been restored"));
    }
    if after.point < horizon {
        return Err(Kind::ChangesGone.detail(format!("changes up to log index {} are not kept", horizon.index)));
    }
    let mut found = Found { notices: Vec::new(), next: Cursor { epoch, ..after }, more: true, index };
    let mut weight = 0;
    for (looked_at, (id, notice)) in state.notices(organization, after.point).enumerate() {
        if found.notices.len() == limit || weight >= WEIGHT_MAX || looked_at == LOOKED_AT_MAX {
            return Ok(found);
        }
        found.next.point = id.point();
        if kinds.contains(&notice.kind) {
            weight += view::weight(&notice.object);
            found.notices.push((id, notice.clone()));
        }
    }
    Ok(Found { next: Cursor { point: Point::end_of(index), epoch }, more: false, ..found })
}

#[utoipa::path(get, path = "/api/v1/changes", tag = "Changes and webhooks", summary = "Read the change feed",
    description = "Everything that happens to the organization's orders, tickets, refunds, scans, events, showtimes and \
        waitlists, in order and without gaps. You can go on at any node. Changes are kept for 31 days; if those you ask \
        for are gone, the answer is 410 `changes-gone`, and you start over from `/changes/snapshot`.",
    params(
        ("after" = Option<String>, Query, description = "`next` of the previous response, `after` of a snapshot, or a log index. Without it: from the oldest change that is kept"),
        ("types" = Option<String>, Query, description = "Only these types, separated by commas, such as `order.paid,ticket.*`"),
        ("limit" = Option<u32>, Query, minimum = 1, maximum = 500, description = "Maximum number of changes; 100 by default"),
        ("wait" = Option<u32>, Query, maximum = 30, description = "If there is no change yet, wait up to this many seconds for one")),
    responses((status = 200, description = "The next changes", body = ChangesJson)))]
pub(crate) async fn list(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    let query: Query = reading.query()?;
    let (kinds, limit, mut after) = (query.kinds()?, limit(query.limit)?, query.after()?);
    let until = Instant::now() + query.wait()?;
    let organization = open(&app, &reading, query.consistency).await?;
    if after.is_some_and(|after| after.point.index > app.cluster.applied()) {
        // It may come from a node that is further along.
        app.cluster.linearizable().await?;
    }
    loop {
        let Found { notices, next, more, index } = look(&app, organization, after, (&kinds, limit))?;
        let left = until.saturating_duration_since(Instant::now());
        if more || !notices.is_empty() || left.is_zero() || app.is_draining() {
            let items = notices.iter().map(|(id, notice)| view::change(&app, *id, notice)).collect();
            return Ok(Reply::ok(&ChangesJson { items, next: next.to_string(), more })?.at(index));
        }
        after = Some(next);
        let news = app.cluster.wait_applied(index + 1, left.min(STOP_NOTICED_WITHIN));
        drop(tokio::join!(news, tokio::time::sleep(LOOK_EVERY)));
    }
}
