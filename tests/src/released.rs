//! What released versions left behind, a folder each in `released/`: stored data, a backup, and what the interface
//! answered. Nodes that open it have wall clocks that stand where its clock stood, so that the calendar changes nothing, and
//! a payment provider that is never there.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::{Map, Value, json};
use tempfile::TempDir;
use tokio::net::TcpSocket;

use crate::faults::WallClock;
use crate::harness::{Cluster, PATIENCE, Setup, draw_key, private_file};
use crate::http::{Answer, Call};
use crate::process::Node;
use crate::stage::{sell, text};
use crate::waiting::until;

/// Members that may have another value than they had. Members may come besides; none may go, and nothing else may differ.
const MAY_DIFFER: [&str; 4] = ["now", "index", "epoch", "last_used_at"];
/// The clock stands so long after the last that was written, in s.
const LATER_S: i64 = 60;

/// See the module.
pub struct Released {
    /// The commit of the version that wrote it.
    pub commit: String,
    /// An API key of its first organization.
    pub key: String,
    /// One that is on sale.
    pub showtime: String,
    answers: Map<String, Value>,
    /// Everything unpacked.
    folder: TempDir,
    clock: WallClock,
    /// How far the clock is ahead of the machine's: mostly behind.
    ahead_s: i64,
    /// Taken, and never listened to.
    provider: (SocketAddr, TcpSocket),
}

/// Runs a program that unpacks something, and answers what it wrote.
fn unpack(program: &str, arguments: &[&str]) -> Vec<u8> {
    let out = Command::new(program).args(arguments).output();
    let out = out.unwrap_or_else(|e| panic!("{program}: {e}; this test needs it installed"));
    assert!(out.status.success(), "{program} {arguments:?}: {}", String::from_utf8_lossy(&out.stderr));
    out.stdout
}

impl Released {
    /// The commits in the manual's table of releases, newest first. Each must have a folder in `released/`.
    pub fn commits() -> Vec<String> {
        let rows = include_str!("../../deploy/upgrade.md").lines().skip_while(|line| !line.starts_with("| release |"));
        let rows = rows.take_while(|line| line.starts_with('|'));
        let commits: Vec<String> = rows.filter_map(|row| row.split('`').nth(1)).map(str::to_owned).collect();
        assert!(!commits.is_empty(), "deploy/upgrade.md has no table of releases");
        commits
    }

    pub fn open(commit: &str) -> Self {
        let packed = Path::new(env!("CARGO_MANIFEST_DIR")).join("released").join(commit);
        let path = |name: &str| packed.join(name).into_os_string().into_string().unwrap();
        let folder = tempfile::Builder::new().prefix("usher-released-").tempdir().unwrap();
        unpack("tar", &["-xJf", &path("data.tar.xz"), "-C", folder.path().to_str().unwrap()]);
        let backup = unpack("xz", &["-dc", &path("cluster.backup.xz")]);
        std::fs::write(folder.path().join("cluster.backup"), backup).unwrap();
        let expected: Value = serde_json::from_slice(&unpack("xz", &["-dc", &path("expected.json.xz")])).unwrap();
        // When the version wrote last is what its files say.
        let last = std::fs::metadata(folder.path().join("data/node-1/config.toml")).unwrap().modified().unwrap();
        let passed = last.elapsed().map_or(0, |passed| passed.as_secs().cast_signed());
        let clock = WallClock::new();
        let ahead_s = LATER_S - passed;
        clock.jump(ahead_s);
        let provider = TcpSocket::new_v4().unwrap();
        provider.bind(SocketAddr::from(([127, 0, 0, 1], 0))).unwrap();
        Self {
            commit: commit.to_owned(),
            key: text(&expected, "key"),
            showtime: text(&expected, "showtime"),
            answers: expected["answers"].as_object().unwrap().clone(),
            clock,
            ahead_s,
            provider: (provider.local_addr().unwrap(), provider),
            folder,
        }
    }

