//! Stripe as the payment provider.
//!
//! An order knows its payment by one name that never changes. That is the id of a Checkout Session (`cs_…`), because
//! the session's payment intent does not exist until the buyer tries to pay. Only an order that comes with a payment
//! token has no session, and uses the id of the payment intent (`pi_…`).
//!
//! Captures and cancellations carry no idempotency key. Stripe allows only one of the two, once, for a payment intent,
//! and a key would only make it repeat a stored error.
//!
//! | file | what |
//! |---|---|
//! | `calls` | HTTP, the key, and which failures are final |
//! | `requests` `objects` | what is sent, and what comes back |
//! | `amounts` | Stripe's units and minimums |
//! | `webhooks` `disputes` | signatures and events; disputes |
//! | `accounts` | organizations' own accounts |
//! | `trial` | the test payment |

pub(crate) mod accounts;
pub(super) mod amounts;
mod calls;
mod disputes;
mod objects;
mod requests;
pub(crate) mod trial;
pub(super) mod webhooks;

use std::collections::BTreeMap;
use std::time::Duration;

use booking::ids::{OrderId, PaymentId, RefundId};
use client::{Address, items};
use effects::{Failure, Intent, IntentStatus, NewIntent, NewRefund, Provider, Refunded};
use serde_json::Value;

use super::form;
use super::http::segment;
pub(crate) use calls::Mode;
use calls::{Calls, unreadable};
use objects::{Snapshot, text};

/// Where Stripe's API is.
pub(crate) const API_URL: &str = "https://api.stripe.com";
/// Idempotency keys that are tried for one session.
const SESSION_KEYS: u32 = 4;
/// A cancellation may have to expire the session, cancel the payment that beat it, and check the result.
const CANCEL_ROUNDS: u32 = 3;
/// How far back open payments are looked for. Older sessions have expired, and older authorizations run out by themselves.
const OPEN_WITHIN_S: u64 = 2 * 24 * 3_600;

/// For a call that a request to Usher's own API is waiting for.
const ASKED_WITHIN: Duration = Duration::from_secs(10);

/// A Stripe account.
pub(crate) struct Stripe {
    calls: Calls,
    pub(crate) mode: Mode,
    /// Where buyers return if their order has no `return_url`.
    home: String,
}

/// One page of a list, newest first.
struct Page(Value);

impl Page {
    fn objects(&self) -> &[Value] {
        items(&self.0, "data")
    }

    /// The id after which the next page starts, if there is one.
    fn next(&self) -> Option<String> {
        let has_more = self.0.get("has_more").and_then(Value::as_bool) == Some(true);
        text(self.objects().last().filter(|_| has_more)?, "/id").map(str::to_owned)
    }
}

fn is_session(name: &str) -> bool {
    name.starts_with("cs_")
}

fn read_refund(object: &Value) -> Result<Refunded, Failure> {
    form::refund(object.to_string().as_bytes()).map_err(unreadable)
}

impl Stripe {
    pub(crate) fn new(address: Address, key: &str, home: &str) -> Result<Self, String> {
        Ok(Self { mode: Mode::of(key)?, calls: Calls::new(address, key), home: format!("{home}/") })
    }

    /// Stripe's id of the account. Refused if the key is wrong, or restricted so that it may not read this.
    pub(crate) async fn account(&self) -> Result<Box<str>, Failure> {
        let answer = self.calls.send("GET", "/v1/account", None, "").await?;
        match answer.status {
            401 => Err(Failure::Refused(calls::WRONG_KEY.to_owned())),
            403 => Err(Failure::Refused("this key has no permission to read the details of its account".to_owned())),
            _ => text(&answer.json()?, "/id").map(Box::from).ok_or_else(|| unreadable("an account without an id")),
        }
    }

    async fn look(&self, name: &str) -> Result<Snapshot, Failure> {
        let name = segment(name)?;
        let read = if is_session(name) {
            objects::session(
                &self.calls.get(&format!("/v1/checkout/sessions/{name}?expand%5B0%5D=payment_intent")).await?,
            )
        } else {
            objects::payment_intent(&self.calls.get(&format!("/v1/payment_intents/{name}")).await?)
        };
        read.map_err(unreadable)
    }

    /// The payment intent behind a name, for a payment that was made.
    async fn payment_intent_of(&self, name: &str) -> Result<Box<str>, Failure> {
        let found = if is_session(name) { self.look(name).await?.payment_intent } else { Some(name.into()) };
        found.ok_or_else(|| Failure::Refused(format!("nothing was paid in {name}")))
    }

