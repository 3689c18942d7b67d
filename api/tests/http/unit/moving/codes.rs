//! Unit tests of `moving::codes`.

use api::internals::moving::codes::{is_cut, of};
use booking::ids::OrganizationId;

#[test]
fn a_code_is_one_however_it_is_read() {
    let of = |code| of(OrganizationId(1), code);
    assert_eq!(of("AB-12 c"), of(" ab-12C\n"));
    assert_eq!(of("0012345"), of("12345"));
    assert_ne!(of("A012"), of("A12"));
    assert_ne!(api::internals::moving::codes::of(OrganizationId(2), "A12"), of("A12"));
    assert_eq!((of(" "), of("000").is_some()), (None, true));
    // The UI must compute the same value (`door-list.test.ts`).
    assert_eq!(of("AB 12").map(|hash| format!("{hash:032x}")).unwrap(), "09f74c6cbb882b29d9fd8471721a00a1");
    assert!(is_cut("1.23457E+12") && is_cut("1,2E+09") && !is_cut("1e+x") && !is_cut("e+12") && !is_cut("ABE+12"));
}
