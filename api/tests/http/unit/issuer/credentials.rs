//! Unit tests of `issuer::credentials`.

use api::internals::issuer::credentials::of_form;

#[test]
fn name_and_secret_are_read_as_a_form_has_them() {
    for (sent, meant) in [("ucs_a-b", "ucs_a-b"), ("ucs%5Fa%2db", "ucs_a-b"), ("a+b%3A%25", "a b:%"), ("a&b", "a&b")] {
        assert_eq!(of_form(sent), meant);
    }
}
