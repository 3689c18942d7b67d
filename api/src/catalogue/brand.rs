//! `/api/v1/organizations/{organization}`: an organization's name and branding. Anyone can read it; staff can change
//! it.

use std::collections::BTreeMap;

use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::command::UpdateOrganization;
use booking::identity::brand::{Brand, Link, Seller, Texts, Translations};
use booking::identity::organizations::Organization;
use booking::ids::OrganizationId;
use booking::selling::packages::{Package, PackageState};
use booking::{Added, State};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::catalogue::events::normalize;
use crate::catalogue::images::{self, EventImageBody};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::LargeWriteRequest;
use crate::http::{conditional, patch};
use crate::selling::packages::view::is_offered;
use crate::selling::wallets::{self, PlatformJson};

/// The size limit of an update: enough for four texts of 20,000 characters in any script, and for the translations.
const TEXTS_BYTES_MAX: usize = 768 * 1024;

/// Your own texts for the site's pages; leave one empty to use the built-in text. Texts consist of paragraphs, and of
/// headings that start with `# `.
#[derive(Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
#[schema(as = Texts)]
struct TextsJson {
    #[schema(value_type = String, max_length = 20_000)]
    help: Box<str>,
    #[schema(value_type = String, max_length = 20_000)]
    accessibility: Box<str>,
    #[schema(value_type = String, max_length = 20_000)]
    terms: Box<str>,
    #[schema(value_type = String, max_length = 20_000)]
    privacy: Box<str>,
}

/// Who sells the tickets. Shown in the legal notice, on every page, in the widget and in e-mails.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Seller)]
pub(crate) struct SellerJson {
    /// The legal name, with the legal form.
    #[schema(value_type = String, min_length = 1, max_length = 200)]
    name: Box<str>,
    /// Up to eight lines.
    #[schema(value_type = String, min_length = 1, max_length = 500)]
    address: Box<str>,
    #[serde(default)]
    #[schema(value_type = String, max_length = 200)]
    represented_by: Box<str>,
    /// The register and the number in it.
    #[serde(default)]
    #[schema(value_type = String, max_length = 200)]
    register: Box<str>,
    #[serde(default)]
    #[schema(value_type = String, max_length = 64)]
    vat_id: Box<str>,
    #[serde(default)]
    #[schema(value_type = String, max_length = 64)]
    phone: Box<str>,
    /// Further text for the legal notice, in the form of `texts`.
    #[serde(default)]
    #[schema(value_type = String, max_length = 5_000)]
    text: Box<str>,
}

impl SellerJson {
    pub(crate) fn new(seller: &Seller) -> Self {
        let Seller { name, address, represented_by, register, vat_id, phone, text } = seller.clone();
        Self { name, address, represented_by, register, vat_id, phone, text }
    }

    fn into_seller(self) -> Seller {
        let Self { name, address, represented_by, register, vat_id, phone, text } = self;
        Seller { name, address, represented_by, register, vat_id, phone, text }
    }
}

