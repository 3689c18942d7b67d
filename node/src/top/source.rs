//! Asks the cluster through any node that answers: the one that was named, and then those that the cluster lists.

use std::time::Duration;

use client::{Address, Failure, Rest, items, text};
use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;
use serde_json::{Value, json};
use tokio::time::timeout;

use super::controls::{Action, Kind};

/// A node waits up to two seconds for peers that do not answer.
const STATUS_WITHIN: Duration = Duration::from_secs(3);
const ACTION_WITHIN: Duration = Duration::from_secs(15);

pub(super) struct Source {
    named: Address,
    key: Option<String>,
    /// Where the last answer came from, and the connection to it while that works.
    address: Address,
    rest: Option<Rest>,
    /// The members in the last answer that listed any.
    members: Vec<Address>,
}

impl Source {
    pub(super) fn new(named: Address, key: Option<String>) -> Self {
        Self { address: named.clone(), named, key, rest: None, members: Vec::new() }
    }

    /// The node that gave the last answer.
    pub(super) fn address(&self) -> &Address {
        &self.address
    }

    /// The cluster's status. If the current node fails or knows no leader, the others are asked too: it may be the only
    /// one that is cut off.
    pub(super) async fn status(&mut self) -> Result<Value, Failure> {
        let rest = self.rest.take().unwrap_or_else(|| connect(self.address.clone(), self.key.as_deref()));
        let mut best = ask(self.address.clone(), rest).await;
        let knows_leader = |answer: &Answer| !text(&answer.status, "leader").is_empty();
        if !best.as_ref().is_ok_and(knows_leader) {
            let others = self.others().into_iter();
            let mut asked: FuturesUnordered<_> =
                others.map(|other| ask(other.clone(), connect(other, self.key.as_deref()))).collect();
            while let Some(answer) = asked.next().await {
                match answer {
                    Ok(answer) if knows_leader(&answer) => {
                        best = Ok(answer);
                        break;
                    }
                    Ok(answer) if best.is_err() => best = Ok(answer),
                    Ok(_) | Err(_) => {}
                }
            }
        }
        let Answer { address, rest, status } = best?;
        (self.address, self.rest) = (address, Some(rest));
        self.learn(&status);
        Ok(status)
    }

    fn learn(&mut self, status: &Value) {
        let nodes = items(status, "nodes");
        if !nodes.is_empty() {
            self.members = nodes.iter().filter_map(|node| text(node, "public_url").parse().ok()).collect();
        }
    }

    /// Where else to ask. A key that was meant for TLS is never sent without it.
    fn others(&self) -> Vec<Address> {
        let mut others = Vec::new();
        for address in std::iter::once(&self.named).chain(&self.members) {
            if *address != self.address && (address.tls || !self.named.tls) && !others.contains(address) {
                others.push(address.clone());
            }
        }
        others
    }
}

struct Answer {
    address: Address,
    rest: Rest,
    status: Value,
}

fn connect(address: Address, key: Option<&str>) -> Rest {
    Rest::new(address, key).repeating_for(Duration::ZERO)
}

async fn ask(address: Address, mut rest: Rest) -> Result<Answer, Failure> {
    let late = |_| Failure::NoAnswer(format!("{address} does not answer"));
    let status = timeout(STATUS_WITHIN, rest.get("/api/v1/cluster")).await.map_err(late)??;
    Ok(Answer { address, rest, status })
}

/// Carries an action out, once, and says in a sentence what came of it.
pub(super) async fn act(through: Address, key: Option<&str>, action: Action) -> Result<String, String> {
    let mut rest = connect(through, key);
    let Action { kind, node, name } = action;
    let call = async {
        match kind {
            Kind::Drain | Kind::Resume => {
                let body = json!({"draining": kind == Kind::Drain});
                rest.put(&format!("/api/v1/cluster/nodes/{node}/draining"), &body).await
            }
            Kind::Lead => rest.post("/api/v1/cluster/leader", &json!({"node": node})).await,
        }
    };
    match (timeout(ACTION_WITHIN, call).await, kind) {
        (Ok(Ok(_)), Kind::Drain) => Ok(format!("Drained {name}.")),
        (Ok(Ok(_)), Kind::Resume) => Ok(format!("Put {name} back into service.")),
        (Ok(Ok(_)), Kind::Lead) => Ok(format!("Transferred leadership to {name}.")),
        (Err(_) | Ok(Err(Failure::NoAnswer(_))), _) => Err("No answer: check above whether it was done.".to_owned()),
        (Ok(Err(failure)), _) => Err(format!("Failed: {failure}")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn others(named: &str, members: &[&str]) -> Vec<String> {
        let mut source = Source::new(named.parse().unwrap(), None);
        source.learn(&json!({"nodes": members.iter().map(|url| json!({"public_url": url})).collect::<Vec<_>>()}));
        source.learn(&json!({"nodes": []}));
        source.others().iter().map(Address::to_string).collect()
    }

    #[test]
    fn each_other_member_is_asked_once_and_tls_is_never_given_up() {
        let members = ["http://a:1", "http://b:1", "https://c:1", "https://c:1", "nonsense"];
        assert_eq!(others("http://a:1", &members), ["http://b:1", "https://c:1"]);
        assert_eq!(others("https://proxy", &members), ["https://c:1"]);
    }
}
