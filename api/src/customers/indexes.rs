//! This node's search index for each organization's customers. One is built when it is first searched.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};

use booking::State;
use booking::ids::OrganizationId;
use search::customers::CustomerIndex;

use crate::app::App;
use crate::http::blocking_pool::BlockingPool;
use crate::http::problem::Problem;

const QUEUE_MAX: usize = 100;

pub(crate) struct CustomerIndexes {
    by_organization: Mutex<HashMap<OrganizationId, Arc<Mutex<CustomerIndex>>>>,
    /// A pool of its own, so that a clerk on the phone does not wait for a report.
    pool: BlockingPool,
}

impl Default for CustomerIndexes {
    fn default() -> Self {
        Self { by_organization: Mutex::default(), pool: BlockingPool::new("searches for customers", QUEUE_MAX) }
    }
}

/// Runs `query` with a copy of the state, and the index at that state.
pub(super) async fn query<T: Send + 'static>(
    app: &App,
    organization: OrganizationId,
    query: impl FnOnce(&State, &CustomerIndex) -> T + Send + 'static,
) -> Result<T, Problem> {
    let (CustomerIndexes { by_organization, pool }, cluster) = (&app.customers, app.cluster.clone());
    let index = by_organization.lock().unwrap_or_else(PoisonError::into_inner).entry(organization).or_default().clone();
    pool.run(move || {
        let mut index = index.lock().unwrap_or_else(PoisonError::into_inner);
        let state = State::clone(&cluster.state());
        index.catch_up(&state, organization);
        query(&state, &index)
    })
    .await
}
