//! Fixtures from released versions, one folder each in `released/`: a data folder, a backup, and recorded API
//! responses. Nodes that open a fixture get a wall clock set to the time of its recording, so that today's date has no
//! effect, and an unreachable payment provider.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::{Map, Value, json};
use tempfile::TempDir;
use tokio::net::TcpSocket;

use crate::faults::WallClock;
use crate::fixture::{sell, text};
use crate::harness::{Cluster, Setup, WAIT_TIMEOUT, unique_key, write_private_file};
use crate::http::{Call, HttpResponse};
use crate::needs::Need;
use crate::process::Node;
use crate::waiting::until;

/// JSON fields whose values may differ from the recording. New fields are allowed too; missing fields and other changes
/// are not. `original` is the wording that a version brings for an e-mail, which is not stored.
const MAY_DIFFER: [&str; 5] = ["now", "index", "epoch", "last_used_at", "original"];
/// Fields that the API no longer has. The changelog names them.
const REMOVED: [&str; 1] = ["tax_rounding"];
/// For some routes, the fields that describe the dates which are still to come.
const EXPIRING: [(&str, &[&str]); 7] = [
    ("customers", &["offers"]),
    // A showtime that is over is shown without its early prices. Its stored `price_tiers` are still compared.
    ("showtimes", &["sale", "prices", "price_from", "from", "to"]),
    ("memberships", &["uses"]),
    ("packages", &["status", "sale", "home", "max_places_per_order", "current_price", "single_price", "phase", "map"]),
    ("packages", &["untold_overdue"]),
    ("season-tickets", &["status"]),
    ("seat-rights", &["can", "price", "single_price", "number", "answer_by_if_told", "wishes"]),
];
/// How long after the fixture's last write the wall clock is set, in seconds.
const CLOCK_ADVANCE_S: i64 = 60;

/// The unpacked fixture of one release.
pub struct ReleaseFixture {
    /// The commit of the release that wrote the fixture.
    pub commit: String,
    /// An API key of the organization whose responses were recorded.
    pub key: String,
    /// An API key with the scope `cluster`, which may be of another organization.
    pub operator_key: String,
    /// A showtime that is on sale.
    pub showtime: String,
    responses: Map<String, Value>,
    /// Holds the unpacked files.
    folder: TempDir,
    clock: WallClock,
    /// The fake clock's offset from the machine's clock, usually negative.
    clock_offset_s: i64,
    /// A port that is bound but not listening, so that connections to the provider are refused.
    provider: (SocketAddr, TcpSocket),
}

/// Runs a command that must succeed, and returns its standard output.
fn run_command(program: &str, arguments: &[&str]) -> Vec<u8> {
    let out = Command::new(program).args(arguments).output();
    let out = out.unwrap_or_else(|e| panic!("{program}: {e}; this test needs it installed"));
    assert!(out.status.success(), "{program} {arguments:?}: {}", String::from_utf8_lossy(&out.stderr));
    out.stdout
}

impl ReleaseFixture {
    pub const NEEDS: [Need; 2] = [Need::Tool("xz"), Need::Tool("faketime")];

    /// The commits in the manual's table of releases, newest first. Each must have a folder in `released/`.
    pub fn commits() -> Vec<String> {
        let rows =
            include_str!("../../docs/operating/upgrade.md").lines().skip_while(|line| !line.starts_with("| release |"));
        let rows = rows.take_while(|line| line.starts_with('|'));
        let commits: Vec<String> = rows.filter_map(|row| row.split('`').nth(1)).map(str::to_owned).collect();
        assert!(!commits.is_empty(), "docs/operating/upgrade.md has no table of releases");
        commits
    }

