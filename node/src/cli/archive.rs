//! `usher cluster archive`: checks a node's files, and gives up those that no node has.

use std::time::Duration;

use client::{NegativeResult, RestClient, items, table, text};
use serde_json::{Value, json};
use tokio::time::Instant;

use super::{Globals, progress_printer};

const ARCHIVE: &str = "/api/v1/cluster/archive";
const POLL_INTERVAL: Duration = Duration::from_millis(200);
const FILES_AWAITED: Duration = Duration::from_secs(20);

fn number(value: &Value, name: &str) -> u64 {
    value.get(name).and_then(Value::as_u64).unwrap_or(0)
}

/// Returns the condition of the archive once the node has read all its files, and looked for lost ones in the backup.
async fn check(rest: &mut RestClient) -> anyhow::Result<Value> {
    let (wanted, progress) =
        (number(&rest.post_empty(&format!("{ARCHIVE}/check")).await?, "number"), progress_printer());
    let mut deadline = None;
    loop {
        let status = rest.get(ARCHIVE).await?;
        let lost = items(&status, "lost");
        let may_come = number(&status, "missing") > lost.len() as u64
            || lost.iter().any(|file| file.get("may_be_in_backup") == Some(&Value::Bool(true)));
        if number(&status, "checks_finished") < wanted {
            progress(&format!("read {} of {} files", number(&status, "files_read"), number(&status, "files")));
        } else if may_come && Instant::now() < *deadline.get_or_insert(Instant::now() + FILES_AWAITED) {
            progress("looking for the missing files on the other nodes and in the backup");
        } else {
            return Ok(status);
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

pub(super) async fn run(give_up: bool, globals: &Globals) -> anyhow::Result<()> {
    let mut rest = globals.rest();
    let mut status = check(&mut rest).await?;
    let mut missing = number(&status, "missing");
    if give_up {
        for lost in items(&status, "lost") {
            rest.post(&format!("{ARCHIVE}/give-up"), &json!({ "file": text(lost, "file") })).await?;
            missing = missing.saturating_sub(1);
        }
        status = rest.get(ARCHIVE).await?;
    }
    globals.output().result(&status, || describe(&status, missing));
    if missing == 0 { Ok(()) } else { Err(NegativeResult("the archive is not complete".to_owned()).into()) }
}

fn describe(status: &Value, missing: u64) -> String {
    let table_of = |name: &str, head: &[&str]| {
        let cell = |one: &Value, key: &str| if key == "orders" { number(one, key).to_string() } else { text(one, key) };
        let rows: Vec<Vec<_>> =
            items(status, name).iter().map(|one| head.iter().map(|key| cell(one, key)).collect()).collect();
        (!rows.is_empty()).then(|| table(head, &rows))
    };
    let (files, orders) = (number(status, "files"), number(status, "orders"));
    let mut lines = vec![format!("Files read on this node, with pictures: {files}. Orders in the archive: {orders}.")];
    lines.extend(table_of("given_up", &["kind", "from", "to", "orders"]).map(|gaps| format!("\nGiven up:\n{gaps}")));
    lines.push(match table_of("lost", &["kind", "from", "to", "orders", "file"]) {
        Some(lost) => format!(
            "\nNo node has these files:\n{lost}\nUsher fetches them from the continuous backup within a minute, if that \
             has them. Otherwise copy them into files/ on any node, from a backup file or an old data folder.\nIf they \
             are lost for good, run this again with --give-up. That cannot be undone."
        ),
        None if missing > 0 => format!("Missing on this node: {missing}. Start any node that is down, and check for free disk space."),
        None => "No file of the archive is missing or damaged.".to_owned(),
    });
    lines.join("\n")
}
