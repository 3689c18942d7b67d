//! `usher setup` founds a cluster, joins it and can be run again, and says what to do about each mistake.
//! `all_disks_are_lost` restores a whole cluster with it.

use std::collections::BTreeMap;
use std::fs;
use std::net::TcpListener;
use std::os::unix::fs::{MetadataExt as _, PermissionsExt as _};
use std::path::PathBuf;
use std::process::{Command, Stdio};

use rustix::process::{Pid, Signal, kill_process};
use serde_json::{Value, json};
use tests::faults::WallClock;
use tests::fixture::text;
use tests::harness::{Setup, WAIT_TIMEOUT, free_port, unique_key, write_private_file};
use tests::http::Call;
use tests::machines::{self, Printed, file, join, run, run_command, set_up};
use tests::needs::{Need, lacks};
use tests::process::{Node, binary};
use tests::waiting::until;

const FOUND: [&str; 6] = ["--no-domain", "--name", "City Theatre", "--owner", "ada@example.org", "--json"];
const SERVICE_ID: u32 = 64_321;

async fn follow(node: &Node, invitation: &Value) -> u16 {
    let link = text(invitation, "link");
    let body =
        json!({ "token": link.split_once('#').unwrap().1, "name": "Ada", "password": "a long walk to the stage" });
    node.call(&Call::post("/api/v1/account/links/follow", &body).idempotency_key(&unique_key())).await.unwrap().status
}

/// The files beside the configuration, except for the node's log.
fn files(node: &Node) -> BTreeMap<PathBuf, Vec<u8>> {
    let paths = fs::read_dir(node.config.parent().unwrap()).unwrap().map(|entry| entry.unwrap().path());
    paths
        .filter(|path| path.is_file() && *path != node.log)
        .map(|path| (path.clone(), fs::read(path).unwrap()))
        .collect()
}

