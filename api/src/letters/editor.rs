//! `/api/v1/organizations/{organization}/templates`: an organization writes its own texts for its e-mails, previews
//! them with a real order, and sends itself a test. Deliberately not here: how they are filled in (`templates`), and
//! what is sent if that fails (`wording`).

use axum::extract::State as Shared;
use axum::http::{HeaderName, HeaderValue, header};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use booking::State;
use booking::command::{ResetTemplate, SaveTemplate, TryTemplate, UseTemplate};
use booking::ids::{OrderId, OrganizationId};
use booking::keys::Scope;
use booking::letters::templates::{Language, Occasion, Template, TemplateId, Wording};
use booking::letters::{Delivery, Letter, Mail};
use raft::Answer;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::dress::Dress;
use super::sheet::{Links, Sheet, newest};
use super::templates::{Mistake, names, parts};
use super::wording::{Said, first, speak};
use super::{LOGO_ID, looks};
use crate::action::{Action, LargeAction};
use crate::app::App;
use crate::caller::{Caller, lacks_factor};
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Id, Reading};
use crate::reply::Reply;
use crate::time::Time;
use crate::{conditional, images};

/// Bytes of a draft: a text and a page, whatever their characters are.
const DRAFT_BYTES_MAX: usize = 1024 * 1024;
/// A page that is shown runs nothing, fetches nothing, and is in the frame of our own pages only.
const POLICY: &str = "default-src 'none'; img-src data:; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'; \
    frame-ancestors 'self'; sandbox";

/// The state of a template in one language.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = TemplateState)]
struct StateJson {
    /// `en`, `de` or `tr`.
    language: &'static str,
    /// Whether the organization uses its own template.
    own: bool,
    /// Whether there is a draft that is not published.
    draft: bool,
    /// The error in your template. The built-in one is sent instead.
    #[serde(skip_serializing_if = "Option::is_none")]
    broken: Option<Box<str>>,
}

impl StateJson {
    fn of(language: Language, template: Option<&Template>) -> Self {
        Self {
            language: language.name(),
            own: template.is_some_and(|template| template.used.is_some()),
            draft: template.is_some_and(|template| template.draft.is_some()),
            broken: template.and_then(|template| template.broken.clone()),
        }
    }
}

/// A kind of e-mail, such as the one with the tickets.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = TemplateOccasion)]
struct OccasionJson {
    occasion: &'static str,
    /// Variables for the subject, text and HTML, used as `{{ event }}`.
    variables: Vec<&'static str>,
    /// Blocks that text and HTML can include: the showtimes with their seats, the amounts, the button.
    parts: Vec<&'static str>,
    languages: Vec<StateJson>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Templates)]
pub(crate) struct ListJson {
    items: Vec<OccasionJson>,
}

/// Use `{{ event }}` for a value, and `{% if reason %}…{% endif %}` for optional parts.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Wording)]
pub(crate) struct WordingJson {
    #[schema(value_type = String, min_length = 1, max_length = 200)]
    subject: Box<str>,
    /// Paragraphs separated by empty lines. Text after a line with `--` is small print.
    #[schema(value_type = String, max_length = 20_000)]
    text: Box<str>,
    /// An HTML page, instead of the text in the standard layout.
    #[serde(default)]
    #[schema(value_type = String, max_length = 100_000)]
    html: Box<str>,
}

impl WordingJson {
    fn of(wording: &Wording) -> Self {
        Self { subject: wording.subject.clone(), text: wording.text.clone(), html: wording.html.clone() }
    }
}

/// An e-mail template in one language.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Template)]
pub(crate) struct TemplateJson {
    #[serde(flatten)]
    state: StateJson,
    /// The draft, or the template in use if there is no draft.
    wording: WordingJson,
    /// The built-in template.
    original: WordingJson,
    #[serde(skip_serializing_if = "Option::is_none")]
    changed_at: Option<Time>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = TemplatePreview)]
pub(crate) struct PreviewJson {
    from: String,
    /// The order used; absent for sample data.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    order: Option<OrderId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    to: Option<Box<str>>,
    subject: String,
    text: String,
}

