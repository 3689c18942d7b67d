//! Why a provider cannot be set up, a request cannot be built, or a response or event cannot be parsed. The error
//! messages are stored with orders and tasks, and shown to staff.

use booking::finance::money::Currency;
use client::{InvalidAddress, InvalidHeader};
use effects::CallError;

use super::stripe::Mode;
use crate::config::SecretError;

/// A mistake in the `[payments]` section or its files.
#[derive(Debug, thiserror::Error)]
pub(super) enum SetupError {
    #[error("payments.provider_url: {0}")]
    Url(#[from] InvalidAddress),
    #[error(transparent)]
    SecretFile(#[from] SecretError),
    #[error("payments.provider_key_file: {0}")]
    Key(#[from] InvalidHeader),
    #[error("payments.provider_key_file: {0}")]
    StripeKey(#[from] InvalidStripeKey),
    #[error("payments.webhook_secret_file: expected whsec_ and base64 of 24 to 64 bytes")]
    WebhookSecret,
    #[error("payments.webhook_secret_file: expected the signing secret of a Stripe webhook endpoint (whsec_…)")]
    StripeWebhookSecret,
}

#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[error("expected a secret or restricted key from Stripe (sk_test_, sk_live_, rk_test_ or rk_live_)")]
pub(crate) struct InvalidStripeKey;

/// An amount that cannot be converted exactly between Usher's units and Stripe's.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub(super) enum AmountError {
    #[error("the currency {0:?}")]
    UnknownCurrency(String),
    #[error("Usher cannot charge {0} through Stripe")]
    UnsupportedCurrency(Currency),
    #[error("Stripe takes only whole amounts of {0}")]
    NotWhole(Currency),
    #[error("Stripe takes only amounts of {0} whose third decimal is 0")]
    ThirdDecimal(Currency),
    #[error("the amount {amount} in {currency}")]
    Inexact { amount: i64, currency: Currency },
}

/// Why a request to Stripe cannot be built. A retry would fail too.
#[derive(Debug, thiserror::Error)]
pub(super) enum RequestError {
    #[error(transparent)]
    Amount(#[from] AmountError),
    #[error("the payment token must be the id of a Stripe payment method (pm_…)")]
    NotAPaymentMethod,
}

impl From<RequestError> for CallError {
    fn from(error: RequestError) -> Self {
        Self::Refused(error.to_string())
    }
}

/// The part of a response or event that cannot be read. Most messages are written to follow "… cannot be read: ".
#[derive(Debug, thiserror::Error)]
pub(super) enum ParseError {
    #[error(transparent)]
    Json(#[from] serde_json::Error),
    #[error(transparent)]
    Amount(#[from] AmountError),
    #[error("the status {0:?} of an intent")]
    IntentStatus(Box<str>),
    #[error("the status {0:?} of a refund")]
    RefundStatus(Box<str>),
    #[error("the amount {amount} of an intent that is {status}")]
    AmountNotPositive { amount: i64, status: Box<str> },
    #[error("a payment intent without an amount")]
    NoAmount,
    #[error("{0} is missing")]
    MissingField(&'static str),
    #[error("an event without a type")]
    NoEventType,
    #[error("an event without a time")]
    NoEventTime,
    /// The event is from test mode and the API key is for live mode, or the reverse. Holds the key's mode.
    #[error("Usher has a {0} key, and this event is from the other mode")]
    OtherMode(Mode),
    #[error("{0}")]
    InvalidId(CallError),
}
