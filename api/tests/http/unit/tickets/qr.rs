//! Unit tests of `tickets::qr`.

use api::internals::tickets::qr::Squares;
use qrcode::Color;

#[test]
fn every_dark_square_is_in_one_run() {
    let squares = Squares::of(&format!("USHER1:{}", "A".repeat(152))).unwrap();
    assert_eq!(squares.side, 45, "as documented");
    let dark = squares.dark.iter().filter(|color| **color == Color::Dark).count();
    assert_eq!(squares.runs().map(|(.., width)| width).sum::<usize>(), dark);
    let svg = squares.svg();
    assert!(svg.starts_with("<svg ") && svg.contains("viewBox=\"0 0 53 53\"") && svg.len() < 16_000, "{}", svg.len());
}
