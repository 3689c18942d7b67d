//! Renders an e-mail with the organization's own template if there is one and it works, and otherwise with the built-in
//! one. A broken template therefore never prevents an e-mail.

use booking::State;
use booking::command::ReportTemplate;
use booking::ids::OrganizationId;
use booking::messages::templates::{Language, Occasion, TemplateContent, TemplateId};
use booking::messages::{Message, MessageKind};
use minijinja::value::Value;
use translations::EmailText;

use crate::branding::Branding;
use crate::content::EmailContent;
use crate::layout::blocks;
use crate::templates::{BUTTON, PLACEHOLDERS, TemplateError, render, values, values_with_placeholders};

/// An e-mail after its template has been applied, but before layout.
pub(crate) struct RenderedEmail {
    pub(crate) subject: String,
    /// Contains placeholders for the blocks, such as the showtimes and the button.
    pub(crate) text: String,
    /// The output of the organization's own HTML template, which replaces the standard layout.
    pub(crate) html: Option<String>,
}

/// An error in one part of an organization's template.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{part}, {source}")]
pub struct InvalidTemplate {
    /// `subject`, `text` or `html`.
    pub part: &'static str,
    pub source: TemplateError,
}

/// The built-in template for an occasion, from the locale file of `language`.
pub(crate) fn builtin(occasion: Occasion, language: &str) -> EmailText {
    let templates = &translations::for_language(Some(language)).messages.templates;
    // A test checks that every occasion has a template.
    templates.get(occasion.name()).copied().unwrap_or(EmailText { subject: "", text: "" })
}

impl RenderedEmail {
    /// Renders an organization's template. Fails if a part has an error or the subject comes out empty.
    pub(crate) fn from_template(
        template: &TemplateContent,
        occasion: Occasion,
        content: &EmailContent,
        branding: &Branding,
    ) -> Result<Self, InvalidTemplate> {
        let in_part = |part| move |source| InvalidTemplate { part, source };
        let subject = render(&template.subject, &values(occasion, content), false).map_err(in_part("subject"))?;
        if subject.trim().is_empty() {
            let why = "the subject would be empty".to_owned();
            return Err(InvalidTemplate {
                part: "subject",
                source: TemplateError { line: 1, column: 1, why, word: None },
            });
        }
        let mut values = values_with_placeholders(occasion, content);
        let mut text = render(&template.text, &values, false).map_err(in_part("text"))?;
        // A large order has no PDF attached, so the link is the only sure way to its tickets.
        let needed_link = content.link.as_ref().filter(|_| occasion == Occasion::Tickets).map(|(_, link)| link);
        if needed_link.is_some_and(|link| !text.contains(link) && !text.contains(BUTTON)) {
            let small_print = text.find("\n--\n").unwrap_or(text.len());
            text.insert_str(small_print, &format!("\n\n{BUTTON}\n"));
        }
        let html = if template.html.trim().is_empty() {
            None
        } else {
            let all = [
                ("shows", blocks::showtimes(content, branding) + &blocks::tickets(content)),
                ("sums", blocks::totals(content)),
                ("button", blocks::button(content, branding)),
                ("visit", blocks::sections(content.visit.iter().chain(&content.refunds), branding)),
                ("logo", branding.logo.as_ref().map_or_default(blocks::logo)),
                ("poster", blocks::poster(content)),
                ("footer", blocks::contact(content) + &blocks::legal(content)),
            ];
            let is_only_html = |name: &str| PLACEHOLDERS.iter().all(|(in_text, _)| *in_text != name);
            let available = all.into_iter().filter(|(name, _)| is_only_html(name) || values.contains_key(name));
            let available: Vec<_> = available.map(|(name, markup)| (name, Value::from_safe_string(markup))).collect();
            values.extend(available);
            let mut html = render(&template.html, &values, true).map_err(in_part("html"))?;
            // HTML escapes the slashes of a link, but not its token.
            if needed_link.and_then(|link| link.rsplit(['#', '/']).next()).is_some_and(|token| !html.contains(token)) {
                html.insert_str(html.rfind("</body>").unwrap_or(html.len()), &blocks::button(content, branding));
            }
            Some(html)
        };
        Ok(Self { subject, text, html })
    }

    /// Renders the occasion's built-in template. Without an occasion, or if the template fails, uses
    /// `without_template`.
    fn from_builtin(occasion: Option<Occasion>, content: &EmailContent) -> Self {
        let Some(occasion) = occasion else { return Self::without_template(content) };
        let text = builtin(occasion, content.language).text;
        match render(text, &values_with_placeholders(occasion, content), false) {
            Ok(text) => Self { subject: content.subject.clone(), text, html: None },
            Err(error) => {
                tracing::error!(?occasion, %error, "a built-in e-mail template cannot be rendered");
                Self::without_template(content)
            }
        }
    }

