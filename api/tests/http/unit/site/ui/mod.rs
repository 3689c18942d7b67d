//! Checks which request paths are pages of the web UI.

mod files;

use api::internals::site::ui::is_page;

#[test]
fn page_paths_are_recognized() {
    let with_encoded_fragment = ["/o/ord_01%23uht_01", "/t/tkt_01%23utt_01", "/w/wle_01%23uwt_01", "/account%23usl_01"];
    let resource_pages = ["/e/evt_01", "/o/ord_01", "/w/sht_01", "/w/wle_01", "/unsubscribe/uns_01"];
    let pages = ["/", "/account", "/basket", "/find", "/legal", "/withdraw", "/admin", "/admin/house/sht_01"];
    for page in pages.into_iter().chain(resource_pages).chain(with_encoded_fragment) {
        assert!(is_page(page), "{page}");
    }
    for path in ["//", "//find", "/e", "/e/", "/e/sht_01", "/e/evt_1/x", "/wp-admin", "/administrator", "/assets/a.js"]
    {
        assert!(!is_page(path), "{path}");
    }
}
