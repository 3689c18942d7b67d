//! `/api/v1/letters`: what could not be e-mailed to people with a postal address, to print and to tick off.

use std::collections::BTreeMap;
use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::State;
use booking::command::PostLetters;
use booking::customers::Customer;
use booking::ids::{CustomerId, MessageId, OrderId, OrganizationId};
use booking::limits::{DAY_MS, LETTERS_AT_ONCE_MAX};
use booking::messages::MessageKind;
use booking::messages::contacts::Channel;
use booking::messages::letters::{Letter, PostReason};
use composer::{Addressee, LetterContent};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::catalogue::images;
use crate::finance::books::accounting::zone_of;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::LargeWriteRequest;
use crate::json::time::Time;
use crate::selling::tickets::PDF;

const POSTED_LISTED_MS: u64 = 30 * DAY_MS;
const POSTING_BYTES_MAX: usize = 64 * LETTERS_AT_ONCE_MAX;

/// `card` is that of a subscription. `change` is a new date, a cancellation or other seats.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = LetterKind)]
enum KindJson {
    Renewal,
    Invoice,
    Card,
    Membership,
    Change,
}

impl KindJson {
    fn new(kind: &MessageKind) -> Self {
        match kind.name() {
            "renewal" => Self::Renewal,
            "invoice" => Self::Invoice,
            "tickets" => Self::Card,
            "membership" => Self::Membership,
            _ => Self::Change,
        }
    }
}

/// `email_not_sent`: there is no mail server, or it has not taken the e-mail for a day.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = LetterReason)]
enum ReasonJson {
    NoEmail,
    EmailFailed,
    EmailNotSent,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = PostalLetter)]
pub(crate) struct LetterJson {
    #[schema(value_type = String)]
    id: MessageId,
    kind: KindJson,
    subject: String,
    #[schema(value_type = String)]
    customer: CustomerId,
    name: String,
    address: String,
    /// From 1, as it is printed on each sheet. The letters of a household share one.
    envelope: usize,
    reason: ReasonJson,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    order: Option<OrderId>,
    created_at: Time,
    #[serde(skip_serializing_if = "Option::is_none")]
    posted_at: Option<Time>,
}

/// A letter that is still true, and has an address.
struct Listed<'s> {
    letter: &'s Letter,
    to: &'s Arc<Customer>,
    reason: PostReason,
    content: LetterContent,
}

impl Listed<'_> {
    fn json(&self, envelope: usize) -> LetterJson {
        let Self { letter, to, reason, content } = self;
        LetterJson {
            id: letter.id,
            kind: KindJson::new(&letter.kind),
            subject: content.subject().to_owned(),
            customer: to.id,
            name: to.details.name.to_string(),
            address: to.details.profile.postal_address.to_string(),
            envelope,
            reason: match reason {
                PostReason::NoEmail => ReasonJson::NoEmail,
                PostReason::EmailFailed => ReasonJson::EmailFailed,
                PostReason::EmailNotSent => ReasonJson::EmailNotSent,
            },
            order: letter.kind.order(),
            created_at: Time(letter.created_at_ms),
            posted_at: letter.posted_at_ms.map(Time),
        }
    }
}

/// The letters of each envelope, which are in the order of their oldest letter.
fn envelopes<'s>(
    app: &App,
    state: &'s State,
    letters: impl Iterator<Item = &'s Arc<Letter>>,
    max: usize,
) -> Vec<Vec<Listed<'s>>> {
    let (sends_email, now_ms) = (app.config.sends(state, Channel::Email), app.now_ms());
    let listed = letters.filter_map(|letter| {
        let reason = letter.reason(state, sends_email, now_ms)?;
        let to = state.addressee(&letter.kind).filter(|to| !to.details.profile.postal_address.trim().is_empty())?;
        Some(Listed {
            letter,
            to,
            reason,
            content: app.messages.composer.letter(state, letter.organization, &letter.kind, now_ms)?,
        })
    });
    let (mut numbers, mut all) = (BTreeMap::new(), Vec::<Vec<Listed<'_>>>::new());
    for one in listed.take(max) {
        let key = (one.to.household_or_self(), search::names::key(&one.to.details.profile.postal_address));
        let nth = *numbers.entry(key).or_insert(all.len());
        match all.get_mut(nth) {
            Some(envelope) => envelope.push(one),
            None => all.push(vec![one]),
        }
    }
    all
}

fn numbered(envelopes: &[Vec<Listed<'_>>]) -> Vec<LetterJson> {
    (1..).zip(envelopes).flat_map(|(number, letters)| letters.iter().map(move |one| one.json(number))).collect()
}

/// Those of an organization's letters that are to post or have been posted, for the customers who are `is_wanted`.
pub(crate) fn of_customers(
    app: &App,
    state: &State,
    organization: OrganizationId,
    is_wanted: impl Fn(CustomerId) -> bool,
) -> Vec<LetterJson> {
    let own = state
        .letters_of(organization)
        .filter(|letter| state.addressee(&letter.kind).is_some_and(|to| is_wanted(to.id)));
    numbered(&envelopes(app, state, own, usize::MAX))
}

fn selected<'s>(app: &App, state: &'s State, organization: OrganizationId, is_posted: bool) -> Vec<Vec<Listed<'s>>> {
    let since_ms = app.now_ms().saturating_sub(POSTED_LISTED_MS);
    let is_wanted =
        |letter: &&Arc<Letter>| letter.posted_at_ms.map_or(!is_posted, |at_ms| is_posted && at_ms >= since_ms);
    envelopes(app, state, state.letters_of(organization).filter(is_wanted), LETTERS_AT_ONCE_MAX)
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = LetterCounts)]
struct CountsJson {
    letters: usize,
    envelopes: usize,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = LetterList)]
