//! Once a second, the leader looks at how quickly the nodes and the payment provider answer, sets each queue's
//! admission rate, and advances the queues that are due. Those who wait are told how often to ask for their position.

use std::collections::BTreeMap;
use std::time::Duration;

use booking::command::MoveQueue;
use booking::finance::merchants::AccountId;
use booking::finance::tasks::Operation;
use booking::ids::{OrganizationId, ShowtimeId, TaskId};
use booking::limits::ADMISSION_RATE_MAX;
use booking::selling::queues::Settings;
use booking::{Added, State};
use futures_util::future::join_all;
use tokio::time::{Instant, sleep_until};

use super::rates::{ProviderLimit, QueueLoad, Rates, START_RATE, Service};
use crate::app::{App, idempotent_node_request};
use crate::operations::cluster::ping_node;

const TICK_INTERVAL: Duration = Duration::from_secs(1);
/// A step of a purchase takes several requests, so buyers would notice if each took longer than this.
const SLOW_NODE: Duration = Duration::from_millis(250);
/// Work piles up if the nodes take this much longer than at their quickest.
const BUSY_NODE: Duration = Duration::from_millis(20);
/// The provider is slow if this many buyers have waited this long for its page. A few may be stuck for other reasons.
const SLOW_PAGES: (usize, u64) = (10, 2_000);
/// Only the latest tasks are looked at, because a cancelled performance leaves thousands of refunds.
const TASKS_WITHIN_MS: u64 = 60_000;
const TASKS_MAX: usize = 10_000;
const REFRESH_S: u32 = 10;
const REFRESH_MIN_S: u32 = 2;
const REFRESH_MAX_S: u32 = 60;
/// Nodes that hold a queue back are not expected to serve more than this many times as many people soon.
const RISE_MAX: u32 = 3;

/// The most people a minute that a queue could admit before those who wait have asked again. Staff may raise its pace
/// meanwhile, but that has no effect while the provider or the nodes are the limit.
pub fn highest_rate(settings: &Settings, rate: u32, provider: Option<ProviderLimit>) -> u32 {
    let of_nodes = (rate < settings.rate_per_minute).then(|| rate.max(START_RATE) * RISE_MAX);
    of_nodes.into_iter().chain(provider.map(ProviderLimit::highest_rate)).fold(ADMISSION_RATE_MAX, u32::min)
}

/// The seconds until somebody should ask again. `ahead` is `None` unless they are waiting with a position.
pub fn refresh_seconds(settings: &Settings, highest_rate: u32, ahead: Option<u32>) -> u32 {
    // Nobody must sleep through their turn.
    let usual = REFRESH_S.min((settings.window_ms / 4_000) as u32).max(REFRESH_MIN_S);
    let Some(ahead) = ahead else { return usual };
    let wait_s = |rate_per_minute: u32| ahead.saturating_mul(60) / rate_per_minute.max(1);
    // People far back ask less often, because polls take CPU time away from sales. Pages add up to a tenth.
    let before_turn_s = (wait_s(highest_rate) * 9 / 10).min(REFRESH_MAX_S);
    (wait_s(settings.rate_per_minute) / 2).clamp(REFRESH_MIN_S, usual).max(before_turn_s)
}

/// `None` if the provider has no limit, or nothing is paid.
pub(super) fn provider_limit(app: &App, state: &State, id: ShowtimeId) -> Option<ProviderLimit> {
    let showtime = state.showtime(id)?;
    let tiers = &showtime.details.prices.tiers;
    if tiers.iter().all(|tier| tier.fees == 0 && tier.types.iter().all(|ticket_type| ticket_type.price == 0)) {
        return None;
    }
    let own = state.selling_account(showtime.organization);
    let orders_per_second = match own {
        Some((_, account)) => app.config.stripe.as_ref()?.orders_per_second(account.mode),
        None => app.config.payments.as_ref()?.orders_per_second?,
    };
    Some(ProviderLimit { account: own.map(|(id, _)| id), orders_per_second })
}

fn account_of(state: &State, organization: OrganizationId) -> Option<AccountId> {
    state.selling_account(organization).map(|(id, _)| id)
}

