//! Unit tests of `programme::escape`.

use api::internals::programme::escape::{calendar, fold, in_script, markup};

#[test]
fn texts_stay_texts() {
    assert_eq!(markup("<b a='1'>\"&\u{1}"), "&lt;b a=&#39;1&#39;&gt;&quot;&amp;\u{fffd}");
    assert_eq!(in_script("\"</script><!--&\u{2028}\""), "\"\\u003c/script\\u003e\\u003c!--\\u0026\\u2028\"");
    assert_eq!(calendar("a;b,c\\d\r\ne\nf\u{7}"), "a\\;b\\,c\\\\d\\ne\\nf");
}

#[test]
fn long_lines_are_folded_between_characters() {
    let line = format!("SUMMARY:{}", "ä€𝄞x".repeat(40));
    let mut folded = String::new();
    fold(&line, &mut folded);
    assert!(folded.ends_with("\r\n") && folded.split("\r\n").all(|part| part.len() <= 75));
    assert_eq!(folded.trim_end().replace("\r\n ", ""), line);
}