/// A link to another site, such as your own.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = BrandLink)]
struct LinkJson {
    #[schema(value_type = String, min_length = 1, max_length = 64, examples("Your visit"))]
    label: Box<str>,
    /// Begins with `https://` or `http://`.
    #[schema(value_type = String, max_length = 500)]
    url: Box<str>,
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct BrandBody {
    #[schema(value_type = String, min_length = 1, max_length = 200)]
    name: Box<str>,
    /// Main colour of buttons, `#rrggbb`; pages adjust its brightness to keep it readable.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(pattern = "^#[0-9a-fA-F]{6}$")]
    accent: Option<String>,
    /// Replaces the Usher logo.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    logo: Option<EventImageBody>,
    /// The e-mail address for buyers' questions.
    #[serde(default)]
    #[schema(value_type = String, max_length = 200)]
    email: Box<str>,
    #[serde(default)]
    texts: TextsJson,
    /// Shown above the programme and in link previews.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    poster: Option<EventImageBody>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    seller: Option<SellerJson>,
    /// A square picture for the browser's tab and the home screen; by default the logo.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    icon: Option<EventImageBody>,
    /// The box office's number for buyers. Without it, pages and e-mails show the seller's.
    #[serde(default, skip_serializing_if = "str::is_empty")]
    #[schema(value_type = String, max_length = 64)]
    phone: Box<str>,
    /// Shown on every page for buyers.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 6)]
    links: Vec<LinkJson>,
    /// For up to five languages, such as `de`, up to 300 texts with their translations: the names and descriptions of
    /// ticket types, the names of price tiers and fees, and the labels of links. Only buyers see them: the API,
    /// invoices and reports have the original names.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[schema(value_type = BTreeMap<String, BTreeMap<String, String>>, examples(json!({"de": {"Child": "Kind"}})))]
    translations: BTreeMap<Box<str>, Translations>,
}

/// An organization's public profile.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Brand)]
pub(crate) struct BrandJson {
    #[schema(value_type = String)]
    id: OrganizationId,
    #[serde(flatten)]
    body: BrandBody,
    /// Whether the gift voucher shop is open. Read only.
    #[serde(skip_serializing_if = "Option::is_none")]
    sells_gifts: Option<bool>,
    /// Whether a membership is on sale. Read only.
    #[serde(skip_serializing_if = "Option::is_none")]
    sells_memberships: Option<bool>,
    /// Whether a fund is open. Read only.
    #[serde(skip_serializing_if = "Option::is_none")]
    takes_donations: Option<bool>,
    /// Whether a package other than a pass is on sale or soon will be. Read only.
    #[serde(skip_serializing_if = "Option::is_none")]
    sells_packages: Option<bool>,
    /// The same for passes. Read only.
    #[serde(skip_serializing_if = "Option::is_none")]
    sells_passes: Option<bool>,
    /// Whether it has a continuing package, for which the pages must always show a way to cancel. Read only.
    #[serde(skip_serializing_if = "Option::is_none")]
    sells_continuing: Option<bool>,
    /// Whether it may have members or subscribers, who must be able to cancel after the sale has ended. Read only.
    #[serde(skip_serializing_if = "Option::is_none")]
    has_contracts: Option<bool>,
    /// The wallets that the organization's tickets can be added to. Read only.
    #[serde(skip_serializing_if = "Option::is_none")]
    wallets: Option<Vec<PlatformJson>>,
}

/// Parses `#rrggbb` into red, green and blue.
pub fn parse_colour(text: &str) -> Option<[u8; 3]> {
    hex::FromHex::from_hex(text.strip_prefix('#')?).ok()
}

impl BrandBody {
    pub(crate) fn new(organization: &Organization) -> Self {
        let Brand { accent, logo, email, texts, poster, seller, icon, phone, links, translations } =
            &organization.brand;
        let link = |Link { label, url }| LinkJson { label, url };
        Self {
            name: organization.name.clone(),
            accent: accent.map(|rgb| format!("#{}", hex::encode(rgb))),
            logo: logo.as_ref().map(EventImageBody::new),
            email: email.clone(),
            texts: TextsJson {
                help: texts.help.clone(),
                accessibility: texts.accessibility.clone(),
                terms: texts.terms.clone(),
                privacy: texts.privacy.clone(),
            },
            poster: poster.as_ref().map(EventImageBody::new),
            seller: seller.as_deref().map(SellerJson::new),
            icon: icon.as_ref().map(EventImageBody::new),
            phone: phone.0.clone().unwrap_or_default(),
            links: links.iter().flatten().cloned().map(link).collect(),
            translations: translations.0.clone().unwrap_or_default(),
        }
    }

