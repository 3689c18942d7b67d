//! Renders an event's description for its page, the editor's preview and schema.org data. Of Markdown it keeps
//! paragraphs, line breaks, emphasis, lists and links. HTML stays text.
//!
//! Most people who write a description do not know Markdown, so it differs where that would change what they say: dates
//! such as `17. Mai` are not renumbered, and a star inside a word stays.

use documents::links;
use pulldown_cmark::{CowStr, Event, LinkType, Parser, Tag, TagEnd, TextMergeStream};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::EVENT_BYTES_MAX;
use crate::http::problem::{Kind, Problem};
use crate::http::response::ApiResponse;
use crate::http::write_request::LargeWriteRequest;

/// Stands for a star that the parser must not see. A backslash would show in code and in addresses.
const HIDDEN_STAR: &str = "\u{f8f0}";

fn hide_stars_in_words(text: &str) -> String {
    let is_in_word = |at: usize| {
        let (before, from) = text.split_at(at);
        before.ends_with(char::is_alphanumeric) && from.chars().nth(1).is_some_and(char::is_alphanumeric)
    };
    let mut hidden = String::with_capacity(text.len());
    for (at, character) in text.char_indices() {
        if character == '*' && is_in_word(at) { hidden.push_str(HIDDEN_STAR) } else { hidden.push(character) }
    }
    hidden
}

/// Escapes the numbers of each list that does not count 1, 2, 3, so that its lines stay as they were typed.
fn keep_numbers(mut text: String) -> String {
    // Each open list has the number and the position of the full stop of its numbered items.
    let (mut lists, mut stops): (Vec<Vec<(usize, usize)>>, Vec<usize>) = Default::default();
    for (event, range) in Parser::new(&text).into_offset_iter() {
        if let Event::Start(Tag::List(_)) = event {
            lists.push(Vec::new());
        } else if let (Event::Start(Tag::Item), Some(items)) = (&event, lists.last_mut()) {
            let item = text.get(range.clone()).unwrap_or_default().trim_start();
            let rest = item.trim_start_matches(|c: char| c.is_ascii_digit());
            let number = item.strip_suffix(rest).and_then(|digits| digits.parse().ok());
            items.extend(number.map(|number| (number, range.end - rest.len())));
        } else if let Event::End(TagEnd::List(_)) = event {
            let items = lists.pop().unwrap_or_default();
            if items.len() < 2 || (1..).zip(&items).any(|(nth, (number, _))| nth != *number) {
                stops.extend(items.into_iter().map(|(_, stop)| stop));
            }
        }
    }
    stops.sort_unstable();
    for stop in stops.into_iter().rev() {
        text.insert(stop, '\\');
    }
    text
}

fn show_stars(text: &str) -> CowStr<'static> {
    text.replace(HIDDEN_STAR, "*").into()
}

fn link(url: &str) -> Tag<'static> {
    Tag::Link { link_type: LinkType::Inline, dest_url: show_stars(url), title: "".into(), id: "".into() }
}

/// Turns a description into the events that are shown.
#[derive(Default)]
struct Reader {
    shown: Vec<Event<'static>>,
    /// What each open tag adds when it ends.
    endings: Vec<Option<Event<'static>>>,
}

impl Reader {
    fn read(text: &str) -> Vec<Event<'static>> {
        let (source, mut reader) = (keep_numbers(hide_stars_in_words(text)), Self::default());
        for event in TextMergeStream::new(Parser::new(&source)) {
            match event {
                Event::Start(tag) => reader.start(tag),
                Event::End(_) => reader.shown.extend(reader.endings.pop().flatten()),
                Event::Text(text) | Event::Code(text) | Event::Html(text) | Event::InlineHtml(text) => {
                    reader.text(&text);
                }
                Event::SoftBreak | Event::HardBreak => reader.shown.push(Event::HardBreak),
                Event::Rule
                | Event::InlineMath(_)
                | Event::DisplayMath(_)
                | Event::FootnoteReference(_)
                | Event::TaskListMarker(_) => {}
            }
        }
        reader.shown
    }

    fn start(&mut self, tag: Tag<'_>) {
        let kept = if let Tag::Link { dest_url, .. } = &tag {
            let Some(url) = links::target(dest_url) else {
                // The reader is at least told where the link was meant to lead.
                let target = (!dest_url.is_empty()).then(|| Event::Text(show_stars(&format!(" ({dest_url})"))));
                return self.endings.push(target);
            };
            Some(link(&url))
        } else if matches!(tag, Tag::Heading { .. } | Tag::HtmlBlock | Tag::CodeBlock(_)) {
            Some(Tag::Paragraph)
        } else {
            let is_kept = matches!(tag, Tag::Paragraph | Tag::Emphasis | Tag::Strong | Tag::List(_) | Tag::Item);
            is_kept.then(|| tag.into_static())
        };
        self.endings.push(kept.as_ref().map(|tag| Event::End(tag.to_end())));
        self.shown.extend(kept.map(Event::Start));
    }

    fn text(&mut self, text: &str) {
        let is_in_link = self.endings.contains(&Some(Event::End(TagEnd::Link)));
        // Blocks of code or HTML come with their line ends.
        for line in text.split_inclusive('\n') {
            let mut rest = line.trim_end_matches('\n');
            while let Some(found) = links::find(rest).filter(|_| !is_in_link) {
                let (before, label) = (Event::Text(show_stars(found.before)), Event::Text(show_stars(found.label)));
                self.shown.extend([before, Event::Start(link(&found.url)), label, Event::End(TagEnd::Link)]);
                rest = found.after;
            }
            self.shown.push(Event::Text(show_stars(rest)));
            self.shown.extend(line.ends_with('\n').then_some(Event::HardBreak));
        }
    }
}

pub(crate) fn html(text: &str) -> String {
    let mut html = String::with_capacity(text.len() + 64);
    pulldown_cmark::html::push_html(&mut html, Reader::read(text).into_iter());
    html
}

/// The words of a description, without any marks.
pub(crate) fn plain_text(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    for event in Reader::read(text) {
        if let Event::Text(text) = event {
            plain.push_str(&text);
        } else if matches!(event, Event::HardBreak | Event::Start(Tag::Paragraph | Tag::Item)) {
            plain.push('\n');
        }
    }
    plain.lines().filter(|line| !line.is_empty()).collect::<Vec<_>>().join("\n")
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct DescriptionBody {
    /// In Markdown. Numbered lines are a list only if they count 1, 2, 3, and a star inside a word stays a star. Links
    /// can lead to web and e-mail addresses and to `tel:`.
    #[schema(max_length = 20_000)]
    text: String,
}

#[derive(Serialize, ToSchema)]
#[schema(as = DescriptionPreview)]
struct PreviewJson {
    html: String,
}

#[utoipa::path(post, path = "/api/v1/description-previews", tag = "Catalogue", summary = "Preview a description",
    description = "Changes nothing.", request_body = DescriptionBody,
    responses((status = 200, description = "The description as an event's page would show it", body = PreviewJson)))]
pub(crate) async fn preview(
    LargeWriteRequest(request): LargeWriteRequest<EVENT_BYTES_MAX>,
) -> Result<ApiResponse, Problem> {
    let DescriptionBody { text } = request.json()?;
    if text.chars().count() > booking::limits::TEXT_CHARS_MAX {
        return Err(Kind::RuleViolated.detail("text must have at most 20000 characters").with("pointer", "/text"));
    }
    ApiResponse::ok(&PreviewJson { html: html(&text) })
}
