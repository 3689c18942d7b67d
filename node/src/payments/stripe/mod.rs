//! Stripe as the payment provider. The client is written by hand because Usher needs only a few of Stripe's calls, and
//! must control their retries and idempotency keys.
//!
//! An order identifies its payment by one id that never changes. That is the id of a Checkout Session (`cs_…`), because
//! the session's payment intent does not exist until the buyer tries to pay. Only an order that comes with a payment
//! token has no session, and uses the id of the payment intent (`pi_…`).
//!
//! Captures and cancellations carry no idempotency key. Stripe allows a payment intent to be captured or cancelled only
//! once, and a key would only make Stripe repeat a stored error.
//!
//! - `calls`: HTTP, authentication, and which failures are final
//! - `requests`: request bodies
//! - `creating`: sessions, payment intents and refunds, and their idempotency keys
//! - `methods`: the payment methods and languages of the Checkout page
//! - `checks`: whether an account can take payments
//! - `objects`: parsing sessions and payment intents
//! - `amounts`: Stripe's units and minimums
//! - `webhooks`: signatures and events
//! - `disputes`: dispute events
//! - `accounts`: organizations' own accounts
//! - `trial`: the test payment

pub(crate) mod accounts;
pub(super) mod amounts;
mod balance;
mod calls;
pub(crate) mod checks;
mod creating;
mod disputes;
mod methods;
mod objects;
mod requests;
pub(crate) mod trial;
pub(super) mod webhooks;

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use booking::ids::{OrderId, PaymentId, RefundId};
use client::{Address, Method, items};
use effects::pacing::{Priority, Rates};
use effects::{Activity, CallError, Intent, IntentStatus, NewIntent, NewRefund, Provider, ProviderRefund};
use serde_json::Value;
use tokio::time::Instant;

use super::error::{InvalidStripeKey, ParseError};
use super::http::path_segment;
use super::{metadata, wire_format};
pub(crate) use calls::Mode;
use calls::{StripeHttpClient, unreadable};
use objects::{PaymentSnapshot, text};

pub(crate) const API_URL: &str = "https://api.stripe.com";
/// An order creates a session, reads it and captures its payment.
pub(super) const CALLS_PER_ORDER: u32 = 3;
/// A cancellation may take three rounds: try to expire the session, cancel a payment that was authorised in the
/// meantime, and read the result.
const CANCEL_ROUNDS: u32 = 3;
/// How far back open payments are looked for. Older sessions have expired, and older authorizations run out by
/// themselves.
const OPEN_LOOKBACK_S: u64 = 2 * 24 * 3_600;
/// A bank can take 30 days to return a refund that it cannot pay in.
const REFUND_MAY_FAIL_S: u64 = 35 * 86_400;

/// The timeout for a Stripe call that a request to Usher's own API is waiting for.
const LOOKUP_TIMEOUT: Duration = Duration::from_secs(10);

/// A client for one Stripe account.
pub(crate) struct Stripe {
    calls: StripeHttpClient,
    pub(crate) mode: Mode,
    /// Where buyers return if their order has no `return_url`.
    home: String,
    /// The methods that the last session offered, and since when Stripe has refused the others.
    offered: Mutex<Option<(methods::Methods, Instant)>>,
}

/// One page of a list, newest first.
struct Page(Value);

impl Page {
    fn objects(&self) -> &[Value] {
        items(&self.0, "data")
    }

    /// The id after which the next page starts, if there is one.
    fn next_cursor(&self) -> Option<String> {
        let has_more = self.0.get("has_more").and_then(Value::as_bool) == Some(true);
        text(self.objects().last().filter(|_| has_more)?, "/id").map(str::to_owned)
    }
}

fn is_session(name: &str) -> bool {
    name.starts_with("cs_")
}

/// A field with an amount, in Usher's minor units.
fn amount(object: &Value, name: &'static str) -> Result<i64, ParseError> {
    let amount = object.get(name).and_then(Value::as_i64).ok_or(ParseError::MissingField(name))?;
    Ok(amounts::from_stripe(amount, text(object, "/currency").unwrap_or_default())?.amount)
}

fn read_refund(object: &Value) -> Result<ProviderRefund, CallError> {
    wire_format::refund(object.to_string().as_bytes()).map_err(unreadable)
}

