//! Promises 2 and 8 for planned stops: on SIGTERM a node drains, transfers leadership, tells viewers to reconnect
//! elsewhere and exits successfully.

use std::ffi::OsStr;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use tokio::io::AsyncWriteExt;
use tokio::net::TcpStream;
use tokio::time::Instant;

use tests::buyers::Buyers;
use tests::fixture::{FixtureSpec, SalesFixture};
use tests::harness::{Cluster, INTERRUPTION_MAX, Setup, WAIT_TIMEOUT};
use tests::http::{Call, Failure};
use tests::live::{Encoding, Viewer};
use tests::needs::{Need, lacks};
use tests::waiting::until;

/// The WebSocket close code that tells a client to reconnect to another node.
const SERVICE_RESTART: u16 = 1012;
/// The longest that a node may take to exit after a second SIGTERM. It is far below the timeout for receiving a
/// request.
const FORCED_EXIT_MAX: Duration = Duration::from_secs(2);

/// Stops each node in turn under load, the leader first.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_node_in_turn_under_load() {
    let mut cluster = Cluster::start(Setup::nodes(3).exclusive()).await;
    let stage = SalesFixture::create(&mut cluster, FixtureSpec { showtimes: 2, ..FixtureSpec::default() }).await;
    let showtime = stage.showtimes[0].clone();
    let mut buyers = Buyers::start(&cluster, &stage, 16);
    buyers.wait_for_holds(50, WAIT_TIMEOUT).await;
    let leader = cluster.leader().await;
    let mut interruptions: Vec<Duration> = Vec::new();
    for number in [leader, leader % 3 + 1, (leader + 1) % 3 + 1] {
        let mut viewer = Viewer::open(&cluster, number, &showtime, Encoding::Json).await;
        let signalled_at = Instant::now();
        cluster.node(number).terminate();
        let closed = loop {
            if let Err(closed) = viewer.process_next(&cluster, WAIT_TIMEOUT).await {
                break closed;
            }
        };
        assert_eq!(closed.code, Some(SERVICE_RESTART), "{closed:?}");
        assert!(!closed.reason.is_empty(), "the reason says what to do");
        let status = cluster.node(number).exited(WAIT_TIMEOUT).await;
        assert!(status.success(), "{status}: {}", cluster.node(number).last_lines(20));
        let first = until("sales go on", WAIT_TIMEOUT, async || buyers.history.first_hold_after(signalled_at)).await;
        interruptions.push(first - signalled_at);
        buyers.wait_for_holds(50, WAIT_TIMEOUT).await;
        cluster.restart(number).await;
        viewer.move_to(&cluster, number).await;
    }
    println!("SIGTERM to each node in turn: first new hold after {interruptions:?}");
    buyers.stop().await.check(&mut cluster).await;
    assert!(interruptions.iter().all(|s| *s < INTERRUPTION_MAX), "{interruptions:?}");
}

/// All nodes are stopped at once and restart with all their data.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn whole_cluster_stops_and_restarts() {
    let mut cluster = Cluster::start(Setup::nodes(3)).await;
    let stage = SalesFixture::create(&mut cluster, FixtureSpec::default()).await;
    let mut buyers = Buyers::start(&cluster, &stage, 16);
    buyers.wait_for_holds(100, WAIT_TIMEOUT).await;
    let history = buyers.stop().await;
    cluster.nodes.iter_mut().for_each(tests::process::Node::terminate);
    for number in 1..=3 {
        let status = cluster.node(number).exited(WAIT_TIMEOUT).await;
        assert!(status.success(), "{status}: {}", cluster.node(number).last_lines(20));
    }
    cluster.nodes.iter_mut().for_each(tests::process::Node::start);
    for node in &mut cluster.nodes {
        node.wait_for_ok("/readyz", WAIT_TIMEOUT).await;
    }
    history.check(&mut cluster).await;
}

