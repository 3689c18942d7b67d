//! The acknowledgement of a notice of withdrawal or cancellation, and a member's notice of that right.

use booking::State;
use booking::finance::money::Money;
use booking::finance::terminations::{Contract, Effect, Ending, Termination, TerminationState};
use booking::ids::TerminationId;
use documents::format::Formatter;
use translations::{Messages, fill};

use super::withdrawal::format_local_time;
use super::{Card, EmailContent, OrderContext, texts_and_formatter};
use crate::{Composer, Links};

/// What the sender has entered.
fn declaration(notice: &Termination, texts: &Messages, formatter: Formatter) -> Card {
    let (own, entered) = (&texts.termination, &notice.declaration);
    let contract = match entered.contract {
        Contract::Membership => own.membership,
        Contract::Subscription => own.subscription,
        Contract::GiftVoucher => texts.gift_voucher.title,
    };
    let statement = match entered.cancels_at {
        None => own.withdraws.to_owned(),
        Some(Ending::Term) => own.cancels_at_term.to_owned(),
        Some(Ending::Now) => own.cancels_now.to_owned(),
        Some(Ending::Day(ms)) => fill(own.cancels_on, &[("day", &formatter.format_short_date(ms, "UTC"))]),
    };
    let optional = [(own.reference, &entered.reference), (own.reason, &entered.reason)];
    let optional = optional.into_iter().filter(|(_, text)| !text.is_empty());
    let lines = [statement, format!("{}, {}", entered.sender.name, entered.sender.email)].into_iter();
    let lines = lines.chain(optional.map(|(label, text)| fill(label, &[("text", text)]))).collect();
    Card { title: contract.to_owned(), lines, ..Card::default() }
}

fn outcome(notice: &Termination, effect: Effect, texts: &Messages, formatter: Formatter) -> Vec<String> {
    let (own, money) = (&texts.termination, |amount| formatter.format_money(Money { amount, ..effect.refund }));
    let end = match effect.last_day_ms {
        Some(ms) => fill(own.ends_on, &[("day", &formatter.format_short_date(ms, "UTC"))]),
        None if notice.declaration.cancels_at == Some(Ending::Term) => own.ends_with_season.to_owned(),
        None if effect.stays_member => own.stays_member.to_owned(),
        None => own.ended.to_owned(),
    };
    let amounts = [(own.refund, effect.refund.amount), (own.set_off, effect.set_off)];
    let amounts = amounts.into_iter().filter(|(_, amount)| *amount > 0);
    [end].into_iter().chain(amounts.map(|(text, amount)| fill(text, &[("amount", &money(amount))]))).collect()
}

/// Only the order's own address learns that there is an order, and gets the link that carries the notice out.
pub(super) fn content(composer: &Composer, state: &State, id: TerminationId, links: Links) -> Option<EmailContent> {
    let notice = state.termination(id)?;
    let sender = &notice.declaration.sender;
    let (texts, formatter) = texts_and_formatter(sender.language.as_deref());
    let own = &texts.termination;
    let order = notice.order.and_then(|id| state.order(id));
    let order = order.filter(|order| order.buyer.email.trim_ascii().eq_ignore_ascii_case(&sender.email));
    let confirmable =
        order.filter(|_| notice.state == TerminationState::Open && state.termination_effect(notice).is_ok());
    let link = confirmable.map(|order| {
        let token = if links == Links::Shown { composer.signer.order_token(order) } else { "…".to_owned() };
        (own.button, format!("{}/withdraw?notice={id}#{token}", composer.base_url))
    });
    let next = match notice.state {
        TerminationState::CarriedOut(effect) => outcome(notice, effect, texts, formatter),
        TerminationState::Open | TerminationState::Closed => {
            vec![if link.is_some() { own.confirm } else { own.follows }.to_owned()]
        }
    };
    let is_withdrawal = notice.declaration.cancels_at.is_none();
    let time = format_local_time(state, notice.organization, formatter, notice.received_at_ms);
    Some(EmailContent {
        language: texts.language,
        from: state.organization(notice.organization)?.name.to_string(),
        subject: if is_withdrawal { texts.withdrawal.received.subject } else { own.cancellation_subject }.to_owned(),
        before: [vec![fill(own.received, &[("time", &time)])], next].concat(),
        cards: vec![declaration(notice, texts, formatter)],
        link,
        has_button_first: true,
        after: vec![own.not_you.to_owned()],
        ..EmailContent::default()
    })
}

impl OrderContext<'_> {
    /// The notice of the right of withdrawal, if the order has bought a membership online.
    pub(super) fn membership_withdrawal_card(&self) -> Option<Card> {
        let own = &self.texts.termination;
        let mut left = self.order.memberships().filter(|(line, _)| self.order.left_of_line(*line) > 0).peekable();
        left.peek().filter(|_| !self.order.payment.is_at_desk())?;
        let set_off = left.any(|(_, sold)| sold.starts_on_request.is_some()).then_some(own.right_set_off);
        let lines = [own.right].into_iter().chain(set_off).map(str::to_owned).collect();
        Some(Card { lines, ..self.withdrawal_card() })
    }
}
