//! E-mail templates: an organization's own text for one occasion, which replaces the built-in text. A draft is stored
//! next to the published version. The `composer` crate defines the placeholders and checks the syntax.

use std::fmt;
use std::str::FromStr;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{ReportTemplate, SaveTemplate, TryTemplate, UseTemplate, text};
use crate::ids::{OrderId, OrganizationId};
use crate::messages::{self, MessageKind};
use crate::state::{Context, State};
use crate::{limits, rules_version};

macro_rules! named {
    ($($(#[$doc:meta])* $kind:ident { $($(#[$of:meta])* $name:ident = $text:literal,)* })*) => {$(
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        pub enum $kind { $($(#[$of])* $name,)* }

        impl $kind {
            pub const ALL: &'static [Self] = &[$(Self::$name,)*];

            /// The name in the API.
            pub const fn name(self) -> &'static str {
                match self { $(Self::$name => $text,)* }
            }
        }

        impl FromStr for $kind {
            type Err = UnknownTemplate;
            fn from_str(text: &str) -> Result<Self, Self::Err> {
                Self::ALL.iter().find(|one| one.name() == text).copied().ok_or(UnknownTemplate)
            }
        }
    )*};
}

#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[error("there is no e-mail template with this name")]
pub struct UnknownTemplate;

named! {
    /// The situation in which an e-mail is sent. Append-only.
    Occasion {
        /// An order is paid.
        Tickets = "tickets",
        /// Money is refunded.
        Refund = "refund",
        PaymentFailed = "payment_failed",
        /// A ticket was transferred. Sent to its new holder.
        Transferred = "passed_on",
        /// A transferred ticket was voided. Sent to its holder.
        Void = "void",
        /// Tickets were moved to other seats.
        Reseated = "reseated",
        /// A showtime was rescheduled.
        Moved = "moved",
        Postponed = "postponed",
        Cancelled = "cancelled",
        /// Asks a person who joined a waitlist to confirm their address.
        WaitlistConfirm = "waitlist_confirm",
        /// A person was added to a waitlist.
        WaitlistJoined = "waitlist_joined",
        /// Seats are held for a person on a waitlist.
        WaitlistOffered = "waitlist_offered",
        /// A waitlist offer expires soon.
        WaitlistEnding = "waitlist_ending",
        /// A waitlist offer has expired.
        WaitlistLapsed = "waitlist_lapsed",
        /// Seats at an extra date are held for a person on a waitlist.
        WaitlistInvited = "waitlist_invited",
        /// Tickets go on sale.
        SaleOpens = "sale_opens",
        /// A showtime starts soon.
        Reminder = "reminder",
        /// Sent the day after a showtime.
        Thanks = "thanks",
        /// The text of every printed letter, around what it reports.
        Letter = "letter",
    }
    /// A language in which e-mails can be written. Append-only.
    Language {
        English = "en",
        German = "de",
        Turkish = "tr",
    }
}

impl Occasion {
    pub(crate) fn since(self) -> u32 {
        if self == Self::Letter { rules_version::LETTERS } else { rules_version::MESSAGES }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct TemplateId {
    pub organization: OrganizationId,
    pub occasion: Occasion,
    pub language: Language,
}

impl fmt::Display for TemplateId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.occasion.name(), self.language.name())
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
pub struct TemplateContent {
    pub subject: Box<str>,
    /// The body, as plain-text paragraphs.
    pub text: Box<str>,
    /// A complete HTML body. If empty, the text is wrapped in the built-in layout.
    pub html: Box<str>,
}

/// An organization's own e-mail text for one occasion and language.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Template {
    pub id: TemplateId,
    pub draft: Option<TemplateContent>,
    /// The version that is sent. If `None`, the built-in text is sent.
    pub published: Option<TemplateContent>,
    /// The log index of the command that published the current version.
    pub published_index: u64,
    /// The first error in rendering the published version, after which the built-in text was sent instead.
    pub render_error: Option<Box<str>>,
    /// The log index of the last change by staff. Updates pass it as `expected`.
    pub version: u64,
    pub changed_at_ms: u64,
}

/// Rejects the change if the template is no longer at the version that the caller expects.
fn check_version(state: &State, id: TemplateId, expected: Option<u64>) -> Result<(), Rejection> {
    let version = state.template(id).map_or(0, |template| template.version);
    if expected.is_none_or(|expected| expected == version) {
        Ok(())
    } else {
        Err(Rejection::VersionConflict { version })
    }
}

pub(crate) fn save(state: &mut State, cx: &mut Context, c: &SaveTemplate) -> Result<(), Rejection> {
    if state.organization(c.id.organization).is_none() {
        return Err(Rejection::NotFound(Resource::Organization));
    }
    text::name("subject", &c.content.subject)?;
    text::at_most("text", &c.content.text, limits::TEXT_CHARS_MAX)?;
    text::at_most("html", &c.content.html, limits::TEMPLATE_HTML_CHARS_MAX)?;
    check_version(state, c.id, c.expected)?;
    let before = state.template(c.id).map(|template| Template::clone(template));
    let template = before.unwrap_or(Template {
        id: c.id,
        draft: None,
        published: None,
        published_index: 0,
        render_error: None,
        version: 0,
        changed_at_ms: 0,
    });
    let draft = Some(c.content.clone());
    let template = Template { draft, version: cx.at.index, changed_at_ms: cx.now_ms, ..template };
    state.messages.templates.insert(&mut cx.journal, c.id, Arc::new(template));
    Ok(())
}

/// Publishes the draft, so that it is sent from now on.
pub(crate) fn publish(state: &mut State, cx: &mut Context, c: &UseTemplate) -> Result<(), Rejection> {
    check_version(state, c.id, c.expected)?;
    if state.template(c.id).is_none_or(|template| template.draft.is_none()) {
        return Err(Conflict::NoTemplateDraft.into());
    }
    state.messages.templates.update(&mut cx.journal, c.id, |template| {
        template.published = template.draft.take();
        (template.published_index, template.version) = (cx.at.index, cx.at.index);
        template.render_error = None;
        template.changed_at_ms = cx.now_ms;
    });
    Ok(())
}

/// Deletes the template, so that the built-in text is sent again.
pub(crate) fn reset(state: &mut State, cx: &mut Context, id: TemplateId) -> Result<(), Rejection> {
    match state.messages.templates.remove(&mut cx.journal, id) {
        Some(_) => Ok(()),
        None => Err(Conflict::DefaultTemplateInUse.into()),
    }
}

/// Records that the published version failed to render. Does nothing if the failure is already recorded, or if staff
/// have published another version since.
pub(crate) fn report_error(state: &mut State, cx: &mut Context, c: &ReportTemplate) {
    let is_first_error =
        |template: &Template| template.published_index == c.used_since && template.render_error.is_none();
    if state.template(c.id).is_some_and(|template| is_first_error(template)) {
        let reason = c.reason.chars().take(limits::REASON_CHARS_MAX).collect();
        state.messages.templates.update(&mut cx.journal, c.id, |template| template.render_error = Some(reason));
    }
}

/// Sends the draft or the published version to its author as a test.
pub(crate) fn send_test(state: &mut State, cx: &mut Context, c: &TryTemplate) -> Result<(), Rejection> {
    let is_own_order = |id: OrderId| state.order(id).is_some_and(|order| order.organization == c.id.organization);
    if !c.order.is_none_or(is_own_order) {
        return Err(Rejection::NotFound(Resource::Order));
    }
    messages::enqueue(state, cx, &c.to, MessageKind::TemplateTest(c.id, c.order));
    Ok(())
}

impl State {
    /// An organization's template for one occasion and language, whether published or only a draft.
    pub fn template(&self, id: TemplateId) -> Option<&Arc<Template>> {
        self.messages.templates.get(&id)
    }
}
