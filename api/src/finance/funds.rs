//! `/api/v1/funds`: what donations are for. A donation itself is a line of an order.

use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::State;
use booking::command::SetFund;
use booking::finance::donations::{Fund, FundDetails};
use booking::ids::{CustomerId, FundId, OrderId, OrganizationId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::customers::activity::sums;
use crate::http::pagination::{self, OrganizationFilter, Page};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::http::{conditional, patch};
use crate::json::money::MoneyJson;
use crate::json::yes;

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = NewFund)]
pub(crate) struct FundBody {
    #[schema(value_type = String, max_length = 200)]
    name: Box<str>,
    #[serde(default)]
    #[schema(value_type = String, max_length = 500)]
    description: Box<str>,
    /// The amounts to suggest, in minor units.
    #[serde(default)]
    #[schema(max_items = 6)]
    amounts: Vec<i64>,
    /// False stops donations. A fund cannot be deleted.
    #[serde(default = "yes")]
    offered: bool,
}

impl From<FundDetails> for FundBody {
    fn from(FundDetails { name, description, amounts, is_offered }: FundDetails) -> Self {
        Self { name, description, amounts, offered: is_offered }
    }
}

impl From<FundBody> for FundDetails {
    fn from(FundBody { name, description, amounts, offered }: FundBody) -> Self {
        Self { name: name.trim().into(), description, amounts, is_offered: offered }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Fund)]
pub(crate) struct FundJson {
    #[schema(value_type = String)]
    id: FundId,
    #[schema(value_type = String)]
    organization: OrganizationId,
    name: String,
    description: String,
    amounts: Vec<i64>,
    offered: bool,
    version: u64,
}

impl FundJson {
    pub(crate) fn new(fund: &Fund) -> Self {
        let Fund { id, organization, details, version } = fund.clone();
        let FundDetails { name, description, amounts, is_offered: offered } = details;
        Self { id, organization, name: name.into(), description: description.into(), amounts, offered, version }
    }
}

#[utoipa::path(post, path = "/api/v1/funds", tag = "Holds and orders", summary = "Create a fund",
    request_body = FundBody, responses((status = 201, description = "The fund", body = FundJson)))]
pub(crate) async fn create(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.must_have_memory()?;
    let details = request.json::<FundBody>()?.into();
    let command = SetFund { id: app.mint(FundId::mint), organization, expected: None, details };
    let written = app.write(&request, organization, command).await?;
    Ok(written.created(&FundJson::new(&written.reply))?.version(written.reply.version))
}

#[utoipa::path(get, path = "/api/v1/funds", tag = "Holds and orders", summary = "List funds",
    description = "Those of an organization that take donations, oldest first. Staff who name no `organization` get \
        all of their own.", params(("organization" = Option<String>, Query, description = "Needed unless you are staff")),
    responses((status = 200, description = "A page of funds", body = Page<FundJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let (query, filter) = request.list::<OrganizationFilter>()?;
    let (organization, is_own) = filter.public_or_own(&request.caller)?;
    let (limit, after) = (query.limit()?, query.after::<FundId>()?);
    let state = app.read(query.consistency.unwrap_or(Consistency::Local)).await?;
    let all = state.funds_of(organization).filter(|fund| is_own || fund.details.is_offered);
    let all = all.filter(|fund| after.is_none_or(|after| fund.id > after));
    Ok(state
        .ok(&pagination::page(all, limit, |fund| fund.id, |fund: &Arc<Fund>| FundJson::new(fund)))?
        .with_body_etag())
}

#[utoipa::path(get, path = "/api/v1/funds/{fund}", tag = "Holds and orders", summary = "Get a fund",
    responses((status = 200, description = "The fund", body = FundJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<FundId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let state = app.read(request.consistency(Consistency::Local)?).await?;
    let is_visible =
        |fund: &&Arc<Fund>| fund.details.is_offered || request.caller.organization() == Some(fund.organization);
    let fund = state.fund(id).filter(is_visible).ok_or_else(|| Kind::NotFound.problem())?;
    Ok(state.ok(&FundJson::new(fund))?.version_and_body(fund.version))
}

#[utoipa::path(patch, path = "/api/v1/funds/{fund}", tag = "Holds and orders", summary = "Update a fund",
    description = "JSON merge patch. Earlier donations keep the name that the fund had.", request_body = FundBody,
    responses((status = 200, description = "The fund", body = FundJson)))]
pub(crate) async fn update(
    AxumState(app): AxumState<App>,
    Id(id): Id<FundId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.cluster.linearizable().await?;
    let fund = app.must_find(|state| state.fund(id).filter(|one| one.organization == organization).cloned()).await?;
    let details = patch::merge(&request, &FundBody::from(fund.details.clone()))?.into();
    let if_match = conditional::expected_version(request.headers())?;
    let command = SetFund { id, organization, expected: Some(if_match.unwrap_or(fund.version)), details };
    let written = app.write(&request, organization, command).await;
    let written = written.map_err(|problem| problem.conflict_unless_conditional(if_match))?;
    Ok(written.ok(&FundJson::new(&written.reply))?.version(written.reply.version))
}

/// What has been given to a fund.
#[derive(Debug, Default)]
pub(crate) struct Given {
    amounts: Vec<MoneyJson>,
    pub(crate) donors: HashSet<CustomerId>,
}

/// Reads all of an organization's orders, also archived ones, so call this on a clone of the state.
pub(crate) fn given(state: &State, organization: OrganizationId) -> BTreeMap<FundId, Given> {
    let mut funds = BTreeMap::<_, Given>::new();
    for order in state.orders_of(organization, OrderId::ALL) {
        for (fund, amount) in state.donated(order) {
            let given = funds.entry(fund).or_default();
            given.amounts.push(MoneyJson::new(amount, order.total.currency));
            given.donors.extend(order.customer.and_then(|id| Some(state.customer(id)?.id)));
        }
    }
    funds
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = FundTotal)]
struct TotalJson {
    #[schema(value_type = String)]
    fund: FundId,
    /// For each currency, less refunds and chargebacks. Anonymous donations count too.
    donated: Vec<MoneyJson>,
    /// How many customers have given. `GET /api/v1/customers?fund=…` lists them.
    donors: usize,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = FundTotals)]
struct TotalsJson {
    /// Without the funds that have got nothing.
    items: Vec<TotalJson>,
}

#[utoipa::path(get, path = "/api/v1/fund-totals", tag = "Holds and orders", summary = "See what each fund has been given",
    responses((status = 200, description = "The totals", body = TotalsJson)))]
pub(crate) async fn totals(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.read(request.consistency(Consistency::Linearizable)?).await?;
    let (index, state) = (app.cluster.applied(), Box::new(State::clone(&app.cluster.state())));
    let json = |(fund, given): (FundId, Given)| TotalJson {
        fund,
        donated: sums(given.amounts.into_iter()),
        donors: given.donors.len(),
    };
    let items =
        app.finance.report_pool.run(move || given(&state, organization).into_iter().map(json).collect()).await?;
    Ok(ApiResponse::ok(&TotalsJson { items })?.at_index(index).with_body_etag())
}