impl Stripe {
    pub(crate) fn new(address: Address, key: &str, home: &str) -> Result<Self, InvalidStripeKey> {
        Self::with_rates(address, key, home, Rates::STRIPE_LIVE)
    }

    pub(crate) fn with_rates(address: Address, key: &str, home: &str, live: Rates) -> Result<Self, InvalidStripeKey> {
        let mode = Mode::from_key(key)?;
        let calls = StripeHttpClient::new(address, key, mode.rates(live))?;
        Ok(Self { mode, calls, home: format!("{home}/"), offered: Mutex::default() })
    }

    /// Fails with `Refused` if the API key is wrong, or has no permission to read the account.
    async fn read_account(&self) -> Result<Value, CallError> {
        let response = self.calls.send(Priority::Other, Method::GET, "/v1/account", None, "").await?;
        match response.status {
            401 => Err(CallError::Refused(calls::WRONG_KEY.to_owned())),
            403 => Err(CallError::Refused("this key has no permission to read the details of its account".to_owned())),
            _ => response.json(),
        }
    }

    /// Stripe's id of the account.
    pub(crate) async fn account(&self) -> Result<Box<str>, CallError> {
        text(&self.read_account().await?, "/id").map(Box::from).ok_or_else(|| unreadable("an account without an id"))
    }

    async fn fetch_payment(&self, name: &str, priority: Priority) -> Result<PaymentSnapshot, CallError> {
        let name = path_segment(name)?;
        let read = if is_session(name) {
            let path = format!("/v1/checkout/sessions/{name}?expand%5B0%5D=payment_intent");
            objects::session(&self.calls.get_as(priority, &path).await?)
        } else {
            objects::payment_intent(&self.calls.get_as(priority, &format!("/v1/payment_intents/{name}")).await?)
        };
        read.map_err(unreadable)
    }

    /// The payment intent's id for a session id or payment intent id. Refused if the session has no payment intent.
    async fn payment_intent_of(&self, name: &str) -> Result<Box<str>, CallError> {
        let found = if is_session(name) {
            self.fetch_payment(name, Priority::Other).await?.payment_intent
        } else {
            Some(name.into())
        };
        found.ok_or_else(|| CallError::Refused(format!("nothing was paid in {name}")))
    }

    /// Fetches up to 100 objects that follow the id `after`. `list` is a path that ends in `?` or `&`.
    async fn page(&self, list: &str, after: Option<&str>) -> Result<Page, CallError> {
        let after = after.map(path_segment).transpose()?.map_or_else(String::new, |id| format!("&starting_after={id}"));
        let page = self.calls.get(&format!("{list}limit=100{after}")).await?;
        if page.get("data").is_some_and(Value::is_array) { Ok(Page(page)) } else { Err(unreadable("it is not a list")) }
    }

    async fn for_each_object(
        &self,
        list: &str,
        mut visit: impl FnMut(&Value) -> Result<(), ParseError>,
    ) -> Result<(), CallError> {
        let mut after = None;
        loop {
            let page = self.page(list, after.as_deref()).await?;
            page.objects().iter().try_for_each(&mut visit).map_err(unreadable)?;
            after = page.next_cursor();
            if after.is_none() {
                return Ok(());
            }
        }
    }

    /// The open payments of the first page that has any. They are filtered here, because Stripe cannot filter by the
    /// status of a payment intent.
    async fn next_open(
        &self,
        list: &str,
        after: Option<&str>,
        read: fn(&Value) -> Option<PaymentSnapshot>,
    ) -> Result<Vec<Intent>, CallError> {
        let is_open = |found: &PaymentSnapshot| {
            let is_unfinished = matches!(found.intent.status, IntentStatus::Awaiting | IntentStatus::Authorised);
            found.intent.order.is_some() && (is_unfinished || found.was_paid_after_expiry)
        };
        let mut after = after.map(str::to_owned);
        loop {
            let page = self.page(list, after.as_deref()).await?;
            let open: Vec<_> =
                page.objects().iter().filter_map(read).filter(is_open).map(|found| found.intent).collect();
            after = page.next_cursor();
            if !open.is_empty() || after.is_none() {
                return Ok(open);
            }
        }
    }