    pub fn open(commit: &str) -> Self {
        let packed = Path::new(env!("CARGO_MANIFEST_DIR")).join("released").join(commit);
        let path = |name: &str| packed.join(name).into_os_string().into_string().unwrap();
        let folder = tempfile::Builder::new().prefix("usher-released-").tempdir().unwrap();
        run_command("tar", &["-xJf", &path("data.tar.xz"), "-C", folder.path().to_str().unwrap()]);
        let backup = run_command("xz", &["-dc", &path("cluster.backup.xz")]);
        std::fs::write(folder.path().join("cluster.backup"), backup).unwrap();
        if packed.join("archive.tar.xz").exists() {
            run_command("tar", &["-xJf", &path("archive.tar.xz"), "-C", folder.path().to_str().unwrap()]);
            let key = std::fs::read_to_string(path("recovery.key")).unwrap();
            write_private_file(&folder.path().join("recovery.key"), &key);
        }
        let expected: Value = serde_json::from_slice(&run_command("xz", &["-dc", &path("expected.json.xz")])).unwrap();
        // The modification time of the fixture's files tells when it was recorded.
        let last = std::fs::metadata(folder.path().join("data/node-1/config.toml")).unwrap().modified().unwrap();
        let passed = last.elapsed().map_or(0, |passed| passed.as_secs().cast_signed());
        let clock = WallClock::new();
        let clock_offset_s = CLOCK_ADVANCE_S - passed;
        clock.jump(clock_offset_s);
        let provider = TcpSocket::new_v4().unwrap();
        provider.bind(SocketAddr::from(([127, 0, 0, 1], 0))).unwrap();
        let demo: Value =
            serde_json::from_slice(&std::fs::read(folder.path().join("data/demo.json")).unwrap()).unwrap();
        Self {
            operator_key: text(&demo, "key"),
            commit: commit.to_owned(),
            key: text(&expected, "key"),
            showtime: text(&expected, "showtime"),
            responses: expected["answers"].as_object().unwrap().clone(),
            clock,
            clock_offset_s,
            provider: (provider.local_addr().unwrap(), provider),
            folder,
        }
    }

    /// Advances the clock by `years`; call it before any node starts. Reservations, waitlists, letters to post and the
    /// count of imported tickets are about showtimes to come, so they are no longer compared.
    pub fn years_later(mut self, years: i64) -> Self {
        let ended = ["/reservations", "/waitlist/entries", "/letters", "/imports"];
        self.responses.retain(|path, _| !ended.iter().any(|end| path.ends_with(end)));
        for (path, response) in &mut self.responses {
            let of_route = EXPIRING.iter().filter(|(route, _)| path.starts_with(&format!("/api/v1/{route}")));
            remove_expiring_fields(response, &of_route.flat_map(|(_, names)| *names).copied().collect::<Vec<_>>());
        }
        self.clock.jump(self.clock_offset_s + years * 365 * 86_400);
        self
    }

    /// A restore pauses every open renewal until staff have confirmed its deadlines.
    pub fn restored(mut self) -> Self {
        let renewals = self.responses.iter_mut().filter(|(path, _)| path.ends_with("/renewal"));
        for (_, renewal) in renewals.filter(|(_, renewal)| renewal["paused"] == false) {
            renewal["paused"] = true.into();
        }
        self
    }

    /// Sets the nodes' clock to `days` after the fixture was recorded, or before if that is negative.
    pub fn set_clock_days(&self, days: i64) {
        self.set_clock_hours(days * 24);
    }

    pub fn set_clock_hours(&self, hours: i64) {
        self.clock.jump(self.clock_offset_s + hours * 3_600);
    }

