//! `/api/v1/payments/webhook`: webhooks from the payment provider. Each relevant event is proposed as a command before
//! the webhook is acknowledged. The provider's format and signature check are injected through the configuration.

use std::fmt;
use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;

use axum::extract::State as AxumState;
use booking::finance::merchants::AccountId;
use booking::finance::money::Money;
use booking::ids::{OrderId, OrganizationId};
use booking::{Command, Rejection, Request};
use serde::Serialize;
use tokio::time::Instant;
use utoipa::ToSchema;

use crate::app::App;
pub use crate::finance::merchants::gateway::{AccountStatus, Gateway, Keys, ServiceError, TestStep};
use crate::http::problem::{Kind, Problem};
use crate::http::response::ApiResponse;
use crate::http::traces::record_provider_wait;
use crate::http::write_request::WriteRequest;

/// How long a webhook waits for the provider's response to our own request about the same change. A healthy provider
/// responds much sooner.
const PROVIDER_RESPONSE_TIMEOUT: Duration = Duration::from_millis(250);

/// A raw webhook request from the provider.
pub struct RawWebhook<'a> {
    /// Looks up a header by its lower-case name.
    pub header: &'a dyn Fn(&str) -> Option<String>,
    pub body: &'a [u8],
    /// The wall-clock time, not cluster time, for comparison with the provider's timestamps.
    pub now_ms: u64,
}

/// A verified and parsed webhook.
#[derive(Debug)]
pub enum ProviderEvent {
    /// The event as a command, with the organization whose order it is about.
    Command(OrganizationId, Box<Command>),
    /// An event whose order must be looked up at the provider.
    Lookup(Lookup),
    /// An event that Usher ignores.
    Ignored,
}

/// A pending response from the provider.
pub type ProviderFuture<T> = Pin<Box<dyn Future<Output = T> + Send>>;

/// A command that reports an event, with the organization that it is about.
type Report = (OrganizationId, Box<Command>);

/// Asks the provider which order a webhook is about. Yields `None` if the webhook is not about an order, and fails if
/// the provider does not respond.
pub struct Lookup(pub ProviderFuture<Result<Option<Report>, ServiceError>>);

impl fmt::Debug for Lookup {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Lookup")
    }
}

/// Why a webhook is rejected.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum WebhookError {
    /// The signature is missing, wrong or too old.
    Signature(&'static str),
    /// The signature is valid, but the body cannot be parsed.
    Malformed(String),
}

/// Verifies and parses a webhook from the provider.
pub type WebhookParser = dyn Fn(&RawWebhook<'_>) -> Result<ProviderEvent, WebhookError> + Send + Sync;

/// The configuration of the cluster's payment provider.
#[derive(Clone)]
pub struct Payments {
    /// The name that orders use as `payment.method`.
    pub method: Box<str>,
    pub parse_webhook: Arc<WebhookParser>,
    /// The minimum charge in each currency that has one.
    pub minimum_amounts: Vec<Money>,
    /// Whether the provider is Stripe in test mode.
    pub is_test: bool,
    /// The most orders a second that the provider's rate limits allow.
    pub orders_per_second: Option<u32>,
}

impl Payments {
    /// Parses an amount from the configuration, such as `0.50 EUR`.
    pub fn parse_amount(text: &str) -> Option<Money> {
        documents::money::parse(text)
    }
}

impl fmt::Debug for Payments {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Payments").field("method", &self.method).finish_non_exhaustive()
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = TakenJson)]
pub(crate) struct WebhookAckJson {
    /// Whether the event is about an order of this cluster.
    known: bool,
}

#[utoipa::path(post, path = "/api/v1/payments/webhook", tag = "Holds and orders",
    summary = "Receive events from the payment provider",
    description = "Signed as in Standard Webhooks (`webhook-id`, `webhook-timestamp`, `webhook-signature`) and at \
        most 5 minutes old. Events can arrive repeatedly, late or out of order.", request_body(content = Object),
    responses((status = 200, description = "Received", body = WebhookAckJson)))]
pub(crate) async fn webhook(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let Some(payments) = &app.config.payments else {
        return Err(Kind::NotFound.detail("this cluster has no payment provider"));
    };
    let event = parse_request(&app, &request, |raw| (payments.parse_webhook)(raw))?;
    record_event(&app, None, event).await
}