async fn audited_actions(node: &Node) -> Vec<String> {
    let read = |path: &str| Call::get(path).bearer(&machines::key(node));
    let page = node.call(&read("/api/v1/cluster/audit?limit=100")).await.unwrap().expect(200);
    page["items"].as_array().unwrap().iter().map(|entry| text(entry, "action")).collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_first_machine_asks_and_its_answers_can_be_corrected() {
    let mut cluster = machines::fresh(Setup::nodes(1)).await;
    let node = cluster.node(1);
    let untouched = files(node);
    let answers = format!("none\n\nCity Teatre\nada at example.org\nadda@example.org\n203.0.113.9\n{}\n", node.peer);
    run(node, &["setup"], &format!("{answers}n\n")).await.refuses("nothing was changed");
    run(node, &["setup"], &answers).await.refuses("add --yes");
    set_up(node, &["--no-domain", "--name", "City Theatre"]).await.refuses("--owner is missing");
    assert_eq!(files(node), untouched);

    let taken = TcpListener::bind(node.peer).unwrap();
    run(node, &["setup"], &format!("{answers}y\n")).await.refuses("stop the program that uses it");
    drop(taken);
    let secret = fs::read(file(node, "cluster.secret")).unwrap();
    let printed = run(node, &["setup"], &format!("{answers}\n")).await;
    printed.says("expected an address such as").says("203.0.113.9 is not an address of this machine");
    printed.says(&format!("usher setup --join {} usj_", node.peer)).says("With one node");
    printed.says(&format!("http://{}/account?for=invitation#usl_", node.http));
    assert_eq!(fs::read(file(node, "cluster.secret")).unwrap(), secret);
    assert!(files(node).values().any(|kept| *kept == untouched[&node.config]), "no copy of the configuration");
    assert!(fs::read_to_string(&node.config).unwrap().contains("own_accounts = true"));

    let (before, mistaken) = (files(node), run(node, &["setup", "--json"], "").await.json());
    assert_eq!((files(node), &mistaken["invitation"]["email"]), (before, &json!("adda@example.org")));
    let corrected = set_up(node, &FOUND).await.json();
    assert_eq!(follow(node, &mistaken["invitation"]).await, 404);
    assert_eq!(follow(node, &corrected["invitation"]).await, 200);
    assert_eq!(run(node, &["cluster", "operators", "--json"], "").await.json()[0]["email"], "ada@example.org");
    let organizations = node.call(&Call::get("/api/v1/organizations").bearer(&machines::key(node))).await.unwrap();
    assert_eq!(organizations.expect(200)["items"][0]["name"], "City Theatre");
    assert_eq!(run(node, &["setup", "--json"], "").await.json()["invitation"], Value::Null);

    let keys = run(node, &["key", "list", "--json"], "").await.json();
    assert_eq!(keys.as_array().unwrap().len(), 1, "{keys}");
    run(node, &["key", "end", &text(&keys[0], "id")], "").await.says("revoked");
    node.kill();
    run(node, &["setup"], "y\n").await.says("now uses the API key");
    run(node, &["top", "--once"], "").await.says(&node.http.to_string());
    let elsewhere = format!("http://localhost:{}", node.http.port());
    run(node, &["cluster", "status", "--server", &elsewhere], "").await.refuses("401");
}

async fn make_mistakes_in_joining(first: &mut Node, node: &mut Node, founded: &Value) {
    let (address, token) = (text(&founded["join"], "address"), text(&founded["join"], "token"));
    let untouched = files(node);
    set_up(node, &["--join", &address, &token[..token.len() - 1]]).await.refuses("mistyped");
    set_up(node, &["--join", &format!("127.0.0.1:{}", free_port()), &token]).await.refuses("this machine cannot reach");
    set_up(node, &["--join", &first.http.to_string(), &token]).await.refuses("the address in the join line");
    // The program `faketime` refuses to start if a killed process with the same process id left its semaphore behind.
    let clock = WallClock::new();
    clock.jump(-61 * 60);
    let mut earlier = Command::new(binary());
    earlier.envs(clock.environment()).args(["setup", "--json", "--config"]);
    let expired = run_command(earlier.arg(&first.config), first, "").await.json();
    join(node, &expired).await.refuses("has expired");
    assert_eq!(files(node), untouched);

    // As behind a firewall, nothing answers at the address that the cluster is told.
    node.env = vec![("USHER_PEERS__LISTEN".to_owned(), format!("127.0.0.2:{}", free_port()))];
    join(node, founded).await.refuses("the cluster cannot reach this machine");
    node.kill();
    node.env.clear();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn machines_join_with_one_line_and_a_dead_one_is_replaced() {
    if lacks(&[Need::Tool("faketime")]) {
        return;
    }
    let mut cluster = machines::fresh(Setup::nodes(3)).await;
    let (former, password) = (cluster.folder().join("former"), cluster.folder().join("password"));
    write_private_file(&former, "the-former-secret-of-this-test");
    write_private_file(&password, "the mail server's password");
    let [first, second, third] = &mut cluster.nodes[..] else { unreachable!() };
    let (former, password) = (former.display(), password.display());
    let more =
        format!("former_secrets = [{{ file = '{former}', until = 2099-01-01 }}]\n[mail]\npassword_file = '{password}'");
    machines::reinstall(first, &more);
    set_up(first, &FOUND).await.json();
    // The only node can move, also if it no longer runs at its old address.
    first.kill();
    first.peer.set_port(free_port());
    let founded = set_up(first, &["--json"]).await.json();
    assert_eq!([&founded["nodes"][0]["address"], &founded["join"]["address"]], [&json!(first.peer); 2]);

    make_mistakes_in_joining(first, second, &founded).await;
    join(second, &founded).await.says("either machine");
    run(first, &["setup", "--address", "127.0.0.9"], "").await.refuses("cannot be changed");
    write_private_file(&file(third, "cluster.secret"), "the-secret-of-another-cluster");
    join(third, &founded).await.says("is kept as").says("To add or replace a machine");
    assert!(files(third).values().any(|kept| kept == b"the-secret-of-another-cluster"));
    assert_eq!(fs::read_to_string(file(third, "mail.password")).unwrap().trim(), "the mail server's password");
    let secrets = async |node: &Node| node.call(&Call::get("/readyz")).await.unwrap().expect(200)["secrets"].clone();
    assert_eq!((secrets(third).await, secrets(third).await.as_array().unwrap().len()), (secrets(first).await, 2));
    // Their logs begin with the leader's former address, at which nothing answers.
    for node in [&*second, &*third] {
        assert!(!node.log_text().contains("the leader has stopped"), "{}", node.log_text());
    }

    let (before, actions) = (files(third), audited_actions(first).await);
    let count = |action: &str| actions.iter().filter(|audited| *audited == action).count();
    assert_eq!((count("join_token_used"), count("node_added"), count("node_promoted")), (3, 2, 2), "{actions:?}");
    join(third, &founded).await.says("To add or replace a machine");
    assert_eq!((files(third), audited_actions(first).await), (before, actions));

    machines::reinstall(third, "");
    let later = run(second, &["setup", "--json"], "").await.json();
    join(third, &later).await.refuses(&format!("usher cluster remove {}", third.peer));
    run(second, &["cluster", "remove", &third.peer.to_string()], "").await.says("removed");
    join(third, &later).await.says("To add or replace a machine");
    let status = run(third, &["cluster", "status", "--json"], "").await.json();
    let voters =
        status["nodes"].as_array().unwrap().iter().filter(|node| node["voter"] == true && node["state"] == "up");
    assert_eq!(voters.count(), 3, "{status}");
    assert_eq!(run(third, &["key", "list", "--json"], "").await.json().as_array().unwrap().len(), 3);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_node_can_run_in_the_foreground() {
    let mut cluster = machines::fresh(Setup::nodes(1)).await;
    let node = cluster.node(1);
    let mut command = machines::command(node);
    command.args(["setup", "--yes", "--start", "foreground", "--address", &node.peer.to_string()]).args(FOUND);
    let (result, log) = (file(node, "result"), fs::File::create(&node.log).unwrap());
    let mut setup =
        command.stdin(Stdio::null()).stdout(fs::File::create(&result).unwrap()).stderr(log).spawn().unwrap();
    until("the set-up is done", WAIT_TIMEOUT, async || {
        assert!(setup.try_wait().unwrap().is_none(), "{}", node.log_text());
        serde_json::from_slice::<Value>(&fs::read(&result).unwrap()).ok()
    })
    .await;
    node.call(&Call::get("/readyz")).await.unwrap().expect(200);
    kill_process(Pid::from_child(&setup), Signal::TERM).unwrap();
    let status = until("the command ends", WAIT_TIMEOUT, async || setup.try_wait().unwrap()).await;
    assert!(status.success() && node.last_lines(3).contains("stopped"), "{}", node.log_text());
}

/// A machine with the package, the service's user and a stand-in for systemd that only notes its calls. Its `/etc`,
/// `/run` and `/var/lib` are folders of the test.
struct PackagedMachine {
    root: PathBuf,
    /// The command prefix that enters it.
    enter: Vec<String>,
}

impl PackagedMachine {
    /// From now on, `node` runs there as the service's user.
    fn install(root: PathBuf, node: &mut Node, more_settings: &str) -> Self {
        for folder in ["etc/ssl/certs", "etc/usher", "lib/usher", "run/systemd/system", "run/bin"] {
            fs::create_dir_all(root.join(folder)).unwrap();
        }
        machines::write_hosts(&root.join("etc"), "127.0.0.1 tickets.test");
        let passwd = format!("usher:x:{SERVICE_ID}:{SERVICE_ID}::/var/lib/usher:/usr/sbin/nologin\n");
        let settings = format!("[http]\nlisten = '{}'\n{more_settings}", node.http);
        let systemctl = "#!/bin/sh\necho \"$@\" >> /run/calls\n[ ! -e /run/broken ]\n";
        let texts = [("etc/passwd", &*passwd), ("etc/usher/config.toml", &*settings), ("run/bin/systemctl", systemctl)];
        for (name, text) in texts.into_iter().chain([("run/bin/usher", "")]) {
            fs::write(root.join(name), text).unwrap();
        }
        fs::set_permissions(root.join("run/bin/systemctl"), fs::Permissions::from_mode(0o755)).unwrap();
        let enter = machines::with_mounts(&format!(
            "cd '{}'; mount --bind /etc/ssl/certs etc/ssl/certs; mount --bind '{}' run/bin/usher\n\
             mount --rbind run /run; mount --bind lib /var/lib; mount --rbind etc /etc; cd /; PATH=/run/bin:$PATH",
            root.display(),
            binary().canonicalize().unwrap().display()
        ));
        let as_service = format!("setpriv --reuid {SERVICE_ID} --regid {SERVICE_ID} --clear-groups");
        node.command_prefix = enter.iter().cloned().chain(as_service.split(' ').map(str::to_owned)).collect();
        (node.config, node.binary_override) = ("/etc/usher/config.toml".into(), Some("/run/bin/usher".into()));
        Self { root, enter }
    }

    async fn run_as_root(&self, node: &mut Node, line: &str, input: &str) -> Printed {
        let mut command = Command::new(&self.enter[0]);
        command.args(&self.enter[1..]).args(line.split(' ')).env_remove("USHER_KEY").env_remove("USHER_SERVER");
        run_command(&mut command, node, input).await
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn on_a_packaged_machine_the_service_owns_its_files_and_the_certificate_is_reported_truthfully() {
    if lacks(&[Need::Namespaces, Need::OtherUsers]) {
        return;
    }
    let mut cluster = machines::fresh(Setup::nodes(1)).await;
    let root = cluster.folder().join("root");
    let node = cluster.node(1);
    let [https, redirect, authority] = [(); 3].map(|()| format!("127.0.0.1:{}", free_port()));
    let settings = format!(
        "[https]\nlisten = '{https}'\nredirect_listen = '{redirect}'\nacme_directory = 'https://{authority}/dir'"
    );
    let machine = PackagedMachine::install(root, node, &settings);
    run(node, &["setup"], "").await.refuses("run this command with sudo");

    let answers = format!("tikets.test\nCity Theatre\nada@example.org\n{}\n\n", node.peer);
    let web_server = TcpListener::bind(&https).unwrap();
    machine.run_as_root(node, "usher setup", &answers).await.refuses("stop the program that uses it");
    drop(web_server);
    let printed = machine.run_as_root(node, "usher setup", &answers).await;
    printed.says("accepts the terms").says("tikets.test is not in the DNS yet").says("NO certificate yet");
    let calls = fs::read_to_string(machine.root.join("run/calls")).unwrap();
    assert!(calls.starts_with("enable --quiet usher\nreset-failed usher\nstart usher\n"), "{calls}");
    let access = |name| fs::metadata(machine.root.join(name)).map(|m| (m.uid(), m.gid(), m.mode() & 0o777)).unwrap();
    assert_eq!(access("etc/usher/cluster.secret"), (SERVICE_ID, SERVICE_ID, 0o400));
    assert_eq!(access("etc/usher/config.toml"), (0, SERVICE_ID, 0o640));
    assert_eq!(access("etc/usher/api.key"), (0, 0, 0o400));
    machine.run_as_root(node, "usher cluster status", "").await.says("leader");
    run(node, &["cluster", "status", "--server", &format!("http://{}", node.http)], "").await.refuses("401");

    let correct = "usher setup --domain tickets.test";
    let printed = machine.run_as_root(node, correct, "y\n").await;
    printed.says("which includes this machine").says("NO certificate yet");
    printed.says(&format!("https://tickets.test:{}/account?for=invitation#", https.split_once(':').unwrap().1));

    let behind_proxy = "usher setup --yes --public-url https://shop.test --proxy 127.0.0.9";
    machine.run_as_root(node, behind_proxy, "").await.says("https://shop.test/account?for=invitation#");
    let _web_server = TcpListener::bind(&https).unwrap();
    machine.run_as_root(node, correct, "y\n").await.refuses("Putting the former configuration back");
    machine.run_as_root(node, "usher setup", "").await.says("Usher is running for https://shop.test");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_restore_asks_for_its_key_and_can_be_run_again() {
    if lacks(&[Need::Namespaces, Need::OtherUsers]) {
        return;
    }
    let mut cluster = machines::fresh(Setup::nodes(1)).await;
    let root = cluster.folder().join("root");
    let node = cluster.node(1);
    let machine = PackagedMachine::install(root.clone(), node, "");
    let found = format!("usher setup -y --no-domain --name Theatre --owner ada@example.org --address {}", node.peer);
    machine.run_as_root(node, &found, "").await.says("There is no backup yet");
    machine.run_as_root(node, "install -d -o usher /var/lib/backup", "").await.says("");
    let key =
        text(&machine.run_as_root(node, "usher backup setup /var/lib/backup --json", "").await.json(), "recovery_key");
    until("the backup has its snapshot", WAIT_TIMEOUT, async || {
        machine.run_as_root(node, "usher backup status", "").await.succeeded.then_some(())
    })
    .await;
    let restore = "usher setup --restore /var/lib/backup";
    machine.run_as_root(node, restore, "").await.refuses("so nothing was restored");

    node.kill();
    let secret = fs::read(root.join("etc/usher/cluster.secret")).unwrap();
    for folder in ["etc/usher", "lib/usher"] {
        fs::remove_dir_all(root.join(folder)).unwrap();
    }
    let machine = PackagedMachine::install(root.clone(), node, "");
    fs::write(root.join("run/broken"), "").unwrap();
    let answers = format!("{}\n{key}\nnone\n\n{}\n\n", &key[..key.len() - 1], node.peer);
    let interrupted = machine.run_as_root(node, restore, &answers).await;
    interrupted.refuses("Please try again");
    interrupted.refuses("systemctl enable");
    node.kill();
    fs::remove_file(root.join("run/broken")).unwrap();
    let printed = machine.run_as_root(node, restore, "y\n").await;
    printed.says("restored already").says("Sales are closed").says("ada@example.org signs in");
    assert_eq!(fs::read(root.join("etc/usher/cluster.secret")).unwrap(), secret);
    machine.run_as_root(node, "usher backup open-sales", "").await.says("Sales are open");
}
