//! Asks the provider once a day for disputes and failed refunds. Nothing else polls for them, because they arrive weeks
//! after an order has been settled, and a provider gives up on a webhook after a few days.

use std::time::Duration;

use booking::command::{RefundEvent, ReportRefund};
use booking::finance::lost_sales::RefundPaid;
use booking::ids::OrganizationId;
use booking::{Command, Request, State};
use raft::Cluster;

use crate::payees::Payees;
use crate::provider::{Activity, CallError, MadeRefund, Provider};
use crate::wait_until_live;

/// Stripe limits the reads of a month by the number of payments.
const INTERVAL: Duration = Duration::from_hours(24);
const RETRY_INTERVAL: Duration = Duration::from_hours(1);

pub(crate) async fn catch_up<P: Provider>(cluster: &Cluster, payees: &Payees<P>) {
    wait_until_live(cluster).await;
    loop {
        let mut pause = INTERVAL;
        for (owner, provider) in payees.all(cluster) {
            match read_account(cluster, owner, &*provider).await {
                Ok(()) => {}
                Err(CallError::Refused(why)) => tracing::debug!(why, "the provider lists no disputes or refunds"),
                Err(error) => {
                    tracing::warn!(%error, "cannot ask the provider for disputes and failed refunds; will retry");
                    pause = RETRY_INTERVAL;
                }
            }
        }
        tokio::time::sleep(pause).await;
    }
}

async fn read_account(
    cluster: &Cluster,
    owner: Option<OrganizationId>,
    provider: &impl Provider,
) -> Result<(), CallError> {
    let mut activity = provider.activity_since(cluster.now_ms()).await?;
    let dispute_error = activity.dispute_error.take();
    let state = State::clone(&cluster.state());
    for (organization, report) in news(&state, activity) {
        // An account's owner can write any metadata, so it says nothing about other organizations.
        if owner.is_none_or(|owner| owner == organization) {
            let proposed = cluster.propose(organization, Request::from_node(report)).await;
            proposed.map_err(|error| CallError::Transient(error.to_string()))?;
        }
    }
    dispute_error.map_or(Ok(()), Err)
}

/// The reports that the state lacks.
fn news(state: &State, activity: Activity) -> Vec<(OrganizationId, Command)> {
    let failures = activity.refunds.into_iter().filter_map(failure);
    let failures = failures.map(|report| (report.organization, Command::ReportRefund(Box::new(report))));
    let disputes = activity
        .disputes
        .into_iter()
        .filter(|report| report.dispute.is_news_to(state.disputes_of(report.organization, report.order)))
        .filter(|report| !state.is_booked_as_refund(report))
        .map(|report| (report.organization, Command::ReportDispute(Box::new(report))));
    failures.filter(|(_, report)| !state.is_redundant_report(report)).chain(disputes).collect()
}

fn failure(made: MadeRefund) -> Option<ReportRefund> {
    let (organization, order) = made.order?;
    let RefundPaid::Failed { reference } = made.refund.paid else { return None };
    let event = RefundEvent::Failed { reason: "the provider lists the refund as failed".into() };
    Some(ReportRefund {
        organization,
        order,
        refund: made.refund.id,
        attempt: (*made.refund.attempt)?,
        reference,
        event,
    })
}