    fn into_parts(self) -> Result<(Box<str>, Brand), Problem> {
        let invalid =
            || Kind::RuleViolated.detail("accent must be a colour such as #b3202e").with("pointer", "/accent");
        let accent = self.accent.map(|text| parse_colour(&text).ok_or_else(invalid)).transpose()?;
        let TextsJson { help, accessibility, terms, privacy } = self.texts;
        let texts = Texts { help, accessibility, terms, privacy };
        let [logo, poster, icon] =
            [self.logo, self.poster, self.icon].map(|image| image.map(EventImageBody::into_event_image));
        let seller = Added(self.seller.map(|seller| Box::new(seller.into_seller())));
        let phone = Added(Some(self.phone.trim()).filter(|phone| !phone.is_empty()).map(Box::from));
        let link = |LinkJson { label, url }| Link { label, url: url.trim().into() };
        let links = Added((!self.links.is_empty()).then(|| self.links.into_iter().map(link).collect()));
        let translations = normalize::by_language("translations", self.translations, |texts| {
            texts.retain(|_, translation| !translation.trim().is_empty());
            !texts.is_empty()
        })?;
        let (email, icon) = (self.email, Added(icon));
        Ok((self.name, Brand { accent, logo, email, texts, poster, seller, icon, phone, links, translations }))
    }
}

/// The profile as a response with its `ETag`; `None` if the organization does not exist.
fn brand_response(app: &App, state: &State, id: OrganizationId) -> Option<Result<ApiResponse, Problem>> {
    let organization = state.organization(id)?;
    let Brand { logo, poster, icon, .. } = &organization.brand;
    let sells_gifts = state.gift_shop(id).is_some_and(|shop| shop.is_offered).then_some(true);
    let takes_donations = state.funds_of(id).any(|fund| fund.details.is_offered).then_some(true);
    let sells_memberships = state.schemes_of(id).any(|scheme| scheme.is_sold_online()).then_some(true);
    let sells = |is_pass| {
        let mut own = state.packages_of(id).filter(|one| one.details.is_pass.is_some() == is_pass);
        own.any(|one| is_offered(state, one, app.now_ms())).then_some(true)
    };
    let [sells_packages, sells_passes] = [false, true].map(sells);
    let is_continuing = |one: &Arc<Package>| one.details.is_continuing && one.details.state != PackageState::Draft;
    let sells_continuing = state.packages_of(id).any(is_continuing).then_some(true);
    let has_packages =
        state.packages_of(id).any(|one| one.details.state != PackageState::Draft && one.details.is_pass.is_none());
    let has_contracts = (has_packages || state.schemes_of(id).any(|one| one.details.price.is_some())).then_some(true);
    let mut variant = images::etag_variant(organization.brand.images(), state);
    let flags = [
        sells_gifts,
        takes_donations,
        sells_memberships,
        sells_packages,
        sells_continuing,
        has_contracts,
        sells_passes,
    ];
    for letter in flags.into_iter().zip("gdmpcts".chars()).filter_map(|(flag, letter)| flag.map(|_| letter)) {
        variant.get_or_insert_default().push(letter);
    }
    let wallets = Some(wallets::offered_platforms(app, state, id)).filter(|offered| !offered.is_empty());
    let variant = wallets
        .iter()
        .flatten()
        .fold(variant, |so_far, wallet| Some(format!("{}w{}", so_far.unwrap_or_default(), *wallet as u8)));
    let [logo, poster, icon] =
        [logo, poster, &**icon].map(|image| image.as_ref().map(|picture| EventImageBody::with_details(picture, state)));
    let body = BrandBody { logo, poster, icon, ..BrandBody::new(organization) };
    let json = BrandJson {
        id,
        body,
        sells_gifts,
        sells_memberships,
        takes_donations,
        sells_packages,
        sells_passes,
        sells_continuing,
        has_contracts,
        wallets,
    };
    Some(ApiResponse::ok(&json).map(|response| match variant {
        Some(variant) => response.variant(organization.version, &variant),
        None => response.version(organization.version),
    }))
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}", tag = "Organization",
    summary = "Get an organization's public profile",
    responses((status = 200, description = "The profile", body = BrandJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrganizationId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    app.read(request.consistency(Consistency::Local)?).await?;
    app.must_find(|state| state.organization(id).map(|_| ())).await?;
    let state = app.cluster.state();
    let response = brand_response(&app, &state, id).ok_or_else(|| Kind::Internal.problem())??;
    Ok(response.at_index(state.index()))
}

#[utoipa::path(patch, path = "/api/v1/organizations/{organization}", tag = "Organization",
    summary = "Update an organization's public profile",
    description = "JSON merge patch: omitted members are unchanged, null clears optional ones.",
    request_body = BrandBody, responses((status = 200, description = "The profile", body = BrandJson)))]
pub(crate) async fn update(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrganizationId>,
    LargeWriteRequest(request): LargeWriteRequest<TEXTS_BYTES_MAX>,
) -> Result<ApiResponse, Problem> {
    request.caller.authorized()?.must_work_for(id)?;
    app.cluster.linearizable().await?;
    let before = app.must_find(|state| state.organization(id).cloned()).await?;
    let (name, brand) = patch::merge(&request, &BrandBody::new(&before))?.into_parts()?;
    let if_match = conditional::expected_version(request.headers())?;
    let expected = if_match.unwrap_or(before.version);
    let update = UpdateOrganization { id, expected, name, brand };
    let written = app.write(&request, id, update).await;
    let written = written.map_err(|problem| problem.conflict_unless_conditional(if_match))?;
    let response = brand_response(&app, &app.cluster.state(), id).ok_or_else(|| Kind::Internal.problem())??;
    Ok(written.respond(response))
}