/// Proposes a webhook's event, if it is about an order that is paid to the account `from`. `None` stands for the
/// cluster's provider.
pub(crate) async fn record_event(
    app: &App,
    from: Option<AccountId>,
    event: ProviderEvent,
) -> Result<ApiResponse, Problem> {
    let report = match event {
        ProviderEvent::Command(organization, command) => Some((organization, command)),
        ProviderEvent::Lookup(Lookup(lookup)) => {
            let (started, found) = (Instant::now(), lookup.await);
            record_provider_wait(started);
            found.map_err(|error| Kind::ProviderUnreachable.detail(error.to_string()))?
        }
        ProviderEvent::Ignored => None,
    };
    let report = report.filter(|(organization, _)| from.is_none_or(|account| account.organization == *organization));
    let Some((organization, command)) = report else { return ApiResponse::ok(&WebhookAckJson { known: false }) };
    // An order's account never changes, so this check still holds when the report is applied.
    let order = order_of(&command);
    let payee = app.find(|state| Some(state.payee(state.order(order?)?.id)));
    // An order whose file this node lacks must not be logged as unknown.
    match raft::check_archive_reads(payee).await?? {
        Some(payee) if payee == from => {}
        Some(_) => return ApiResponse::ok(&WebhookAckJson { known: false }),
        None => {
            warn_of_unknown(app, organization);
            return ApiResponse::ok(&WebhookAckJson { known: false });
        }
    }
    if is_redundant(app, &command).await {
        return ApiResponse::ok(&WebhookAckJson { known: true });
    }
    let proposal = Request::from_node(*command);
    let result = app.cluster.propose(organization, proposal).await?;
    let known = match &result.outcome {
        Ok(_) => true,
        // The order, payment or refund is unknown here. A retry would not help, so acknowledge the webhook.
        Err(Rejection::NotFound(_)) => {
            warn_of_unknown(app, organization);
            false
        }
        Err(rejection) => return Err(Problem::rejected(rejection, None).with_result(&result)),
    };
    Ok(ApiResponse::ok(&WebhookAckJson { known })?.with_result(&result))
}

fn order_of(report: &Command) -> Option<OrderId> {
    if let Command::ReportPayment(c) = report {
        Some(c.order)
    } else if let Command::ReportRefund(c) = report {
        Some(c.order)
    } else if let Command::ReportDispute(c) = report {
        Some(c.order)
    } else {
        None
    }
}

fn warn_of_unknown(app: &App, organization: OrganizationId) {
    // Warn only about organizations of this cluster, because another shop may use the same provider account.
    if app.cluster.state().organization(organization).is_some() {
        tracing::warn!(%organization, "the provider reported a payment for an unknown order: `usher payments compare` \
            shows it");
    }
}

/// Whether a report is redundant and need not be written to the log.
///
/// If a request to the provider is in flight, the change arrives twice: in the response and by webhook, often the
/// webhook first. The response carries more information, so this function waits for the response.
async fn is_redundant(app: &App, report: &Command) -> bool {
    let mut feed = app.cluster.subscribe();
    let responded = async {
        while app.cluster.state().is_report_in_flight(report) {
            if feed.recv().await.is_err() {
                feed = app.cluster.subscribe();
            }
        }
    };
    // If the response does not arrive in time, use the webhook.
    drop(tokio::time::timeout(PROVIDER_RESPONSE_TIMEOUT, responded).await);
    app.cluster.state().is_redundant_report(report)
}

/// Runs `parse` on a webhook request. A bad signature becomes a `token-invalid` problem, and an unparsable body a
/// malformed request.
pub(crate) fn parse_request<T>(
    app: &App,
    request: &WriteRequest,
    parse: impl FnOnce(&RawWebhook<'_>) -> Result<T, WebhookError>,
) -> Result<T, Problem> {
    let headers = request.headers();
    let header = |name: &str| headers.get(name).and_then(|value| value.to_str().ok()).map(str::to_owned);
    let raw = RawWebhook { header: &header, body: &request.body, now_ms: app.wall_ms() };
    parse(&raw).map_err(|error| match error {
        WebhookError::Signature(why) => Kind::TokenInvalid.detail(why),
        WebhookError::Malformed(why) => Problem::malformed("body", "", &why),
    })
}