/// A request whose body never arrives delays the leader's shutdown. A second SIGTERM ends the process immediately, like
/// a kill: the other nodes have everything that the node acknowledged, and the node restarts with its data.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn second_sigterm_exits_immediately() {
    let mut cluster = Cluster::start(Setup::nodes(3)).await;
    let stage = SalesFixture::create(&mut cluster, FixtureSpec { showtimes: 2, ..FixtureSpec::default() }).await;
    let mut buyers = Buyers::start(&cluster, &stage, 16);
    buyers.wait_for_holds(100, WAIT_TIMEOUT).await;
    let leader = cluster.leader().await;
    let mut unfinished = TcpStream::connect(cluster.node(leader).http).await.unwrap();
    let head = format!(
        "POST /api/v1/showtimes/{}/holds HTTP/1.1\r\nhost: x\r\ncontent-length: 9\r\n\r\n{{",
        stage.showtimes[0]
    );
    unfinished.write_all(head.as_bytes()).await.unwrap();
    // Once the node responds to a later request, it has accepted the unfinished one.
    cluster.node(leader).wait_for_ok("/healthz", WAIT_TIMEOUT).await;
    let first = Instant::now();
    cluster.node(leader).terminate();
    until("the node takes no connection", WAIT_TIMEOUT, async || {
        matches!(cluster.call(leader, &Call::get("/healthz")).await, Err(Failure::NotSent(_))).then_some(())
    })
    .await;
    assert!(cluster.node(leader).is_running(), "it waits for the request under way");
    let second = Instant::now();
    cluster.node(leader).terminate();
    let status = cluster.node(leader).exited(WAIT_TIMEOUT).await;
    let (waited, took) = (second - first, second.elapsed());
    println!("asked again after {waited:?}, the node ended within {took:?}");
    assert!(status.success(), "{status}: {}", cluster.node(leader).last_lines(20));
    assert!(took < FORCED_EXIT_MAX, "{took:?}: {}", cluster.node(leader).last_lines(20));
    drop(unfinished);
    buyers.wait_for_holds(100, WAIT_TIMEOUT).await;
    cluster.restart(leader).await;
    buyers.wait_for_holds(50, WAIT_TIMEOUT).await;
    buyers.stop().await.check(&mut cluster).await;
}

/// Stops one thread at its next system call, until this is dropped.
struct Stall(Child);

impl Stall {
    fn thread(id: &OsStr) -> Self {
        let arguments = ["-e", "inject=all:delay_enter=120s", "-p"];
        Self(Command::new("strace").args(arguments).arg(id).stderr(Stdio::null()).spawn().unwrap())
    }
}

impl Drop for Stall {
    fn drop(&mut self) {
        drop(self.0.kill());
        drop(self.0.wait());
    }
}

/// The thread that writes the sled cache has the lowest priority, so a busy machine may give it no time.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_stops_although_its_cache_is_not_written() {
    if lacks(&[Need::Namespaces, Need::Tool("strace")]) {
        return;
    }
    let mut cluster = Cluster::start(Setup::nodes(1)).await;
    let stage = SalesFixture::create(&mut cluster, FixtureSpec::default()).await;
    let mut buyers = Buyers::start(&cluster, &stage, 4);
    buyers.wait_for_holds(20, WAIT_TIMEOUT).await;
    let history = buyers.stop().await;

    let node = cluster.node(1);
    let threads = std::fs::read_dir(format!("/proc/{}/task", node.pid().unwrap())).unwrap();
    let read = |thread: &std::fs::DirEntry, file| std::fs::read_to_string(thread.path().join(file)).unwrap_or_default();
    let writer = threads.map(Result::unwrap).find(|thread| read(thread, "comm") == "copy\n").unwrap();
    let stall = Stall::thread(&writer.file_name());
    until("the thread stands still", WAIT_TIMEOUT, async || {
        read(&writer, "status").contains("tracing stop").then_some(())
    })
    .await;
    node.terminate();
    until("the node has given up", WAIT_TIMEOUT, async || {
        node.log_text().contains("stopping without saving the state").then_some(())
    })
    .await;
    // A process does not end before its tracer has let go of it.
    drop(stall);
    let status = node.exited(WAIT_TIMEOUT).await;
    assert!(status.success(), "{status}: {}", node.last_lines(20));
    cluster.restart(1).await;
    history.check(&mut cluster).await;
}
