//! The door through which `tests/fuzz` reaches what the provider answers.

use booking::ids::RefundId;
use effects::{Intent, Refunded};

use super::form;
use super::stripe::Stripe;
use super::stripe::webhooks::Webhooks;

/// An answer as each of the things that it could be the answer to.
pub(crate) fn answer(body: &[u8]) -> (Vec<Intent>, Vec<(RefundId, Refunded)>) {
    let mut intents = form::intents(body).unwrap_or_default();
    intents.extend(form::intent(body).ok());
    intents.extend(form::declined(body));
    drop(form::refund(body));
    let stripe = "http://127.0.0.1:1".parse().and_then(|nowhere| Stripe::new(nowhere, "sk_test_1", ""));
    let webhooks = stripe.ok().and_then(|stripe| Webhooks::new("whsec_0123456789abcdef", stripe.into()));
    drop(webhooks.map(|webhooks| webhooks.heard(body)));
    assert!(form::error(body).chars().count() <= 400, "a reason is short");
    (intents, form::refunds(body).unwrap_or_default())
}
