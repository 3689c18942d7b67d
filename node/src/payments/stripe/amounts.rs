//! Converts amounts between Usher's units and Stripe's, and lists Stripe's minimum charges. Usher counts in the minor
//! units of ISO 4217; Stripe counts a few currencies differently. Nothing is ever rounded: an amount that cannot be
//! expressed exactly is an error.

use api::payments::Payments;
use booking::finance::money::{Currency, Money};

use crate::payments::error::AmountError;

/// Stripe's minimum charge for an account that is paid out in the same currency.
const MINIMUM_CHARGES: &str = "2 AED, 0.50 AUD, 0.50 BRL, 0.50 CAD, 0.50 CHF, 15 CZK, 2.50 DKK, 0.50 EUR, 0.30 GBP, 4 HKD, \
    175 HUF, 0.50 INR, 50 JPY, 10 MXN, 2 MYR, 3 NOK, 0.50 NZD, 2 PLN, 2 RON, 3 SEK, 0.50 SGD, 10 THB, 0.50 USD";

/// The configured minimums, followed by Stripe's for all other currencies.
pub(in crate::payments) fn with_default_minimums(mut configured: Vec<Money>) -> Vec<Money> {
    for default in MINIMUM_CHARGES.split(',').filter_map(Payments::parse_amount) {
        if configured.iter().all(|least| least.currency != default.currency) {
            configured.push(default);
        }
    }
    configured
}

/// The conversion ratio, as a pair of equal amounts: one in Usher's minor units, the other in Stripe's.
fn ratio(currency: Currency) -> Result<(i64, i64), AmountError> {
    match currency.to_string().as_str() {
        // No decimals in ISO 4217, two at Stripe.
        "ISK" => Ok((1, 100)),
        // Two decimals in ISO 4217, none at Stripe.
        "MGA" => Ok((100, 1)),
        // Stripe's manual gives UGX both no decimals and two, and a wrong guess would charge a hundred times the price.
        // The others have unusual decimals in ISO 4217, and no documented ones at Stripe.
        "UGX" | "IQD" | "LYD" | "UYI" | "UYW" | "CLF" => Err(AmountError::UnsupportedCurrency(currency)),
        _ => Ok((1, 1)),
    }
}

fn convert(amount: i64, from: i64, to: i64) -> Option<i64> {
    (amount % from == 0).then(|| (amount / from).checked_mul(to)).flatten()
}

pub(super) fn to_stripe(money: Money) -> Result<i64, AmountError> {
    let has_three_decimals = matches!(money.currency.to_string().as_str(), "BHD" | "JOD" | "KWD" | "OMR" | "TND");
    if has_three_decimals && money.amount % 10 != 0 {
        return Err(AmountError::ThirdDecimal(money.currency));
    }
    let (ours, theirs) = ratio(money.currency)?;
    convert(money.amount, ours, theirs).ok_or(AmountError::NotWhole(money.currency))
}

pub(super) fn from_stripe(amount: i64, currency: &str) -> Result<Money, AmountError> {
    let currency: Currency =
        currency.to_ascii_uppercase().parse().map_err(|_| AmountError::UnknownCurrency(currency.to_owned()))?;
    let (ours, theirs) = ratio(currency)?;
    let converted = convert(amount, theirs, ours).ok_or(AmountError::Inexact { amount, currency })?;
    Ok(Money { amount: converted, currency })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn money(text: &str) -> Money {
        Payments::parse_amount(text).unwrap()
    }

    #[test]
    fn amounts_convert_both_ways() {
        for (ours, theirs) in [
            ("47.50 EUR", 4_750),
            ("500 JPY", 500),
            ("500 ISK", 50_000),
            ("500 MGA", 500),
            ("500 HUF", 50_000),
            ("5.120 KWD", 5_120),
        ] {
            let ours = money(ours);
            assert_eq!(to_stripe(ours), Ok(theirs));
            assert_eq!(from_stripe(theirs, &ours.currency.to_string().to_lowercase()), Ok(ours));
        }
    }

    #[test]
    fn nothing_is_rounded_or_guessed() {
        assert!(to_stripe(money("500.20 MGA")).is_err());
        assert!(to_stripe(money("5.125 KWD")).is_err());
        assert!(to_stripe(money("500 UGX")).is_err());
        assert!(to_stripe(Money { amount: i64::MAX, ..money("1 ISK") }).is_err());
        assert!(from_stripe(50_050, "isk").is_err());
        assert!(from_stripe(1, "").is_err());
    }

    #[test]
    fn a_configured_minimum_overrides_only_its_own_currency() {
        let all = with_default_minimums(vec![money("1 EUR")]);
        assert_eq!(all.len(), MINIMUM_CHARGES.split(',').count());
        assert!(all.contains(&money("1 EUR")) && all.contains(&money("0.30 GBP")) && !all.contains(&money("0.50 EUR")));
    }
}