struct ListJson {
    counts: CountsJson,
    /// By envelope.
    items: Vec<LetterJson>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ListQuery {
    #[serde(default)]
    posted: bool,
    #[serde(default)]
    counts_only: bool,
    consistency: Option<Consistency>,
}

#[utoipa::path(get, path = "/api/v1/letters", tag = "Desk and books", summary = "List the letters to post",
    description = "Invitations to renew, reminders, invoices, cards, and notices of a change or a lapse that could not be \
        e-mailed to a customer with a postal address. A letter leaves the list when it is posted, when its e-mail goes \
        out after all, when it is no longer true, or after 90 days. The list has the oldest 10,000.",
    params(("posted" = Option<bool>, Query, description = "Those that were posted in the last 30 days instead"),
        ("counts_only" = Option<bool>, Query, description = "Leave `items` empty")),
    responses((status = 200, description = "The list", body = ListJson)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let (organization, query): (_, ListQuery) = (request.caller.authorized()?.organization, request.query()?);
    app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let (copy, worker) = (app.cluster.detach(), app.clone());
    let index = copy.index();
    let list = app.selling.order_pool.run(move || {
        let all = selected(&worker, copy.state(), organization, query.posted);
        let counts = CountsJson { letters: all.iter().map(Vec::len).sum(), envelopes: all.len() };
        ListJson { counts, items: if query.counts_only { Vec::new() } else { numbered(&all) } }
    });
    Ok(ApiResponse::ok(&Box::pin(list).await?)?.at_index(index).with_body_etag())
}

fn addressees(letters: Vec<Listed<'_>>) -> Vec<Addressee> {
    let mut people = BTreeMap::new();
    for Listed { to, content, .. } in letters {
        let new = || Addressee { details: to.details.clone(), letters: Vec::new() };
        people.entry(to.id).or_insert_with(new).letters.push(content);
    }
    people.into_values().collect()
}

/// Prints the envelopes that `find` gives, each with its number.
pub(crate) async fn print_envelopes(
    app: &App,
    organization: OrganizationId,
    find: impl FnOnce(&App, &State) -> Vec<(usize, Vec<Addressee>)> + Send + 'static,
) -> Result<ApiResponse, Problem> {
    let (copy, worker) = (app.cluster.detach(), app.clone());
    let (mut head, logo) = composer::letterhead(copy.state(), organization);
    if let Some(file) = logo {
        head.logo = Some(images::load_file(app, file).await?.into());
    }
    let file = app.finance.report_pool.run(move || {
        let (state, now_ms) = (copy.state(), worker.now_ms());
        let (found, zone) = (find(&worker, state), zone_of(state, organization));
        if found.is_empty() {
            return Err(Kind::Conflict.detail("there is no letter to print").with_reason("no-letters"));
        }
        let zone = zone.iana_name().unwrap_or("UTC");
        let all = found
            .into_iter()
            .map(|(number, people)| worker.messages.composer.envelope(state, number, people, zone, now_ms));
        documents::letter::render(&worker.selling.fonts, &head, all).map_err(|error| {
            tracing::error!(?error, "cannot write letters as a PDF");
            Kind::Internal.problem()
        })
    });
    Ok(ApiResponse::bytes(PDF, Box::pin(file).await??.into()))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct PrintQuery {
    #[serde(default)]
    posted: bool,
    customer: Option<CustomerId>,
}

#[utoipa::path(get, path = "/api/v1/letters/pdf", tag = "Desk and books", summary = "Print the letters to post",
    description = "Envelope by envelope, with invoices and cards after their letter. Printing ticks nothing off.",
    params(("posted" = Option<bool>, Query, description = "Those that were posted in the last 30 days instead"),
        ("customer" = Option<String>, Query, description = "Only the envelope of this customer")),
    responses((status = 200, description = "The letters as a PDF. The second type is for generated clients.",
        content((String = "application/pdf"), (String = "application/octet-stream")))))]
pub(crate) async fn print(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let (organization, PrintQuery { posted, customer }) = (request.caller.authorized()?.organization, request.query()?);
    app.read(Consistency::Linearizable).await?;
    print_envelopes(&app, organization, move |app, state| {
        let is_wanted = |letters: &[Listed<'_>]| customer.is_none_or(|id| letters.iter().any(|one| one.to.id == id));
        let all = (1..).zip(selected(app, state, organization, posted));
        all.filter(|(_, letters)| is_wanted(letters)).map(|(number, letters)| (number, addressees(letters))).collect()
    })
    .await
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = LetterPosting)]
pub(crate) struct PostingBody {
    #[schema(value_type = Vec<String>, min_items = 1, max_items = 10_000)]
    letters: Vec<MessageId>,
    posted: bool,
}

#[utoipa::path(post, path = "/api/v1/letters/posting", tag = "Desk and books", summary = "Mark letters as posted",
    description = "Or undo that. A subscriber whose offer is posted counts as told, and their time to answer begins. \
        Letters that have been e-mailed or replaced by a newer one meanwhile are passed over.",
    request_body = PostingBody, responses((status = 204, description = "Saved")))]
pub(crate) async fn post(
    AxumState(app): AxumState<App>,
    LargeWriteRequest(request): LargeWriteRequest<POSTING_BYTES_MAX>,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let PostingBody { letters, posted } = request.json()?;
    Ok(app.commit(&request, organization, PostLetters { organization, letters, is_posted: posted }).await?.no_content())
}
