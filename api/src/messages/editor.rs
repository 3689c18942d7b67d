//! `/api/v1/organizations/{organization}/templates`: an organization edits its e-mail templates, previews them with a
//! real order, and sends itself a test. The template engine and the fallback for broken templates are in the `composer`
//! crate.

use axum::extract::State as AxumState;
use axum::http::{HeaderName, HeaderValue, header};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use booking::command::{ReportTemplate, ResetTemplate, SaveTemplate, TryTemplate, UseTemplate};
use booking::identity::api_keys::Scope;
use booking::ids::{OrderId, OrganizationId};
use booking::messages::templates::{Language, Occasion, Template, TemplateContent, TemplateId};
use composer::{
    Email, InvalidTemplate, TemplateCheckError, TemplateError, block_names, builtin_template, newest_sold_order,
    variable_names,
};
use raft::{Cluster, CommandResult};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::{App, idempotent_node_request};
use crate::catalogue::images;
use crate::http::caller::{Caller, lacks_factor};
use crate::http::conditional;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::{LargeWriteRequest, WriteRequest};
use crate::json::time::Time;

/// The size limit of a request body for a draft: enough for the longest allowed text and HTML, even in multi-byte
/// characters.
const DRAFT_BYTES_MAX: usize = 1024 * 1024;
/// A preview runs no scripts, loads nothing, and can only be framed by our own pages.
const PREVIEW_CSP: &str = "default-src 'none'; img-src data:; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'; \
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
    fn new(language: Language, template: Option<&Template>) -> Self {
        Self {
            language: language.name(),
            own: template.is_some_and(|template| template.published.is_some()),
            draft: template.is_some_and(|template| template.draft.is_some()),
            broken: template.and_then(|template| template.render_error.clone()),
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
    pub(crate) fn from_template(wording: &TemplateContent) -> Self {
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
pub(crate) struct TestBody {
    /// ID of an order to use; by default the latest, or sample data if there are none.
    #[serde(default)]
    #[schema(value_type = Option<String>)]
    order: Option<OrderId>,
}

type TemplatePath = (OrganizationId, Occasion, Language);

fn id((organization, occasion, language): TemplatePath) -> TemplateId {
    TemplateId { organization, occasion, language }
}

/// Whether the caller has `scope` in the organization. A request from an iframe carries only the session cookie and
/// does not name an organization, so the user's memberships are checked too.
fn has_scope(app: &App, caller: &Caller, organization: OrganizationId, scope: Scope) -> bool {
    let signed_in = caller.signed_in().map(|session| &session.user).filter(|user| !lacks_factor(app, user));
    caller.organization_with(&[scope]) == Some(organization)
        || signed_in.is_some_and(|user| user.may(organization, scope))
}

/// Fails with 404 unless the caller may edit the organization's templates.
fn require_editor(app: &App, caller: &Caller, organization: OrganizationId) -> Result<(), Problem> {
    if has_scope(app, caller, organization, Scope::Catalogue) { Ok(()) } else { Err(Kind::NotFound.problem()) }
}

/// The order to preview with. `None`, which means sample data, if the caller may not see orders.
fn order(app: &App, caller: &Caller, id: TemplateId, requested: Option<OrderId>) -> Option<OrderId> {
    let may_see_orders =
        [Scope::Read, Scope::Sell].into_iter().any(|scope| has_scope(app, caller, id.organization, scope));
    requested.or_else(|| newest_sold_order(&app.cluster.state(), id.organization)).filter(|_| may_see_orders)
}

fn view(id: TemplateId, template: Option<&Template>) -> Result<ApiResponse, Problem> {
    let original = builtin_template(id.occasion, id.language);
    let current = template.and_then(|template| template.draft.as_ref().or(template.published.as_ref()));
    let json = TemplateJson {
        state: StateJson::new(id.language, template),
        wording: WordingJson::from_template(current.unwrap_or(&original)),
        original: WordingJson::from_template(&original),
        changed_at: template.map(|template| Time(template.changed_at_ms)),
    };
    Ok(ApiResponse::ok(&json)?.version(template.map_or(0, |template| template.version)))
}

/// Rejects a template that cannot be rendered, with the position of the error.
fn validate_template(app: &App, id: TemplateId, template: &TemplateContent) -> Result<(), Problem> {
    app.messages.composer.check_template(&app.cluster.state(), id, template).map_err(|error| match error {
        TemplateCheckError::UnknownOrganization => Kind::NotFound.problem(),
        TemplateCheckError::Invalid(invalid) => {
            let problem = Kind::RuleViolated.detail(invalid.to_string());
            let InvalidTemplate { part, source: TemplateError { line, column, word, .. } } = invalid;
            let problem = problem.with("pointer", format!("/{part}")).with("line", line).with("column", column);
            if let Some(word) = word { problem.with("word", word) } else { problem }
        }
    })
}

/// Flags a template that failed while an e-mail was composed, and records that in the audit log.
pub async fn report_broken_template(cluster: &Cluster, report: ReportTemplate) {
    if let Err(error) = cluster.propose(None, idempotent_node_request(report)).await {
        // The failure is harmless: the next e-mail that uses this template reports the template again.
        tracing::debug!(%error, "cannot report a broken e-mail template yet");
    }
}

async fn respond_to_change(
    app: &App,
    id: TemplateId,
    result: &CommandResult<()>,
    expected_version: Option<u64>,
) -> Result<ApiResponse, Problem> {
    if let Err(rejection) = &result.outcome {
        return Err(Problem::rejected(rejection, None)
            .with_result(result)
            .conflict_unless_conditional(expected_version));
    }
    app.catch_up(result.index).await?;
    let template = app.cluster.state().template(id).cloned();
    Ok(view(id, template.as_deref())?.with_result(result))
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/templates", tag = "Organization",
    summary = "List an organization's e-mail templates",
    description = "With the purpose of each template, its variables, and whether it was customized.",
    responses((status = 200, description = "The templates", body = ListJson)))]
pub(crate) async fn list(
    AxumState(app): AxumState<App>,
    Id(organization): Id<OrganizationId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    require_editor(&app, &request.caller, organization)?;
    let state = app.read(request.consistency(Consistency::Local)?).await?;
    let language = |occasion, language: Language| {
        let id = TemplateId { organization, occasion, language };
        StateJson::new(language, state.template(id).map(|template| &**template))
    };
    let items = Occasion::ALL.iter().map(|occasion| OccasionJson {
        occasion: occasion.name(),
        variables: variable_names(*occasion).collect(),
        parts: block_names(*occasion).collect(),
        languages: Language::ALL.iter().map(|one| language(*occasion, *one)).collect(),
    });
    Ok(state.ok(&ListJson { items: items.collect() })?.with_body_etag())
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/templates/{occasion}/{language}", tag = "Organization",
    summary = "Get an e-mail template",
    responses((status = 200, description = "The draft, or the template in use", body = TemplateJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(path): Id<TemplatePath>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    require_editor(&app, &request.caller, path.0)?;
    let state = app.read(request.consistency(Consistency::Linearizable)?).await?;
    Ok(view(id(path), state.template(id(path)).map(|template| &**template))?.at_index(state.index()))
}

#[utoipa::path(put, path = "/api/v1/organizations/{organization}/templates/{occasion}/{language}", tag = "Organization",
    summary = "Save a draft of an e-mail template",
    description = "The draft is not sent until you publish it. If it cannot be rendered, it is refused: `pointer`, \
        `line` and `column` say where the error is, and `word` names an unknown variable.", request_body = WordingJson,
    responses((status = 200, description = "The draft", body = TemplateJson)))]
pub(crate) async fn save(
    AxumState(app): AxumState<App>,
    Id(path): Id<TemplatePath>,
    LargeWriteRequest(request): LargeWriteRequest<DRAFT_BYTES_MAX>,
) -> Result<ApiResponse, Problem> {
    require_editor(&app, &request.caller, path.0)?;
    let WordingJson { subject, text, html } = request.json()?;
    let (id, wording) = (id(path), TemplateContent { subject, text, html });
    validate_template(&app, id, &wording)?;
    let expected = conditional::expected_version(request.headers())?;
    let save = SaveTemplate { id, expected, content: wording };
    let result = app.propose(&request, id.organization, save).await?;
    respond_to_change(&app, id, &result, expected).await
}

#[utoipa::path(post, path = "/api/v1/organizations/{organization}/templates/{occasion}/{language}/use",
    tag = "Organization", summary = "Publish the draft of an e-mail template",
    description = "New e-mails use it from now on.",
    responses((status = 200, description = "The template in use", body = TemplateJson)))]
