//! Asks the node, if it is running, whether it is ready and which health conditions it sees.

use std::time::Duration;

use api::{Condition, ConditionKind, Topic};
use client::{Connection, HeaderMap, Method, items};
use serde_json::Value;
use tokio::time::{sleep, timeout};

use super::{Finding, Level};
use crate::alerts::{CHECK_INTERVAL_MAX, HealthReport};
use crate::cli::local_address;
use crate::config::Config;

const NODE: &str = "node";
const TIMEOUT: Duration = Duration::from_secs(3);
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// Also returns the node's report, if it has made one since this call.
pub(super) async fn examine(config: &Config) -> (Vec<Finding>, Option<HealthReport>) {
    let Some(reasons) = why_not_ready(config).await else {
        return (vec![Finding::ok(NODE, "it is not running, so the cluster's health has not been checked")], None);
    };
    let has = |wanted| reasons.iter().any(|reason| reason == wanted);
    let outside = |finding| (vec![finding], None);
    if has("damaged") {
        let row = ConditionKind::NodeDamaged.describe();
        return outside(Finding::error(NODE, format!("it is damaged. {}", row.consequence), row.remedy));
    } else if has("removed") {
        let remedy = "stop it; to use it again, empty its data folder and let it join";
        return outside(Finding::error(NODE, "it was removed from the cluster", remedy));
    } else if has("not-joined") {
        return outside(Finding::ok(NODE, "it belongs to no cluster yet, and waits for usher setup"));
    }
    let mut findings = vec![if reasons.is_empty() {
        Finding::ok(NODE, "it is ready")
    } else {
        Finding::warning(NODE, format!("it is not ready: {}", reasons.join(", ")), "see the findings `health`")
    }];
    let Some(report) = next_report(config).await else {
        let seen = "the node saves no report: its disk is full, or you may not read its folder";
        findings.push(Finding::warning("health", seen, "`usher cluster status` shows the same conditions"));
        return (findings, None);
    };
    findings.extend(report.conditions.iter().map(finding));
    findings
        .extend(report.backup_summary.iter().filter(|_| config.backup.send).map(|seen| Finding::ok("backup", seen)));
    (findings, Some(report))
}

/// `None` if the node is not running.
async fn why_not_ready(config: &Config) -> Option<Vec<String>> {
    let mut connection = Connection::new(local_address(config));
    let response = connection.call(Method::GET, "/readyz", &HeaderMap::new(), b"", TIMEOUT).await.ok()?;
    let body: Value = serde_json::from_slice(response.body).ok()?;
    body.get("ready")?;
    Some(items(&body, "reasons").iter().filter_map(Value::as_str).map(str::to_owned).collect())
}

async fn next_report(config: &Config) -> Option<HealthReport> {
    let folder = &config.node.data_dir;
    let before = HealthReport::saved_at(folder);
    let saved = async {
        while HealthReport::saved_at(folder) == before {
            sleep(POLL_INTERVAL).await;
        }
    };
    timeout(2 * CHECK_INTERVAL_MAX, saved).await.ok()?;
    HealthReport::read(folder)
}

fn finding(condition: &Condition) -> Finding {
    let (since, row) = (client::timestamp(condition.since_ms), condition.kind.describe());
    Finding {
        check: match row.topic {
            Topic::Backup => "backup",
            Topic::Clock => "clock",
            Topic::Nodes | Topic::Other => "health",
        },
        level: if row.is_urgent { Level::Error } else { Level::Warning },
        seen: format!("{} (since {since}: {}). {}", condition.headline(), condition.detail, row.consequence),
        remedy: Some(condition.remedy.clone()),
    }
}