    pub fn file(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    /// Adds the secrets, clock and provider address that `nodes` nodes need to run on this fixture.
    pub fn configure<'a>(&self, mut setup: Setup<'a>, nodes: usize) -> Setup<'a> {
        for (section, key, file) in [
            ("cluster", "secret_file", "data/cluster.secret"),
            ("payments", "provider_key_file", "data/psp-key"),
            ("payments", "webhook_secret_file", "data/psp-webhook-secret"),
        ] {
            let file = self.file(file);
            write_private_file(&file, &std::fs::read_to_string(&file).unwrap());
            setup = setup.with(section, key, file.to_str().unwrap().to_owned());
        }
        for (name, value) in self.clock.environment() {
            for node in 1..=nodes {
                setup = setup.env(node, name, value.clone());
            }
        }
        // The data names the backup's folder on the machine that recorded it.
        if self.has_continuous_backup() {
            setup = setup.with("backup", "send", false);
        }
        setup.with("payments", "provider_url", format!("http://{}", self.provider.0))
    }

    /// Moves the data folder to a node, and gives the node the original configuration with its own paths, ports and
    /// secrets.
    pub fn move_data_to(&self, node: &Node) {
        std::fs::rename(self.file("data/node-1/data"), &node.data).unwrap();
        let table = |text: String| text.parse::<toml::Table>().unwrap();
        let mut config = table(std::fs::read_to_string(self.file("data/node-1/config.toml")).unwrap());
        for (section, keys) in table(std::fs::read_to_string(&node.config).unwrap()) {
            let old = config.entry(section).or_insert_with(|| toml::Table::new().into());
            old.as_table_mut().unwrap().extend(keys.as_table().unwrap().clone());
        }
        std::fs::write(&node.config, config.to_string()).unwrap();
    }

    /// Restores the backup into a node's folder, using the node's own binary.
    pub fn restore_to(&self, node: &Node) {
        let (backup, config) = (self.file("cluster.backup"), node.config.to_str().unwrap());
        let line = ["cluster", "restore", "--from", backup.to_str().unwrap(), "--config", config];
        run_command(node.binary().to_str().unwrap(), &line);
    }

    pub fn has_continuous_backup(&self) -> bool {
        self.file("archive").exists()
    }

    /// `usher backup restore` for the continuous backup.
    pub fn restore_command(&self, node: &Node) -> Command {
        let mut restore = Command::new(node.binary());
        restore.args(["backup", "restore"]).arg(self.file("archive")).arg("--config").arg(&node.config);
        restore.arg("--recovery-key-file").arg(self.file("recovery.key")).envs(self.clock.environment());
        restore
    }

    /// Like `restore_to`, from the continuous backup.
    pub fn restore_continuous_backup_to(&self, node: &Node) {
        let output = self.restore_command(node).output().unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    }

    /// Repeats every recorded request on a node and compares the responses.
    pub async fn assert_responses_match(&self, cluster: &Cluster, number: usize) {
        self.compare(cluster, number, |_| true).await;
    }

    /// Compares only the responses whose path contains an id, because the top-level lists grow while other buyers are
    /// active.
    pub async fn assert_resources_match(&self, cluster: &Cluster, number: usize) {
        self.compare(cluster, number, |path| path.contains("_0")).await;
    }

    async fn compare(&self, cluster: &Cluster, number: usize, is_included: impl Fn(&str) -> bool) {
        let mut differences = Vec::new();
        for (path, old) in self.responses.iter().filter(|(path, _)| is_included(path)) {
            // Releases before 0.7.0 counted a report's days in UTC by default, so the request must name that zone.
            let is_in_utc = old.get("time_zone").is_none_or(|zone| zone == "UTC");
            let zone = if path.starts_with("/api/v1/reports?") && is_in_utc { "&time_zone=UTC" } else { "" };
            let response = cluster.call(number, &Call::get(&format!("{path}{zone}")).bearer(&self.key)).await.unwrap();
            compare(path, old, &response.expect(200), &mut differences);
        }
        assert!(differences.is_empty(), "answers are not what {} gave:\n{}", self.commit, differences.join("\n"));
    }

    /// Checks that each stored order, and no other, is found by its booking reference and by a ticket's number.
    pub async fn assert_orders_are_found_by_reference(&self, cluster: &Cluster, number: usize) {
        let list = async |query: &str| {
            let call = Call::get(&format!("/api/v1/orders?{query}")).bearer(&self.key);
            cluster.call(number, &call).await.unwrap().expect(200)["items"].as_array().unwrap().clone()
        };
        let orders = list("limit=100").await;
        assert!(!orders.is_empty());
        for order in &orders {
            let numbers = order["tickets"].as_array().unwrap().iter().take(1).map(|ticket| text(ticket, "number"));
            for typed in numbers.chain([text(order, "booking_reference")]) {
                let found = list(&format!("booking_reference={typed}")).await;
                assert_eq!(found.iter().map(|found| &found["id"]).collect::<Vec<_>>(), [&order["id"]], "{typed}");
            }
        }
    }

    /// Checks that every order with an e-mail address gains the customer that this address finds.
    pub async fn assert_orders_gain_customers(&self, cluster: &Cluster, number: usize) {
        let get = async |path: &str| {
            cluster.call(number, &Call::get(&format!("/api/v1/{path}")).bearer(&self.key)).await.unwrap().expect(200)
        };
        let is_linked =
            async || Some(get("customers").await).filter(|page| page["linking"] == false && page["items"] != json!([]));
        until("older orders are linked", WAIT_TIMEOUT, is_linked).await;
        let orders = get("orders?limit=100").await;
        let named: Vec<_> =
            orders["items"].as_array().unwrap().iter().filter(|order| order["buyer"]["email"] != "").collect();
        assert!(!named.is_empty());
        for order in named {
            let found = get(&format!("customers?q={}", text(&order["buyer"], "email").replace('+', "%2B"))).await;
            assert_eq!(found["items"][0]["id"], text(order, "customer"));
        }
    }

    /// Lets the desk take cash, if the fixture's organization uses another cash register.
    async fn allow_cash(&self, cluster: &Cluster, number: usize) {
        let path = "/api/v1/desk-settings";
        if self.responses.get(path).is_some_and(|settings| settings["other_register"] == true) {
            let call = Call::new("PUT", path).json(&json!({ "other_register": false }));
            cluster.call(number, &call.bearer(&self.key)).await.unwrap().expect(200);
        }
    }

    /// Sells a place at the box office, and checks that its ticket is admitted exactly once.
    pub async fn assert_can_sell(&self, cluster: &Cluster, number: usize) {
        self.allow_cash(cluster, number).await;
        let send = async |call: Call, status: u16| {
            let call = if call.method == "GET" { call } else { call.idempotency_key(&unique_key()) };
            cluster.call(number, &call).await.unwrap().expect(status)
        };
        let path = format!("/api/v1/showtimes/{}", self.showtime);
        let best = json!({ "best_available": { "quantity": 1 } });
        let held = send(Call::post(&format!("{path}/holds"), &best), 201).await;
        let order = send(sell(&[&text(&held, "id")], &self.key, &text(&held, "token"), &unique_key()), 201).await;
        assert_eq!(order["state"], "paid", "{order}");
        let ticket = format!("/api/v1/tickets/{}", text(&order["tickets"][0], "id"));
        let ticket = send(Call::get(&ticket).bearer(&self.key), 200).await;
        let scan = json!({ "code": ticket["code"], "gate": "B" });
        for verdict in ["admitted", "already_inside"] {
            let scanned = send(Call::post(&format!("{path}/scans"), &scan).bearer(&self.key), 200).await;
            assert_eq!(scanned["verdict"], verdict, "{scanned}");
        }
    }

    /// Checks that the ledger includes the orders placed before it was introduced: the reported takings, donations
    /// and write-offs must equal the orders' payments minus their refunds. Selling a gift voucher brings no takings.
    pub async fn assert_ledger_matches_orders(&self, cluster: &Cluster, number: usize) {
        let read = async |path: &str| {
            let call = Call::get(path).bearer(&self.key);
            let is_final =
                |response: &HttpResponse| response.status < 500 && response.json()["reason"] != "upgrade-in-progress";
            let try_read = async || cluster.call(number, &call).await.ok().filter(is_final);
            until(path, WAIT_TIMEOUT, try_read).await.expect(200)
        };
        let list = |value: &Value| value.as_array().cloned().unwrap_or_default();
        let sum = |value: &Value, pointer: &str| {
            list(value).iter().filter_map(|item| item.pointer(pointer)?.as_i64()).sum::<i64>()
        };
        let orders = read("/api/v1/orders?limit=100").await;
        assert_eq!(orders["next_cursor"], Value::Null, "more orders than one page");
        let takings =
            |order: &Value| sum(&order["payments"], "/captured/amount") - sum(&order["refunds"], "/amount/amount");
        let sells_voucher = |order: &Value| order["lines"][0]["kind"] == "gift_voucher";
        let takings: i64 = list(&orders["items"]).iter().filter(|order| !sells_voucher(order)).map(takings).sum();
        assert!(takings > 0, "{orders}");
        let sections = read("/api/v1/reports").await["sections"].take();
        let reported =
            ["/total/takings", "/total/donations", "/total/written_off"].map(|figure| sum(&sections, figure));
        assert_eq!(reported.iter().sum::<i64>(), takings, "{sections}");
    }
}