#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = TemplateTest)]
pub(crate) struct WithBody {
    /// ID of an order to use; by default the latest, or sample data if there are none.
    #[serde(default)]
    #[schema(value_type = Option<String>)]
    order: Option<OrderId>,
}

/// Names a template in a path.
type Named = (OrganizationId, Occasion, Language);

fn id((organization, occasion, language): Named) -> TemplateId {
    TemplateId { organization, occasion, language }
}

/// Whether the caller may do something for the organization. A frame's request has the session's cookie alone, and does not say
/// for whom its user works.
fn may(app: &App, caller: &Caller, organization: OrganizationId, scope: Scope) -> bool {
    let signed_in = caller.signed_in().map(|who| &who.user).filter(|user| !lacks_factor(app, user));
    caller.organization_with(&[scope]) == Some(organization)
        || signed_in.is_some_and(|user| user.may(organization, scope))
}

/// 404 unless the caller may write for the organization.
fn must_write(app: &App, caller: &Caller, organization: OrganizationId) -> Result<(), Problem> {
    if may(app, caller, organization, Scope::Catalogue) { Ok(()) } else { Err(Kind::NotFound.problem()) }
}

/// The order to show an e-mail with. Whoever may not see orders sees made-up data.
fn order(app: &App, caller: &Caller, id: TemplateId, wanted: Option<OrderId>) -> Option<OrderId> {
    let sees = [Scope::Read, Scope::Sell].into_iter().any(|scope| may(app, caller, id.organization, scope));
    wanted.or_else(|| newest(&app.cluster.state(), id.organization)).filter(|_| sees)
}

fn view(id: TemplateId, template: Option<&Template>) -> Result<Reply, Problem> {
    let original = first(id.occasion, id.language);
    let written = template.and_then(|template| template.draft.as_ref().or(template.used.as_ref()));
    let json = TemplateJson {
        state: StateJson::of(id.language, template),
        wording: WordingJson::of(written.unwrap_or(&original)),
        original: WordingJson::of(&original),
        changed_at: template.map(|template| Time(template.changed_at_ms)),
    };
    Ok(Reply::ok(&json)?.version(template.map_or(0, |template| template.version)))
}

/// Refuses what cannot be filled in, and says where.
fn must_work(state: &State, app: &App, id: TemplateId, wording: &Wording) -> Result<(), Problem> {
    let sheet = Sheet::example(app, state, id, None).ok_or_else(|| Kind::NotFound.problem())?;
    let said = Said::of(wording, id.occasion, &sheet, &Dress::of(state, Some(id.organization)));
    said.map(drop).map_err(|(part, mistake)| {
        let Mistake { line, column, why, word } = mistake;
        let problem = Kind::RuleViolated.detail(format!("{part}, line {line}, column {column}: {why}"));
        let problem = problem.with("pointer", format!("/{part}")).with("line", line).with("column", column);
        if let Some(word) = word { problem.with("word", word) } else { problem }
    })
}

async fn changed(app: &App, id: TemplateId, answer: &Answer<()>, named: Option<u64>) -> Result<Reply, Problem> {
    if let Err(rejection) = &answer.outcome {
        return Err(Problem::rejected(rejection, None).answered(answer).unless_named(named));
    }
    app.cluster.wait_applied(answer.index, crate::app::BEHIND).await?;
    let template = app.cluster.state().template(id).cloned();
    Ok(view(id, template.as_deref())?.answered(answer))
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/templates", tag = "Organization",
    summary = "List an organization's e-mail templates",
    description = "With the purpose of each template, its variables, and whether it was customized.",
    responses((status = 200, description = "The templates", body = ListJson)))]
pub(crate) async fn list(
    Shared(app): Shared<App>,
    Id(organization): Id<OrganizationId>,
    reading: Reading,
) -> Result<Reply, Problem> {
    must_write(&app, &reading.caller, organization)?;
    reading.fresh(&app, Consistency::Local).await?;
    let state = app.cluster.state();
    let language = |occasion, language: Language| {
        let id = TemplateId { organization, occasion, language };
        StateJson::of(language, state.template(id).map(|template| &**template))
    };
    let items = Occasion::ALL.iter().map(|occasion| OccasionJson {
        occasion: occasion.name(),
        variables: names(*occasion).collect(),
        parts: parts(*occasion).collect(),
        languages: Language::ALL.iter().map(|one| language(*occasion, *one)).collect(),
    });
    Ok(Reply::ok(&ListJson { items: items.collect() })?.at(state.index()).hashed())
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/templates/{occasion}/{language}", tag = "Organization",
    summary = "Get an e-mail template",
    responses((status = 200, description = "The draft, or the template in use", body = TemplateJson)))]
