//! Nodes with shippers on an in-memory network, and a repository in a temporary folder.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use backup::restore::{Rebuilt, rebuild};
use backup::{ClusterSecrets, Depth, Error, Intervals, Keys, Period, Progress, RecoveryKey, Report, Repository};
use backup::{Shipper, ShipperStatus, Store};
use booking::command::{BackupChange, ChangeBackup, CreateEvent, CreateOrganization, CreateShowtime, CreateVenue};
use booking::finance::merchants::Sealed;
use booking::ids::{EventId, OrderId, PlanId, ShowtimeId, VenueId};
use booking::operations::backups::{BackupSettings, BackupTarget};
use booking::{Added, Command, RULES_VERSION, Request};
use raft::network::MemNetwork;
use raft::{Cluster, Dependencies, ManualClock, Options, Secret, Tasks, ThreadExecutor};
use storage::{Disk, MemDisk};
use tempfile::TempDir;
use tokio::time::Instant;

use crate::fixture::{self, MIDNIGHT_MS, RowSpec, SHOP};

pub(crate) const SECRET: &str = "a-secret-of-the-tests";
pub(crate) const SHOW: ShowtimeId = ShowtimeId(1);
pub(crate) const PLAN: PlanId = PlanId(1);
const WAIT_TIMEOUT: Duration = Duration::from_mins(1);
pub(crate) const FAST: Intervals = Intervals {
    ship: Duration::from_millis(40),
    check: Duration::from_millis(80),
    verify_first: NEVER,
    ..Intervals::DEFAULT
};
const NEVER: Duration = Duration::from_hours(24 * 1_000);

pub(crate) async fn wait_for<T>(what: &str, mut condition: impl AsyncFnMut() -> Option<T>) -> T {
    let deadline = Instant::now() + WAIT_TIMEOUT;
    loop {
        if let Some(value) = condition().await {
            return value;
        }
        assert!(Instant::now() < deadline, "waited in vain: {what}");
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
}

pub(crate) fn files_in(folder: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path());
    let mut all: Vec<PathBuf> =
        entries.flat_map(|path| if path.is_dir() { files_in(&path) } else { vec![path] }).collect();
    all.sort();
    all
}

/// A repository, and the time that all clusters which write to it share.
pub(crate) struct Site {
    pub(crate) home: TempDir,
    pub(crate) key: RecoveryKey,
    pub(crate) repository: Repository,
    pub(crate) clock: Arc<ManualClock>,
    _ticking: Tasks,
}

pub(crate) fn store(folder: &Path) -> Store {
    Store::new(&BackupTarget::Folder(folder.to_str().unwrap().into()), "").unwrap()
}

impl Site {
    pub(crate) async fn new() -> Self {
        let (home, key) = (tempfile::tempdir().unwrap(), RecoveryKey::generate().unwrap());
        std::fs::create_dir(home.path().join("repository")).unwrap();
        let repository = Repository::create(store(&home.path().join("repository")), key.clone()).await.unwrap();
        let (clock, ticking) = (Arc::new(ManualClock::new(MIDNIGHT_MS)), Tasks::default());
        let running = clock.clone();
        ticking.spawn(async move {
            let mut ticks = tokio::time::interval(Duration::from_millis(5));
            loop {
                ticks.tick().await;
                running.advance(5);
            }
        });
        Self { home, key, repository, clock, _ticking: ticking }
    }

    pub(crate) fn folder(&self) -> PathBuf {
        self.home.path().join("repository")
    }

    pub(crate) fn files(&self, kind: &str) -> Vec<PathBuf> {
        files_in(&self.folder().join(kind))
    }

    pub(crate) async fn start_node(
        &self,
        network: &MemNetwork,
        nth: u16,
        disk: Arc<dyn Disk>,
        keep_log_bytes: u64,
    ) -> Node {
        let address = SocketAddr::from(([127, 0, 0, 1], 7_000 + nth));
        let secret = Secret::new(SECRET.as_bytes()).unwrap();
        let mut options = Options::new(address, &address.to_string(), "http://node", "/nowhere".into(), secret);
        // Tests count files, so they call `archive_now` if they want the archive.
        options.archive_every = Duration::from_hours(24);
        (options.keep_log_bytes, options.snapshot_log_bytes) = (keep_log_bytes, keep_log_bytes);
        // Many tests run at once on a busy machine.
        (options.leaderless_max, options.request_deadline) = (WAIT_TIMEOUT, WAIT_TIMEOUT);
        (options.timings.election_min_ms, options.timings.election_max_ms) = (1_500, 2_000);
        let (clock, network, executor) = (self.clock.clone(), network.at(address), Arc::new(ThreadExecutor));
        let cluster = Cluster::start(options, Dependencies { disk, use_cache: false, clock, network, executor });
        Node { cluster: cluster.await.unwrap(), status: ShipperStatus::default(), shipping: Tasks::default() }
    }

