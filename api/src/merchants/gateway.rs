//! What the API needs from Stripe for the accounts of organizations. The node provides it.

use std::fmt;

use booking::merchants::Mode;
use booking::money::Money;

use crate::app::App;
use crate::payments::{Call, Heard, Later, Unheard};
use crate::problem::{Kind, Problem};

/// An account's secrets in the clear. It has no `Debug`, so that it cannot end up in a log.
pub struct Keys {
    pub key: String,
    pub webhook_secret: String,
}

/// Why a key cannot be used.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum KeyFault {
    /// It is not a key for this mode, or Stripe refuses it.
    Refused(String),
    /// Stripe did not answer.
    Unreachable(String),
}

/// A step of a test payment.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Tried {
    pub step: &'static str,
    pub outcome: Result<(), String>,
}

/// Stripe, at the address that the operator has configured. Every call ends within a time of its own.
pub trait Gateway: fmt::Debug + Send + Sync {
    /// Stripe's id of the account that a key belongs to.
    fn identify(&self, mode: Mode, key: &str) -> Later<Result<Box<str>, KeyFault>>;
    /// Reads a webhook that was sent to an account's endpoint.
    fn listen(&self, keys: &Keys, call: &Call<'_>) -> Result<Heard, Unheard>;
    /// Makes test payments, up to the first step that fails.
    fn try_out(&self, key: &str, amount: Money) -> Later<Vec<Tried>>;
    /// The webhook events that Usher needs.
    fn events(&self) -> &'static [&'static str];
    /// The version of Stripe's API that webhooks must have.
    fn api_version(&self) -> &'static str;
    /// The minimum charge in each currency that has one.
    fn least_amount(&self) -> &[Money];
}

pub(super) fn of(app: &App) -> Result<&dyn Gateway, Problem> {
    let off = "the operator of this cluster has not turned on Stripe accounts for organizations";
    app.config.stripe.as_deref().ok_or_else(|| Kind::Conflict.detail(off))
}