pub(crate) async fn read(Shared(app): Shared<App>, Id(named): Id<Named>, reading: Reading) -> Result<Reply, Problem> {
    must_write(&app, &reading.caller, named.0)?;
    reading.fresh(&app, Consistency::Linearizable).await?;
    let state = app.cluster.state();
    Ok(view(id(named), state.template(id(named)).map(|template| &**template))?.at(state.index()))
}

#[utoipa::path(put, path = "/api/v1/organizations/{organization}/templates/{occasion}/{language}", tag = "Organization",
    summary = "Save a draft of an e-mail template",
    description = "The draft is not sent until you publish it. If it cannot be rendered, it is refused: `pointer`, \
        `line` and `column` say where the error is, and `word` names an unknown variable.", request_body = WordingJson,
    responses((status = 200, description = "The draft", body = TemplateJson)))]
pub(crate) async fn save(
    Shared(app): Shared<App>,
    Id(named): Id<Named>,
    LargeAction(action): LargeAction<DRAFT_BYTES_MAX>,
) -> Result<Reply, Problem> {
    must_write(&app, &action.caller, named.0)?;
    let WordingJson { subject, text, html } = action.json()?;
    let (id, wording) = (id(named), Wording { subject, text, html });
    must_work(&app.cluster.state(), &app, id, &wording)?;
    let expected = conditional::expected(action.headers())?;
    let save = SaveTemplate { id, expected, wording };
    let answer = app.propose(&action, id.organization, save).await?;
    changed(&app, id, &answer, expected).await
}

#[utoipa::path(post, path = "/api/v1/organizations/{organization}/templates/{occasion}/{language}/use",
    tag = "Organization", summary = "Publish the draft of an e-mail template",
    description = "New e-mails use it from now on.",
    responses((status = 200, description = "The template in use", body = TemplateJson)))]
pub(crate) async fn put_into_use(
    Shared(app): Shared<App>,
    Id(named): Id<Named>,
    action: Action,
) -> Result<Reply, Problem> {
    must_write(&app, &action.caller, named.0)?;
    action.no_body()?;
    let (id, expected) = (id(named), conditional::expected(action.headers())?);
    let command = UseTemplate { id, expected };
    let answer = app.propose(&action, id.organization, command).await?;
    changed(&app, id, &answer, expected).await
}

#[utoipa::path(delete, path = "/api/v1/organizations/{organization}/templates/{occasion}/{language}",
    tag = "Organization", summary = "Reset an e-mail template",
    description = "Deletes your template and its draft, and uses the built-in one again.",
    responses((status = 200, description = "The built-in template", body = TemplateJson)))]
pub(crate) async fn reset(Shared(app): Shared<App>, Id(named): Id<Named>, action: Action) -> Result<Reply, Problem> {
    must_write(&app, &action.caller, named.0)?;
    let id = id(named);
    let answer = app.propose(&action, id.organization, ResetTemplate(id)).await?;
    changed(&app, id, &answer, None).await
}

#[utoipa::path(post, path = "/api/v1/organizations/{organization}/templates/{occasion}/{language}/test",
    tag = "Organization", summary = "Send yourself a test e-mail",
    description = "Sends the draft, or the template in use, to the address of the user who is signed in.",
    request_body = WithBody, responses((status = 202, description = "The e-mail will be sent shortly")))]
