//! `/api/v1/organizations/{organization}`: an organization's name and branding. Public; staff can change it.
//! Deliberately not here: creating organizations (see `organizations`).

use axum::extract::State as Shared;
use booking::State;
use booking::command::UpdateOrganization;
use booking::ids::OrganizationId;
use booking::organizations::{Brand, Organization, Texts};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::action::LargeAction;
use crate::app::App;
use crate::hex::hex;
use crate::images::{self, ShownBody};
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Id, Reading};
use crate::reply::Reply;
use crate::wallets::{self, PlatformJson};
use crate::{conditional, patch};

/// Bytes of a change: four texts of 20,000 characters, whatever these are.
const TEXTS_BYTES_MAX: usize = 512 * 1024;

/// Your own texts for pages; empty for the built-in ones. Paragraphs, and headings that start with `# `.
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
    logo: Option<ShownBody>,
    /// For buyers' questions.
    #[serde(default)]
    #[schema(value_type = String, max_length = 200)]
    email: Box<str>,
    #[serde(default)]
    texts: TextsJson,
    /// Shown above the programme and in link previews.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    poster: Option<ShownBody>,
}

/// An organization's public profile.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Brand)]
pub(crate) struct BrandJson {
    #[schema(value_type = String)]
    id: OrganizationId,
    #[serde(flatten)]
    body: BrandBody,
    /// Its gift shop is open. Read only.
    #[serde(skip_serializing_if = "Option::is_none")]
    sells_gifts: Option<bool>,
    /// The wallets that its tickets can be added to. Read only.
    #[serde(skip_serializing_if = "Option::is_none")]
    wallets: Option<Vec<PlatformJson>>,
}

/// Red, green and blue from `#rrggbb`.
pub fn colour(text: &str) -> Option<[u8; 3]> {
    let digits =
        text.strip_prefix('#').filter(|rest| rest.len() == 6 && rest.bytes().all(|b| b.is_ascii_hexdigit()))?;
    let [_, red, green, blue] = u32::from_str_radix(digits, 16).ok()?.to_be_bytes();
    Some([red, green, blue])
}

impl BrandBody {
    fn of(organization: &Organization) -> Self {
        let Brand { accent, logo, email, texts, poster } = &organization.brand;
        Self {
            name: organization.name.clone(),
            accent: accent.map(|rgb| format!("#{}", hex(&rgb))),
            logo: logo.as_ref().map(ShownBody::of),
            email: email.clone(),
            texts: TextsJson {
                help: texts.help.clone(),
                accessibility: texts.accessibility.clone(),
                terms: texts.terms.clone(),
                privacy: texts.privacy.clone(),
            },
            poster: poster.as_ref().map(ShownBody::of),
        }
    }

    fn parts(self) -> Result<(Box<str>, Brand), Problem> {
        let wrong = || Kind::RuleViolated.detail("accent must be a colour such as #b3202e").with("pointer", "/accent");
        let accent = self.accent.map(|text| colour(&text).ok_or_else(wrong)).transpose()?;
        let TextsJson { help, accessibility, terms, privacy } = self.texts;
        let texts = Texts { help, accessibility, terms, privacy };
        let [logo, poster] = [self.logo, self.poster].map(|image| image.map(ShownBody::shown));
        Ok((self.name, Brand { accent, logo, email: self.email, texts, poster }))
    }
}

/// An answer with its version; nothing if there is no such organization.
fn view(app: &App, state: &State, id: OrganizationId) -> Option<Result<Reply, Problem>> {
    let organization = state.organization(id)?;
    let Brand { logo, poster, .. } = &organization.brand;
    let sells_gifts = state.gift_shop(id).is_some_and(|shop| shop.is_offered).then_some(true);
    let variant = images::variant(logo.iter().chain(poster), state);
    let variant = sells_gifts.map(|_| format!("{}g", variant.as_deref().unwrap_or_default())).or(variant);
    let wallets = Some(wallets::offered(app, state, id)).filter(|offered| !offered.is_empty());
    let variant = wallets
        .iter()
        .flatten()
        .fold(variant, |so_far, wallet| Some(format!("{}w{}", so_far.unwrap_or_default(), *wallet as u8)));
    let [logo, poster] = [logo, poster].map(|image| image.as_ref().map(|shown| ShownBody::view(shown, state)));
    let json = BrandJson { id, body: BrandBody { logo, poster, ..BrandBody::of(organization) }, sells_gifts, wallets };
    Some(Reply::ok(&json).map(|reply| match variant {
        Some(variant) => reply.variant(organization.version, &variant),
        None => reply.version(organization.version),
    }))
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}", tag = "Organization",
    summary = "Get an organization's public profile",
    responses((status = 200, description = "The profile", body = BrandJson)))]
pub(crate) async fn read(
    Shared(app): Shared<App>,
    Id(id): Id<OrganizationId>,
    reading: Reading,
) -> Result<Reply, Problem> {
    reading.fresh(&app, Consistency::Local).await?;
    app.must_find(|state| state.organization(id).map(|_| ())).await?;
    let state = app.cluster.state();
    let reply = view(&app, &state, id).ok_or_else(|| Kind::Internal.problem())??;
    Ok(reply.at(state.index()))
}

#[utoipa::path(patch, path = "/api/v1/organizations/{organization}", tag = "Organization",
    summary = "Update an organization's public profile",
    description = "JSON merge patch: omitted members are unchanged, null clears optional ones.",
    request_body = BrandBody, responses((status = 200, description = "The profile", body = BrandJson)))]
pub(crate) async fn update(
    Shared(app): Shared<App>,
    Id(id): Id<OrganizationId>,
    LargeAction(action): LargeAction<TEXTS_BYTES_MAX>,
) -> Result<Reply, Problem> {
    action.caller.authorized()?.must_work_for(id)?;
    app.cluster.linearizable().await?;
    let before = app.must_find(|state| state.organization(id).cloned()).await?;
    let (name, brand) = patch::merge(&action, &BrandBody::of(&before))?.parts()?;
    let named = conditional::expected(action.headers())?;
    let expected = named.unwrap_or(before.version);
    let update = UpdateOrganization { id, expected, name, brand };
    let answer = app.propose(&action, id, update).await?;
    if let Err(rejection) = &answer.outcome {
        return Err(Problem::rejected(rejection, None).answered(&answer).unless_named(named));
    }
    app.cluster.wait_applied(answer.index, crate::app::BEHIND).await?;
    let reply = view(&app, &app.cluster.state(), id).ok_or_else(|| Kind::Internal.problem())??;
    Ok(reply.answered(&answer))
}