pub(crate) async fn put_into_use(
    AxumState(app): AxumState<App>,
    Id(path): Id<TemplatePath>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    require_editor(&app, &request.caller, path.0)?;
    request.no_body()?;
    let (id, expected) = (id(path), conditional::expected_version(request.headers())?);
    let command = UseTemplate { id, expected };
    let result = app.propose(&request, id.organization, command).await?;
    respond_to_change(&app, id, &result, expected).await
}

#[utoipa::path(delete, path = "/api/v1/organizations/{organization}/templates/{occasion}/{language}",
    tag = "Organization", summary = "Reset an e-mail template",
    description = "Deletes your template and its draft, and uses the built-in one again.",
    responses((status = 200, description = "The built-in template", body = TemplateJson)))]
pub(crate) async fn reset(
    AxumState(app): AxumState<App>,
    Id(path): Id<TemplatePath>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    require_editor(&app, &request.caller, path.0)?;
    let id = id(path);
    let result = app.propose(&request, id.organization, ResetTemplate(id)).await?;
    respond_to_change(&app, id, &result, None).await
}

#[utoipa::path(post, path = "/api/v1/organizations/{organization}/templates/{occasion}/{language}/test",
    tag = "Organization", summary = "Send yourself a test e-mail",
    description = "Sends the draft, or the template in use, to the address of the user who is signed in.",
    request_body = TestBody, responses((status = 202, description = "The e-mail will be sent shortly")))]
