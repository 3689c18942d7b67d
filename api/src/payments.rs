//! `/api/v1/payments/webhook`: webhooks from the payment provider. They are written to the log as they come and
//! processed from there. Deliberately not here: the provider's own format and signatures, which are passed in.

use std::fmt;
use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;

use axum::extract::State as Shared;
use booking::ids::{OrderId, OrganizationId};
use booking::merchants::AccountId;
use booking::money::Money;
use booking::{Command, Rejection, Request};
use serde::Serialize;
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::App;
pub use crate::merchants::gateway::{Gateway, KeyFault, Keys, Tried};
use crate::problem::{Kind, Problem};
use crate::reply::Reply;

/// How long a call waits for the answer that says the same: a provider answers well within it, or is in trouble.
const ANSWER_WITHIN: Duration = Duration::from_millis(250);

/// A call of the provider's, as it came.
pub struct Call<'a> {
    /// A header by its name in small letters.
    pub header: &'a dyn Fn(&str) -> Option<String>,
    /// The body.
    pub body: &'a [u8],
    /// What time it is for the provider, in ms: not cluster time.
    pub now_ms: u64,
}

/// What a call of the provider's means.
#[derive(Debug)]
pub enum Heard {
    /// Something of an order of this organization.
    Command(OrganizationId, Box<Command>),
    /// Something whose order only the provider can tell.
    Lookup(Lookup),
    /// Nothing that matters here.
    Nothing,
}

/// An answer that the provider has yet to give.
pub type Later<T> = Pin<Box<dyn Future<Output = T> + Send>>;

/// A report with the organization that it is about.
type Report = (OrganizationId, Box<Command>);

/// Asks the provider which order a call is about. It gives none if it is about no order, and fails without an answer.
pub struct Lookup(pub Later<Result<Option<Report>, String>>);

impl fmt::Debug for Lookup {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Lookup")
    }
}

/// Why a call is not listened to.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Unheard {
    /// Its signature is missing, wrong, or too old.
    Signature(&'static str),
    /// It is signed and cannot be read.
    Malformed(String),
}

/// Reads a call of the provider's.
pub type Listen = dyn Fn(&Call<'_>) -> Result<Heard, Unheard> + Send + Sync;

/// Payment by a provider.
#[derive(Clone)]
pub struct Payments {
    /// What orders name it by.
    pub method: Box<str>,
    /// Reads its calls.
    pub listen: Arc<Listen>,
    /// The least that it takes, for each currency where that is more than nothing.
    pub least_amount: Vec<Money>,
    /// Whether it is Stripe in test mode.
    pub is_test: bool,
}

impl Payments {
    /// An amount as a configuration has it, such as `0.50 EUR`; none if it is no such.
    pub fn amount(text: &str) -> Option<Money> {
        crate::money::read(text)
    }
}

impl fmt::Debug for Payments {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Payments").field("method", &self.method).finish_non_exhaustive()
    }
}

#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct TakenJson {
    /// Whether it is about an order of this cluster.
    known: bool,
}

#[utoipa::path(post, path = "/api/v1/payments/webhook", tag = "Holds and orders",
    summary = "Receive events from the payment provider",
    description = "Signed as in Standard Webhooks (`webhook-id`, `webhook-timestamp`, `webhook-signature`) and at \
        most 5 minutes old. Events can arrive repeatedly, late or out of order.", request_body(content = Object),
    responses((status = 200, description = "Received", body = TakenJson)))]
pub(crate) async fn webhook(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let Some(payments) = &app.config.payments else {
        return Err(Kind::NotFound.detail("this cluster has no payment provider"));
    };
    let heard = hear(&app, &action, |call| (payments.listen)(call))?;
    take(&app, None, heard).await
}

/// Logs what an account says, if it is about an order that is paid to that account. None is the cluster's provider.
pub(crate) async fn take(app: &App, from: Option<AccountId>, heard: Heard) -> Result<Reply, Problem> {
    let report = match heard {
        Heard::Command(lane, command) => Some((lane, command)),
        Heard::Lookup(Lookup(asked)) => asked.await.map_err(|why| Kind::ProviderUnreachable.detail(why))?,
        Heard::Nothing => None,
    };
    let report = report.filter(|(lane, _)| from.is_none_or(|account| account.organization == *lane));
    let Some((lane, command)) = report else { return Reply::ok(&TakenJson { known: false }) };
    // An order's account never changes, so this still holds when the report is applied.
    let order = order_of(&command);
    match app.find(|state| Some(state.payee(state.order(order?)?.id))).await? {
        Some(payee) if payee == from => {}
        Some(_) => return Reply::ok(&TakenJson { known: false }),
        None => {
            warn_of_unknown(app, lane);
            return Reply::ok(&TakenJson { known: false });
        }
    }
    if is_old(app, &command).await {
        return Reply::ok(&TakenJson { known: true });
    }
    let request = Request::of_node(*command);
    let answer = app.cluster.propose(lane, request).await?;
    let known = match &answer.outcome {
        Ok(_) => true,
        // Of an order, a payment or a refund that is not here: its sender can do nothing about it.
        Err(Rejection::NotFound(_)) => {
            warn_of_unknown(app, lane);
            false
        }
        Err(rejection) => return Err(Problem::rejected(rejection, None).answered(&answer)),
    };
    Ok(Reply::ok(&TakenJson { known })?.answered(&answer))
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
    // Another shop may use the same account.
    if app.cluster.state().organization(organization).is_some() {
        tracing::warn!(%organization, "the provider reported a payment for an unknown order: `usher payments compare` \
            shows it");
    }
}

/// Whether the log can be spared a report. What the provider is being asked for at this moment is told twice, by its answer
/// and by its call, which is often the first to arrive; the answer carries more, so it is waited for.
async fn is_old(app: &App, report: &Command) -> bool {
    let mut feed = app.cluster.subscribe();
    let known = async {
        while app.cluster.state().is_being_asked(report) {
            if feed.recv().await.is_err() {
                feed = app.cluster.subscribe();
            }
        }
    };
    // If no answer comes, the call is all that is known.
    drop(tokio::time::timeout(ANSWER_WITHIN, known).await);
    app.cluster.state().is_old_news(report)
}

/// Reads a request as a call of the provider's.
pub(crate) fn hear<T>(
    app: &App,
    action: &Action,
    listen: impl FnOnce(&Call<'_>) -> Result<T, Unheard>,
) -> Result<T, Problem> {
    let headers = action.headers();
    let header = |name: &str| headers.get(name).and_then(|value| value.to_str().ok()).map(str::to_owned);
    let call = Call { header: &header, body: &action.body, now_ms: app.wall_ms() };
    listen(&call).map_err(|unheard| match unheard {
        Unheard::Signature(why) => Kind::TokenInvalid.detail(why),
        Unheard::Malformed(why) => Problem::malformed("body", "", &why),
    })
}
