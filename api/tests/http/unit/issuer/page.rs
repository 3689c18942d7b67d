//! Unit tests of `issuer::page`.

use api::internals::issuer::page::place;

#[test]
fn the_user_reads_where_the_answer_leads() {
    assert_eq!(place("https://till.example:8443/cb?x=1"), "https://till.example:8443");
    assert_eq!(place("http://[::1]:9/cb"), "http://[::1]:9");
    assert_eq!(place("org.example.app:/cb"), "org.example.app:");
}
