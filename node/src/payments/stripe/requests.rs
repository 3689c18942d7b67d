//! The form-encoded bodies that Usher sends to Stripe. Each depends only on its arguments, never on the time, because
//! Stripe refuses an idempotency key that comes back with another body.

use std::fmt::Display;

use client::percent_encode;
use effects::{NewIntent, NewRefund};

use super::amounts;
use super::methods::{self, Methods};
use crate::payments::error::RequestError;
use crate::payments::metadata;

/// The `metadata[flow]` of a payment intent that Usher created itself from a token, and therefore identifies by its own
/// id.
pub(super) const TOKEN_FLOW: &str = "token";

#[derive(Default)]
struct Form(String);

impl Form {
    fn with(mut self, name: &str, value: impl Display) -> Self {
        if !self.0.is_empty() {
            self.0.push('&');
        }
        self.0.push_str(name);
        self.0.push('=');
        self.0.push_str(&percent_encode(&value.to_string()));
        self
    }

    fn with_ids(self, name: &str, new: &NewIntent) -> Self {
        self.with(&format!("{name}[organization]"), new.organization)
            .with(&format!("{name}[order]"), new.order)
            .with(&format!("{name}[payment]"), new.payment)
    }

    fn with_reference(self, name: &str, new: &NewIntent) -> Self {
        metadata::of_payment(new.order, &new.reference, metadata::Room::STRIPE)
            .into_iter()
            .fold(self, |form, (key, text)| form.with(&format!("{name}[{key}]"), text))
    }
}

/// The intent's description, or "Tickets" if it is blank, because Stripe refuses an empty product name.
fn description(new: &NewIntent) -> &str {
    if new.description.trim().is_empty() { "Tickets" } else { &new.description }
}

/// Adds `redirect_status` to the URL's query, so that the checkout page can show how the payment ended even in a
/// browser that does not know the order.
fn with_status(url: &str, status: &str) -> String {
    let (page, fragment) = url.split_at(url.find('#').unwrap_or(url.len()));
    format!("{page}{}redirect_status={status}{fragment}", if page.contains('?') { '&' } else { '?' })
}

/// The parts of a session that a sale can do without.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct SessionOptions {
    /// The buyer's e-mail address and language.
    buyer: bool,
    pub(super) methods: Methods,
}

impl SessionOptions {
    pub(super) const fn with(methods: Methods) -> Self {
        Self { buyer: true, methods }
    }

    /// These options without the one that `parameter` belongs to; `None` if it belongs to none of them.
    pub(super) fn without(self, parameter: &str, message: &str) -> Option<Self> {
        let fewer = match parameter.split('[').next()? {
            "customer_email" | "locale" => Self { buyer: false, ..self },
            "allowed_payment_method_types" | "payment_method_options" => {
                Self { methods: self.methods.without_refused(parameter, message), ..self }
            }
            _ => self,
        };
        (fewer != self).then_some(fewer)
    }
}

/// The body that creates a Checkout Session. It has no `expires_at`: Stripe's minimum of 30 minutes is longer than most
/// orders wait, so Usher expires the session itself.
pub(super) fn session(new: &NewIntent, home: &str, options: SessionOptions) -> Result<String, RequestError> {
    let return_url = new.return_url.as_deref().unwrap_or(home);
    let mut form = Form::default()
        .with("mode", "payment")
        // Some accounts default to Stripe as the merchant of record, which refuses the parameters below.
        .with("managed_payments[enabled]", false)
        .with("adaptive_pricing[enabled]", false)
        .with("client_reference_id", new.order)
        .with("success_url", with_status(return_url, "succeeded"))
        .with("cancel_url", with_status(return_url, "canceled"))
        .with("line_items[0][quantity]", 1)
        .with("line_items[0][price_data][currency]", new.amount.currency.to_string().to_ascii_lowercase())
        .with("line_items[0][price_data][unit_amount]", amounts::to_stripe(new.amount)?)
        .with("line_items[0][price_data][product_data][name]", description(new))
        .with("payment_intent_data[description]", description(new))
        .with_ids("payment_intent_data[metadata]", new)
        .with_reference("payment_intent_data[metadata]", new)
        .with_ids("metadata", new);
    // Manual capture is set for each method, because setting it for the payment would hide all that lack it.
    for method in options.methods.names().filter(|method| methods::AUTHORISED_FIRST.contains(method)) {
        form = form.with(&format!("payment_method_options[{method}][capture_method]"), "manual");
    }
    for (index, method) in options.methods.names().enumerate() {
        form = form.with(&format!("allowed_payment_method_types[{index}]"), method);
    }
    let locale = new.buyer.language.as_deref().and_then(methods::locale);
    for (name, value) in [("customer_email", new.buyer.email.as_deref()), ("locale", locale)] {
        if let Some(value) = value.filter(|_| options.buyer) {
            form = form.with(name, value);
        }
    }
    Ok(form.0)
}