    /// Moves the clock on before any node is started. Reservations and waitlists end with their show, so they are no
    /// longer compared.
    pub fn years_later(mut self, years: i64) -> Self {
        self.answers.retain(|path, _| !path.ends_with("/reservations") && !path.ends_with("/waitlist/entries"));
        self.answers.values_mut().for_each(remove_lapsing);
        self.clock.jump(self.ahead_s + years * 365 * 86_400);
        self
    }

    fn file(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    /// What so many nodes need to know to live on it.
    pub fn told<'a>(&self, mut setup: Setup<'a>, nodes: usize) -> Setup<'a> {
        for (section, key, file) in [
            ("cluster", "secret_file", "data/cluster.secret"),
            ("payments", "provider_key_file", "data/psp-key"),
            ("payments", "webhook_secret_file", "data/psp-webhook-secret"),
        ] {
            let file = self.file(file);
            private_file(&file, &std::fs::read_to_string(&file).unwrap());
            setup = setup.with(section, key, file.to_str().unwrap().to_owned());
        }
        for (name, value) in self.clock.environment() {
            for node in 1..=nodes {
                setup = setup.env(node, name, value.clone());
            }
        }
        setup.with("payments", "provider_url", format!("http://{}", self.provider.0))
    }

    /// Gives a node the data folder, and the configuration that it was written under, but for places, ports and secrets.
    pub fn hand_data_to(&self, node: &Node) {
        std::fs::rename(self.file("data/node-1/data"), &node.data).unwrap();
        let table = |text: String| text.parse::<toml::Table>().unwrap();
        let mut config = table(std::fs::read_to_string(self.file("data/node-1/config.toml")).unwrap());
        for (section, keys) in table(std::fs::read_to_string(&node.config).unwrap()) {
            let old = config.entry(section).or_insert_with(|| toml::Table::new().into());
            old.as_table_mut().unwrap().extend(keys.as_table().unwrap().clone());
        }
        std::fs::write(&node.config, config.to_string()).unwrap();
    }

    /// Restores the backup into a node's folder, by the program that the node runs.
    pub fn restore_to(&self, node: &Node) {
        let (backup, config) = (self.file("cluster.backup"), node.config.to_str().unwrap());
        let line = ["cluster", "restore", "--from", backup.to_str().unwrap(), "--config", config];
        unpack(node.program().to_str().unwrap(), &line);
    }

    /// Asks a node all that the released version was asked, and compares the answers.
    pub async fn answers_alike(&self, cluster: &Cluster, number: usize) {
        self.compare(cluster, number, |_| true).await;
    }

    /// The same without lists of everything, which grow while others sell.
    pub async fn things_alike(&self, cluster: &Cluster, number: usize) {
        self.compare(cluster, number, |path| path.contains("_0")).await;
    }

    async fn compare(&self, cluster: &Cluster, number: usize, asked: impl Fn(&str) -> bool) {
        let mut wrong = Vec::new();
        for (path, old) in self.answers.iter().filter(|(path, _)| asked(path)) {
            let answer = cluster.call(number, &Call::get(path).bearer(&self.key)).await.unwrap();
            compare(path, old, &answer.expect(200), &mut wrong);
        }
        assert!(wrong.is_empty(), "answers are not what {} gave:\n{}", self.commit, wrong.join("\n"));
    }

    /// Sells a place of its showtime at the box office; the ticket lets somebody in, once.
    pub async fn sells_on(&self, cluster: &Cluster, number: usize) {
        let ask = async |call: Call, status: u16| {
            let call = if call.method == "GET" { call } else { call.once(&draw_key()) };
            cluster.call(number, &call).await.unwrap().expect(status)
        };
        let path = format!("/api/v1/showtimes/{}", self.showtime);
        let best = json!({ "best_available": { "quantity": 1 } });
        let held = ask(Call::post(&format!("{path}/holds"), &best), 201).await;
        let order = ask(sell(&[&text(&held, "id")], &self.key, &text(&held, "token"), &draw_key()), 201).await;
        assert_eq!(order["state"], "paid", "{order}");
        let ticket = format!("/api/v1/tickets/{}", text(&order["tickets"][0], "id"));
        let ticket = ask(Call::get(&ticket).bearer(&self.key), 200).await;
        let scan = json!({ "code": ticket["code"], "gate": "B" });
        for verdict in ["admitted", "already_inside"] {
            let scanned = ask(Call::post(&format!("{path}/scans"), &scan).bearer(&self.key), 200).await;
            assert_eq!(scanned["verdict"], verdict, "{scanned}");
        }
    }

    /// The ledger has caught up with the orders that are older than it: its takings are what they brought in.
    pub async fn is_in_the_books(&self, cluster: &Cluster, number: usize) {
        let read = async |path: &str| {
            let call = Call::get(path).bearer(&self.key);
            let is_final = |answer: &Answer| answer.status < 500 && answer.json()["reason"] != "upgrade-in-progress";
            let answered = async || cluster.call(number, &call).await.ok().filter(is_final);
            until(path, PATIENCE, answered).await.expect(200)
        };
        let list = |of: &Value| of.as_array().cloned().unwrap_or_default();
        let sum =
            |of: &Value, pointer: &str| list(of).iter().filter_map(|one| one.pointer(pointer)?.as_i64()).sum::<i64>();
        let orders = read("/api/v1/orders?limit=100").await;
        assert_eq!(orders["next_cursor"], Value::Null, "more orders than one page");
        let kept =
            |order: &Value| sum(&order["payments"], "/captured/amount") - sum(&order["refunds"], "/amount/amount");
        let kept: i64 = list(&orders["items"]).iter().map(kept).sum();
        assert!(kept > 0, "{orders}");
        assert_eq!(sum(&read("/api/v1/reports").await["sections"], "/total/takings"), kept);
    }
}

