//! Which account the calls about an order go to. The cluster's provider and the organizations' own accounts are worked
//! for separately, and every order belongs to exactly one of the two.

use std::sync::Arc;

use booking::State;
use booking::ids::{OrderId, OrganizationId};
use booking::merchants::AccountId;
use raft::Cluster;

/// Opens an organization's own account with the keys that it has now, or says why it cannot. It may read the state.
type Open<P> = dyn Fn(AccountId) -> Result<Arc<P>, String> + Send + Sync;

/// The accounts that one [`crate::run_for`] works with.
pub enum Payees<P> {
    /// The cluster's provider, for orders that are not tied to an account.
    Cluster(Arc<P>),
    /// The organizations' own accounts, each for the orders that are tied to it.
    Own(Box<Open<P>>),
}

impl<P> Payees<P> {
    /// Whether an order is paid to one of these.
    pub(crate) fn have(&self, state: &State, order: OrderId) -> bool {
        state.payee(order).is_some() == matches!(self, Self::Own(_))
    }

    /// The account that an order is paid to.
    pub(crate) fn of(&self, cluster: &Cluster, order: OrderId) -> Result<Arc<P>, String> {
        let account = cluster.state().payee(order);
        match (self, account) {
            (Self::Cluster(provider), None) => Ok(provider.clone()),
            (Self::Own(open), Some(account)) => open(account),
            (Self::Cluster(_), Some(_)) | (Self::Own(_), None) => {
                Err("the order is paid to another account".to_owned())
            }
        }
    }

    /// All that can be opened, each with the organization that it belongs to, if any.
    pub(crate) fn all(&self, cluster: &Cluster) -> Vec<(Option<OrganizationId>, Arc<P>)> {
        match self {
            Self::Cluster(provider) => vec![(None, provider.clone())],
            Self::Own(open) => {
                let accounts: Vec<AccountId> = cluster.state().merchant_accounts().map(|(id, _)| id).collect();
                accounts.into_iter().filter_map(|id| Some((Some(id.organization), open(id).ok()?))).collect()
            }
        }
    }
}
