//! Unit tests of `letters::linked`.

use api::internals::letters::linked::{html, paragraphs};

#[test]
fn paragraphs_are_what_has_an_empty_line_between() {
    assert_eq!(paragraphs("\n\nOne\r\nline \n \n\nTwo\n"), ["One\nline", "Two"]);
    assert_eq!(paragraphs(" \n"), Vec::<String>::new());
}

#[test]
fn addresses_are_links_and_say_where_they_lead() {
    let link = |address: &str| format!("<a href=\"{address}\">{address}</a>");
    for (text, shown) in [
        ("See https://x.org/a?b=1&c=2.", format!("See {}.", link("https://x.org/a?b=1&amp;c=2"))),
        ("(http://x.org/)\nBye", format!("({})<br>Bye", link("http://x.org/"))),
        ("https://x.org/\"onclick=\"x", format!("{}&quot;onclick=&quot;x", link("https://x.org/"))),
        ("http:// and https://.", "http:// and https://.".to_owned()),
        ("javascript:alert(1) <b>", "javascript:alert(1) &lt;b&gt;".to_owned()),
    ] {
        assert_eq!(html(text), shown);
    }
}
