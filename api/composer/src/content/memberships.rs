//! The e-mails to members: the card, the reminder and the link. Also the gift membership in its buyer's e-mail.

use booking::State;
use booking::catalogue::prices::calculation::Discount;
use booking::selling::memberships::notices::{MemberMessage, MemberNews};
use booking::selling::memberships::schemes::Benefits;
use booking::selling::memberships::{Membership, MembershipState};
use documents::format::Formatter;
use translations::{Messages, fill};

use super::{Banner, Card, EmailContent, OrderContext, texts_and_formatter};
use crate::{Composer, Links};

fn benefit_lines(benefits: &Benefits, texts: &Messages, formatter: Formatter) -> Vec<String> {
    let (own, tickets) = (&texts.membership, benefits.tickets_per_showtime.to_string());
    let discount = benefits.discount.map(|discount| {
        let (text, amount) = match discount {
            Discount::Share(rate) => (own.discount, formatter.format_percent(rate)),
            Discount::Amount(money) => (own.discount, formatter.format_money(money)),
            Discount::Fixed(money) => (own.fixed_price, formatter.format_money(money)),
        };
        fill(text, &[("amount", &amount), ("n", &tickets)])
    });
    let others = [
        (discount.is_some() && !benefits.excluded_events.is_empty(), own.exclusions),
        (!benefits.ticket_types.is_empty(), own.ticket_types),
        (benefits.waives_fees, own.no_fees),
        (benefits.has_free_companion, own.companion),
    ];
    let others = others.into_iter().filter(|(applies, _)| *applies).map(|(_, text)| text.to_owned());
    discount.into_iter().chain(others).collect()
}

/// `None` if the membership has ended or gone to somebody else, or a reminder has been overtaken by the renewal.
pub(super) fn content(
    composer: &Composer,
    state: &State,
    (about, to): (&MemberMessage, &str),
    links: Links,
) -> Option<EmailContent> {
    let (texts, formatter) = texts_and_formatter(about.language.as_deref());
    let (own, customer) = (&texts.membership, state.customer(about.customer)?);
    let organization = state.organization(about.organization)?;
    let record = state.customer_record(about.customer).filter(|_| to.is_empty() || customer.details.has_email(to))?;
    let token = if links == Links::Shown { composer.signer.member_token(record, to) } else { "…".to_owned() };
    let link = |query: &str| format!("{}/member{query}#{token}", composer.base_url);
    let content = EmailContent {
        language: texts.language,
        from: organization.name.to_string(),
        after: vec![own.private.to_owned()],
        has_button_first: true,
        ..EmailContent::default()
    };
    if let MemberNews::Link(showtime) = about.news {
        return Some(EmailContent {
            subject: fill(own.link.subject, &[("organization", &organization.name)]),
            before: vec![own.link.text.to_owned()],
            link: Some((own.link.button, link(&showtime.map_or_default(|id| format!("?show={id}"))))),
            ..content
        });
    }
    let is_theirs = |one: &&std::sync::Arc<Membership>| {
        one.state == MembershipState::Active && one.customer.and_then(|id| state.customer(id)) == Some(customer)
    };
    let membership = state.membership(about.membership?).filter(is_theirs)?;
    let is_reminder = about.news == MemberNews::Reminder;
    let scheme = state.scheme(membership.scheme).filter(|_| !is_reminder || !state.is_renewed(membership))?;
    let name = organization.brand.in_language(texts.language, &scheme.details.name);
    let until = formatter.format_short_date(membership.ends_at_ms.saturating_sub(1), "UTC");
    let price = scheme.details.price.map_or_default(|price| formatter.format_money(price));
    let values = [("scheme", name), ("until", &until), ("number", &membership.number), ("price", &price)];
    let (subject, text, button, query) = if is_reminder {
        (own.reminder.subject, own.reminder.text, own.reminder.button, format!("?renew={}", scheme.id))
    } else {
        (own.card.subject, own.card.text, own.card.button, String::new())
    };
    let card = [customer.details.name.to_string(), fill(own.number, &values), fill(own.valid_until, &values)];
    let visits = membership.visits.map(|visits| fill(own.visits, &[("n", &visits.to_string())]));
    let details = card.into_iter().filter(|line| !line.is_empty()).chain(visits).chain(benefit_lines(
        &scheme.details.benefits,
        texts,
        formatter,
    ));
    Some(EmailContent {
        subject: fill(subject, &values),
        banner: Banner { title: name.to_owned(), ..Banner::default() },
        before: vec![fill(text, &values)],
        cards: vec![Card { title: name.to_owned(), lines: details.collect(), ..Card::default() }],
        link: Some((button, link(&query))),
        ..content
    })
}

impl OrderContext<'_> {
    /// One card for each membership that waits to be given away.
    pub(super) fn gift_membership_cards(&self) -> impl Iterator<Item = Card> {
        let own = self.order.memberships().filter_map(|(_, sold)| self.state.membership(sold.id));
        own.filter(|one| one.state == MembershipState::Gift).map(|gift| {
            let (texts, name) = (&self.texts.membership, self.translated(self.state.scheme_name(gift.scheme)));
            Card {
                title: fill(texts.gift_line, &[("scheme", name)]),
                lines: vec![texts.pass_on.to_owned()],
                link: Some(self.link("/member", || self.composer.signer.gift_membership_token(gift.id))),
                ..Card::default()
            }
        })
    }
}
