//! Runs every target on its saved corpus, its fresh seeds and mutations of both, without libFuzzer or its build
//! requirements. This catches regressions, and new bugs close to known inputs. `cargo xtask fuzz` searches for new
//! inputs.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use fuzz::{TARGETS, Target};
use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};

/// The number of mutated inputs for each target.
const MUTATIONS: usize = 2_000;
/// Inputs are truncated to this length before each mutation.
const MUTATED_BYTES_MAX: usize = 4_096;

/// A target's seeds and saved corpus, each input with a name.
fn inputs(target: &Target) -> Vec<(String, Vec<u8>)> {
    let seeds = target.seeds();
    assert!(!seeds.is_empty(), "{} begins with nothing", target.name);
    let saved = std::fs::read_to_string(target.corpus()).unwrap_or_else(|e| panic!("{}: {e}", target.name));
    assert!(!saved.is_empty(), "{} has no corpus", target.name);
    let name = |number| format!("{}:{number}", target.corpus().display());
    let saved = (1..).zip(saved.lines()).map(|(number, line)| (name(number), hex::decode(line).unwrap()));
    let fresh = seeds.into_iter().enumerate().map(|(n, seed)| (format!("{}, seed {n}", target.name), seed));
    fresh.chain(saved).collect()
}

/// A random input with up to four libFuzzer-style mutations: a flipped bit, a special byte value, or a range that is
/// deleted, duplicated or spliced in from another input.
fn mutate(inputs: &[(String, Vec<u8>)], random: &mut StdRng) -> Vec<u8> {
    let mut some = || &inputs[random.random_range(0..inputs.len())].1;
    let (mut bytes, other) = (some().clone(), some());
    for _ in 0..random.random_range(1..=4) {
        bytes.truncate(MUTATED_BYTES_MAX);
        let at = random.random_range(0..=bytes.len());
        let end = (at + random.random_range(1..=16)).min(bytes.len());
        match random.random_range(0..5) {
            0 if at < end => bytes[at] ^= 1 << random.random_range(0..8),
            1 if at < end => bytes[at] = [0, 1, 0x7f, 0x80, 0xfb, 0xfc, 0xfd, 0xff][random.random_range(0..8)],
            2 => drop(bytes.drain(at..end)),
            3 => {
                let again = bytes[at..end].to_vec();
                bytes.splice(at..at, again);
            }
            _ if !other.is_empty() => {
                let from = random.random_range(0..other.len());
                let to = (from + random.random_range(1..=64)).min(other.len());
                bytes.splice(at..end, other[from..to].iter().copied());
            }
            _ => bytes.push(random.random()),
        }
    }
    bytes
}

/// Runs all inputs and their mutations, and returns the names of those that fail. A failing mutation is saved to a
/// file, so that it can be added to the corpus.
fn failing_inputs(target: &Target) -> Vec<String> {
    let breaks = |bytes: &[u8]| std::panic::catch_unwind(|| target.run(bytes)).is_err();
    let inputs = inputs(target);
    let mut failures: Vec<String> = inputs.iter().filter(|(_, i)| breaks(i)).map(|(name, _)| name.clone()).collect();
    let mut random = StdRng::seed_from_u64(1);
    for number in 0..MUTATIONS {
        let bytes = mutate(&inputs, &mut random);
        if breaks(&bytes) {
            let file = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(format!("{}-{number}", target.name));
            std::fs::write(&file, bytes).unwrap();
            failures.push(file.display().to_string());
        }
    }
    failures
}

#[test]
fn corpora_seeds_and_mutations_pass_every_target() {
    let (next, all) = (AtomicUsize::new(0), Mutex::new(Vec::new()));
    let cores = std::thread::available_parallelism().unwrap().get();
    std::thread::scope(|scope| {
        for _ in 0..cores {
            scope.spawn(|| {
                while let Some(target) = TARGETS.get(next.fetch_add(1, Ordering::Relaxed)) {
                    let found = failing_inputs(target);
                    all.lock().unwrap().extend(found);
                }
            });
        }
    });
    let all = all.into_inner().unwrap();
    assert!(all.is_empty(), "{all:#?}");
}

#[test]
fn every_corpus_has_a_target() {
    let saved = std::fs::read_dir(TARGETS[0].corpus().parent().unwrap()).unwrap();
    let saved: BTreeSet<PathBuf> = saved.map(|file| file.unwrap().path()).collect();
    assert_eq!(saved, TARGETS.iter().map(Target::corpus).collect());
}
