//! `/api/v1/organizations/{organization}/erasures` and `…/retention`: erasing buyers' personal data, and how long it is
//! kept.

use std::collections::{BTreeMap, BTreeSet};

use axum::extract::State as AxumState;
use booking::command::rejection::Conflict;
use booking::command::reply::Erased;
use booking::command::{EraseBuyer, EraseCustomer, SetRetention};
use booking::ids::{CustomerId, OrderId, OrganizationId};
use booking::selling::orders::Order;
use booking::{Payload, State};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::customers::activity;
use crate::customers::credit::CreditJson;
use crate::http::idempotency;
use crate::http::outcome::CommandResultExt;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::identity::accounts::confirmation;
use crate::json::money::MoneyJson;
use crate::json::people;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ErasureBody {
    #[schema(value_type = Option<String>, format = "email", max_length = 200)]
    email: Option<Box<str>>,
    /// Instead of `email`.
    #[schema(value_type = Option<String>)]
    customer: Option<CustomerId>,
    /// Only show what would be erased.
    #[serde(default)]
    preview: bool,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Erasure)]
pub(crate) struct ErasureJson {
    /// The number of this buyer's orders.
    orders: usize,
    /// The number of the buyer's tickets for future showtimes. These tickets stay valid, but their holders can no
    /// longer be notified of changes.
    tickets_to_come: usize,
    /// Refunds that have not reached the buyer yet, and transfers that are to be sent back, for each currency.
    owed: Vec<MoneyJson>,
    /// What the buyer has still to pay on invoice, by transfer or after a chargeback, for each currency.
    unpaid: Vec<MoneyJson>,
    /// How many invoices and credit notes keep the buyer's name and address.
    invoices_kept: usize,
    /// How many bank transfers keep the payer's name and IBAN until their money has been sent back.
    transfers_kept: usize,
    /// The customer's credit. Its codes stay valid.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    credit: Vec<MoneyJson>,
    /// The customer that is erased, with its merged records.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    customer: Option<CustomerId>,
    /// All addresses that are erased, also the customer's former ones, but none that their household shares.
    #[schema(value_type = Vec<String>)]
    emails: Vec<Box<str>>,
    erased: bool,
}

impl ErasureJson {
    fn new(state: &State, organization: OrganizationId, body: &ErasureBody) -> Result<Self, Problem> {
        let (customer, typed) = match (&body.email, body.customer) {
            (None, Some(id)) => {
                let own = crate::customers::own(state, organization, id);
                (Some(own.ok_or_else(|| Kind::NotFound.detail("there is no such customer"))?), None)
            }
            (Some(email), None) => {
                // Orders from earlier versions may have an address that was never normalized.
                let matches_as_typed = state.orders_of_address(email).any(|order| order.organization == organization);
                let email = if matches_as_typed { email.clone() } else { people::email_for_lookup(email) };
                if state.is_shared_address(organization, &email) {
                    return Err(Problem::rejected(&Conflict::SharedAddress.into(), None));
                }
                // A teacher who asks to be erased does not take the school along.
                (
                    state.customer_by_email(organization, &email).filter(|found| !found.details.is_institution),
                    Some(email),
                )
            }
            _ => return Err(Problem::malformed("body", "/email", "expected either an e-mail address or a customer")),
        };
        // The address that was typed goes last, so that it still finds the others if the request has to be repeated.
        let former = customer.into_iter().flat_map(|customer| state.former_emails(customer.id)).map(Box::from);
        let current = customer.into_iter().flat_map(|customer| customer.details.emails.iter().cloned());
        let mut emails: Vec<Box<str>> = former.chain(current).collect();
        emails.retain(|email| typed.as_ref().is_none_or(|typed| !typed.eq_ignore_ascii_case(email)));
        emails.extend(typed);
        // The others in the household keep their bookings.
        emails.retain(|email| customer.is_none_or(|customer| !state.is_or_was_housemates(customer, email)));
        Ok(Self::preview(state, organization, customer.map(|customer| customer.id), &emails))
    }

