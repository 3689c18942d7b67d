//! The e-mails that tell an organization's owners that a sensitive setting was changed, or a webhook switched off.

use booking::finance::bank_transfers::IbanChange;
use booking::finance::merchants::Mode;
use booking::ids::WebhookId;
use booking::integrations::webhooks::OffReason;
use booking::messages::owners::{Setting, SettingChange};
use booking::{Actor, State};
use translations::{Messages, fill};

use super::EmailContent;
use crate::Composer;

fn texts_for(state: &State, to: &str) -> &'static Messages {
    let language = state.latest_order_of_address(to, |_| true).and_then(|order| order.buyer.language.as_deref());
    super::texts_and_formatter(language).0
}

fn changed_by(state: &State, messages: &Messages, actor: Actor) -> String {
    let who = state.actor_name(actor).map_or_else(|| actor.to_string(), str::to_owned);
    fill(messages.iban_changed.changed_by, &[("who", &who)])
}

pub(super) fn iban(composer: &Composer, state: &State, change: &IbanChange, to: &str) -> Option<EmailContent> {
    let messages = texts_for(state, to);
    let (texts, name) = (&messages.iban_changed, &state.organization(change.organization)?.name);
    let now = fill(texts.text, &[("name", name), ("iban", &bank::grouped(&change.after))]);
    let before = change.before.as_ref().map(|iban| fill(texts.before, &[("iban", &bank::grouped(iban))]));
    let rest = [changed_by(state, messages, change.actor), texts.if_unexpected.to_owned()];
    Some(EmailContent {
        language: messages.language,
        from: name.to_string(),
        subject: texts.subject.to_owned(),
        before: std::iter::once(now).chain(before).chain(rest).collect(),
        link: Some((texts.button, format!("{}/admin/bank/settings", composer.base_url))),
        ..EmailContent::default()
    })
}

pub(super) fn setting(composer: &Composer, state: &State, change: &SettingChange, to: &str) -> Option<EmailContent> {
    let messages = texts_for(state, to);
    let (texts, name) = (&messages.setting_changed, &state.organization(change.organization)?.name);
    let stripe = |text, value: &str| (texts.stripe_subject, text, value.to_owned(), "payments");
    let (subject, text, value, page) = match &change.setting {
        Setting::BankDetails { holder, bic } => {
            let details = if bic.is_empty() { holder.to_string() } else { format!("{holder} ({bic})") };
            (messages.iban_changed.subject, texts.bank_details, details, "bank/settings")
        }
        Setting::StripeKeys { mode: Mode::Live, account } => stripe(texts.live_keys, account),
        Setting::StripeKeys { mode: Mode::Test, account } => stripe(texts.test_keys, account),
        Setting::StripeMode(Some(Mode::Live)) => stripe(texts.live_mode, ""),
        Setting::StripeMode(Some(Mode::Test)) => stripe(texts.test_mode, ""),
        Setting::StripeMode(None) => stripe(texts.stripe_off, ""),
        Setting::RetentionMonths(months) => {
            let text = match months {
                None => texts.retention_off,
                Some(1) => texts.retention_month,
                Some(_) => texts.retention_months,
            };
            (texts.retention_subject, text, months.unwrap_or_default().to_string(), "privacy")
        }
    };
    let now = fill(text, &[("name", name), ("value", &value)]);
    Some(EmailContent {
        language: messages.language,
        from: name.to_string(),
        subject: subject.to_owned(),
        before: vec![now, changed_by(state, messages, change.actor), texts.if_unexpected.to_owned()],
        link: Some((texts.button, format!("{}/admin/{page}", composer.base_url))),
        ..EmailContent::default()
    })
}

/// `None` if the webhook has been switched on again or deleted in the meantime.
pub(super) fn webhook_off(composer: &Composer, state: &State, id: WebhookId, to: &str) -> Option<EmailContent> {
    let messages = texts_for(state, to);
    let texts = &messages.webhook_off;
    let webhook = state.webhook(id)?;
    let why = match webhook.off? {
        OffReason::Gone => texts.gone,
        OffReason::Failing => texts.failing,
        OffReason::Backlogged => texts.backlogged,
        OffReason::ByStaff => return None,
    };
    // The rest of the URL may hold a secret.
    let host = webhook.settings.url.split(['/', '?']).nth(2).unwrap_or_default();
    Some(EmailContent {
        language: messages.language,
        from: state.organization(webhook.organization)?.name.to_string(),
        subject: texts.subject.to_owned(),
        before: vec![fill(why, &[("host", host)]), texts.next.to_owned()],
        link: Some((texts.button, format!("{}/admin/webhooks", composer.base_url))),
        ..EmailContent::default()
    })
}