    /// `list` is a path that ends in `?` or `&`.
    async fn page(&self, list: &str, after: Option<&str>) -> Result<Page, Failure> {
        let after = after.map(segment).transpose()?.map_or_else(String::new, |id| format!("&starting_after={id}"));
        let page = self.calls.get(&format!("{list}limit=100{after}")).await?;
        if page.get("data").is_some_and(Value::is_array) { Ok(Page(page)) } else { Err(unreadable("it is not a list")) }
    }

    async fn each(&self, list: &str, mut visit: impl FnMut(&Value) -> Result<(), String>) -> Result<(), Failure> {
        let mut after = None;
        loop {
            let page = self.page(list, after.as_deref()).await?;
            page.objects().iter().try_for_each(&mut visit).map_err(unreadable)?;
            after = page.next();
            if after.is_none() {
                return Ok(());
            }
        }
    }

    /// The open payments of the first page that has any. Stripe cannot filter by the status of a payment intent.
    async fn next_open(
        &self,
        list: &str,
        after: Option<&str>,
        read: fn(&Value) -> Option<Snapshot>,
    ) -> Result<Vec<Intent>, Failure> {
        let is_open = |intent: &Intent| {
            intent.of.is_some() && matches!(intent.status, IntentStatus::Awaiting | IntentStatus::Authorised)
        };
        let mut after = after.map(str::to_owned);
        loop {
            let page = self.page(list, after.as_deref()).await?;
            let open: Vec<_> =
                page.objects().iter().filter_map(read).map(|found| found.intent).filter(is_open).collect();
            after = page.next();
            if !open.is_empty() || after.is_none() {
                return Ok(open);
            }
        }
    }

    async fn refunds(&self, payment_intent: &str) -> Result<Page, Failure> {
        self.page(&format!("/v1/refunds?payment_intent={}&", segment(payment_intent)?), None).await
    }

    async fn make_session(&self, new: &NewIntent) -> Result<Snapshot, Failure> {
        let body = requests::session(new, &self.home).map_err(Failure::Refused)?;
        let mut nth = 0;
        loop {
            let key = format!("{}-{nth}", new.payment);
            let answer = self.calls.post("/v1/checkout/sessions", Some(&key), &body).await?;
            nth += 1;
            // A session under a spent key may exist, but nobody can pay it: buyers get only the page that the order has.
            if !answer.is_key_spent() || nth == SESSION_KEYS {
                return objects::session(&answer.json()?).map_err(unreadable);
            }
        }
    }

    async fn pay_with(&self, new: &NewIntent, token: &str) -> Result<Snapshot, Failure> {
        let body = requests::intent(new, token, &self.home).map_err(Failure::Refused)?;
        let answer = self.calls.post("/v1/payment_intents", Some(&new.payment.to_string()), &body).await?;
        // A declined card leaves a payment intent behind, which the error contains.
        let error = serde_json::from_slice::<Value>(&answer.body).ok().filter(|_| answer.status == 402);
        match error.as_ref().and_then(|error| error.pointer("/error/payment_intent")).filter(|left| left.is_object()) {
            Some(declined) => objects::payment_intent(declined),
            None => objects::payment_intent(&answer.json()?),
        }
        .map_err(unreadable)
    }

