//! `/api/v1/organizations/{organization}/erasures` and `…/retention`: erasing buyers' personal data, and how long it is
//! kept.

use axum::extract::State as Shared;
use booking::command::{EraseBuyer, SetRetention};
use booking::ids::{OrderId, OrganizationId};
use booking::reply::Erased;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::App;
use crate::idempotency;
use crate::outcome::Outcome;
use crate::problem::Problem;
use crate::reading::{Consistency, Id, Reading};
use crate::reply::Reply;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ErasureBody {
    #[schema(value_type = String, format = "email", max_length = 200)]
    email: Box<str>,
    /// Only show what would be erased.
    #[serde(default)]
    preview: bool,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Erasure)]
pub(crate) struct ErasureJson {
    /// Orders of this buyer.
    orders: usize,
    /// Their tickets for future showtimes. They stay valid, but the holders can no longer be notified of changes.
    tickets_to_come: usize,
    erased: bool,
}

/// How long buyers' personal data is kept.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Retention)]
pub(crate) struct RetentionJson {
    /// Months (of 30 days) after the last showtime of an order; null to keep the data for as long as the order exists.
    #[schema(minimum = 1, maximum = 120)]
    months: Option<u8>,
}

#[utoipa::path(post, path = "/api/v1/organizations/{organization}/erasures", tag = "Organization",
    summary = "Erase a buyer's personal data",
    description = "Removes the name, e-mail address, phone number, answers and notes from all orders of an address, \
        as well as the e-mails about them, tickets that were transferred to it, and its waitlist entries. Tickets, \
        scans and totals remain. Cannot be undone.", request_body = ErasureBody,
    responses((status = 200, description = "What was erased, or would be", body = ErasureJson)))]
pub(crate) async fn erase(
    Shared(app): Shared<App>,
    Id(organization): Id<OrganizationId>,
    action: Action,
) -> Result<Reply, Problem> {
    action.caller.authorized()?.must_work_for(organization)?;
    let ErasureBody { email, preview } = action.json()?;
    app.cluster.linearizable().await?;
    let (orders, tickets_to_come) = {
        let state = app.cluster.state();
        let theirs = state.orders_of_address(&email).filter(|order| order.organization == organization);
        let to_come = |showtime| state.showtime(showtime).is_some_and(|s| s.details.starts_at_ms > state.now_ms());
        theirs.fold((0, 0), |(orders, tickets), order| {
            let part = |part: u16| order.parts.get(usize::from(part)).is_some_and(|part| to_come(part.showtime));
            (orders + 1, tickets + order.tickets.iter().filter(|ticket| ticket.is_valid() && part(ticket.part)).count())
        })
    };
    if preview {
        return Reply::ok(&ErasureJson { orders, tickets_to_come, erased: false });
    }
    let erase = |after| EraseBuyer { organization, email: email.clone(), after };
    let mut answer = app.propose(&action, organization, erase(OrderId(0))).await?;
    // Many orders are gone through bit by bit.
    while let Ok(Erased { upto: Some(upto) }) = &answer.outcome {
        let request = action.request(idempotency::minted(), erase(*upto));
        answer = app.cluster.propose(organization, request).await?;
    }
    answer.accepted()?;
    Ok(Reply::ok(&ErasureJson { orders, tickets_to_come, erased: true })?.answered(&answer))
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/retention", tag = "Organization",
    summary = "Get how long buyers' personal data is kept",
    responses((status = 200, description = "The retention rule", body = RetentionJson)))]
pub(crate) async fn read(
    Shared(app): Shared<App>,
    Id(id): Id<OrganizationId>,
    reading: Reading,
) -> Result<Reply, Problem> {
    reading.caller.authorized()?.must_work_for(id)?;
    reading.fresh(&app, Consistency::Linearizable).await?;
    let state = app.cluster.state();
    Ok(Reply::ok(&RetentionJson { months: state.retention_months(id) })?.at(state.index()))
}

#[utoipa::path(put, path = "/api/v1/organizations/{organization}/retention", tag = "Organization",
    summary = "Change how long buyers' personal data is kept",
    description = "Also applies to past showtimes: data older than this is erased at once.",
    request_body = RetentionJson, responses((status = 200, description = "The retention rule", body = RetentionJson)))]
pub(crate) async fn update(
    Shared(app): Shared<App>,
    Id(organization): Id<OrganizationId>,
    action: Action,
) -> Result<Reply, Problem> {
    action.caller.authorized()?.must_work_for(organization)?;
    let body: RetentionJson = action.json()?;
    let command = SetRetention { organization, months: body.months };
    let answer = app.propose(&action, organization, command).await?;
    answer.accepted()?;
    Ok(Reply::ok(&body)?.answered(&answer))
}
