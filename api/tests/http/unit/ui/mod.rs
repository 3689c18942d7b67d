//! Unit tests of `ui`.

mod files;

use api::internals::ui::is_page;

#[test]
fn pages_are_known_by_their_address() {
    let by_filter = ["/o/ord_01%23uht_01", "/t/tkt_01%23utt_01", "/w/wle_01%23uwt_01", "/account%23usl_01"];
    let of_things = ["/e/evt_01", "/o/ord_01", "/w/sht_01", "/w/wle_01", "/unsubscribe/uns_01"];
    let pages = ["/", "/account", "/find", "/admin", "/admin/house/sht_01"];
    for page in pages.into_iter().chain(of_things).chain(by_filter) {
        assert!(is_page(page), "{page}");
    }
    for none in ["//", "//find", "/e", "/e/", "/e/sht_01", "/e/evt_1/x", "/wp-admin", "/administrator", "/assets/a.js"]
    {
        assert!(!is_page(none), "{none}");
    }
}
