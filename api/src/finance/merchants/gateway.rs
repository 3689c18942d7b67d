//! The Stripe operations that the API needs for organizations' own accounts. `node` implements them.

use std::fmt;

use booking::finance::merchants::Mode;
use booking::finance::money::Money;

use crate::app::App;
use crate::finance::payments::{ProviderEvent, ProviderFuture, RawWebhook, WebhookError};
use crate::http::problem::{Kind, Problem};

/// An account's decrypted secrets. Has no `Debug`, so that they cannot end up in a log.
pub struct Keys {
    pub key: String,
    pub webhook_secret: String,
}

/// Why a call to Stripe or to a wallet has failed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ServiceError {
    #[error("{0}")]
    Refused(String),
    #[error("{0}")]
    Unreachable(String),
}

/// What a check has found out about the account of a key that works.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum AccountStatus {
    Ready,
    CannotCharge(String),
}

/// The result of one step of a test payment.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TestStep {
    pub step: &'static str,
    pub failure: Option<String>,
}

/// A client for Stripe at the URL that the operator has configured. Every call has its own timeout.
pub trait Gateway: fmt::Debug + Send + Sync {
    /// Stripe's id of the account that a key belongs to.
    fn identify(&self, mode: Mode, key: &str) -> ProviderFuture<Result<Box<str>, ServiceError>>;
    /// Checks that the key's account can charge, and creates and expires one Checkout Session. No money moves.
    fn check(&self, key: &str) -> ProviderFuture<Result<AccountStatus, ServiceError>>;
    /// Verifies and parses a webhook that was sent to an account's endpoint.
    fn parse_webhook(&self, keys: &Keys, call: &RawWebhook<'_>) -> Result<ProviderEvent, WebhookError>;
    /// Makes test payments, up to the first step that fails.
    fn run_test_payment(&self, key: &str, amount: Money) -> ProviderFuture<Vec<TestStep>>;
    /// The webhook events that Usher needs.
    fn events(&self) -> &'static [&'static str];
    /// The Stripe API version that webhooks must use.
    fn api_version(&self) -> &'static str;
    /// The minimum charge in each currency that has one.
    fn minimum_amounts(&self) -> &[Money];
    /// The most orders a second that the rate limits of one account allow.
    fn orders_per_second(&self, mode: Mode) -> u32;
}

pub(super) fn require(app: &App) -> Result<&dyn Gateway, Problem> {
    let detail = "the operator of this cluster has not turned on Stripe accounts for organizations";
    app.config.stripe.as_deref().ok_or_else(|| Kind::Conflict.detail(detail))
}
