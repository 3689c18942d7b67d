//! Passes the feed's changes to the search index, in one task for each node. Not the index itself.

use std::io;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use futures_util::FutureExt;
use raft::Cluster;
use search::Search;
use tokio::task::coop::unconstrained;

use crate::live::Hub;

/// After reading the feed, so that a busy node does not wake another thread for every entry.
const PAUSE: Duration = Duration::from_millis(10);

/// Starts the index over the cluster's state, in a folder or in memory, and follows the feed for as long as the hub lives.
pub(crate) fn start(cluster: &Cluster, hub: &Hub, folder: Option<PathBuf>) -> io::Result<Arc<Search>> {
    // First subscribed, then read: nothing is missed.
    let mut feed = cluster.subscribe();
    let read = {
        let cluster = cluster.clone();
        Arc::new(move |look: &mut search::Look<'_>| {
            let state = cluster.state();
            look(state.index(), &state);
        })
    };
    let search = Arc::new(Search::start(folder, read)?);
    let weak = Arc::downgrade(&search);
    hub.run(async move {
        loop {
            let mut next = Some(feed.recv().await);
            while let Some(item) = next {
                let Some(search) = weak.upgrade() else { return };
                match item {
                    Ok(item) => search.changed(item.index, &item.changes),
                    Err(raft::Lagged) => search.missed(),
                }
                next = unconstrained(feed.recv()).now_or_never();
            }
            tokio::time::sleep(PAUSE).await;
        }
    });
    Ok(search)
}