/// Removes the members that change once a show is over: whether its waitlist is open, how many buyers of imported
/// orders are still to be sent tickets, and the counts of places where some were held.
fn remove_lapsing(answer: &mut Value) {
    match answer {
        Value::Object(members) => {
            let has_holds = members.get("held").is_some_and(|held| held != 0);
            let lapses =
                |name: &str| matches!(name, "waitlist" | "untold") || (has_holds && matches!(name, "free" | "held"));
            members.retain(|name, _| !lapses(name));
            members.values_mut().for_each(remove_lapsing);
        }
        Value::Array(items) => items.iter_mut().for_each(remove_lapsing),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

/// Notes what differs and may not.
pub fn compare(at: &str, old: &Value, new: &Value, wrong: &mut Vec<String>) {
    match (old, new) {
        (Value::Object(old), Value::Object(new)) => {
            for (name, value) in old {
                match new.get(name) {
                    None => wrong.push(format!("{at}: {name} is gone, which was {value}")),
                    Some(_) if MAY_DIFFER.contains(&name.as_str()) => {}
                    Some(now) => compare(&format!("{at}: {name}"), value, now, wrong),
                }
            }
        }
        (Value::Array(old), Value::Array(new)) if old.len() == new.len() => {
            for (nth, (old, new)) in old.iter().zip(new).enumerate() {
                compare(&format!("{at}[{nth}]"), old, new, wrong);
            }
        }
        _ if old == new => {}
        _ => wrong.push(format!("{at}: {old} has become {new}")),
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    /// The comparison of OpenAPI documents goes by the folders, so a release without one would not be compared.
    #[test]
    fn the_table_of_releases_names_exactly_the_folders() {
        let entries = std::fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("released")).unwrap();
        let folders = entries.map(Result::unwrap).filter(|entry| entry.path().is_dir());
        let folders: BTreeSet<String> = folders.map(|entry| entry.file_name().into_string().unwrap()).collect();
        assert_eq!(folders, Released::commits().into_iter().collect());
    }

    #[test]
    fn only_new_members_and_named_ones_may_differ() {
        let old = json!({ "index": 1, "items": [{ "id": "a", "price": null }] });
        let compared = |new: &Value| {
            let mut wrong = Vec::new();
            compare("", &old, new, &mut wrong);
            wrong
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
