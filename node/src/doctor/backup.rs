//! Checks the continuous backup, by the metrics of the running node. They need no API key.

use std::time::Duration;

use client::{Connection, HeaderMap, Method, timestamp};

use super::Finding;
use crate::cli::local_address;
use crate::config::Config;

const CHECK: &str = "backup";
const TIMEOUT: Duration = Duration::from_secs(5);
const SEE_STATUS: &str = "`usher backup status` says why";
/// A week, and a day for the followers' turns and for retries.
const VERIFIED_WITHIN_S: u64 = 8 * 86_400;

pub(super) async fn examine(config: &Config) -> Vec<Finding> {
    if !config.backup.send {
        let remedy = "set it to true, unless this is a copy of a cluster";
        return vec![Finding::warning(CHECK, "backup.send is off: nothing is backed up while this node leads", remedy)];
    }
    let mut connection = Connection::new(local_address(config));
    let response = connection.call(Method::GET, "/metrics", &HeaderMap::new(), b"", TIMEOUT).await;
    response.map_or_else(|_| Vec::new(), |page| judge(&String::from_utf8_lossy(page.body), client::now_ms() / 1_000))
}

fn judge(page: &str, now_s: u64) -> Vec<Finding> {
    let value =
        |name: &str| page.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' ')?.parse::<u64>().ok());
    let condition =
        page.lines().find_map(|line| line.strip_prefix("usher_backup_condition{condition=\"")?.strip_suffix("\"} 1"));
    let behind = value("usher_backup_behind_seconds").unwrap_or_default();
    let mut findings = Vec::new();
    if value("usher_sales_closed") == Some(1) {
        let remedy = "check Lost sales in the staff pages, then run `usher backup open-sales`";
        findings.push(Finding::warning(CHECK, "sales are closed after a restore, and nothing is backed up", remedy));
    }
    findings.extend(match condition {
        None | Some("paused") => None,
        Some("off") => Some(Finding::warning(CHECK, "no continuous backup is set up", "run `usher backup setup`")),
        Some("ok") => Some(Finding::ok(CHECK, format!("at most {behind} s behind"))),
        Some("starting") => Some(Finding::warning(CHECK, "the first snapshot is on its way", "look again later")),
        Some("behind") => Some(Finding::warning(CHECK, format!("{behind} s behind"), "check the line to the target")),
        Some("failing") => Some(Finding::error(CHECK, format!("failing, and {behind} s behind"), SEE_STATUS)),
        Some(_) => Some(Finding::warning(
            CHECK,
            "the leader does not report",
            "check that there is a leader, and that it has backup.send = true",
        )),
    });
    if let Some(at_s) = value("usher_backup_verified_timestamp_seconds") {
        let at = timestamp(at_s * 1_000);
        findings.push(if value("usher_backup_verification_failed") == Some(1) {
            Finding::error(CHECK, format!("the verification of {at} found a problem"), SEE_STATUS)
        } else if now_s > at_s + VERIFIED_WITHIN_S {
            Finding::warning(
                CHECK,
                format!("not verified since {at}"),
                "see the nodes' logs; run `usher backup verify`",
            )
        } else {
            Finding::ok(CHECK, format!("verified at {at}"))
        });
    }
    findings
}

#[cfg(test)]
mod tests {
    use super::super::Level;
    use super::*;

    #[test]
    fn a_failing_backup_and_a_failed_verification_are_errors() {
        let levels = |condition: &str, more: &str| {
            let page = format!("usher_backup_condition{{condition=\"{condition}\"}} 1\n{more}");
            judge(&page, 1_000_000).iter().map(|finding| finding.level).collect::<Vec<_>>()
        };
        let verified = |at_s: u64, failed: u8| {
            format!("usher_backup_verified_timestamp_seconds {at_s}\nusher_backup_verification_failed {failed}\n")
        };
        assert_eq!(levels("off", ""), [Level::Warning]);
        assert_eq!(levels("failing", ""), [Level::Error]);
        assert_eq!(levels("paused", "usher_sales_closed 1"), [Level::Warning]);
        assert_eq!(levels("ok", &verified(999_000, 0)), [Level::Ok, Level::Ok]);
        assert_eq!(levels("ok", &verified(999_000, 1)), [Level::Ok, Level::Error]);
        assert_eq!(levels("ok", &verified(1, 0)), [Level::Ok, Level::Warning]);
    }
}
