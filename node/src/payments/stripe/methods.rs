//! The payment methods and languages of Stripe's Checkout page.
//!
//! Only methods whose result is known at once are allowed, because seats cannot wait for days. That leaves out direct
//! debits, bank transfers and vouchers that are paid in a shop. The lists only filter: Stripe shows those that the
//! account has enabled and that suit the currency and the amount.

/// Methods that are only authorised on the page. Usher captures the money once the seats are safe.
pub(super) const AUTHORISED_FIRST: [&str; 21] = [
    "card",
    "link",
    "paypal",
    "klarna",
    "amazon_pay",
    "revolut_pay",
    "mobilepay",
    "satispay",
    "affirm",
    "afterpay_clearpay",
    "alma",
    "billie",
    "cashapp",
    "kakao_pay",
    "kr_card",
    "naver_pay",
    "payco",
    "samsung_pay",
    "scalapay",
    "sequra",
    "sunbit",
];

/// Methods that Stripe captures by itself. A payment that arrives when the seats are gone is refunded.
const CAPTURED_AT_ONCE: &str = "ideal wero bancontact eps p24 blik twint swish mb_way bizum pay_by_bank alipay \
    wechat_pay grabpay fpx paynow promptpay pix upi paypay zip";

fn all() -> impl Iterator<Item = (u32, &'static str)> {
    (0..).zip(AUTHORISED_FIRST.into_iter().chain(CAPTURED_AT_ONCE.split(' ')))
}

/// A set of methods, with a bit for each. Cards are always in it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Methods(u64);

impl Methods {
    pub(super) const ALL: Self = Self(u64::MAX);
    const CARDS: Self = Self(1);

    pub(super) fn names(self) -> impl Iterator<Item = &'static str> {
        all().filter(move |(bit, _)| self.0 >> bit & 1 == 1).map(|(_, name)| name)
    }

    pub(super) fn left_out(self) -> impl Iterator<Item = &'static str> {
        Self(!self.0).names()
    }

    /// Without the method that Stripe has refused. It names that in the parameter, by its name or its position, or else
    /// in its message. If it does not, only cards are left.
    pub(super) fn without_refused(self, parameter: &str, message: &str) -> Self {
        let key = parameter.split(['[', ']']).nth(1).unwrap_or_default();
        let is_in_message =
            |name: &&str| message.split(|c: char| !c.is_alphanumeric() && c != '_').any(|word| word == *name);
        let in_message: Vec<&str> = self.names().filter(is_in_message).collect();
        let named = key.parse().map_or_else(|_| self.names().find(|name| *name == key), |nth| self.names().nth(nth));
        // A message with several methods lists the valid ones.
        let refused = named.or_else(|| in_message.first().copied().filter(|_| in_message.len() == 1));
        let bit = all().find(|(_, name)| Some(*name) == refused).map(|(bit, _)| bit);
        bit.map_or(Self::CARDS, |bit| Self(self.0 & !(1 << bit) | Self::CARDS.0))
    }
}

const LOCALES: &str = "ar bg cs da de el en en-GB es es-419 et fi fil fr fr-CA he hi-IN hr hu id it ja ko lt lv ms mt nb \
    nl pl pt pt-BR ro ru sk sl sv th tr vi zh zh-HK zh-TW";

/// Stripe's closest locale to a BCP 47 language tag. Without one, the page follows the browser.
pub(super) fn locale(tag: &str) -> Option<&'static str> {
    let find = |wanted: &str| LOCALES.split(' ').find(|locale| locale.eq_ignore_ascii_case(wanted));
    find(tag).or_else(|| find(tag.split_once('-')?.0))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_method_that_stripe_names_is_left_out() {
        let left_out =
            |parameter, message| Methods::ALL.without_refused(parameter, message).left_out().collect::<Vec<_>>();
        assert_eq!(left_out("payment_method_options[sunbit][capture_method]", ""), ["sunbit"]);
        assert_eq!(left_out("allowed_payment_method_types[2]", "must be one of card, link"), ["paypal"]);
        assert_eq!(left_out("allowed_payment_method_types", "The type `pay_by_bank` is invalid."), ["pay_by_bank"]);
        assert_eq!(Methods::ALL.without_refused("payment_method_options", "").names().collect::<Vec<_>>(), ["card"]);
    }

    #[test]
    fn a_language_that_stripe_lacks_is_left_out() {
        assert_eq!(["de-AT", "en-gb", "tr", "cy", ""].map(locale), [Some("de"), Some("en-GB"), Some("tr"), None, None]);
    }
}
