//! Checks that this binary supports the cluster's rules version, and raises that version once every member supports a
//! newer one. The versions themselves are defined in `booking`.

use std::sync::Arc;
use std::time::Duration;

use booking::{Command, Request};

use crate::node::Node;
use crate::peers::{ControlRequest, ControlResponse};

/// How often a leader that supports newer rules polls the members.
const POLL_INTERVAL: Duration = Duration::from_secs(2);
/// A member that does not respond in time counts as not supporting newer rules.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(1);

/// The error for a rules version that this binary does not support.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct UnsupportedRules {
    pub(crate) needed: u32,
    pub(crate) supported: u32,
}

impl std::fmt::Display for UnsupportedRules {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Self { needed, supported } = self;
        write!(
            f,
            "the cluster uses version {needed} of the rules, but this program supports only versions up to {supported}: \
                upgrade this node"
        )
    }
}

impl Node {
    /// Fails if this binary does not support a rules version, because this node's state would diverge from the other
    /// nodes'.
    pub(crate) fn check_rules_version(&self, needed: u32) -> Result<(), UnsupportedRules> {
        let supported = self.options.rules_version;
        if needed <= supported { Ok(()) } else { Err(UnsupportedRules { needed, supported }) }
    }

    /// The newest rules version that all members support, or `None` if a member does not respond.
    async fn common_rules_version(self: &Arc<Self>) -> Option<u32> {
        let me = self.own_ids().node_id;
        let mut lowest = self.options.rules_version;
        for member in self.members().into_iter().filter(|m| m.id != me) {
            let link = self.control_link(member.id);
            match tokio::time::timeout(RESPONSE_TIMEOUT, link.call(self, &ControlRequest::Rules)).await {
                Ok(Ok(ControlResponse::Rules(supported))) => lowest = lowest.min(supported),
                _ => return None,
            }
        }
        Some(lowest)
    }
}

/// While this node is the leader, raises the rules version as soon as all members support a newer one.
pub(crate) async fn raise(node: Arc<Node>) {
    let mut leadership = node.leadership.subscribe();
    loop {
        let me = node.own_ids().node_id;
        if leadership.wait_for(|now| now.leader == Some(me)).await.is_err() {
            return;
        }
        let now = node.replica.read().meta().rules_version;
        if now < node.options.rules_version
            && let Some(supported) = node.common_rules_version().await
            && supported > now
        {
            tracing::info!(from = now, to = supported, "all members support newer rules: they now take effect");
            let request = Request::from_node(Command::RaiseRulesVersion(supported));
            let raise = async {
                let result = node.propose(None, &request).await?;
                node.propose_with_recall(None, &request, result).await
            };
            if let Err(error) = Box::pin(raise).await {
                tracing::warn!(%error, "cannot switch to newer rules yet; will retry");
            }
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}
