//! What buyers see of an organization: its pictures, colour, contact details, texts and translations.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::catalogue::images::EventImage;
use crate::command::rejection::{Rejection, Violation};
use crate::command::text;
use crate::{Added, limits};

/// The branding that buyers see.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
pub struct Brand {
    /// The RGB colour of a page's primary action; `None` for the default.
    pub accent: Option<[u8; 3]>,
    /// Replaces the default logo.
    pub logo: Option<EventImage>,
    /// The e-mail address at which buyers can contact the organization; may be empty.
    pub email: Box<str>,
    pub texts: Texts,
    /// A picture above the programme.
    pub poster: Option<EventImage>,
    pub seller: Added<Box<Seller>, 10>,
    /// A square picture for the browser's tab and the home screen.
    pub icon: Added<EventImage, 11>,
    /// The number at which buyers can ring the box office.
    pub phone: Added<Box<str>, 11>,
    pub links: Added<Box<[Link]>, 11>,
    /// Translations of the names of ticket types, tiers, fees and links, by BCP 47 language tag.
    pub translations: Added<BTreeMap<Box<str>, Translations>, 11>,
}

/// One language's translations, by the text that staff have entered.
pub type Translations = BTreeMap<Box<str>, Box<str>>;

/// A link from the organization's pages to another site, such as its own.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Link {
    pub label: Box<str>,
    pub url: Box<str>,
}

impl Link {
    fn check(&self) -> Result<(), Rejection> {
        text::name("links.label", &self.label)?;
        text::at_most("links.label", &self.label, limits::LABEL_CHARS_MAX)?;
        text::at_most("links.url", &self.url, limits::LINK_URL_CHARS_MAX)?;
        let rest = ["https://", "http://"].iter().find_map(|scheme| self.url.strip_prefix(scheme));
        if rest.is_none_or(|rest| rest.is_empty() || rest.contains(|c: char| c.is_whitespace() || c.is_control())) {
            return Err(Violation::NotAWebAddress { member: "links.url".into() }.into());
        }
        Ok(())
    }
}

/// Who sells the tickets, for the legal notice. The e-mail address is that of the [`Brand`]. Only the name and the
/// address are required.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
pub struct Seller {
    /// The legal name, with the legal form.
    pub name: Box<str>,
    /// A postal address, which may have several lines.
    pub address: Box<str>,
    pub represented_by: Box<str>,
    /// The register and the number in it.
    pub register: Box<str>,
    pub vat_id: Box<str>,
    pub phone: Box<str>,
    /// Anything else that the legal notice must say, in the form of [`Texts`].
    pub text: Box<str>,
}

impl Seller {
    /// The name and the address, separated by commas.
    pub fn one_line(&self) -> String {
        let parts = std::iter::once(&*self.name).chain(self.address.lines()).map(str::trim);
        parts.filter(|part| !part.is_empty()).collect::<Vec<_>>().join(", ")
    }

    fn check(&self) -> Result<(), Rejection> {
        text::name("seller.name", &self.name)?;
        if self.address.trim().is_empty() {
            return Err(Violation::Empty { member: "seller.address".into() }.into());
        }
        text::count("address lines", self.address.lines().count(), 1, limits::ADDRESS_LINES_MAX)?;
        for (field, value, max) in [
            ("seller.address", &self.address, limits::ADDRESS_CHARS_MAX),
            ("seller.represented_by", &self.represented_by, limits::NAME_CHARS_MAX),
            ("seller.register", &self.register, limits::NAME_CHARS_MAX),
            ("seller.vat_id", &self.vat_id, limits::LABEL_CHARS_MAX),
            ("seller.phone", &self.phone, limits::LABEL_CHARS_MAX),
            ("seller.text", &self.text, limits::LEGAL_NOTICE_CHARS_MAX),
        ] {
            text::at_most(field, value, max)?;
        }
        Ok(())
    }
}

impl Brand {
    /// The logo, the poster and the icon, where they are set.
    pub fn images(&self) -> impl Iterator<Item = &EventImage> {
        self.logo.iter().chain(&self.poster).chain(&*self.icon)
    }

    /// The box office's number, or else the seller's.
    pub fn contact_phone(&self) -> Option<&str> {
        let of_seller = || self.seller.as_deref().map(|seller| &*seller.phone).filter(|phone| !phone.is_empty());
        self.phone.as_deref().or_else(of_seller)
    }

    /// A name in a language, or as it is if it has no translation.
    pub fn in_language<'a>(&'a self, language: &str, name: &'a str) -> &'a str {
        self.translations.as_ref().and_then(|all| all.get(language)?.get(name)).map_or(name, |text| text)
    }

    pub(super) fn check(&self) -> Result<(), Rejection> {
        text::at_most("email", &self.email, limits::NAME_CHARS_MAX)?;
        let texts = &self.texts;
        for (field, text) in [
            ("texts.help", &texts.help),
            ("texts.accessibility", &texts.accessibility),
            ("texts.terms", &texts.terms),
            ("texts.privacy", &texts.privacy),
        ] {
            text::at_most(field, text, limits::TEXT_CHARS_MAX)?;
        }
        if let Some(seller) = self.seller.as_deref() {
            seller.check()?;
        }
        text::at_most("phone", self.phone.as_deref().unwrap_or_default(), limits::LABEL_CHARS_MAX)?;
        let links = self.links.as_deref().unwrap_or_default();
        text::count("links", links.len(), 0, limits::LINKS_MAX)?;
        links.iter().try_for_each(Link::check)?;
        text::count("languages", self.translations.as_ref().map_or(0, BTreeMap::len), 0, limits::LANGUAGES_MAX)?;
        for (language, translations) in self.translations.iter().flatten() {
            text::at_most("translations", language, limits::LABEL_CHARS_MAX)?;
            text::count("translations", translations.len(), 0, limits::TRANSLATIONS_MAX)?;
            let mut texts = translations.keys().chain(translations.values());
            texts.try_for_each(|one| text::at_most("translations", one, limits::TICKET_TYPE_TEXT_CHARS_MAX))?;
        }
        Ok(())
    }
}

/// An organization's own page texts. Each replaces the built-in text unless it is empty. A text consists of paragraphs,
/// and of headings that start with `# `.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
pub struct Texts {
    /// How to buy, and what to do when something goes wrong.
    pub help: Box<str>,
    pub accessibility: Box<str>,
    pub terms: Box<str>,
    pub privacy: Box<str>,
}
