//! Tests how the live feed slows down as viewers come.

use api::internals::selling::live::pacing::{FramePacer, TICK};
use booking::ids::ShowtimeId;
use tokio::time::Instant;

/// How many frames a viewer of each showtime gets in ten seconds, if all of the showtimes change all the time.
fn frames_in_ten_seconds(viewers: &[usize], threads: usize) -> Vec<usize> {
    let showtimes = || (0..).map(ShowtimeId).zip(viewers.iter().copied());
    let (mut pacer, start) = (FramePacer::new(threads), Instant::now());
    let sent: Vec<_> = (0..200).flat_map(|tick| pacer.select(start + TICK * tick, showtimes())).collect();
    showtimes().map(|(showtime, _)| sent.iter().filter(|id| **id == showtime).count()).collect()
}

#[test]
fn frames_become_rarer_with_many_viewers_but_never_stop() {
    let frames = [0, 50, 200, 1_000, 5_000, 1_000_000].map(|viewers| frames_in_ten_seconds(&[viewers], 1)[0]);
    assert_eq!(frames, [200, 200, 50, 40, 8, 5]);
    assert_eq!(frames_in_ten_seconds(&[2_000], 2), [40]);
}

#[test]
fn a_crowd_does_not_delay_the_viewers_of_another_showtime() {
    assert_eq!(frames_in_ten_seconds(&[5_000, 3], 1)[1], 200);
}

#[test]
fn showtimes_that_nobody_watches_take_no_share() {
    assert_eq!(frames_in_ten_seconds(&[1_000, 0, 0, 0], 1)[0], 40);
}

#[test]
fn many_showtimes_together_keep_to_the_limit() {
    let viewers = [200; 25];
    let sent: usize = frames_in_ten_seconds(&viewers, 1).iter().zip(viewers).map(|(frames, n)| frames * n).sum();
    assert_eq!(sent, 10 * 4_000);
}

#[test]
fn all_changes_can_be_sent_at_once() {
    let (mut pacer, now, crowd) = (FramePacer::new(1), Instant::now(), [(ShowtimeId(1), 5_000)]);
    pacer.select(now, crowd.into_iter());
    assert_eq!(pacer.select(now + TICK, crowd.into_iter()), []);
    pacer.end_pauses();
    assert_eq!(pacer.select(now + TICK * 2, crowd.into_iter()), [ShowtimeId(1)]);
}
