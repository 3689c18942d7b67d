//! Unit tests of `orders::sheet`.

use api::internals::orders::sheet::Sheet;

#[test]
fn a_table_is_for_people_if_a_language_or_a_kind_of_line_is_asked_for() {
    assert!(Sheet::wanted(None, None).unwrap().is_none() && Sheet::wanted(Some("de"), None).unwrap().is_some());
    assert!(Sheet::wanted(Some("xx"), None).is_err() && Sheet::wanted(None, Some("seat")).is_err());
}
