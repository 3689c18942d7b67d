//! A model-based test: runs random operations, batches and power cuts, and compares the recovered log with the contents
//! that the model allows. A failure prints its seed.

use std::io::ErrorKind;

use seeded::Rng;
use storage::{Keep, MemDisk};

use crate::rig::{Image, Tracked, id, try_open};

fn random_operation(tracked: &mut Tracked, random: &mut Rng, term: &mut u64) {
    let now = tracked.now();
    let first = now.purged.map_or(0, |purged| purged.index);
    let last = now.next_index() - 1;
    match random.below(20) {
        0..10 => tracked.append(*term, 1 + random.below(4)),
        10..12 => tracked.vote(random.below(1000)),
        12 => tracked.log.save_committed(random.below(1000).to_le_bytes().to_vec()),
        13 if last > first => {
            *term += 1;
            tracked.truncate(last - random.below((last - first).min(6)) - 1);
        }
        14 | 15 if last > first => {
            let upto = first + 1 + random.below(last - first);
            tracked.purge(now.entries[&upto].id);
        }
        16 if random.below(4) == 0 => {
            *term += 1;
            tracked.reset(id(*term, first + 1 + random.below(last - first + 20)));
        }
        17 if random.below(8) == 0 => {
            *term += 1;
            tracked.purge(id(*term, last + 1 + random.below(10)));
        }
        18 if random.below(3) == 0 => tracked.log.close_segment(Box::new(drop)),
        19 if random.below(3) == 0 => tracked.log.delete_spares(Box::new(drop)),
        _ => {
            tracked.writer.step();
        }
    }
    if random.below(3) > 0 {
        tracked.writer.step();
    }
}

#[test]
fn acknowledged_data_survives_random_operations_and_power_cuts() {
    for seed in 0..400 {
        let mut random = Rng(seed);
        let disk = MemDisk::new();
        let mut term = 1;
        let mut expected: Option<Image> = None;
        for crash in 0..6 {
            let context = format!("seed {seed}, after crash {crash}");
            let opened = try_open(&disk, 2048).unwrap_or_else(|error| panic!("{context}: {error}"));
            let mut tracked = Tracked::new(opened);
            if let Some(expected) = &expected {
                assert_eq!(tracked.now(), *expected, "{context}: what was found once stays");
            }
            if random.below(2) == 0 {
                // Cut the power during a write, a sync or a directory operation.
                disk.fail_after(random.below(150), ErrorKind::Other, true);
            }
            for _ in 0..random.below(120) {
                random_operation(&mut tracked, &mut random, &mut term);
            }
            match random.below(8) {
                0 => disk.power_loss(Keep::Nothing),
                1 => disk.power_loss(Keep::Everything),
                2 | 3 => disk.kill(),
                _ => disk.power_loss(Keep::Random(random.below(u64::MAX))),
            }
            let (log, ..) = try_open(&disk, 2048).unwrap_or_else(|error| panic!("{context}, then: {error}"));
            let found = Image::from_log(&log);
            assert!(
                tracked.allows(&found),
                "{context}: found {found:?}\nacknowledged {:?}\nlast {:?}",
                tracked.acknowledged(),
                tracked.now()
            );
            drop(log);
            // Cut the power again straight away: everything that the opened log showed must already have been synced.
            disk.power_loss(Keep::Nothing);
            expected = Some(found);
            term += 1;
        }
    }
}
