//! Asks whether the accounts that new orders are paid to can charge, and records the answer for staff. A provider may
//! go on creating payment pages for an account that it has restricted, so that only buyers would notice.

use std::collections::BTreeMap;
use std::time::Duration;

use booking::State;
use booking::command::MerchantChange;
use booking::finance::merchants::AccountId;
use booking::ids::OrganizationId;
use raft::Cluster;
use tokio::time::Instant;

use crate::payees::Payees;
use crate::provider::Provider;
use crate::{operations, reconcile};

/// How often to look for accounts that are due for a check.
const TICK: Duration = Duration::from_secs(10);
/// The intervals between an account's checks: while it has unpaid orders, while staff are shown an alert, and
/// otherwise. The last two are long because providers limit the reads of an account without sales.
const INTERVAL_SELLING: Duration = Duration::from_mins(1);
const INTERVAL_ALERTED: Duration = Duration::from_mins(10);
const INTERVAL_IDLE: Duration = Duration::from_hours(1);

pub(crate) async fn check_accounts<P: Provider>(cluster: &Cluster, payees: &Payees<P>) {
    let mut checked_at = BTreeMap::<Option<AccountId>, Instant>::new();
    loop {
        tokio::time::sleep(TICK).await;
        let unpaid = reconcile::unpaid_orders(cluster, payees);
        let accounts = accounts_in_use(&cluster.state(), payees);
        for (account, organizations) in accounts {
            let is_alerted = || cluster.state().merchants_with_alerts().any(|(id, _)| organizations.contains(&id));
            let is_due = checked_at.get(&account).map(Instant::elapsed).is_none_or(|elapsed| {
                elapsed >= INTERVAL_IDLE
                    || (elapsed >= INTERVAL_SELLING && unpaid.contains_key(&account))
                    || (elapsed >= INTERVAL_ALERTED && is_alerted())
            });
            let Ok(provider) = payees.open(account) else { continue };
            report_refused_methods(cluster, &*provider, account, &organizations).await;
            if is_due {
                checked_at.insert(account, Instant::now());
                check(cluster, &*provider, account, &organizations).await;
            }
        }
    }
}

/// The accounts of these payees that new orders are paid to, each with the organizations that sell through it.
fn accounts_in_use<P>(state: &State, payees: &Payees<P>) -> BTreeMap<Option<AccountId>, Vec<OrganizationId>> {
    let mut accounts = BTreeMap::<_, Vec<_>>::new();
    for organization in state.organizations() {
        let account = state.selling_account(organization.id).map(|(id, _)| id);
        if account.is_some() == matches!(payees, Payees::Own(_)) {
            accounts.entry(account).or_default().push(organization.id);
        }
    }
    accounts
}

async fn check(cluster: &Cluster, provider: &impl Provider, account: Option<AccountId>, sellers: &[OrganizationId]) {
    let problem = match provider.account_problem().await {
        Ok(problem) => problem.map(Box::<str>::from),
        Err(failure) => return tracing::debug!(%failure, "cannot ask the payment provider about an account"),
    };
    for &organization in sellers {
        let merchant = cluster.state().merchant(organization).cloned();
        let known = merchant.as_ref().and_then(|merchant| merchant.account_problem.as_ref());
        if known.map(|known| &known.reason) == problem.as_ref() {
            continue;
        }
        if let Some(why) = problem.as_deref() {
            tracing::warn!(%organization, why, "the payment account cannot charge");
        } else {
            tracing::info!(%organization, "the payment account can charge again");
        }
        let change = MerchantChange::AccountChecked { account: account.map(|id| id.number), problem: problem.clone() };
        if let Err(error) = operations::change_merchant(cluster, organization, change).await {
            tracing::debug!(%organization, %error, "cannot record the check of a payment account");
        }
    }
}

async fn report_refused_methods(
    cluster: &Cluster,
    provider: &impl Provider,
    account: Option<AccountId>,
    sellers: &[OrganizationId],
) {
    let Some(methods) = provider.refused_methods() else { return };
    for &organization in sellers {
        let known = cluster.state().merchant(organization).and_then(|merchant| merchant.refused_methods.0.clone());
        if known.unwrap_or_default() == methods {
            continue;
        }
        let change = MerchantChange::MethodsRefused { account: account.map(|id| id.number), methods: methods.clone() };
        if let Err(error) = operations::change_merchant(cluster, organization, change).await {
            tracing::debug!(%organization, %error, "cannot record the payment methods that are refused");
        }
    }
}
