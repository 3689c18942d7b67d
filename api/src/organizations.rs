//! `/api/v1/organizations`: organizations, created by operators. Deliberately not here: members (see `accounts`).

use axum::extract::State as Shared;
use booking::Request;
use booking::command::{CreateOrganization, Idempotency};
use booking::ids::OrganizationId;
use booking::keys::Scope;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::App;
use crate::idempotency::Marked;
use crate::keys;
use crate::lists::{ListQuery, Page, page};
use crate::outcome::Outcome;
use crate::problem::Problem;
use crate::reading::{Consistency, Reading, fresh};
use crate::reply::Reply;
use crate::time::Time;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct OrganizationBody {
    #[schema(value_type = String, min_length = 1, max_length = 200)]
    pub(crate) name: Box<str>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Organization)]
pub(crate) struct OrganizationJson {
    #[schema(value_type = String)]
    id: OrganizationId,
    #[schema(value_type = String)]
    name: Box<str>,
    /// Secret of its first API key. Only returned when the organization is created.
    #[serde(skip_serializing_if = "Option::is_none")]
    key: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    created_at: Option<Time>,
}

/// Makes an organization and its first key. The key's command is marked after the organization's id, so that a repeat
/// makes both once.
pub(crate) async fn found(
    app: &App,
    marked: Marked<OrganizationId>,
    scopes: Vec<Scope>,
) -> Result<(raft::Answer<OrganizationId>, OrganizationId, String), Problem> {
    let (actor, origin) = (marked.request.actor, marked.request.origin.clone());
    let answer = marked.propose(app, None).await?;
    let id = *answer.reply()?;
    let command = keys::make(app, id, "first key", scopes);
    let key = id.0 ^ 0x6669_7273_7420_6b65_7920_6f66_2061_6e20;
    let mark = Idempotency { key, fingerprint: key, minted: false };
    let made = app.cluster.propose(None, Request { actor, idempotency: Some(mark), command, origin }).await?;
    let key = made.reply()?;
    Ok((answer, id, keys::made(app, *key, made.index).await?))
}

/// The command that makes an organization.
pub(crate) fn command(app: &App, name: &str) -> CreateOrganization {
    let id = app.mint(OrganizationId::mint);
    CreateOrganization { id, name: name.into() }
}

#[utoipa::path(post, path = "/api/v1/organizations", tag = "Organization", summary = "Create an organization",
    description = "The response has the organization's first API key, with all scopes except `cluster`.",
    request_body = OrganizationBody,
    responses((status = 201, description = "The organization with its first API key", body = OrganizationJson)))]
pub(crate) async fn create(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let body: OrganizationBody = action.json()?;
    let command = command(&app, &body.name);
    let marked = action.marked(&app, command, |body| action.mark_of(body))?;
    let scopes =
        vec![Scope::Read, Scope::Catalogue, Scope::Sell, Scope::Keys, Scope::Scan, Scope::Members, Scope::Audit];
    let (answer, id, key) = found(&app, marked, scopes).await?;
    let view = OrganizationJson { id, name: body.name, key: Some(key), created_at: None };
    Ok(Reply::created(&view)?.answered(&answer))
}

#[utoipa::path(get, path = "/api/v1/organizations", tag = "Organization", summary = "List organizations",
    description = "Your own, or all with the scope `cluster`.",
    responses((status = 200, description = "A page of organizations", body = Page<OrganizationJson>)))]
pub(crate) async fn list(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    let (all, own) = (reading.caller.must_have(&[Scope::Cluster]).is_ok(), reading.caller.works_for());
    let query: ListQuery = reading.query()?;
    fresh(&app, query.consistency.unwrap_or(Consistency::Local)).await?;
    let (limit, after) = (query.limit()?, query.after::<OrganizationId>()?);
    query.only(&[])?;
    let state = app.cluster.state();
    let seen = state.organizations().filter(|o| after.is_none_or(|a| o.id > a) && (all || Some(o.id) == own));
    let view = |o: &std::sync::Arc<booking::organizations::Organization>| OrganizationJson {
        id: o.id,
        name: o.name.clone(),
        key: None,
        created_at: Some(Time(o.created_at_ms)),
    };
    Ok(Reply::ok(&page(seen, limit, |o| o.id, view))?.at(state.index()).hashed())
}