pub(crate) async fn test(Shared(app): Shared<App>, Id(named): Id<Named>, action: Action) -> Result<Reply, Problem> {
    must_write(&app, &action.caller, named.0)?;
    let body: WithBody = if action.body.is_empty() { WithBody::default() } else { action.json()? };
    let user = action.caller.signed_in().map(|who| &who.user).or(action.caller.lets_act());
    let nobody = || Kind::Conflict.detail("an API key has no e-mail address: sign in to receive a test");
    let to = user.ok_or_else(nobody)?.email.clone();
    action.sends_letter(&app)?;
    let id = id(named);
    let order = order(&app, &action.caller, id, body.order);
    let answer = app.propose(&action, id.organization, TryTemplate { id, order, to }).await?;
    super::accepted(&answer)
}

/// An e-mail as it would be sent now, from the data of an order.
struct Shown {
    mail: Mail,
    sheet: Sheet,
    dress: Dress,
    said: Said,
    order: Option<OrderId>,
}

async fn show(app: &App, named: Named, reading: &Reading) -> Result<Shown, Problem> {
    must_write(app, &reading.caller, named.0)?;
    let WithBody { order: wanted } = reading.query()?;
    // The draft was saved a moment ago, perhaps through another node.
    app.cluster.linearizable().await?;
    let id = id(named);
    let order = order(app, &reading.caller, id, wanted);
    let state = app.cluster.state();
    let to = order.and_then(|order| state.order(order)).map(|order| order.buyer.email.clone()).unwrap_or_default();
    let (letter, delivery) = (Letter::Trial(id, order), Delivery::Waiting);
    let mail = Mail {
        id: booking::ids::MailId::default(),
        organization: Some(id.organization),
        to,
        letter,
        at_ms: 0,
        since_ms: 0,
        delivery,
    };
    let sheet = Sheet::of(app, &state, &mail, Links::Hidden).ok_or_else(|| Kind::NotFound.problem())?;
    let dress = Dress::of(&state, Some(id.organization));
    let (said, _) = speak(&state, &mail, &sheet, &dress);
    Ok(Shown { mail, sheet, dress, said, order })
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/templates/{occasion}/{language}/preview",
    tag = "Organization", summary = "Preview an e-mail as text",
    description = "Renders the draft, or the template in use, with the data of an order. Links do not work.",
    params(("order" = Option<String>, Query, description = "An order's ID; by default the latest order")),
    responses((status = 200, description = "The e-mail", body = PreviewJson)))]
pub(crate) async fn preview(
    Shared(app): Shared<App>,
    Id(named): Id<Named>,
    reading: Reading,
) -> Result<Reply, Problem> {
    let Shown { mail, sheet, said, order, .. } = show(&app, named, &reading).await?;
    let text = looks::text(&sheet, &said.text);
    let to = Some(mail.to).filter(|to| !to.is_empty());
    Reply::ok(&PreviewJson { from: sheet.from, order, to, subject: said.subject, text })
}

/// An e-mail's page as a browser can show it: there are no parts of a message, so the mark lies in the page.
pub(super) async fn for_browsers(app: &App, html: String, dress: &Dress) -> String {
    let Some(logo) = dress.logo.as_ref().filter(|_| html.contains(LOGO_ID)) else { return html };
    let picture = images::bytes(app, logo.file).await.unwrap_or_default();
    html.replace(&format!("cid:{LOGO_ID}"), &format!("data:image/jpeg;base64,{}", STANDARD.encode(&picture)))
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/templates/{occasion}/{language}/page",
    tag = "Organization", summary = "Preview an e-mail as HTML",
    description = "For use in a frame. The page runs no scripts and loads nothing.",
    params(("order" = Option<String>, Query, description = "An order's ID; by default the latest order")),
    responses((status = 200, description = "An HTML page", body = String, content_type = "text/html")))]
pub(crate) async fn page(
    Shared(app): Shared<App>,
    Id(named): Id<Named>,
    reading: Reading,
) -> Result<([(HeaderName, HeaderValue); 1], Reply), Problem> {
    let Shown { sheet, dress, said, .. } = show(&app, named, &reading).await?;
    let html = said.html.unwrap_or_else(|| looks::html(&sheet, &dress, (&said.subject, &said.text)));
    let html = for_browsers(&app, html, &dress).await;
    let policy = (header::CONTENT_SECURITY_POLICY, HeaderValue::from_static(POLICY));
    Ok(([policy], Reply::bytes("text/html; charset=utf-8", html.into())))
}
