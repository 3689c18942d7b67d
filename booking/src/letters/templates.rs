//! Templates: an organization's own words for the e-mails of an occasion, in place of the product's. A draft is written beside
//! what is in use. Deliberately not here: what can stand in one, and whether it can be read (`api`).

use std::fmt;
use std::str::FromStr;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::{ReportTemplate, SaveTemplate, TryTemplate, UseTemplate};
use crate::ids::{OrderId, OrganizationId};
use crate::letters::{self, Letter};
use crate::rejection::{Conflict, Rejection, Thing};
use crate::state::{Context, State};
use crate::{limits, text};

macro_rules! named {
    ($($(#[$doc:meta])* $kind:ident { $($(#[$of:meta])* $name:ident = $text:literal,)* })*) => {$(
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        pub enum $kind { $($(#[$of])* $name,)* }

        impl $kind {
            /// All of them.
            pub const ALL: &'static [Self] = &[$(Self::$name,)*];

            /// What it is called in the API.
            pub const fn name(self) -> &'static str {
                match self { $(Self::$name => $text,)* }
            }
        }

        impl FromStr for $kind {
            type Err = &'static str;
            fn from_str(text: &str) -> Result<Self, Self::Err> {
                Self::ALL.iter().find(|one| one.name() == text).copied().ok_or("there is no e-mail template with this \
                    name")
            }
        }
    )*};
}

named! {
    /// What an e-mail is written for. Append-only.
    Occasion {
        /// An order is paid.
        Tickets = "tickets",
        /// Money is refunded.
        Refund = "refund",
        /// A payment came to nothing.
        PaymentFailed = "payment_failed",
        /// A ticket was transferred: to its new holder.
        PassedOn = "passed_on",
        /// A transferred ticket was cancelled: to its holder.
        Void = "void",
        /// Tickets have other seats.
        Reseated = "reseated",
        /// A date is at another time.
        Moved = "moved",
        /// A date is postponed.
        Postponed = "postponed",
        /// A date is cancelled.
        Cancelled = "cancelled",
        /// Somebody is to confirm that they want to wait for seats.
        WaitlistConfirm = "waitlist_confirm",
        /// Somebody is on a waitlist.
        WaitlistJoined = "waitlist_joined",
        /// Seats are held for somebody on a waitlist.
        WaitlistOffered = "waitlist_offered",
        /// An offer ends soon.
        WaitlistEnding = "waitlist_ending",
        /// An offer has ended.
        WaitlistLapsed = "waitlist_lapsed",
        /// Seats at an extra date are held for somebody on a waitlist.
        WaitlistInvited = "waitlist_invited",
        /// Tickets go on sale.
        SaleOpens = "sale_opens",
        /// A show is soon.
        Reminder = "reminder",
        /// A show was yesterday.
        Thanks = "thanks",
    }
    /// What e-mails are written in. Append-only.
    Language {
        /// English.
        English = "en",
        /// German.
        German = "de",
        /// Turkish.
        Turkish = "tr",
    }
}

/// Names a template.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct TemplateId {
    /// Whose it is.
    pub organization: OrganizationId,
    /// For which e-mails.
    pub occasion: Occasion,
    /// In which language.
    pub language: Language,
}

impl fmt::Display for TemplateId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.occasion.name(), self.language.name())
    }
}

/// What an organization wrote.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
pub struct Wording {
    /// The subject.
    pub subject: Box<str>,
    /// Paragraphs.
    pub text: Box<str>,
    /// A page of its own; the product's frame around the text if empty.
    pub html: Box<str>,
}

/// An organization's own words for an occasion in a language.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Template {
    /// Its name.
    pub id: TemplateId,
    /// What is being written.
    pub draft: Option<Wording>,
    /// What is sent; the product's own words if none.
    pub used: Option<Wording>,
    /// Log index of the command that put it into use.
    pub used_since: u64,
    /// Why what is in use could not be sent once, so that the product's own words were.
    pub broken: Option<Box<str>>,
    /// Log index of the last change by staff: the version that `expected` names.
    pub version: u64,
    /// Changed last at, in ms.
    pub changed_at_ms: u64,
}

