//! E-mails about a user's account: links to sign in or confirm something, and security notices.

use booking::State;
use booking::customers::HousemateMessage;
use booking::identity::accounts::LinkPurpose;
use booking::identity::accounts::known_devices::SignInMessage;
use booking::ids::LinkId;
use booking::messages::{Message, MessageKind};
use translations::{EmailText, fill};

use super::{EmailContent, texts_and_formatter};
use crate::{Composer, Links};

/// A link that has been used or has expired is hidden too, so that nobody can sign in with an old message from the
/// outbox.
fn url(composer: &Composer, state: &State, page: &str, id: LinkId, links: Links) -> String {
    match (state.link(id), links) {
        (Some(_), Links::Shown) => format!("{}/{page}#{}", composer.base_url, composer.signer.account_token(id)),
        (Some(_), Links::Hidden) | (None, _) => {
            "(this link has been used, has expired, or was in an e-mail that has been sent)".to_owned()
        }
    }
}

pub(super) fn sign_in(composer: &Composer, state: &State, about: &SignInMessage, links: Links) -> EmailContent {
    let texts = translations::for_language(about.language.as_deref()).messages;
    let organization = about.organization.and_then(|id| state.organization(id));
    let page = about.showtime.map_or_else(|| "find".to_owned(), |id| format!("find?show={id}"));
    EmailContent {
        language: texts.language,
        from: organization.map_or_default(|organization| organization.name.to_string()),
        subject: texts.account.sign_in.subject.to_owned(),
        before: vec![texts.account.sign_in.text.to_owned()],
        link: Some((texts.account.sign_in.button, url(composer, state, &page, about.link, links))),
        after: vec![texts.account.sign_in.private.to_owned(), texts.ignore_if_not_requested.to_owned()],
        ..EmailContent::default()
    }
}

/// The content of an account e-mail, or `None` for any other kind of message. The language comes from an order placed
/// with the same e-mail address, if there is one.
#[expect(clippy::wildcard_enum_match_arm, reason = "the caller passes only messages about an account")]
pub(super) fn content(composer: &Composer, state: &State, message: &Message, links: Links) -> Option<EmailContent> {
    let language =
        state.latest_order_of_address(&message.to, |_| true).and_then(|order| order.buyer.language.as_deref());
    let texts = translations::for_language(language).messages;
    let notice = |email: EmailText| EmailContent {
        language: texts.language,
        subject: email.subject.to_owned(),
        before: vec![email.text.to_owned()],
        ..EmailContent::default()
    };
    Some(match &message.kind {
        MessageKind::Link(id, purpose) => {
            let ignorable =
                |email| EmailContent { after: vec![texts.ignore_if_not_requested.to_owned()], ..notice(email) };
            let (page, content) = match purpose {
                LinkPurpose::Account => ("account", ignorable(texts.account.set_password)),
                LinkPurpose::Invitation(organization, _) => {
                    let name = state.organization(*organization).map_or("", |organization| &organization.name);
                    let before = vec![fill(texts.account.invitation.text, &[("name", name)])];
                    ("account?for=invitation", EmailContent { before, ..notice(texts.account.invitation) })
                }
                LinkPurpose::Address(_) => ("account?for=address", ignorable(texts.account.confirm_address)),
                LinkPurpose::SignIn => return None,
            };
            let link = url(composer, state, page, *id, links);
            EmailContent { link: Some((texts.buttons.follow_link, link)), ..content }
        }
        MessageKind::PasswordSet => notice(texts.account.password_changed),
        MessageKind::AddressChanged => notice(texts.account.address_changed),
        MessageKind::SecondFactorRemoved => notice(texts.account.second_factor_removed),
        MessageKind::PasskeyAdded => notice(texts.account.passkey_added),
        _ => return None,
    })
}

/// `None` if the new customer has been erased since.
pub(super) fn housemate(state: &State, about: &HousemateMessage) -> Option<EmailContent> {
    let (texts, _) = texts_and_formatter(about.language.as_deref());
    let from = state.organization(about.organization)?.name.to_string();
    let values = [("organization", &*from), ("name", &state.customer_record(about.customer)?.details.name)];
    Some(EmailContent {
        language: texts.language,
        subject: fill(texts.housemate.subject, &values),
        before: vec![fill(texts.housemate.text, &values)],
        after: vec![texts.housemate.otherwise.to_owned()],
        from: from.clone(),
        ..EmailContent::default()
    })
}
