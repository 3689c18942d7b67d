//! After a restore, asks the provider for the payments, refunds and disputes since the backup, and lists those that are
//! missing. It keeps asking, because an old cluster that cannot reach the backup goes on selling.

use std::collections::BTreeMap;
use std::time::Duration;

use booking::command::{ChangeLostSalesSearch, ReportDispute, SearchChange};
use booking::finance::lost_sales::search::{LostSalesSearch, Source};
use booking::finance::lost_sales::{LostOrder, LostSale};
use booking::finance::merchants::AccountId;
use booking::finance::refunds::Refund;
use booking::ids::OrderId;
use booking::limits::{DAY_MS, PAYMENT_TIME_MAX_MS};
use booking::{Request, State};
use raft::Cluster;
use tokio::time::Instant;

use crate::payees::{PayeeError, Payees};
use crate::provider::{Activity, CallError, MadeRefund, Provider};

const TICK: Duration = Duration::from_secs(1);
const LOG_AWAITED: Duration = Duration::from_mins(2);
/// The interval between two readings grows with the age of the search, between these bounds.
const INTERVAL_MIN: Duration = Duration::from_mins(1);
const INTERVAL_MAX: Duration = Duration::from_hours(1);
const SEARCH_LASTS_MS: u64 = 35 * DAY_MS;
/// Payments are listed by when they began, which can be this long before they are captured, by a clock that differs.
const OVERLAP_MS: u64 = PAYMENT_TIME_MAX_MS + 600_000;

#[derive(Debug, thiserror::Error)]
enum ReadError {
    #[error(transparent)]
    Account(#[from] PayeeError),
    #[error("{0}")]
    Call(CallError),
    #[error("its disputes cannot be read: {0}")]
    Disputes(CallError),
    #[error(transparent)]
    Cluster(#[from] raft::Error),
}

/// Returns at once if there is no search. One begins only offline, or while the workers stand by.
pub(crate) async fn search_accounts<P: Provider>(cluster: &Cluster, payees: &Payees<P>) {
    let mut tried_at = BTreeMap::<Option<AccountId>, Instant>::new();
    let started_at = Instant::now();
    loop {
        let Some(search) = cluster.state().lost_sales_search().cloned() else { return };
        // The old cluster's log knows more than the provider, so what both have is booked from the log.
        let has_backup = cluster.state().backup().is_some();
        if has_backup && !search.checks.contains_key(&Source::Backup) && started_at.elapsed() < LOG_AWAITED {
            tokio::time::sleep(TICK).await;
            continue;
        }
        let accounts: Vec<_> = match payees {
            Payees::Cluster(_) => vec![None],
            Payees::Own(_) => cluster.state().merchant_accounts().map(|(id, _)| Some(id)).collect(),
        };
        for account in accounts {
            let (source, now_ms) = (Source::Provider(account), cluster.now_ms());
            let Some(since_ms) = due_since_ms(&search, source, tried_at.get(&account), now_ms) else { continue };
            let result = read_account(cluster, payees, account, since_ms.saturating_sub(OVERLAP_MS)).await;
            tried_at.insert(account, Instant::now());
            let result = result.map(|()| now_ms).map_err(|error| error.to_string().into());
            let checked = SearchChange::Checked { requested_at_ms: search.requested_at_ms, source, result };
            if let Err(error) = cluster.propose(None, Request::from_node(ChangeLostSalesSearch(checked))).await {
                tracing::debug!(%error, "cannot record the search for lost sales; will retry");
            }
        }
        tokio::time::sleep(TICK).await;
    }
}

/// If a source is due, the time from which to read it.
fn due_since_ms(search: &LostSalesSearch, source: Source, tried_at: Option<&Instant>, now_ms: u64) -> Option<u64> {
    let Some(check) = search.checks.get(&source) else { return Some(search.since_ms) };
    let age_ms = now_ms.saturating_sub(search.requested_at_ms);
    let interval = Duration::from_millis(age_ms / 4).clamp(INTERVAL_MIN, INTERVAL_MAX);
    let is_due = age_ms < SEARCH_LASTS_MS && tried_at.is_none_or(|at| at.elapsed() >= interval);
    is_due.then(|| check.read_at_ms.unwrap_or(search.since_ms).min(now_ms))
}

async fn read_account<P: Provider>(
    cluster: &Cluster,
    payees: &Payees<P>,
    account: Option<AccountId>,
    since_ms: u64,
) -> Result<(), ReadError> {
    let provider = payees.open(account)?;
    let mut activity = provider.activity_since(since_ms).await.map_err(ReadError::Call)?;
    let state = State::clone(&cluster.state());
    // An older refund that the books lack was not lost by the restore.
    let is_booked = |made: &MadeRefund| {
        let order = made.order.and_then(|(_, id)| state.paid_order(id));
        order.is_some_and(|order| order.refund_known_as(made.refund.id).is_some())
    };
    activity.refunds.retain(|made| !made.is_older || is_booked(made));
    let dispute_error = activity.dispute_error.take();
    for made in &mut activity.refunds {
        if made.order.is_none() {
            find_order(&*provider, &state, made).await.map_err(ReadError::Call)?;
        }
    }
    // An account's owner can write any metadata, so it says nothing about other organizations.
    let is_own = |sale: &LostSale| account.is_none_or(|account| account.organization == sale.organization);
    for command in state.lost_sales_to_add(sales(&state, activity, account).into_values().filter(is_own)) {
        cluster.propose(command.0.organization, Request::from_node(command)).await?;
    }
    dispute_error.map_or(Ok(()), |error| Err(ReadError::Disputes(error)))
}

/// A refund from the provider's dashboard names no order, but its payment does.
async fn find_order<P: Provider>(provider: &P, state: &State, made: &mut MadeRefund) -> Result<(), CallError> {
    let order = match provider.poll_intent(&made.intent).await {
        Err(CallError::Refused(_)) => None,
        found => found?.order,
    };
    // Staff may have made it to settle a refund that had failed, and then it is in the books.
    let is_settled = |refund: &Refund| refund.amount == made.refund.amount && refund.reference.is_none();
    made.order =
        order.filter(|(_, id)| !state.paid_order(*id).is_some_and(|order| order.refunds.iter().any(is_settled)));
    Ok(())
}

fn sales(state: &State, activity: Activity, account: Option<AccountId>) -> BTreeMap<OrderId, LostSale> {
    let mut sales = BTreeMap::new();
    for paid in activity.payments {
        let (organization, id) = (paid.organization, paid.order);
        if state.order(id).is_none_or(|order| order.received() == 0) {
            let order = Some(Box::new(LostOrder::from_payment(paid, account.map(|account| account.number))));
            sales.insert(id, LostSale { order, ..LostSale::empty(organization, id) });
        }
    }
    for mut made in activity.refunds {
        if let Some((organization, id)) = made.order {
            *made.refund.payment = Some(id);
            sales.entry(id).or_insert_with(|| LostSale::empty(organization, id)).refunds.push(made.refund);
        }
    }
    let disputes = activity.disputes.into_iter().filter(|report| !state.is_booked_as_refund(report));
    for ReportDispute { organization, order, dispute } in disputes {
        let sale = sales.entry(order).or_insert_with(|| LostSale::empty(organization, order));
        sale.disputes.get_or_insert_default().push(dispute);
    }
    sales
}
