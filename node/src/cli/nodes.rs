//! `usher cluster status`, and finding the node that an operator means by a name or the start of an id.

use api::{ConditionKind, Topic};
use client::{NegativeResult, items, table, text};
use serde::Deserialize as _;
use serde_json::Value;

use super::Globals;
use super::catalogue::cells;

/// Fewer digits would too easily be the start of another node's id.
const PREFIX_DIGITS_MIN: usize = 4;
/// A number of this length is taken as a whole id, without asking the cluster for its nodes.
const WHOLE_ID_DIGITS: usize = 12;

pub(super) async fn status(check: bool, globals: &Globals) -> anyhow::Result<()> {
    let mut status = globals.rest().get("/api/v1/cluster").await?;
    for node in status.get_mut("nodes").and_then(Value::as_array_mut).into_iter().flatten() {
        let state = node_state(node);
        if let Value::Object(node) = node {
            node.insert("state".to_owned(), state.into());
        }
    }
    globals.output().result(&status, || {
        let names = ["id", "role", "state", "address", "public_url", "voter", "matched", "lag"];
        let row = |node| {
            let shown = |(name, cell)| if name == "state" { shown_state(&status, node).to_owned() } else { cell };
            names.into_iter().zip(cells(node, &names)).map(shown).collect()
        };
        let rows: Vec<Vec<String>> = items(&status, "nodes").iter().map(row).collect();
        let summary = ["term", "leader", "applied", "committed"].map(|name| match text(&status, name) {
            value if value.is_empty() => format!("{name} none"),
            value => format!("{name} {value}"),
        });
        let table = table(&names, &rows).trim_end().to_owned();
        let conditions = items(&status, "conditions").iter().map(describe);
        [summary.join("  "), table].into_iter().chain(conditions).collect::<Vec<_>>().join("\n")
    });
    if check && (text(&status, "leader").is_empty() || !problems(&status).is_empty()) {
        return Err(NegativeResult("the nodes need attention".to_owned()).into());
    }
    Ok(())
}

/// A node's state, from its own report in the `says` field. The `role` field cannot be used for this, because it comes
/// from the membership even if the node is down.
pub(crate) fn node_state(node: &Value) -> &'static str {
    match node.get("says") {
        _ if damage(node).is_some() => "damaged",
        None | Some(Value::Null) => "down",
        Some(says) if says.get("draining") == Some(&Value::Bool(true)) => "drained",
        Some(_) => "up",
    }
}

fn damage(node: &Value) -> Option<&str> {
    node.pointer("/says/damaged").or_else(|| node.get("damaged"))?.as_str()
}

/// A node without a leader cannot tell whether the others are down or it is cut off from them.
fn shown_state(status: &Value, node: &Value) -> &'static str {
    match node_state(node) {
        "down" if text(status, "leader").is_empty() => "unreachable",
        state => state,
    }
}

fn describe(condition: &Value) -> String {
    let (level, line) = (if is_urgent(condition) { "URGENT " } else { "Warning" }, condition_line(condition));
    format!("{level} {line}\n        {}\n        fix: {}", text(condition, "consequence"), text(condition, "remedy"))
}

pub(crate) fn is_urgent(condition: &Value) -> bool {
    condition.get("urgent") == Some(&Value::Bool(true))
}

pub(crate) fn condition_line(condition: &Value) -> String {
    let parts = ["title", "node", "detail"].map(|name| text(condition, name));
    parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(": ")
}

/// The health conditions that are about the nodes, as text.
pub(crate) fn problems(status: &Value) -> Vec<String> {
    let topic = |condition: &Value| Some(ConditionKind::deserialize(condition.get("kind")?).ok()?.describe().topic);
    items(status, "conditions").iter().filter(|found| topic(found) == Some(Topic::Nodes)).map(describe).collect()
}

/// The id of the node that `name` stands for.
pub(super) async fn resolve(name: &str, globals: &Globals) -> anyhow::Result<String> {
    if name.len() >= WHOLE_ID_DIGITS && name.parse::<u64>().is_ok() {
        return Ok(name.to_owned());
    }
    let status = globals.rest().get("/api/v1/cluster").await?;
    Ok(find(name, items(&status, "nodes"))?)
}

fn find(name: &str, nodes: &[Value]) -> Result<String, NegativeResult> {
    let describe = |node: &Value| format!("{} ({})", text(node, "id"), text(node, "address"));
    let matches: Vec<&Value> = nodes.iter().filter(|node| is_called(node, name)).collect();
    let (problem, candidates): (_, Vec<String>) = match *matches {
        [node] => return Ok(text(node, "id")),
        [] => ("no node", nodes.iter().map(describe).collect()),
        _ => ("more than one node", matches.into_iter().map(describe).collect()),
    };
    Err(NegativeResult(format!("{problem} is called {name}; choose from {}", candidates.join(", "))))
}

/// Whether `name` is the node's id or its start, or one of its addresses, with or without port and domain.
fn is_called(node: &Value, name: &str) -> bool {
    let id = text(node, "id");
    if name.bytes().all(|byte| byte.is_ascii_digit()) {
        return id == name || (name.len() >= PREFIX_DIGITS_MIN && id.starts_with(name));
    }
    [text(node, "address"), text(node, "public_url")].iter().any(|url| {
        let address = url.split_once("://").map_or(url.as_str(), |(_, address)| address);
        let host = address.rsplit_once(':').map_or(address, |(host, _)| host).trim_matches(['[', ']']);
        let machine = host.split('.').next().unwrap_or(host);
        [url.as_str(), address, host, machine].iter().any(|known| known.eq_ignore_ascii_case(name))
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn node_state_follows_the_nodes_own_report() {
        for (node, state) in [
            (json!({"role": "follower", "says": null}), "down"),
            (json!({"role": "leader", "says": {"role": "leader", "draining": false}}), "up"),
            (json!({"role": "follower", "says": {"role": "follower", "draining": true}}), "drained"),
            (json!({"role": "follower", "says": {"role": "damaged", "damaged": "why", "draining": false}}), "damaged"),
            (json!({"role": "follower", "says": null, "damaged": "why"}), "damaged"),
        ] {
            assert_eq!(node_state(&node), state, "{node}");
        }
    }

    #[test]
    fn a_node_without_a_leader_does_not_call_the_others_down() {
        let states = [json!("1"), Value::Null].map(|id| shown_state(&json!({"leader": id}), &json!({"says": null})));
        assert_eq!(states, ["down", "unreachable"]);
    }

    #[test]
    fn a_name_must_fit_exactly_one_node() {
        let nodes = [
            json!({"id": "123456789012345", "address": "node1.internal:8180", "public_url": "http://10.0.0.1:8080"}),
            json!({"id": "123499999999999", "address": "node10.internal:8180", "public_url": "http://10.0.0.10:8080"}),
        ];
        for name in ["12345", "node1", "Node1.internal", "node1.internal:8180", "10.0.0.1", "http://10.0.0.1:8080"] {
            assert_eq!(find(name, &nodes).unwrap(), "123456789012345", "{name}");
        }
        for name in ["", "1", "10", "node", "10.0.0"] {
            assert!(find(name, &nodes).unwrap_err().0.starts_with("no node"), "{name}");
        }
        assert!(find("1234", &nodes).unwrap_err().0.starts_with("more than one"));
    }
}
