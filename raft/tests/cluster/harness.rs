//! A test harness: nodes with in-memory disks, an in-memory network and manual clocks. Tests poll for conditions with a
//! deadline instead of sleeping.

use std::net::SocketAddr;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use booking::command::{Actor, Command, CreateOrganization, Idempotency, Request};
use booking::ids::OrganizationId;
use raft::network::MemNetwork;
use raft::{Cluster, CommandResult, Dependencies, Error, ManualClock, Options, Role, Secret, ThreadExecutor};
use storage::{Keep, MemDisk};
use tokio::task::JoinSet;
use tokio::time::Instant;

pub(crate) const WALL_MS: u64 = 1_800_000_000_000;
pub(crate) const WAIT_TIMEOUT: Duration = Duration::from_secs(20);

pub(crate) struct Harness {
    pub(crate) network: MemNetwork,
    pub(crate) disks: Vec<MemDisk>,
    pub(crate) clocks: Vec<Arc<ManualClock>>,
    pub(crate) nodes: Vec<Option<Cluster>>,
    pub(crate) tune: fn(&mut Options),
    _clock_task: JoinSet<()>,
}

pub(crate) fn address(i: usize) -> SocketAddr {
    SocketAddr::from(([127, 0, 0, 1], 7_000 + u16::try_from(i).unwrap()))
}

pub(crate) async fn wait_for<T>(what: &str, mut condition: impl FnMut() -> Option<T>) -> T {
    wait_for_async(what, async move || condition()).await
}

pub(crate) async fn wait_for_async<T>(what: &str, mut condition: impl AsyncFnMut() -> Option<T>) -> T {
    let deadline = Instant::now() + WAIT_TIMEOUT;
    loop {
        if let Some(value) = condition().await {
            return value;
        }
        assert!(Instant::now() < deadline, "waited in vain: {what}");
        tokio::time::sleep(Duration::from_millis(5)).await;
    }
}

/// Timings for tests that need a stable leader: no node campaigns until the leader has been silent for 3.5 s (its lease
/// plus the shortest election timeout).
pub(crate) fn stable_leader(options: &mut Options) {
    options.timings.election_min_ms = 1_500;
    options.timings.election_max_ms = 2_000;
}

impl Harness {
    /// Starts `n` nodes that belong to no cluster.
    pub(crate) async fn unjoined(n: usize, tune: fn(&mut Options)) -> Self {
        let clocks: Vec<_> = (0..n).map(|_| Arc::new(ManualClock::new(WALL_MS))).collect();
        let running_clocks = clocks.clone();
        // Advance the manual clocks in real time. Tests can also make them jump.
        let mut clock_task = JoinSet::new();
        clock_task.spawn(async move {
            let mut ticks = tokio::time::interval(Duration::from_millis(5));
            loop {
                ticks.tick().await;
                for clock in &running_clocks {
                    clock.advance(5);
                }
            }
        });
        let mut harness = Self {
            network: MemNetwork::default(),
            disks: (0..n).map(|_| MemDisk::new()).collect(),
            clocks,
            nodes: (0..n).map(|_| None).collect(),
            tune,
            _clock_task: clock_task,
        };
        for i in 0..n {
            harness.start(i).await;
        }
        harness
    }

    /// Starts a cluster of `n` voters, with node 0 as its leader.
    pub(crate) async fn cluster(n: usize) -> Self {
        Self::with_options(n, |_| {}).await
    }

    pub(crate) async fn with_options(n: usize, tune: fn(&mut Options)) -> Self {
        let harness = Self::unjoined(n, tune).await;
        harness.node(0).initialize().await.unwrap();
        for i in 1..n {
            harness.join(i).await;
        }
        harness
    }

    /// Adds node `i` to the cluster of node 0 and promotes it to a voter. Returns its id.
    pub(crate) async fn join(&self, i: usize) -> u64 {
        let id = self.node(0).add_learner(&address(i).to_string()).await.unwrap();
        self.promote(id).await;
        id
    }