    /// A one-node cluster with a showtime on sale and the backup set up. It does not ship yet.
    pub(crate) async fn found(&self, network: &MemNetwork, disk: Arc<dyn Disk>, keep_log_bytes: u64) -> Node {
        let node = self.start_node(network, 0, disk, keep_log_bytes).await;
        node.cluster.initialize().await.unwrap();
        let row = RowSpec { section: "stalls", label: "A", seats: 500, category: "front", gap: None, special: &[] };
        let (organization, plan) = (SHOP, fixture::plan(PLAN, SHOP, VenueId(1), &[row], &[]));
        let (event, details) = (EventId(1), fixture::showtime_details(&plan));
        let target = BackupTarget::Folder(self.folder().to_str().unwrap().into());
        let settings = BackupSettings { target, secrets: Sealed([0].into()), keep_days: 35 };
        for command in [
            Command::RaiseRulesVersion(RULES_VERSION),
            Command::CreateOrganization(CreateOrganization { id: SHOP, name: "Shop".into() }),
            Command::CreateVenue(CreateVenue { id: VenueId(1), organization, details: fixture::venue_details() }),
            Command::CreateEvent(CreateEvent {
                id: event,
                organization,
                details: fixture::event_details(),
                intervals: Added(None),
            }),
            Command::ImportPlan(Arc::new(plan)),
            Command::CreateShowtime(CreateShowtime { id: SHOW, organization, event, details, plan: None }.into()),
            Command::ChangeBackup(ChangeBackup(BackupChange::Set(settings)).into()),
        ] {
            node.must(command).await;
        }
        node
    }

    /// Like `found`, but the node ships, and has shipped its first snapshot.
    pub(crate) async fn shipping_node(&self) -> Node {
        let node = self.found(&MemNetwork::default(), Arc::new(MemDisk::new()), 64 << 20).await;
        node.ship(self, FAST);
        node.wait_until_shipped().await;
        node
    }

    pub(crate) async fn rebuild(&self, to_ms: Option<u64>) -> Result<Rebuilt, Error> {
        let history = self.repository.choose_history(None, to_ms).await?;
        Box::pin(rebuild(&self.repository, &history, to_ms, self.home.path(), &|_| {})).await
    }

    pub(crate) async fn orders_at(&self, to_ms: Option<u64>) -> usize {
        self.rebuild(to_ms).await.unwrap().state.state().orders_len()
    }

    pub(crate) async fn verify(&self) -> Report {
        let history = self.repository.choose_history(None, None).await.unwrap();
        let always = Period { from_ms: 0, to_ms: u64::MAX };
        Box::pin(backup::verify(&self.repository, &history, always, Depth::Everything, self.home.path(), &|_| {}))
            .await
            .unwrap()
    }
}

pub(crate) struct Node {
    pub(crate) cluster: Cluster,
    status: ShipperStatus,
    pub(crate) shipping: Tasks,
}

impl Node {
    pub(crate) fn ship(&self, site: &Site, intervals: Intervals) {
        let key = site.key.to_string();
        let shipper = Shipper {
            cluster: self.cluster.clone(),
            open_keys: Box::new(move |_| Some(Keys { recovery_key: key.clone(), secret_access_key: String::new() })),
            secrets: ClusterSecrets { newest: SECRET.to_owned(), former: Vec::new() },
            scratch: site.home.path().to_owned(),
            can_verify: Box::new(|| true),
            intervals,
            status: self.status.clone(),
        };
        self.shipping.spawn(shipper.run());
    }

    pub(crate) fn progress(&self) -> Option<Progress> {
        self.status.progress()
    }

    pub(crate) async fn must(&self, command: Command) {
        let result = self.cluster.propose_untyped(None, &Request::from_node(command)).await.unwrap();
        assert!(result.outcome.is_ok(), "{:?}", result.outcome);
    }

    /// Sells each of these seats in an order of its own, whose id is one more. Returns the time afterwards.
    pub(crate) async fn sell(&self, seats: std::ops::Range<u32>) -> u64 {
        for seat in seats {
            let id = u128::from(seat) + 1;
            self.must(fixture::place_hold(id, SHOW, PLAN, &[seat])).await;
            let Command::PlaceOrder(mut order) = fixture::sell(id, id) else { unreachable!() };
            order.buyer.email = "ada.lovelace@example.org".into();
            self.must(Command::PlaceOrder(order)).await;
        }
        let at_ms = self.cluster.state().now_ms();
        wait_for("time passes", async || (self.cluster.now_ms() > at_ms + 10).then_some(())).await;
        at_ms
    }

    /// Sells two orders, and waits until they are in the archive and that is shipped.
    pub(crate) async fn archive_two_orders(&self, site: &Site) -> [OrderId; 2] {
        let orders = [0, 1].map(|nth| OrderId::mint(self.cluster.now_ms(), nth));
        for (seat, order) in (0..).zip(orders) {
            self.must(fixture::place_hold(order.0, SHOW, PLAN, &[seat])).await;
            self.must(fixture::sell(order.0, order.0)).await;
        }
        site.clock.advance(140 * booking::limits::DAY_MS);
        self.next_day(site).await;
        self.cluster.archive_now().await.unwrap();
        self.wait_until_shipped().await;
        orders
    }

    /// Waits until the shipper claims that everything up to now can be restored.
    pub(crate) async fn wait_until_shipped(&self) {
        let since = Instant::now();
        wait_for("everything is shipped", async || {
            let waited = since.elapsed();
            self.progress().filter(|now| now.snapshot_at_ms.is_some() && now.error.is_none() && now.behind < waited)
        })
        .await;
    }

    /// Lets a day pass, after which a snapshot is due, and waits for that.
    pub(crate) async fn next_day(&self, site: &Site) {
        site.clock.advance(booking::limits::DAY_MS + 1_000);
        self.must(Command::Tick).await;
        let now_ms = self.cluster.state().now_ms();
        // After the time was set back, the status can still name a snapshot from the future.
        let is_new = |at_ms: &u64| (now_ms..now_ms + booking::limits::DAY_MS).contains(at_ms);
        wait_for("the day's snapshot", async || self.progress()?.snapshot_at_ms.filter(is_new)).await;
    }

    pub(crate) async fn stop(&self) {
        self.shipping.abort_all();
        self.cluster.halt().await;
    }
}
