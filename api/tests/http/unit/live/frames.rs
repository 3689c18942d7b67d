//! Unit tests of `live::frames`.

use std::collections::BTreeMap;

use api::internals::live::frames::Frame;
use booking::ids::ShowtimeId;

#[test]
fn both_forms_are_as_described() {
    let seats = BTreeMap::from([(3, 1), (70_000, 2)]);
    let frame = Frame::new((ShowtimeId(1), 9, 1), (5, 8), (seats, BTreeMap::from([(2, 40)])));
    assert_eq!(
        frame.message(false).into_text().unwrap().as_str(),
        r#"{"channel":9,"showtime":"sht_00000000000000000000000001","epoch":1,"from":5,"to":8,"changes":[[3,1],[70000,2]],"areas":[[2,40]]}"#
    );
    let packed = frame.message(true).into_data();
    assert_eq!(packed.len(), 40 + 8 + 8);
    assert_eq!(&packed[..8], [1, 1, 0, 0, 9, 0, 0, 0]);
    assert_eq!(&packed[40..48], [13, 0, 0, 0, 0xC2, 0x45, 4, 0]);
}