    /// Builds the body of an e-mail that has no template: `before`, the announcement, the cards, totals and button, and
    /// then `after` as small print.
    pub(crate) fn without_template(content: &EmailContent) -> Self {
        let before = content.before.iter().chain(&content.announcement).cloned();
        let mut placeholders = PLACEHOLDERS;
        placeholders.sort_by_key(|(name, _)| !(content.has_button_first && *name == "button"));
        let placeholders = placeholders.into_iter().map(|(_, placeholder)| placeholder.to_string());
        let parts = before.chain(placeholders).chain(["--".to_owned()]).chain(content.after.iter().cloned());
        Self { subject: content.subject.clone(), text: parts.collect::<Vec<_>>().join("\n\n"), html: None }
    }
}

/// The built-in template, as the starting point for an organization's own.
pub fn builtin_template(occasion: Occasion, language: Language) -> TemplateContent {
    let EmailText { subject, text } = builtin(occasion, language.name());
    TemplateContent { subject: subject.into(), text: text.into(), html: Box::default() }
}

/// Renders an e-mail. If the organization's template fails and the built-in one is used instead, also returns the
/// command that reports the error.
pub(crate) fn render_email(
    state: &State,
    message: &Message,
    content: &EmailContent,
    branding: &Branding,
) -> (RenderedEmail, Option<ReportTemplate>) {
    let occasion = message.kind.occasion().filter(|_| !content.skips_template);
    let is_test = matches!(message.kind, MessageKind::TemplateTest(..));
    render_occasion(state, message.organization, occasion, is_test, content, branding)
}

/// As [`render_email`]. A test uses the draft.
pub(crate) fn render_occasion(
    state: &State,
    organization: Option<OrganizationId>,
    occasion: Option<Occasion>,
    is_test: bool,
    content: &EmailContent,
    branding: &Branding,
) -> (RenderedEmail, Option<ReportTemplate>) {
    // Organizations can write templates only in the languages that `booking` stores. Other languages use the built-in
    // templates.
    let language: Option<Language> = content.language.parse().ok();
    let id = occasion
        .zip(language)
        .and_then(|(occasion, language)| Some(TemplateId { organization: organization?, occasion, language }));
    let own = id.and_then(|id| state.template(id));
    let template = own.and_then(|own| own.draft.as_ref().filter(|_| is_test).or(own.published.as_ref()));
    let rendered = occasion
        .zip(template)
        .map(|(occasion, template)| RenderedEmail::from_template(template, occasion, content, branding));
    match rendered {
        Some(Ok(rendered)) => (rendered, None),
        Some(Err(error)) => {
            let broken = own.filter(|_| !is_test).map(|own| ReportTemplate {
                id: own.id,
                used_since: own.published_index,
                reason: error.to_string().into(),
            });
            (RenderedEmail::from_builtin(occasion, content), broken)
        }
        None => (RenderedEmail::from_builtin(occasion, content), None),
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::templates::{Values, block_names, variable_names};

    /// Two sets of template values: one with every variable filled in, and one with all of them empty.
    fn full_and_empty_values(occasion: Occasion) -> [Values; 2] {
        let bare: Values = values(occasion, &EmailContent::default());
        let full = variable_names(occasion).chain(block_names(occasion)).map(|name| (name, format!("<{name}>").into()));
        [full.collect(), bare.into_iter().chain(block_names(occasion).map(|name| (name, "".into()))).collect()]
    }

    #[test]
    fn default_templates_render_for_every_occasion_and_language() {
        for occasion in Occasion::ALL {
            let mut variable_sets = BTreeSet::new();
            for language in translations::languages() {
                let EmailText { subject, text } = builtin(*occasion, language);
                let topic = if *occasion == Occasion::Letter { "{{ subject }}" } else { "{{ event }}" };
                assert!(
                    subject.contains(topic) && (text.contains("{{ shows }}") || *occasion == Occasion::Thanks),
                    "{occasion:?} {language:?}"
                );
                for values in full_and_empty_values(*occasion) {
                    for source in [subject, text] {
                        render(source, &values, false)
                            .unwrap_or_else(|why| panic!("{occasion:?} {language:?}: {why:?}"));
                    }
                }
                let is_used = |name: &&str| text.contains(&format!("{{{{ {name} }}}}"));
                variable_sets.insert(variable_names(*occasion).filter(is_used).collect::<Vec<_>>().join(" "));
            }
            assert_eq!(
                variable_sets.len(),
                1,
                "all languages use the same variables for {occasion:?}: {variable_sets:?}"
            );
        }
    }
}
