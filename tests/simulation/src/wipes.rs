//! Runs in which two days pass every few seconds. Pictures are uploaded, orders are archived and the nodes wipe their
//! folders all at once, with slow syncs and restarts. Every file that the state names must be on a majority of the
//! disks at every moment.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use booking::catalogue::images::ImageFile;
use booking::command::AddImage;
use booking::ids::ImageId;
use booking::limits::DAY_MS;
use booking::{Actor, Added, Command, Request};
use raft::{Cluster, Options};
use seeded::Rng;
use storage::Disk as _;
use tokio::time::{Instant, sleep};

use crate::archived_orders::PastSales;
use crate::buyers::Workload;
use crate::fixture::{SHOP, keyed_request};
use crate::machines::Machines;
use crate::run::{self, INITIAL_VOTERS, RunOptions, member_machines, until};
use crate::trace::{Trace, TraceReport};
use crate::{archive, scenarios};

const FILE_SYNC_MS: u64 = 1_200;
const DISK_DELAY_MS: u64 = 150;
/// Longer than storing a file and committing its command take here, and short enough to run out many times.
const UNUSED_FILE_GRACE: Duration = Duration::from_secs(12);
/// Added to the seconds that are asked for, so that the grace period runs out in the shortest run too.
const LEAD_TIME: Duration = Duration::from_secs(36);
const SALE_PAUSE_MAX_MS: u64 = 5_000;
const UPLOADERS: u64 = 3;
/// So few that a picture is often uploaded again just as it is deleted.
const PICTURES: u64 = 40;
const CHECK_INTERVAL: Duration = Duration::from_millis(20);
const SETTLED_WITHIN: Duration = Duration::from_mins(1);

/// Runs one seed on this thread: an even one with a single node, and an odd one with three.
pub fn run_wipes(options: RunOptions) -> TraceReport {
    let build = |trace: &Trace| Machines::with_good_clocks(run::MACHINES, options.seed, trace);
    run::simulate(options, build, async |machines| run_phases(options, machines).await)
}

fn configure(options: &mut Options) {
    archive::make_eager(options);
    options.unused_file_grace = UNUSED_FILE_GRACE;
}

async fn run_phases(options: RunOptions, machines: &Arc<Machines>) {
    let (workload, past_sales) = (Workload::new(machines), Arc::new(PastSales::default()));
    machines.configure.set(configure).unwrap();
    machines.file_sync_ms.store(FILE_SYNC_MS, Ordering::Relaxed);
    run::form_cluster(options, machines, &workload).await;
    let voters = if options.seed.is_multiple_of(2) { 1 } else { INITIAL_VOTERS };
    for i in voters..machines.len() {
        let id = machines.running(i).unwrap().node.status().id;
        if id != 0 {
            machines.running(0).unwrap().node.remove(id).await.unwrap();
        }
        machines.stop(i).await;
    }

    machines.tasks.spawn(check_majorities(Arc::clone(machines), voters));
    machines.tasks.spawn(Arc::clone(&past_sales).run(
        Arc::clone(&workload),
        Rng::new(options.seed, 8_000),
        SALE_PAUSE_MAX_MS,
    ));
    for nth in 0..UPLOADERS {
        machines.tasks.spawn(upload_pictures(Arc::clone(&workload), voters, Rng::new(options.seed, 11_000 + nth)));
    }
    let (mut rng, mut ahead_ms) = (Rng::new(options.seed, 12_000), 0);
    let end = Instant::now() + LEAD_TIME + Duration::from_secs(options.faults_s);
    while Instant::now() < end && !machines.trace.has_violations() {
        (0..voters).for_each(|i| machines.slow_disk(i, DISK_DELAY_MS));
        sleep(Duration::from_millis(2_000 + rng.below(2_000))).await;
        ahead_ms += 2 * DAY_MS.cast_signed();
        pass_two_days(machines, voters, ahead_ms).await;
        if voters > 1 && rng.one_in(3) {
            // The nodes hear of the new time first.
            sleep(Duration::from_millis(rng.below(1_500))).await;
            let i = rng.index(voters);
            machines.crash(i, "a fault", Some(scenarios::random_keep(&mut rng)), true);
            machines.restart_after(i, Duration::from_millis(rng.below(2_000)));
        }
    }
    workload.stopped.store(true, Ordering::Relaxed);
    if until(SETTLED_WITHIN, || workload.client_count() == 0 && member_machines(machines).len() == voters).await {
        archive::verify(machines).await;
        past_sales.verify(machines).await;
    } else {
        machines.trace.violation("the cluster has not recovered".to_owned());
    }
}

/// Moves the clocks, and cluster time with them. If that fails, a later round makes up for it.
async fn pass_two_days(machines: &Machines, voters: usize, ahead_ms: i64) {
    (0..voters).for_each(|i| machines.jump_clock(i, ahead_ms));
    let Some(running) = (0..voters).find_map(|i| machines.running(i)) else { return };
    let command = {
        let state = running.node.state();
        state.set_time_command(ahead_ms - state.time_offset_ms())
    };
    tokio::select! {
        biased;
        _ = running.process.exited() => {}
        _ = running.node.propose(None, Request::from_node(command)) => {}
    }
}

/// Nobody uses the pictures, so each leaves the state when the next day has passed.
async fn upload_pictures(workload: Arc<Workload>, voters: usize, mut rng: Rng) {
    let machines = &workload.machines;
    while !workload.is_stopped() {
        sleep(Duration::from_millis(1 + rng.below(200))).await;
        let Some(running) = machines.running(rng.index(voters)) else { continue };
        let (picture, id) = (rng.below(PICTURES), u128::from(rng.next_u64()) << 32);
        tokio::select! {
            biased;
            _ = running.process.exited() => {}
            is_added = upload(&running.node, picture, id) => machines.trace.add("pictures added", is_added.into()),
        }
    }
}

async fn upload(node: &Cluster, picture: u64, id: u128) -> bool {
    let Ok(hash) = node.store_file(picture.to_le_bytes().to_vec().into()).await else { return false };
    let files = vec![ImageFile { hash, width: 320, height: 200, bytes: 8 }];
    let image = AddImage { id: ImageId(id), organization: SHOP, files, color: [0; 3], transparent: Added(None) };
    let result = node.propose(SHOP, keyed_request(Actor::Node, id, Command::AddImage(image))).await;
    result.is_ok_and(|result| result.outcome.is_ok())
}

async fn check_majorities(machines: Arc<Machines>, voters: usize) {
    let mut newest_index = 0;
    while !machines.trace.has_violations() {
        sleep(CHECK_INTERVAL).await;
        // A node that lags behind may name a file that the others have rightly deleted.
        let nodes = (0..voters).filter_map(|i| machines.running(i));
        let newest = nodes.map(|running| running.node).max_by_key(Cluster::applied);
        let Some(node) = newest.filter(|node| node.applied() >= newest_index) else { continue };
        newest_index = node.applied();
        let folders: Vec<Vec<String>> = (0..voters).map(|i| machines.disk(i).list("files").unwrap()).collect();
        for name in node.state().files().map(|hash| storage::file_name(&hash)) {
            let copies = folders.iter().filter(|names| names.binary_search(&name).is_ok()).count();
            if copies <= voters / 2 {
                machines.trace.violation(format!("the state names {name}, which is on {copies} of {voters} disks"));
            }
        }
    }
}
