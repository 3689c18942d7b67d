//! Unit tests of `queues::pacing`.

use api::internals::queues::pacing::health_after;

#[test]
fn the_pace_drops_quickly_never_stops_and_recovers() {
    let after = |from, steps, was_quick| (0..steps).fold(from, |health, _| health_after(health, was_quick));
    assert_eq!([after(100, 2, false), after(100, 20, false), after(10, 9, true)], [25, 10, 100]);
}
