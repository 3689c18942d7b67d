//! Unit tests of `accounts::attempts`.

use api::internals::accounts::attempts::{Attempts, FREE, FREE_OF_CALLER, FREE_OF_SITE, PAUSE};
use api::internals::problem::Kind;
use tokio::time::Instant;

#[test]
fn guesses_slow_down_and_lock_nobody_else_out() {
    let (attempts, here, there) = (Attempts::default(), "192.0.2.1".parse().ok(), "192.0.2.2".parse().ok());
    let mut now = Instant::now();
    for _ in 0..FREE {
        attempts.admit_at(now, "Ada@example.org", here).unwrap();
    }
    let refused = attempts.admit_at(now, " ada@EXAMPLE.org", here).unwrap_err();
    assert_eq!(refused.kind(), Kind::RateLimited);
    attempts.admit_at(now, "ada@example.org", there).unwrap();
    attempts.admit_at(now, "grace@example.org", here).unwrap();
    now += PAUSE;
    attempts.admit_at(now, "ada@example.org", here).unwrap();
    attempts.admit_at(now, "ada@example.org", here).unwrap_err();
    attempts.forgive("ada@example.org", here);
    attempts.admit_at(now, "ada@example.org", here).unwrap();
}

#[test]
fn who_tries_many_addresses_is_slowed_down_too() {
    let attempts = Attempts::default();
    let now = Instant::now();
    // Any of a network of 64 bits.
    let from = |n: u32| format!("2001:db8:0:1::{n:x}").parse().ok();
    for n in 0..FREE_OF_CALLER {
        attempts.admit_at(now, &format!("{n}@example.org"), from(n)).unwrap();
    }
    attempts.admit_at(now, "one@example.org", from(7)).unwrap_err();
    attempts.admit_at(now, "one@example.org", "2001:db8:0:2::7".parse().ok()).unwrap();
}

#[test]
fn whoever_has_many_networks_guesses_no_password_faster() {
    let attempts = Attempts::default();
    let now = Instant::now();
    let from = |n: u32| format!("2001:db8:7:{n:x}::1").parse().ok();
    let admitted = (0..1_000).filter(|n| attempts.admit_at(now, "ada@example.org", from(*n)).is_ok()).count();
    assert_eq!(admitted, FREE_OF_SITE as usize);
    attempts.admit_at(now, "ada@example.org", "2001:db8:8::1".parse().ok()).unwrap();
    attempts.admit_at(now, "grace@example.org", from(1)).unwrap();
}