    fn preview(state: &State, organization: OrganizationId, customer: Option<CustomerId>, emails: &[Box<str>]) -> Self {
        let all = emails.iter().flat_map(|email| state.orders_of_address(email));
        let all = all.chain(customer.into_iter().flat_map(|id| state.orders_of_customer(id)));
        let all: BTreeMap<_, _> =
            all.filter(|order| order.organization == organization).map(|order| (order.id, order)).collect();
        let orders = || all.values();
        let credit = customer.into_iter().flat_map(|id| CreditJson::of_customer(state, id));
        let is_upcoming = |showtime| state.showtime(showtime).is_some_and(|s| s.details.starts_at_ms > state.now_ms());
        let tickets_to_come = orders().map(|order| {
            let part = |part: u16| order.parts.get(usize::from(part)).is_some_and(|part| is_upcoming(part.showtime));
            order.tickets.iter().filter(|ticket| ticket.is_valid() && part(ticket.part)).count()
        });
        let sums = |amount: &dyn Fn(&Order) -> i64| {
            activity::sums(orders().map(|order| MoneyJson::new(amount(order), order.total.currency)))
        };
        let transfers = orders().flat_map(|order| state.credits_of(order.id));
        let kept_transfers = transfers.filter(|credit| credit.remainder > 0 && credit.payer.is_some());
        Self {
            orders: orders().count(),
            tickets_to_come: tickets_to_come.sum(),
            owed: sums(&|order| state.debts(order).to_buyer),
            credit: activity::sums(credit.map(|credit| credit.balance)),
            customer,
            emails: emails.to_vec(),
            unpaid: sums(&|order| state.debts(order).by_buyer),
            invoices_kept: orders().flat_map(|order| state.invoices_of(order.id)).count(),
            transfers_kept: kept_transfers.map(|credit| credit.id).collect::<BTreeSet<_>>().len(),
            erased: false,
        }
    }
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
        as well as the e-mails about them, tickets that were transferred to it, and its waitlist entries. A person's \
        customer record goes too, with its other addresses and merged records. Tickets, \
        scans, totals and invoices remain. Cannot be undone. If several customers share the address, name one as `customer`.", request_body = ErasureBody,
    responses((status = 200, description = "What was erased, or would be", body = ErasureJson)))]
pub(crate) async fn erase(
    AxumState(app): AxumState<App>,
    Id(organization): Id<OrganizationId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    request.caller.authorized()?.must_work_for(organization)?;
    let body: ErasureBody = request.json()?;
    app.cluster.linearizable().await?;
    let found = ErasureJson::new(&app.cluster.state(), organization, &body)?;
    if body.preview {
        return ApiResponse::ok(&found);
    }
    let (emails, customer) = (found.emails.clone(), found.customer);
    let mut last = None;
    for (nth, email) in emails.iter().enumerate() {
        let erase = |after| EraseBuyer { organization, email: email.clone(), after };
        last = Some(erase_in_batches(&app, &request, nth + 1 == emails.len(), erase).await?);
    }
    if let Some(id) = customer.filter(|id| app.cluster.state().customer_record(*id).is_some()) {
        last = Some(erase_in_batches(&app, &request, emails.is_empty(), |_| EraseCustomer { organization, id }).await?);
    }
    let response = ApiResponse::ok(&ErasureJson { erased: true, ..found })?;
    Ok(if let Some(result) = last { response.with_result(&result) } else { response })
}

/// Repeats a command until no orders are left. Only one command of a request can have its idempotency key.
async fn erase_in_batches<C: Payload<Reply = Erased>>(
    app: &App,
    request: &WriteRequest,
    has_key: bool,
    erase: impl Fn(OrderId) -> C,
) -> Result<raft::CommandResult<Erased>, Problem> {
    let organization = request.caller.authorized()?.organization;
    let follow_up =
        |after| app.cluster.propose(organization, request.command_request(idempotency::minted(), erase(after)));
    let mut result = if has_key {
        app.propose(request, organization, erase(OrderId(0))).await?
    } else {
        follow_up(OrderId(0)).await?
    };
    while let Ok(Erased { upto: Some(upto) }) = result.outcome {
        result = follow_up(upto).await?;
    }
    result.accepted()?;
    app.catch_up(result.index).await?;
    Ok(result)
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/retention", tag = "Organization",
    summary = "Get how long buyers' personal data is kept",
    responses((status = 200, description = "The retention rule", body = RetentionJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrganizationId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    request.caller.authorized()?.must_work_for(id)?;
    let state = app.read(request.consistency(Consistency::Linearizable)?).await?;
    state.ok(&RetentionJson { months: state.retention_months(id) })
}

#[utoipa::path(put, path = "/api/v1/organizations/{organization}/retention", tag = "Organization",
    summary = "Change how long buyers' personal data is kept",
    description = "Also applies to past showtimes: data older than this is erased at once, except in orders for which \
        money is owed either way. All owners get an e-mail.",
    request_body = RetentionJson, responses((status = 200, description = "The retention rule", body = RetentionJson)))]
pub(crate) async fn update(
    AxumState(app): AxumState<App>,
    Id(organization): Id<OrganizationId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    request.caller.authorized()?.must_work_for(organization)?;
    let body: RetentionJson = request.json()?;
    confirmation::require(&app, &request.caller, request.headers())?;
    let command = SetRetention { organization, months: body.months };
    app.commit(&request, organization, command).await?.ok(&body)
}