/// Removes the fields that change once a showtime is over: whether its waitlist is open, how many buyers of imported
/// orders are still to be sent tickets, the counts of places where some were held, a customer's visits and
/// spending in the last year, and the fields in `others`.
fn remove_expiring_fields(response: &mut Value, others: &[&str]) {
    match response {
        Value::Object(fields) => {
            let has_holds = fields.get("held").is_some_and(|held| held != 0);
            let has_next_visit =
                fields.contains_key("next_visit") || fields.get("visits").is_some_and(|count| count == 0);
            let expires = |name: &str| {
                matches!(name, "waitlist" | "untold" | "spent")
                    || others.contains(&name)
                    || (has_next_visit && name.contains("visit"))
                    || (has_holds && matches!(name, "free" | "held"))
            };
            fields.retain(|name, _| !expires(name));
            fields.values_mut().for_each(|field| remove_expiring_fields(field, others));
        }
        Value::Array(items) => items.iter_mut().for_each(|item| remove_expiring_fields(item, others)),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

/// Compares two JSON values recursively, and adds each forbidden difference to `differences`.
pub fn compare(path: &str, old: &Value, new: &Value, differences: &mut Vec<String>) {
    match (old, new) {
        (Value::Object(old), Value::Object(new)) => {
            for (name, value) in old {
                match new.get(name) {
                    None if REMOVED.contains(&name.as_str()) => {}
                    None => differences.push(format!("{path}: {name} is gone, which was {value}")),
                    Some(_) if MAY_DIFFER.contains(&name.as_str()) => {}
                    // Since 0.7, a report's `net` leaves out imported tickets.
                    Some(now) if name == "net" && !old.contains_key("imported") && new.contains_key("imported") => {
                        let with_imported = json!(now.as_i64().unwrap() + new["imported"].as_i64().unwrap());
                        compare(&format!("{path}: net + imported"), value, &with_imported, differences);
                    }
                    Some(now) => compare(&format!("{path}: {name}"), value, now, differences),
                }
            }
        }
        (Value::Array(old), Value::Array(new)) if old.len() == new.len() => {
            for (nth, (old, new)) in old.iter().zip(new).enumerate() {
                compare(&format!("{path}[{nth}]"), old, new, differences);
            }
        }
        _ if old == new => {}
        _ => differences.push(format!("{path}: {old} has become {new}")),
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn the_table_of_releases_names_exactly_the_folders() {
        let entries = std::fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("released")).unwrap();
        let folders = entries.map(Result::unwrap).filter(|entry| entry.path().is_dir());
        let folders: BTreeSet<String> = folders.map(|entry| entry.file_name().into_string().unwrap()).collect();
        assert_eq!(folders, ReleaseFixture::commits().into_iter().collect());
    }

    #[test]
    fn only_new_and_listed_fields_may_differ() {
        let old = json!({ "index": 1, "items": [{ "id": "a", "price": null }] });
        let compared = |new: &Value| {
            let mut differences = Vec::new();
            compare("", &old, new, &mut differences);
            differences
        };
        let more = json!({ "index": 2, "items": [{ "id": "a", "price": null, "new": 1 }], "new": [] });
        assert_eq!(compared(&more), Vec::<String>::new());
        for new in [
            json!({ "items": [{ "id": "a", "price": null }] }),
            json!({ "index": 1, "items": [{ "id": "a" }] }),
            json!({ "index": 1, "items": [{ "id": "b", "price": null }] }),
            json!({ "index": 1, "items": [] }),
            json!({ "index": 1, "items": {} }),
        ] {
            assert_eq!(compared(&new).len(), 1, "{new}");
        }
    }
}
