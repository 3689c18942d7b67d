//! Unit tests of `images::sent`.

use api::internals::images::sent::{BYTES_MAX, Sent};
use bytes::Bytes;

#[test]
fn those_not_asked_for_the_longest_go_first() {
    let sent = Sent::default();
    let third = Bytes::from(vec![0; BYTES_MAX / 3]);
    for name in 1..=3 {
        sent.keep([name; 32], &third);
    }
    assert!(sent.find(&[1; 32]).is_some());
    sent.keep([4; 32], &third);
    let here: Vec<u8> = (1..=4).filter(|name| sent.find(&[*name; 32]).is_some()).collect();
    assert_eq!(here, [1, 3, 4]);
    sent.keep([4; 32], &third);
    assert_eq!(sent.0.lock().unwrap().bytes, third.len() * 3, "twice is once");
}