pub(crate) async fn test(
    AxumState(app): AxumState<App>,
    Id(path): Id<TemplatePath>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    require_editor(&app, &request.caller, path.0)?;
    let body: TestBody = if request.body.is_empty() { TestBody::default() } else { request.json()? };
    let user = request.caller.signed_in().map(|session| &session.user).or(request.caller.delegating_user());
    let no_address = || Kind::Conflict.detail("an API key has no e-mail address: sign in to receive a test");
    let to = user.ok_or_else(no_address)?.email.clone();
    request.limit_message_rate(&app)?;
    let id = id(path);
    let order = order(&app, &request.caller, id, body.order);
    Ok(app.commit(&request, id.organization, TryTemplate { id, order, to }).await?.accepted())
}

/// An e-mail as it would be sent now, rendered with an order's data or sample data.
struct Preview {
    email: Email,
    /// The buyer's address; `None` for sample data.
    to: Option<Box<str>>,
    order: Option<OrderId>,
}

async fn build_preview(app: &App, path: TemplatePath, request: &ReadRequest) -> Result<Preview, Problem> {
    require_editor(app, &request.caller, path.0)?;
    let TestBody { order: requested } = request.query()?;
    // The draft may just have been saved through another node.
    app.cluster.linearizable().await?;
    let id = id(path);
    let order = order(app, &request.caller, id, requested);
    let state = app.cluster.state();
    let email = app.messages.composer.preview_template(&state, id, order).ok_or_else(|| Kind::NotFound.problem())?;
    let to = order.and_then(|order| state.order(order)).map(|order| order.buyer.email.clone());
    Ok(Preview { email, to: to.filter(|to| !to.is_empty()), order })
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/templates/{occasion}/{language}/preview",
    tag = "Organization", summary = "Preview an e-mail as text",
    description = "Renders the draft, or the template in use, with the data of an order. Links do not work.",
    params(("order" = Option<String>, Query, description = "An order's ID; by default the latest order")),
    responses((status = 200, description = "The e-mail", body = PreviewJson)))]
pub(crate) async fn preview(
    AxumState(app): AxumState<App>,
    Id(path): Id<TemplatePath>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let Preview { email, to, order } = build_preview(&app, path, &request).await?;
    ApiResponse::ok(&PreviewJson { from: email.from, order, to, subject: email.subject, text: email.text })
}

/// An e-mail's HTML for a browser, which cannot resolve `cid:` references: the pictures are inlined as data URLs.
pub(crate) async fn inline_pictures(app: &App, email: &Email) -> String {
    let inline = |html: String, id: &str, kind: &str, bytes: &[u8]| {
        html.replace(&format!("cid:{id}"), &format!("data:image/{kind};base64,{}", STANDARD.encode(bytes)))
    };
    let mut html = email.html.clone();
    for (id, file) in email.stored_pictures() {
        html = inline(html, id, "jpeg", &images::load_file(app, file).await.unwrap_or_default());
    }
    email.codes.iter().fold(html, |html, (id, png)| inline(html, id, "png", png))
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/templates/{occasion}/{language}/page",
    tag = "Organization", summary = "Preview an e-mail as HTML",
    description = "For use in a frame. The page runs no scripts and loads nothing.",
    params(("order" = Option<String>, Query, description = "An order's ID; by default the latest order")),
    responses((status = 200, description = "An HTML page", body = String, content_type = "text/html")))]
pub(crate) async fn page(
    AxumState(app): AxumState<App>,
    Id(path): Id<TemplatePath>,
    request: ReadRequest,
) -> Result<([(HeaderName, HeaderValue); 1], ApiResponse), Problem> {
    let Preview { email, .. } = build_preview(&app, path, &request).await?;
    let html = inline_pictures(&app, &email).await;
    let policy = (header::CONTENT_SECURITY_POLICY, HeaderValue::from_static(PREVIEW_CSP));
    Ok(([policy], ApiResponse::bytes("text/html; charset=utf-8", html.into())))
}