/// For each account, how many buyers have waited too long for its page.
fn slow_pages(state: &State, now_ms: u64) -> BTreeMap<Option<AccountId>, usize> {
    let recent = state.tasks(TaskId::mint(now_ms.saturating_sub(TASKS_WITHIN_MS), 0)).take(TASKS_MAX);
    let mut counts = BTreeMap::new();
    for task in recent.filter(|task| task.operation == Operation::CreateIntent) {
        let is_late = task.since_ms + SLOW_PAGES.1 <= now_ms;
        *counts.entry(account_of(state, task.organization)).or_default() += usize::from(is_late);
    }
    counts
}

fn loads(app: &App, state: &State, now_ms: u64, nodes: Service) -> Vec<QueueLoad> {
    let mut slow = None;
    let loads = state.queues().filter_map(|(id, queue)| {
        let showtime =
            state.showtime(id).filter(|showtime| queue.settings.is_on && now_ms < showtime.sales_end_ms())?;
        let load = QueueLoad::new(state, id, queue, provider_limit(app, state, id), now_ms);
        let mut is_provider_slow = || {
            let counts = slow.get_or_insert_with(|| slow_pages(state, now_ms));
            counts.get(&account_of(state, showtime.organization)).is_some_and(|count| *count >= SLOW_PAGES.0)
        };
        Some(QueueLoad { service: if load.demand > 0 && is_provider_slow() { Service::Slow } else { nodes }, ..load })
    });
    loads.collect()
}

/// A command for each queue that is due or has a new rate.
fn commands(state: &State, now_ms: u64, rates: &BTreeMap<ShowtimeId, u32>) -> Vec<MoveQueue> {
    let commands = state.queues().filter_map(|(showtime, queue)| {
        let rate = rates.get(&showtime).copied().unwrap_or_else(|| queue.admission_rate());
        let health = (100 * rate).div_ceil(queue.settings.rate_per_minute.max(1)).min(100) as u8;
        let rate_max = Added(Some(rate));
        let is_new = rate != queue.admission_rate() && (health, rate_max) != (queue.health, queue.rate_max);
        let is_due = is_new || state.queue_is_due(showtime, now_ms);
        is_due.then(|| MoveQueue { showtime, health, rate_max, seed: rand::random() })
    });
    commands.collect()
}

fn service_after(delay: Duration, quickest: Duration) -> Service {
    match delay.saturating_sub(quickest) {
        extra if extra >= SLOW_NODE => Service::Slow,
        extra if extra >= BUSY_NODE => Service::Busy,
        _ => Service::Quick,
    }
}

/// When the slowest of the other nodes answers. One that does not answer at all serves no buyers either.
async fn last_answer(app: &App) -> Option<Instant> {
    let status = app.cluster.status();
    let others = status.members.iter().filter(|member| member.id != status.id);
    let answers = others.map(async |member| ping_node(app, member.id).await.then(Instant::now));
    join_all(answers).await.into_iter().max().flatten()
}

pub(crate) async fn run(app: &App) -> ! {
    let (mut rates, mut nodes, mut tick) = (Rates::default(), Service::Quick, Instant::now());
    // What disks and network need without load. Until that is known, it is taken to be small.
    let mut quickest = BUSY_NODE * 2;
    loop {
        tick = (tick + TICK_INTERVAL).max(Instant::now());
        sleep_until(tick).await;
        let now_ms = app.now_ms();
        app.selling.waiting_room.draws.sweep(now_ms);
        if !app.cluster.is_leader() {
            continue;
        }
        let (commands, is_in_use) = {
            let state = app.cluster.state();
            let loads = loads(app, &state, now_ms, nodes);
            let is_in_use = loads.iter().any(|load| load.demand > 0);
            (commands(&state, now_ms, &rates.next(loads).into_iter().collect()), is_in_use)
        };
        let is_measured = !commands.is_empty();
        let moved = async {
            let moves = commands.into_iter().map(|command| app.cluster.propose(None, idempotent_node_request(command)));
            // A failed command needs no retry: its queue is still due at the next tick.
            join_all(moves).await.iter().all(Result::is_ok).then(Instant::now)
        };
        let answered = async { if is_in_use { last_answer(app).await } else { None } };
        let (moved_at, answered_at) = tokio::join!(moved, answered);
        let delay = moved_at.map(|at| at.max(answered_at.unwrap_or(at)) - tick);
        quickest = quickest.min(delay.filter(|_| is_measured).unwrap_or(quickest));
        nodes = delay.map_or(Service::Slow, |delay| service_after(delay, quickest));
    }
}
