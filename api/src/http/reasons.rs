//! Presents reasons in the API: the `reason` code of a rejection, and clearer text for the few sentences that the rules
//! store in orders and tasks. Those sentences are part of the state's digest, so the rules cannot change them.

use std::borrow::Cow;

use serde::Serialize;
use serde_json::Value;

/// The codes of the reasons that the API gives without asking the rules.
pub const OF_API: &[&str] = &[
    "after-backup",
    "bad-time-zone",
    "calls-outstanding",
    "changed-meanwhile",
    "contract-running",
    "country-not-served",
    "early-price-without-end",
    "empty-series",
    "event-incomplete",
    "export-running",
    "invoice-unprintable",
    "lost-sale",
    "lost-sale-refunded",
    "mailing-finished",
    "mailing-too-large",
    "month-changed",
    "month-not-ready",
    "name-differs",
    "name-needed",
    "no-dates-left",
    "no-letters",
    "no-recipients",
    "no-second-factor",
    "no-substitute",
    "not-an-email-address",
    "not-an-owner",
    "order-unpaid",
    "own-ticket",
    "passkey-challenge-expired",
    "password-required",
    "password-too-common",
    "password-too-long",
    "password-too-short",
    "payment-keys-missing",
    "period-reversed",
    "place",
    "places-in-use",
    "plan-changed",
    "prices-in-two-currencies",
    "reason-required",
    "season-ticket-refunded",
    "season-ticket-unpaid",
    "showtime-exists",
    "since",
    "statement-in-doubt",
    "swaps-changed",
    "tax-kind-required",
    "ticket-refunded",
    "ticket-taken-back",
    "ticket-transferred",
    "upgrade-in-progress",
    "valid_until",
    "vat-rate-required",
    "wallet-unavailable",
    "wrong-password",
];

/// The fields of a reason by their names, if it has any.
pub(crate) fn values(why: &impl Serialize) -> Option<Value> {
    let Ok(Value::Object(variant)) = serde_json::to_value(why) else { return None };
    variant.into_iter().next().map(|(_, fields)| fields)
}

/// Converts the released name of a reason to its code: `HoldReleased` becomes `hold-released`.
pub fn code(name: &str) -> String {
    let mut code = String::new();
    for character in name.chars() {
        if character.is_ascii_uppercase() && !code.is_empty() {
            code.push('-');
        }
        code.push(character.to_ascii_lowercase());
    }
    code
}

/// Replaces a sentence stored by the rules with its user-facing version, if it has one.
pub fn readable(stored: &str) -> Cow<'_, str> {
    let twice = stored.strip_prefix("the money went twice, the second time as ");
    if let Some(name) = twice.and_then(|rest| rest.strip_suffix(": get it back from the buyer, then resolve this")) {
        let advice = "get that money back, then resolve this task";
        return format!("the buyer was refunded twice, the second time as {name}: {advice}").into();
    }
    Cow::Borrowed(match stored {
        "another amount was paid than was asked for" => "the amount paid was not the amount requested",
        "the order had been given up when the payment came" => {
            "the order had already been cancelled when the payment arrived"
        }
        "the places were gone when the payment came" => "the seats were no longer available when the payment arrived",
        "the provider named another amount than was asked for" => {
            "the payment provider reported a different amount from the one requested"
        }
        other => other,
    })
}
