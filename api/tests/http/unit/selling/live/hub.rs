//! Tests how the live feed slows down as viewers come.

use api::internals::selling::live::hub::frame_interval;

#[test]
fn frames_become_rarer_with_many_viewers_but_never_stop() {
    let ms = |viewers, threads| frame_interval(viewers, threads).as_millis();
    assert_eq!([0, 200, 1_000, 5_000, 1_000_000].map(|viewers| ms(viewers, 1)), [50, 50, 250, 1_250, 2_000]);
    assert_eq!(ms(1_000, 2), 125);
}
