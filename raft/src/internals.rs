//! What the tests in `raft/tests` need of the private modules. It is no API: nothing else may use it.
//!
//! An item of those modules is `pub` rather than `pub(crate)` only because a test needs it.

use crate::Cluster;
use crate::peers::Party;
use crate::sync::lock;

/// Makes a public module with the `pub` items of each private one.
macro_rules! expose {
    ($($module:ident),* in $parent:path) => {
        $(pub mod $module {
            use $parent as parent;
            pub use parent::$module::*;
        })*
    };
}

expose!(admission, answer, clock, codec, duties, proposer, replica, start, sync, touched, types, wire in crate);
expose!(write_behind in crate);
expose!(append, frame, handshake, message, plausible, server, snapshot_stream, tls, unproven in crate::peers);
expose!(socket in crate::network);

/// The identity that a node shows in a handshake.
pub fn party(cluster: &Cluster) -> Party {
    cluster.node().party()
}

/// Whether a node serves a stream that `peer` opened.
pub fn has_inbound_stream(cluster: &Cluster, peer: u64) -> bool {
    lock(&cluster.node().inbound).keys().any(|(id, _)| *id == peer)
}

/// Closes all streams that peers have opened to a node.
pub fn drop_inbound_streams(cluster: &Cluster) {
    lock(&cluster.node().inbound).clear();
}
