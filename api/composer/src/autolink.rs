//! Converts the plain text that staff write in e-mails to HTML. Paragraphs are kept, and URLs become links that show
//! their target. There is no other markup.

use std::fmt::Write as _;

use documents::escape::markup;
use documents::links;

/// Splits text into paragraphs at empty lines.
pub(crate) fn paragraphs(text: &str) -> Vec<String> {
    let mut paragraphs = vec![String::new()];
    for line in text.lines().map(str::trim_end) {
        match paragraphs.last_mut() {
            Some(last) if !line.is_empty() => {
                if !last.is_empty() {
                    last.push('\n');
                }
                last.push_str(line);
            }
            _ => paragraphs.push(String::new()),
        }
    }
    paragraphs.retain(|paragraph| !paragraph.is_empty());
    paragraphs
}

/// Converts a paragraph to escaped HTML with links and line breaks.
pub(crate) fn html(paragraph: &str) -> String {
    let mut out = String::with_capacity(paragraph.len() + 64);
    let mut rest = paragraph;
    while let Some(link) = links::find(rest) {
        // Writing to a `String` cannot fail.
        let _ = write!(out, "{}<a href=\"{}\">{}</a>", markup(link.before), markup(&link.url), markup(link.label));
        rest = link.after;
    }
    out += &markup(rest);
    out.replace('\n', "<br>")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn blank_lines_separate_paragraphs() {
        assert_eq!(paragraphs("\n\nOne\r\nline \n \n\nTwo\n"), ["One\nline", "Two"]);
        assert_eq!(paragraphs(" \n"), Vec::<String>::new());
    }

    #[test]
    fn urls_become_links_that_show_their_target() {
        let link = |url: &str| format!("<a href=\"{url}\">{url}</a>");
        for (text, expected) in [
            ("See https://x.org/a?b=1&c=2.", format!("See {}.", link("https://x.org/a?b=1&amp;c=2"))),
            ("(http://x.org/)\nBye", format!("({})<br>Bye", link("http://x.org/"))),
            ("https://x.org/\"onclick=\"x", format!("{}&quot;onclick=&quot;x", link("https://x.org/"))),
            (
                "„https://x.org/a.“ or «https://x.org»",
                format!("„{}.“ or «{}»", link("https://x.org/a"), link("https://x.org")),
            ),
            ("ftp://x.org and the end.Next", "ftp://x.org and the end.Next".to_owned()),
            ("http:// and https://.", "http:// and https://.".to_owned()),
            ("javascript:alert(1) <b>", "javascript:alert(1) &lt;b&gt;".to_owned()),
        ] {
            assert_eq!(html(text), expected);
        }
    }
}