    async fn refunds(&self, payment_intent: &str) -> Result<Page, CallError> {
        self.page(&format!("/v1/refunds?payment_intent={}&", path_segment(payment_intent)?), None).await
    }

    /// What was captured and refunded for each order of an organization, in Usher's minor units. Refunds that were made
    /// in Stripe's Dashboard count too. The third value is the payment's metadata.
    pub(crate) async fn ledger(&self, organization: &str) -> Result<BTreeMap<OrderId, (i64, i64, Value)>, CallError> {
        let (mut ledger, mut orders) = (BTreeMap::<OrderId, (i64, i64, Value)>::new(), BTreeMap::new());
        self.for_each_object("/v1/payment_intents?", |intent| {
            let ours = objects::order_of(intent).filter(|(owner, _)| owner.to_string() == organization);
            if let (Some((_, order)), Some(id)) = (ours, text(intent, "/id")) {
                orders.insert(id.to_owned(), order);
                let (captured, _, metadata) = ledger.entry(order).or_default();
                *captured += amount(intent, "amount_received")?;
                *metadata = intent.get("metadata").cloned().unwrap_or_default();
            }
            Ok(())
        })
        .await?;
        // Ignore orders with nothing captured, because Stripe may list the release of an authorization as a refund.
        orders.retain(|_, order| ledger.get(order).is_some_and(|(captured, ..)| *captured > 0));
        self.for_each_object("/v1/refunds?", |refund| {
            let order = text(refund, "/payment_intent").and_then(|id| orders.get(id));
            if let Some(order) = order.filter(|_| text(refund, "/status") == Some("succeeded")) {
                ledger.entry(*order).or_default().1 += amount(refund, "amount")?;
            }
            Ok(())
        })
        .await?;
        Ok(ledger)
    }
}

impl Provider for Stripe {
    async fn create_intent(&self, new: &NewIntent) -> Result<Intent, CallError> {
        let created = match new.token.as_deref() {
            Some(token) => self.pay_with_token(new, token).await,
            None => self.create_session(new).await,
        };
        Ok(created?.intent)
    }

    async fn read_intent(&self, intent: &str) -> Result<Intent, CallError> {
        Ok(self.fetch_payment(intent, Priority::Other).await?.intent)
    }

    /// Creates nothing. With a token that would charge the card of an order that has ended, and a session whose URL was
    /// never stored cannot be paid. Whatever a delayed call still creates is cancelled as an orphan.
    async fn find_intent(&self, new: &NewIntent) -> Result<Intent, CallError> {
        let found = if new.token.is_some() { self.find_token_payment(new).await? } else { None };
        found.map(|found| found.intent).ok_or_else(|| CallError::Refused("the payment was never started".to_owned()))
    }

    async fn poll_intent(&self, intent: &str) -> Result<Intent, CallError> {
        Ok(self.fetch_payment(intent, Priority::Poll).await?.intent)
    }

    async fn account_problem(&self) -> Result<Option<String>, CallError> {
        self.find_account_problem().await
    }

    fn refused_methods(&self) -> Option<Vec<Box<str>>> {
        let (offered, _) = (*self.offered.lock().unwrap_or_else(PoisonError::into_inner))?;
        Some(offered.left_out().map(Box::from).collect())
    }

    async fn capture(&self, intent: &str, _: PaymentId) -> Result<Intent, CallError> {
        let current = self.fetch_payment(intent, Priority::Capture).await?;
        match (current.intent.status, current.payment_intent) {
            (IntentStatus::Authorised, Some(id)) => {
                let path = format!("/v1/payment_intents/{}/capture", path_segment(&id)?);
                let captured = objects::payment_intent(&self.calls.post(&path, None, "").await?.json()?);
                Ok(Intent { id: intent.into(), ..captured.map_err(unreadable)?.intent })
            }
            (IntentStatus::Captured, _) => Ok(current.intent),
            (IntentStatus::Awaiting, Some(_)) if current.intent.reason.is_none() => {
                Err(CallError::Transient("Stripe is still processing the payment".to_owned()))
            }
            _ => Err(CallError::Refused("the payment is not authorized".to_owned())),
        }
    }