/// Refuses a change of another version than the one that its caller saw.
fn must_be(state: &State, id: TemplateId, expected: Option<u64>) -> Result<(), Rejection> {
    let version = state.template(id).map_or(0, |template| template.version);
    if expected.is_none_or(|expected| expected == version) {
        Ok(())
    } else {
        Err(Rejection::VersionConflict { version })
    }
}

/// Keeps a draft.
pub(crate) fn save(state: &mut State, cx: &mut Context, c: &SaveTemplate) -> Result<(), Rejection> {
    if state.organization(c.id.organization).is_none() {
        return Err(Rejection::NotFound(Thing::Organization));
    }
    text::name("subject", &c.wording.subject)?;
    text::at_most("text", &c.wording.text, limits::TEXT_CHARS_MAX)?;
    text::at_most("html", &c.wording.html, limits::TEMPLATE_HTML_CHARS_MAX)?;
    must_be(state, c.id, c.expected)?;
    let before = state.template(c.id).map(|template| Template::clone(template));
    let template = before.unwrap_or(Template {
        id: c.id,
        draft: None,
        used: None,
        used_since: 0,
        broken: None,
        version: 0,
        changed_at_ms: 0,
    });
    let draft = Some(c.wording.clone());
    let template = Template { draft, version: cx.at.index, changed_at_ms: cx.now_ms, ..template };
    state.letters.templates.insert(&mut cx.journal, c.id, Arc::new(template));
    Ok(())
}

/// Has a draft sent from now on.
pub(crate) fn put_into_use(state: &mut State, cx: &mut Context, c: &UseTemplate) -> Result<(), Rejection> {
    must_be(state, c.id, c.expected)?;
    if state.template(c.id).is_none_or(|template| template.draft.is_none()) {
        return Err(Conflict::NoDraft.into());
    }
    state.letters.templates.update(&mut cx.journal, c.id, |template| {
        template.used = template.draft.take();
        (template.used_since, template.version) = (cx.at.index, cx.at.index);
        template.broken = None;
        template.changed_at_ms = cx.now_ms;
    });
    Ok(())
}

/// Goes back to the product's own words.
pub(crate) fn reset(state: &mut State, cx: &mut Context, id: TemplateId) -> Result<(), Rejection> {
    match state.letters.templates.remove(&mut cx.journal, id) {
        Some(_) => Ok(()),
        None => Err(Conflict::OriginalInUse.into()),
    }
}

/// Takes note that what is in use could not be sent. Others may have found out, too, or staff have changed it since.
pub(crate) fn report(state: &mut State, cx: &mut Context, c: &ReportTemplate) {
    let is_news = |template: &Template| template.used_since == c.used_since && template.broken.is_none();
    if state.template(c.id).is_some_and(|template| is_news(template)) {
        let why = c.why.chars().take(limits::REASON_CHARS_MAX).collect();
        state.letters.templates.update(&mut cx.journal, c.id, |template| template.broken = Some(why));
    }
}

/// Sends a draft, or what is in use, to whoever writes it.
pub(crate) fn send_trial(state: &mut State, cx: &mut Context, c: &TryTemplate) -> Result<(), Rejection> {
    let is_theirs = |id: OrderId| state.order(id).is_some_and(|order| order.organization == c.id.organization);
    if !c.order.is_none_or(is_theirs) {
        return Err(Rejection::NotFound(Thing::Order));
    }
    letters::write(state, cx, &c.to, Letter::Trial(c.id, c.order));
    Ok(())
}

/// Reading.
impl State {
    /// An organization's own words for an occasion, in use or being written.
    pub fn template(&self, id: TemplateId) -> Option<&Arc<Template>> {
        self.letters.templates.get(&id)
    }
}
