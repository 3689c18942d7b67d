//! Unit tests of `queues::draw`.

use api::internals::queues::draw::{Draws, KEPT_MS, places, seed_hash};
use booking::queues::Line;

#[test]
fn the_example_in_the_manual_holds() {
    let manual = include_str!("../../../../../deploy/queue.md");
    let seed = "ab".repeat(32);
    let drawn: Vec<String> = places(&seed, "public", 5).iter().map(u32::to_string).collect();
    assert!(manual.contains(&seed_hash(&seed)) && manual.contains(&drawn.join(", ")), "{drawn:?}");
}

#[test]
fn a_draw_is_kept_for_as_long_as_people_ask_about_it() {
    let draws = Draws::default();
    let is_known_at = |now_ms| {
        draws.sweep(now_ms);
        draws.of([1; 32], Line::Public, now_ms).set(vec![1]).is_err()
    };
    let times = [0, KEPT_MS - 1, 2 * KEPT_MS - 2, 3 * KEPT_MS];
    assert_eq!(times.map(is_known_at), [false, true, true, false]);
}

#[test]
fn every_place_is_given_once_and_coming_early_gains_nothing() {
    let people = 10_000;
    let drawn = places("seed", "public", people);
    let mut sorted = drawn.clone();
    sorted.sort_unstable();
    assert!(sorted.into_iter().eq(1..=people));
    // Spearman's rank correlation.
    let squares: f64 = (1..).zip(&drawn).map(|(number, place)| f64::from(place.abs_diff(number)).powi(2)).sum();
    let correlation = 1.0 - 6.0 * squares / (f64::from(people).powi(3) - f64::from(people));
    assert!(correlation.abs() < 0.05, "{correlation}");
}