    async fn cancel(&self, intent: &str) -> Result<Intent, CallError> {
        let mut why = "Stripe has not cancelled the payment yet".to_owned();
        for _ in 0..CANCEL_ROUNDS {
            let current = self.fetch_payment(intent, Priority::Other).await?;
            // An open session must be expired. Its payment intent can be cancelled only once it is authorised, and by
            // then the session can no longer be expired.
            let path = match (current.intent.status, current.payment_intent) {
                (IntentStatus::Cancelled, _) => return Ok(current.intent),
                (IntentStatus::Captured, _) => return Err(CallError::Refused("the payment was captured".to_owned())),
                (IntentStatus::Awaiting, _) if current.is_open_session => {
                    format!("/v1/checkout/sessions/{intent}/expire")
                }
                (_, Some(id)) => format!("/v1/payment_intents/{}/cancel", path_segment(&id)?),
                (_, None) => break,
            };
            match self.calls.post(&path, None, "").await?.json() {
                Ok(_) => {}
                // The buyer or another leader changed the payment first. The next round reads its new status.
                Err(CallError::Refused(reason)) => why = reason,
                Err(failure) => return Err(failure),
            }
        }
        Err(CallError::Transient(why))
    }

    async fn refund(&self, new: &NewRefund) -> Result<ProviderRefund, CallError> {
        self.create_refund(new).await
    }

    async fn read_refund(&self, refund: &str) -> Result<ProviderRefund, CallError> {
        read_refund(&self.calls.get(&format!("/v1/refunds/{}", path_segment(refund)?)).await?)
    }

    async fn list_refunds(&self, intent: &str) -> Result<Vec<(RefundId, ProviderRefund)>, CallError> {
        let page = self.refunds(&self.payment_intent_of(intent).await?).await?;
        wire_format::refunds(page.0.to_string().as_bytes()).map_err(unreadable)
    }

    /// Lists sessions first, then payments by token; `after` shows which of the two lists to continue. Both come newest
    /// first, which does no harm: the caller only needs to see each payment once.
    async fn open_intents(&self, after: Option<&str>) -> Result<Vec<Intent>, CallError> {
        let recent = format!("created%5Bgte%5D={}&", (client::now_ms() / 1_000).saturating_sub(OPEN_LOOKBACK_S));
        if after.is_none_or(is_session) {
            let list = format!("/v1/checkout/sessions?expand%5B0%5D=data.payment_intent&{recent}");
            let open = self.next_open(&list, after, |session| objects::session(session).ok()).await?;
            if !open.is_empty() {
                return Ok(open);
            }
        }
        let read = |intent: &Value| objects::payment_intent(intent).ok().filter(|_| objects::is_from_token(intent));
        self.next_open(&format!("/v1/payment_intents?{recent}"), after.filter(|id| !is_session(id)), read).await
    }

    async fn activity_since(&self, since_ms: u64) -> Result<Activity, CallError> {
        let (recent, mut activity) = (format!("created%5Bgte%5D={}&", since_ms / 1_000), Activity::default());
        self.for_each_object(&format!("/v1/payment_intents?{recent}"), |object| {
            if objects::order_of(object).is_some() {
                activity.payments.extend(metadata::captured_payment(objects::payment_intent(object)?.intent, object));
            }
            Ok(())
        })
        .await?;
        let may_fail_from_s = (since_ms / 1_000).saturating_sub(REFUND_MAY_FAIL_S);
        let refunds = format!("/v1/refunds?expand%5B0%5D=data.payment_intent&created%5Bgte%5D={may_fail_from_s}&");
        let read_at_ms = disputes::read_at_ms();
        self.for_each_object(&refunds, |object| {
            if objects::order_of(object).is_some() {
                activity.refunds.extend(metadata::made_refund(object, amount(object, "amount")?, since_ms)?);
            } else if let Some(payment) = object.get("payment_intent").filter(|one| objects::order_of(one).is_some()) {
                activity.disputes.extend(disputes::report(payment, disputes::parse_refund(object, read_at_ms)?));
            }
            Ok(())
        })
        .await?;
        activity.refunds.reverse();
        match self.disputes_open_since(since_ms).await {
            Ok(disputes) => activity.disputes.extend(disputes),
            Err(error) => activity.dispute_error = Some(error),
        }
        Ok(activity)
    }
}