/// The body that creates a payment intent and confirms it at once with the buyer's payment method.
pub(super) fn intent(new: &NewIntent, token: &str, home: &str) -> Result<String, RequestError> {
    if !token.starts_with("pm_") {
        return Err(RequestError::NotAPaymentMethod);
    }
    let form = Form::default()
        .with("amount", amounts::to_stripe(new.amount)?)
        .with("currency", new.amount.currency.to_string().to_ascii_lowercase())
        .with("allowed_payment_method_types[0]", "card")
        .with("capture_method", "manual")
        .with("confirm", true)
        .with("payment_method", token)
        .with("return_url", new.return_url.as_deref().unwrap_or(home))
        .with("description", description(new))
        .with("metadata[flow]", TOKEN_FLOW)
        .with_ids("metadata", new)
        .with_reference("metadata", new);
    Ok(form.0)
}

pub(super) fn refund(new: &NewRefund, payment_intent: &str) -> Result<String, RequestError> {
    let form = Form::default().with("payment_intent", payment_intent).with("amount", amounts::to_stripe(new.amount)?);
    Ok(metadata::of_refund(new, metadata::Room::STRIPE)
        .into_iter()
        .fold(form, |form, (key, text)| form.with(&format!("metadata[{key}]"), text))
        .0)
}

#[cfg(test)]
mod tests {
    use api::payments::Payments;
    use booking::ids::{OrderId, OrganizationId, PaymentId};

    use super::*;

    fn new(description: &str) -> NewIntent {
        NewIntent {
            organization: OrganizationId(1),
            order: OrderId(2),
            payment: PaymentId(3),
            amount: Payments::parse_amount("4500 ISK").unwrap(),
            return_url: None,
            token: None,
            description: description.into(),
            buyer: effects::BuyerHints::default(),
            reference: booking::finance::payments::PaymentReference {
                buyer: "Ada <a@b>".into(),
                places: "A 1".into(),
                contents: booking::Added(None),
            },
            placed_at_ms: 0,
        }
    }

    #[test]
    fn a_title_cannot_add_parameters() {
        let body = session(&new("Ä &mode=setup+"), "https://t.example/", SessionOptions::with(Methods::ALL)).unwrap();
        let pairs: Vec<&str> = body.split('&').collect();
        assert!(pairs.contains(&"line_items[0][price_data][product_data][name]=%C3%84%20%26mode%3Dsetup%2B"), "{body}");
        assert!(pairs.contains(&"payment_intent_data[metadata][places]=A%201"), "{body}");
        assert!(pairs.contains(&"line_items[0][price_data][unit_amount]=450000"), "{body}");
        assert!(pairs.contains(&"payment_method_options[card][capture_method]=manual"), "{body}");
    }

    #[test]
    fn return_url_and_description_have_defaults() {
        let body = session(&new(" "), "https://t.example/", SessionOptions::with(Methods::ALL)).unwrap();
        assert!(body.contains("&success_url=https%3A%2F%2Ft.example%2F%3Fredirect_status%3Dsucceeded&"), "{body}");
        assert!(body.contains("[name]=Tickets&"), "{body}");
    }

    #[test]
    fn the_status_goes_into_the_query() {
        assert_eq!(with_status("https://t/c?a=1#b", "canceled"), "https://t/c?a=1&redirect_status=canceled#b");
        assert_eq!(with_status("https://t/c#b?", "canceled"), "https://t/c?redirect_status=canceled#b?");
    }

    #[test]
    fn a_token_must_be_a_payment_method() {
        assert!(intent(&new("x"), "pm_1", "https://t/").unwrap().contains("&capture_method=manual&confirm=true&"));
        assert!(intent(&new("x"), "tok_visa", "https://t/").is_err());
    }
}
