//! Searches and lists customers.

use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;

use axum::extract::{RawQuery, State as AxumState};
use booking::State;
use booking::customers::Customer;
use booking::ids::{CustomerId, OrganizationId};
use search::names::key;
use serde::Serialize;
use utoipa::ToSchema;

use super::filter::Filter;
use super::indexes;
use super::view::CustomerJson;
use crate::app::App;
use crate::http::pagination::ListQuery;
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, ReadRequest};
use crate::http::response::ApiResponse;
use crate::json::people;

/// A whole e-mail address names those who have it, and a membership number or a booking reference one customer.
fn exact_matches(state: &State, organization: OrganizationId, text: &str) -> Vec<CustomerId> {
    let email = people::email_for_lookup(text);
    let by_email: Vec<_> = state.customers_by_email(organization, &email).map(|customer| customer.id).collect();
    if !by_email.is_empty() {
        return by_email;
    }
    let member = state.memberships_numbered(organization, text).find_map(|one| one.customer);
    member
        .or_else(|| *state.orders_by_reference(organization, text.parse().ok()?).next()?.customer)
        .into_iter()
        .collect()
}

/// Gives `consume` the matching customers that follow `after`, off the async threads and without holding the state.
pub(super) async fn select<T: Send + 'static>(
    app: &App,
    organization: OrganizationId,
    mut filter: Filter,
    after: Option<CustomerId>,
    consume: impl for<'a> FnOnce(&'a State, &mut dyn Iterator<Item = &'a Arc<Customer>>) -> T + Send + 'static,
) -> Result<T, Problem> {
    let now_ms = app.now_ms();
    let Some(text) = filter.q.take() else {
        let state = Box::new(State::clone(&app.cluster.state()));
        let scan = move || {
            let matches = filter.test(&state, organization, now_ms);
            consume(&state, &mut state.customers_before(organization, after).filter(|one| matches(one)))
        };
        return app.finance.report_pool.run(scan).await;
    };
    indexes::query(app, organization, move |state, index| {
        // A customer's number may also be part of somebody else's phone number.
        let numbered = state.customer_by_number(organization, &text).map(|customer| customer.id);
        let exact = exact_matches(state, organization, &text);
        let similar = exact.is_empty().then(|| index.find(&text)).into_iter().flatten();
        let (ids, mut seen) = (numbered.into_iter().chain(exact).chain(similar), HashSet::new());
        let found = ids.filter_map(|id| state.customer(id)).filter(|customer| seen.insert(customer.id));
        let rest = found.skip_while(|customer| after.is_some_and(|id| id != customer.id)).skip(after.iter().len());
        let matches = filter.test(state, organization, now_ms);
        consume(state, &mut rest.filter(|customer| matches(customer)))
    })
    .await
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Customers)]
struct PageJson {
    items: Vec<CustomerJson>,
    next_cursor: Option<String>,
    /// True while orders from before the upgrade are being linked, so that customers and orders may be missing.
    linking: bool,
}

#[utoipa::path(get, path = "/api/v1/customers", tag = "Customers", summary = "Find customers",
    description = "Newest first; with `q`, best first. Case and accents are ignored. The first search after a node has \
        started takes longer, because it builds the index.",
    params(Filter, ("cursor" = Option<String>, Query, description = "`next_cursor` of the previous page"),
        ("limit" = Option<u32>, Query, minimum = 1, maximum = 100, description = "Maximum number of items; 20 by default")),
    responses((status = 200, description = "A page of customers", body = PageJson)))]
pub(crate) async fn list(
    AxumState(app): AxumState<App>,
    RawQuery(text): RawQuery,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let filter = Filter::parse(&text.unwrap_or_default(), &["limit", "cursor", "consistency"])?;
    let query: ListQuery = request.query()?;
    app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let (limit, now_ms, index) = (query.limit()?, app.now_ms(), app.cluster.applied());
    let page = select(&app, organization, filter, query.after()?, move |state, found| {
        let listed: Vec<_> = (&mut *found).take(limit).collect();
        PageJson {
            items: listed.iter().map(|customer| CustomerJson::new(state, customer, now_ms)).collect(),
            next_cursor: found.next().and(listed.last()).map(|last| last.id.to_string()),
            linking: state.is_linking_customers(),
        }
    });
    Ok(ApiResponse::ok(&page.await?)?.at_index(index).with_body_etag())
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = CustomerCounts)]
struct CountsJson {
    customers: usize,
    /// How many of them have each tag, for the first 1,000 tags.
    tags: BTreeMap<String, usize>,
}

const TAGS_MAX: usize = 1_000;

#[utoipa::path(get, path = "/api/v1/customer-counts", tag = "Customers", summary = "Count customers and their tags",
    params(Filter), responses((status = 200, description = "The counts", body = CountsJson)))]
pub(crate) async fn count(
    AxumState(app): AxumState<App>,
    RawQuery(text): RawQuery,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let filter = Filter::parse(&text.unwrap_or_default(), &["consistency"])?;
    app.read(request.query::<ListQuery>()?.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let index = app.cluster.applied();
    let counts = select(&app, organization, filter, None, |_, found| {
        let (mut customers, mut tags) = (0, BTreeMap::new());
        for customer in found {
            customers += 1;
            for tag in &customer.details.profile.tags {
                tags.entry(key(tag)).or_insert_with(|| (tag.to_string(), 0)).1 += 1;
            }
        }
        CountsJson { customers, tags: tags.into_values().take(TAGS_MAX).collect() }
    });
    Ok(ApiResponse::ok(&counts.await?)?.at_index(index).with_body_etag())
}