    /// What was captured and refunded for each order of an organization, in Usher's minor units. Refunds that were made
    /// in Stripe's Dashboard count too.
    pub(crate) async fn ledger(&self, organization: &str) -> Result<BTreeMap<OrderId, (i64, i64)>, Failure> {
        let amount = |object: &Value, name: &str| {
            let amount = object.get(name).and_then(Value::as_i64).ok_or_else(|| format!("{name} is missing"))?;
            amounts::from_stripe(amount, text(object, "/currency").unwrap_or_default()).map(|money| money.amount)
        };
        let (mut ledger, mut orders) = (BTreeMap::<OrderId, (i64, i64)>::new(), BTreeMap::new());
        self.each("/v1/payment_intents?", |intent| {
            let ours = objects::order_of(intent).filter(|(of, _)| of.to_string() == organization);
            if let (Some((_, order)), Some(id)) = (ours, text(intent, "/id")) {
                orders.insert(id.to_owned(), order);
                ledger.entry(order).or_default().0 += amount(intent, "amount_received")?;
            }
            Ok(())
        })
        .await?;
        // Stripe may list the release of an authorization as a refund, though no money came.
        orders.retain(|_, order| ledger.get(order).is_some_and(|(captured, _)| *captured > 0));
        self.each("/v1/refunds?", |refund| {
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
    async fn make(&self, new: &NewIntent) -> Result<Intent, Failure> {
        let made = match new.token.as_deref() {
            Some(token) => self.pay_with(new, token).await,
            None => self.make_session(new).await,
        };
        Ok(made?.intent)
    }

    async fn read(&self, intent: &str) -> Result<Intent, Failure> {
        Ok(self.look(intent).await?.intent)
    }

    async fn capture(&self, intent: &str, _: PaymentId) -> Result<Intent, Failure> {
        let now = self.look(intent).await?;
        match (now.intent.status, now.payment_intent) {
            (IntentStatus::Authorised, Some(id)) => {
                let path = format!("/v1/payment_intents/{}/capture", segment(&id)?);
                let captured = objects::payment_intent(&self.calls.post(&path, None, "").await?.json()?);
                Ok(Intent { id: intent.into(), ..captured.map_err(unreadable)?.intent })
            }
            (IntentStatus::Captured, _) => Ok(now.intent),
            (IntentStatus::Awaiting, Some(_)) if now.intent.why.is_none() => {
                Err(Failure::Passing("Stripe is still processing the payment".to_owned()))
            }
            _ => Err(Failure::Refused("the payment is not authorized".to_owned())),
        }
    }

    async fn cancel(&self, intent: &str) -> Result<Intent, Failure> {
        let mut why = "Stripe has not cancelled the payment yet".to_owned();
        for _ in 0..CANCEL_ROUNDS {
            let now = self.look(intent).await?;
            // Stripe cancels the payment intent of a session only once it is authorized, and expires a session only before.
            let path = match (now.intent.status, now.payment_intent) {
                (IntentStatus::Cancelled, _) => return Ok(now.intent),
                (IntentStatus::Captured, _) => return Err(Failure::Refused("the payment was captured".to_owned())),
                (IntentStatus::Awaiting, _) if now.is_open_session => format!("/v1/checkout/sessions/{intent}/expire"),
                (_, Some(id)) => format!("/v1/payment_intents/{}/cancel", segment(&id)?),
                (_, None) => break,
            };
            match self.calls.post(&path, None, "").await?.json() {
                Ok(_) => {}
                // The buyer or another leader was faster. The next round sees what happened.
                Err(Failure::Refused(refusal)) => why = refusal,
                Err(failure) => return Err(failure),
            }
        }
        Err(Failure::Passing(why))
    }

    async fn refund(&self, new: &NewRefund) -> Result<Refunded, Failure> {
        let payment_intent = self.payment_intent_of(&new.intent).await?;
        // Stripe may forget a key after a day. Looking first keeps a long outage from paying a partial refund twice.
        let (refund, attempt) = (new.refund.to_string(), new.attempt.to_string());
        let is_this = |made: &&Value| {
            text(made, "/metadata/refund") == Some(&refund) && text(made, "/metadata/attempt") == Some(&attempt)
        };
        if let Some(made) = self.refunds(&payment_intent).await?.objects().iter().find(is_this) {
            return read_refund(made);
        }
        let body = requests::refund(new, &payment_intent).map_err(Failure::Refused)?;
        read_refund(&self.calls.post("/v1/refunds", Some(&format!("{refund}-{attempt}")), &body).await?.json()?)
    }

    async fn read_refund(&self, refund: &str) -> Result<Refunded, Failure> {
        read_refund(&self.calls.get(&format!("/v1/refunds/{}", segment(refund)?)).await?)
    }

    async fn refunds_of(&self, intent: &str) -> Result<Vec<(RefundId, Refunded)>, Failure> {
        let page = self.refunds(&self.payment_intent_of(intent).await?).await?;
        form::refunds(page.0.to_string().as_bytes()).map_err(unreadable)
    }

    /// Sessions first, then payments by token; `after` tells which of the two lists to continue. Both come newest first,
    /// which does no harm: the caller only needs to see each payment once.
    async fn open_intents(&self, after: Option<&str>) -> Result<Vec<Intent>, Failure> {
        let recent = format!("created%5Bgte%5D={}&", (client::now_ms() / 1_000).saturating_sub(OPEN_WITHIN_S));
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
}
