//! Consent to marketing: its JSON, answers that staff or programs record, and the link that confirms one.

use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::State;
use booking::command::{ChangeCustomer, CustomerChange};
use booking::customers::Customer;
use booking::customers::consent::{Channel, Consent, ConsentAnswer, ConsentState, Source};
use booking::ids::CustomerId;
use search::names::tidy;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::change;
use super::view::ProfileJson;
use crate::app::App;
use crate::http::problem::Problem;
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::tokens::derived::claimed_id;
use crate::http::write_request::WriteRequest;
use crate::json::time::Time;

#[derive(Debug, Clone, Copy, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = MarketingChannel)]
pub(super) enum ChannelJson {
    Email,
    Post,
    Phone,
    Sms,
}

impl From<ChannelJson> for Channel {
    fn from(json: ChannelJson) -> Self {
        match json {
            ChannelJson::Email => Self::Email,
            ChannelJson::Post => Self::Post,
            ChannelJson::Phone => Self::Phone,
            ChannelJson::Sms => Self::Sms,
        }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = MarketingConsentState)]
enum StateJson {
    Unconfirmed,
    Granted,
    Refused,
}

#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = MarketingConsentSource)]
enum SourceJson {
    Checkout,
    Link,
    Account,
    Staff,
    Api,
    Import,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = MarketingConsent)]
pub(crate) struct ConsentJson {
    channel: ChannelJson,
    state: StateJson,
    wording: String,
    source: SourceJson,
    at: Time,
    /// The other customer whose refusal binds this address or phone number.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    refused_by: Option<CustomerId>,
}

impl ConsentJson {
    pub(crate) fn new(consent: &Consent) -> Self {
        Self {
            channel: match consent.channel {
                Channel::Email => ChannelJson::Email,
                Channel::Post => ChannelJson::Post,
                Channel::Phone => ChannelJson::Phone,
                Channel::Sms => ChannelJson::Sms,
            },
            state: match consent.state {
                ConsentState::Unconfirmed => StateJson::Unconfirmed,
                ConsentState::Granted => StateJson::Granted,
                ConsentState::Refused => StateJson::Refused,
            },
            wording: consent.wording.to_string(),
            source: match consent.source {
                Source::Checkout => SourceJson::Checkout,
                Source::Link => SourceJson::Link,
                Source::Account => SourceJson::Account,
                Source::Staff => SourceJson::Staff,
                Source::Api => SourceJson::Api,
                Source::Import => SourceJson::Import,
            },
            at: Time(consent.at_ms),
            refused_by: None,
        }
    }

    /// The answers that count for these customers as one.
    pub(super) fn current(state: &State, ids: &[CustomerId]) -> Vec<Self> {
        let of = |channel| {
            let (id, consent) = ids
                .iter()
                .filter_map(|id| Some((*id, state.consent(*id, channel)?)))
                .max_by_key(|(_, one)| (one.state, one.index))?;
            Some(Self { refused_by: state.refusal_by_other(id, channel).map(|(other, _)| other), ..Self::new(consent) })
        };
        Channel::ALL.into_iter().filter_map(of).collect()
    }

    /// The same for the customer's own eyes, without anything about a stranger who has their phone number.
    pub(super) fn own(state: &State, id: CustomerId) -> Vec<Self> {
        let without_other = |one: Self| match one.refused_by {
            Some(_) => Self { wording: String::new(), refused_by: None, ..one },
            None => one,
        };
        Self::current(state, &[id]).into_iter().map(without_other).collect()
    }
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = MarketingAnswer)]
pub(super) struct AnswerBody {
    channel: ChannelJson,
    granted: bool,
    /// What the customer was asked. Required for a consent.
    #[serde(default)]
    #[schema(max_length = 1_000)]
    wording: String,
}

impl AnswerBody {
    pub(super) fn to_answer(&self, source: Source) -> ConsentAnswer {
        ConsentAnswer {
            channel: self.channel.into(),
            is_granted: self.granted,
            wording: tidy(&self.wording).into(),
            source,
        }
    }
}

#[utoipa::path(post, path = "/api/v1/customers/{customer}/consents", tag = "Customers",
    summary = "Record a consent to marketing, or a refusal", request_body = AnswerBody,
    responses((status = 200, description = "The customer", body = ProfileJson)))]
pub(crate) async fn record(
    AxumState(app): AxumState<App>,
    Id(id): Id<CustomerId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let source = if request.caller.signed_in().is_some() { Source::Staff } else { Source::Api };
    change(&app, &request, id, CustomerChange::Consent(request.json::<AnswerBody>()?.to_answer(source))).await
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = MarketingLinkAnswer)]
pub(super) struct LinkBody {
    /// What follows the `#` in the link.
    token: String,
    granted: bool,
}

/// The customer, and the log index of the request that a token was made for.
fn request_of(app: &App, state: &State, token: &str) -> Option<(Arc<Customer>, u64)> {
    let record = state.customer_record(claimed_id(token, CustomerId::PREFIX)?)?;
    let index = record.consents.iter().rfind(|consent| consent.state == ConsentState::Unconfirmed)?.index;
    app.tokens
        .is_genuine(token, |keys| keys.consent(record.id, index))
        .then_some((state.customer(record.id)?.clone(), index))
}

/// Proposes a change that customers make to their own record. The response tells them nothing about it.
pub(super) async fn answer_for(
    app: &App,
    request: &WriteRequest,
    customer: &Customer,
    change: CustomerChange,
) -> Result<ApiResponse, Problem> {
    let Customer { id, organization, .. } = *customer;
    Ok(app.commit(request, organization, ChangeCustomer { organization, id, change }).await?.no_content())
}

#[utoipa::path(post, path = "/api/v1/marketing-consent", tag = "Customers",
    summary = "Answer the e-mail that asks to confirm a consent", request_body = LinkBody,
    responses((status = 204, description = "Recorded")))]
pub(crate) async fn follow_link(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let LinkBody { token, granted } = request.json()?;
    let (customer, index) = app.must_find(|state| request_of(&app, state, &token)).await?;
    let refusal =
        ConsentAnswer { channel: Channel::Email, is_granted: false, wording: "".into(), source: Source::Link };
    let change = if granted { CustomerChange::ConfirmConsent(index) } else { CustomerChange::Consent(refusal) };
    answer_for(&app, &request, &customer, change).await
}