    pub(crate) async fn promote(&self, id: u64) {
        let deadline = Instant::now() + WAIT_TIMEOUT;
        while let Err(error) = self.node(0).promote(id).await {
            assert!(Instant::now() < deadline, "{error}");
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    }

    pub(crate) fn options(&self, i: usize) -> Options {
        let secret = secret();
        let mut options = Options::new(
            address(i),
            &address(i).to_string(),
            &format!("http://node{i}"),
            PathBuf::from("/nowhere"),
            secret,
        );
        // Print fatal errors instead of ending the process, because tests cause them on purpose by cutting a disk's
        // power.
        options.on_fatal = Arc::new(|why| eprintln!("fatal: {why}"));
        // Many tests run at once on a busy machine, so an election may be slow.
        options.leaderless_max = WAIT_TIMEOUT;
        (self.tune)(&mut options);
        options
    }

    pub(crate) fn dependencies(&self, i: usize) -> Dependencies {
        Dependencies {
            disk: Arc::new(self.disks[i].clone()),
            use_cache: false,
            clock: Arc::<ManualClock>::clone(&self.clocks[i]),
            network: self.network.at(address(i)),
            executor: Arc::new(ThreadExecutor),
        }
    }

    pub(crate) async fn start(&mut self, i: usize) {
        let node = Cluster::start(self.options(i), self.dependencies(i)).await.unwrap();
        self.nodes[i] = Some(node);
    }

    pub(crate) fn node(&self, i: usize) -> &Cluster {
        self.nodes[i].as_ref().unwrap()
    }

    pub(crate) fn id(&self, i: usize) -> u64 {
        self.node(i).status().id
    }

    /// Shuts a node down gracefully.
    pub(crate) async fn stop(&mut self, i: usize) {
        self.nodes[i].take().unwrap().shutdown().await;
    }

    /// Simulates a power cut: the node stops without notifying its peers, and `keep` decides how much unsynced data
    /// survives.
    pub(crate) async fn crash(&mut self, i: usize, keep: Keep) {
        self.disks[i].power_loss(keep);
        self.network.isolate(address(i));
        self.nodes[i].take().unwrap().halt().await;
        self.network.reconnect(address(i));
    }

    pub(crate) fn running(&self) -> impl Iterator<Item = (usize, &Cluster)> {
        self.nodes.iter().enumerate().filter_map(|(i, node)| Some((i, node.as_ref()?)))
    }

    /// Waits until one of the nodes in `among` is the leader, and returns its index.
    pub(crate) async fn leader(&self, among: &[usize]) -> usize {
        wait_for("a leader", || {
            among.iter().copied().find(|i| self.nodes[*i].as_ref().is_some_and(|n| n.status().role == Role::Leader))
        })
        .await
    }

    /// Waits until a node answers a linearizable read. After a fault, replacing dead streams and electing a leader can
    /// take longer than one request waits.
    pub(crate) async fn wait_until_serving(&self, i: usize) {
        let deadline = Instant::now() + WAIT_TIMEOUT;
        while let Err(error) = self.node(i).linearizable().await {
            assert!(Instant::now() < deadline, "node {i} does not serve: {error}");
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    }

    /// Waits until every node that lost the end of its log in a crash has caught up again. Only then may such a node
    /// campaign.
    pub(crate) async fn wait_until_tails_recovered(&self) {
        wait_for("whole logs", || self.running().all(|(_, node)| node.metrics().torn_bytes == 0).then_some(())).await;
    }

    /// Waits until all running nodes have applied and synced the same index and have equal digests, and returns the
    /// index and the digest. Syncing matters because a node can apply an entry that only the others have synced, and
    /// would lose it in a power cut.
    pub(crate) async fn wait_until_settled(&self) -> (u64, u128) {
        let deadline = Instant::now() + WAIT_TIMEOUT;
        loop {
            let mut digests = Vec::new();
            for (_, node) in self.running() {
                digests.push(node.digest(None).await.unwrap().unwrap());
            }
            let synced = self.running().all(|(_, node)| node.status().synced >= digests[0].0);
            if synced && digests.windows(2).all(|w| w[0] == w[1]) {
                return digests[0];
            }
            assert!(Instant::now() < deadline, "not settled: {digests:?}");
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
    }

    pub(crate) async fn make_organization(&self, through: usize, n: u128) -> Result<CommandResult, Error> {
        self.node(through).propose(OrganizationId(n), make_organization(n)).await
    }

    pub(crate) async fn shutdown(mut self) {
        for i in 0..self.nodes.len() {
            if self.nodes[i].is_some() {
                self.stop(i).await;
            }
        }
    }
}

pub(crate) fn make_organization(n: u128) -> Request {
    Request {
        actor: Actor::Node,
        idempotency: Some(Idempotency { key: n, fingerprint: n, minted: false }),
        command: Command::CreateOrganization(CreateOrganization {
            id: OrganizationId(n),
            name: format!("Organization {n}").into(),
        }),
        origin: None,
    }
}

pub(crate) fn secret() -> Secret {
    Secret::new(b"a secret of the tests").unwrap()
}

/// Creates a cluster of one node from a backup file.
pub(crate) fn restore(disk: &Arc<dyn storage::Disk>, file: &std::path::Path) -> Result<raft::Restored, Error> {
    let backup = storage::snapshots::open_file(file).unwrap().with_secrets(&[secret().bytes()]);
    raft::unpack_files(&backup, disk)?;
    raft::DetachedState::read(&backup)?.restore(Vec::new(), disk, &address(0).to_string(), "http://new")
}
