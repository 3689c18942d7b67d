//! Tests how often people ask for their position.

use api::internals::selling::queues::pacing::{highest_rate, refresh_seconds};
use api::internals::selling::queues::rates::ProviderLimit;
use booking::limits::ADMISSION_RATE_MAX;
use booking::selling::queues::Settings;

fn settings(rate_per_minute: u32, turn_s: u64) -> Settings {
    Settings { rate_per_minute, window_ms: turn_s * 1_000, ..Settings::default() }
}

#[test]
fn people_ask_often_near_the_front_and_seldom_far_back() {
    let after = |ahead| refresh_seconds(&settings(120, 600), ADMISSION_RATE_MAX, ahead);
    assert_eq!(after(None), 10);
    assert_eq!([0, 20, 100, 5_000, 10_000, 20_000, 999_999].map(Some).map(after), [2, 5, 10, 10, 10, 18, 60]);
}

#[test]
fn nobody_asks_too_late_for_their_turn() {
    for (pace, turn_s) in [(1, 10), (120, 60), (20_000, 600), (ADMISSION_RATE_MAX, 3_600)] {
        for ahead in (0..1_000_000).step_by(97) {
            let settings = settings(pace, turn_s);
            let refresh_s = refresh_seconds(&settings, highest_rate(&settings, pace, None), Some(ahead));
            assert!(refresh_s <= (ahead * 60 / pace).max(2), "{ahead} ahead at {pace} a minute: {refresh_s} s");
            let after_a_rise_s = ahead * 60 / ADMISSION_RATE_MAX;
            let half_a_turn_s = turn_s as u32 / 2;
            assert!(
                refresh_s <= after_a_rise_s.max(half_a_turn_s.min(10)),
                "{ahead} ahead, and staff raise the pace: {refresh_s} s"
            );
        }
    }
}

fn polls_per_s(people: u32, highest_rate: u32) -> f64 {
    let refresh_s = |ahead| refresh_seconds(&settings(20_000, 600), highest_rate, Some(ahead));
    (0..people).map(|ahead| 1.0 / f64::from(refresh_s(ahead))).sum()
}

#[test]
fn twice_the_crowd_asks_less_than_a_third_more_often() {
    assert!(polls_per_s(100_000, ADMISSION_RATE_MAX) < polls_per_s(50_000, ADMISSION_RATE_MAX) * 4.0 / 3.0);
}

#[test]
fn a_crowd_that_the_provider_or_the_nodes_hold_back_asks_less_often() {
    let settings = settings(20_000, 600);
    let stripe = Some(ProviderLimit { account: None, orders_per_second: 24 });
    let [unhindered, behind_nodes, behind_stripe] = [(20_000, None), (5_000, None), (1_500, stripe)]
        .map(|(rate, provider)| polls_per_s(50_000, highest_rate(&settings, rate, provider)));
    assert!(behind_nodes < unhindered / 2.0 && behind_stripe < unhindered / 3.0, "{behind_nodes}, {behind_stripe}");
}
