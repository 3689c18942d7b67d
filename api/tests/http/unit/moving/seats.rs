//! Unit tests of `moving::seats`.

use api::internals::moving::seats::words;

#[test]
fn a_seat_is_one_however_a_house_writes_it() {
    for written in
        ["Parkett, Reihe 5, Platz 12", "PARKETT 5-12", "parkett/05/012", "Parkett Row 5 Seat 12", "Parkett: 5 / 12"]
    {
        assert_eq!(words(written), "parkett 5 12", "{written}");
    }
    assert_eq!(
        (words("Reihe A12"), words("Sıra 3 Koltuk 4"), words("Block 2b")),
        ("a 12".into(), "3 4".into(), "block 2 b".into())
    );
}
