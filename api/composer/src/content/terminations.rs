//! The acknowledgement of a notice of withdrawal or cancellation, and a member's notice of that right.

use booking::State;
use booking::finance::money::Money;
use booking::finance::terminations::{Contract, Effect, Ending, Termination, TerminationState};
use booking::ids::TerminationId;
use booking::messages::Message;
use documents::format::Formatter;
use translations::{Messages, fill};

use super::withdrawal::format_local_time;
use super::{Card, EmailContent, OrderContext, texts_and_formatter};
use crate::{Composer, Links};

/// The contract that a notice means, as the house knows it.
struct Holding {
    name: String,
    reference: String,
    /// What follows the notice's id in the link that proves who its reader is.
    proof: String,
}

/// `None` unless the contract belongs to the address that the sender has entered.
fn holding(composer: &Composer, state: &State, notice: &Termination, links: Links) -> Option<Holding> {
    let to = &*notice.declaration.sender.email;
    let shown = |token: String| if links == Links::Shown { token } else { "…".to_owned() };
    if let Some(order) = notice.order.and_then(|id| state.order(id)) {
        return order.buyer.email.trim_ascii().eq_ignore_ascii_case(to).then(|| Holding {
            name: order.buyer.name.to_string(),
            reference: order.booking_reference().to_string(),
            proof: format!("#{}", shown(composer.signer.order_token(order))),
        });
    }
    let membership = state.membership((*notice.membership)?)?;
    let member = state.customer(membership.customer?)?;
    let email = member.details.emails.iter().find(|own| own.eq_ignore_ascii_case(to))?;
    let token = composer.signer.member_token(state.customer_record(membership.customer?)?, email);
    Some(Holding {
        name: member.details.name.to_string(),
        reference: membership.number.to_string(),
        proof: format!("&member#{}", shown(token)),
    })
}

/// What the sender has declared. Their own words are repeated only if they have proved that the address is theirs, or
/// anybody could have the house send a text to a customer.
fn declaration(notice: &Termination, holding: Option<&Holding>, texts: &Messages, formatter: Formatter) -> Card {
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
    let [name, reference, reason]: [&str; 3] = match holding {
        Some(_) if notice.is_proved => [&entered.sender.name, &entered.reference, &entered.reason],
        Some(known) => [&known.name, &known.reference, ""],
        None => [""; 3],
    };
    let sender = [name, &entered.sender.email].into_iter().filter(|text| !text.is_empty()).collect::<Vec<_>>();
    let optional = [(own.reference, reference), (own.reason, reason)];
    let optional = optional.into_iter().filter(|(_, text)| !text.is_empty());
    let lines = [statement, sender.join(", ")].into_iter();
    let lines = lines.chain(optional.map(|(label, text)| fill(label, &[("text", text)]))).collect();
    Card { title: contract.to_owned(), lines, ..Card::default() }
}

/// What ends and when, and the money unless `repayment` has the way that it takes.
pub(super) fn outcome(
    state: &State,
    (notice, effect): (&Termination, Effect),
    repayment: Option<Vec<String>>,
    (texts, formatter): (&Messages, Formatter),
) -> Vec<String> {
    let own = &texts.termination;
    let end = match effect.last_day_ms {
        Some(ms) => fill(own.ends_on, &[("day", &formatter.format_short_date(ms, "UTC"))]),
        None if notice.declaration.cancels_at == Some(Ending::Term) => own.ends_with_season.to_owned(),
        None if effect.stays_member => own.stays_member.to_owned(),
        None => own.ended.to_owned(),
    };
    let renewal = match *effect.renewed_as {
        Some(next) => Some(fill(texts.renewal.already_renewed, &[("package", state.package_name(next))])),
        None => (notice.declaration.contract == Contract::Subscription).then(|| texts.renewal.not_renewed.to_owned()),
    };
    let sentence = |text, amount: i64| {
        (amount > 0).then(|| fill(text, &[("amount", &formatter.format_money(Money { amount, ..effect.refund }))]))
    };
    let off_invoice = effect.off_invoice.unwrap_or(0);
    let repayment = repayment.unwrap_or_else(|| {
        let sums = [(texts.refund.off_invoice, off_invoice), (own.refund, effect.refund.amount - off_invoice)];
        sums.into_iter().filter_map(|(text, amount)| sentence(text, amount)).collect()
    });
    [end].into_iter().chain(renewal).chain(repayment).chain(sentence(own.set_off, effect.set_off)).collect()
}

/// Only the contract's own address learns that there is one, and gets the link that carries the notice out.
pub(super) fn content(
    composer: &Composer,
    state: &State,
    (id, message): (TerminationId, &Message),
    links: Links,
) -> Option<EmailContent> {
    let notice = state.termination(id)?;
    let (texts, formatter) = texts_and_formatter(notice.declaration.sender.language.as_deref());
    let own = &texts.termination;
    let holding = holding(composer, state, notice, links);
    let is_withdrawal = notice.declaration.cancels_at.is_none();
    let time = format_local_time(state, notice.organization, formatter, notice.received_at_ms);
    let mut content = EmailContent {
        language: texts.language,
        from: state.organization(notice.organization)?.name.to_string(),
        subject: if is_withdrawal { texts.withdrawal.received.subject } else { own.cancellation_subject }.to_owned(),
        before: vec![fill(own.received, &[("time", &time)])],
        cards: vec![declaration(notice, holding.as_ref(), texts, formatter)],
        has_button_first: true,
        after: vec![own.not_you.to_owned()],
        ..EmailContent::default()
    };
    let TerminationState::CarriedOut(effect) = notice.state else {
        let is_confirmable = notice.state == TerminationState::Open && state.termination_effect(notice).is_ok();
        let link = |known: Holding| format!("{}/withdraw?notice={id}{}", composer.base_url, known.proof);
        content.link = holding.filter(|_| is_confirmable).map(|known| (own.button, link(known)));
        content.before.push(if content.link.is_some() { own.confirm } else { own.follows }.to_owned());
        return Some(content);
    };
    let order = notice.order.filter(|_| holding.is_some()).and_then(|id| state.order(id));
    let order = order.and_then(|order| OrderContext::new(composer, state, order, links));
    let repayment = order.zip(*notice.refund).map(|(order, refund)| {
        let order = OrderContext { texts, formatter, ..order };
        content.cards.extend(order.refund_balance_cards(message, refund));
        let credit_note = state.invoices_of(order.order.id).find(|one| one.issued_at_ms == message.created_at_ms);
        content.invoice = credit_note.filter(|one| one.corrects.is_some()).cloned();
        order.money_back(message, refund)
    });
    let effect = Effect { stays_member: effect.stays_member && holding.is_some(), ..effect };
    content.before.extend(outcome(state, (notice, effect), repayment, (texts, formatter)));
    Some(content)
}

impl OrderContext<'_> {
    /// The notice of the right of withdrawal, if the order has bought a membership online.
    pub(super) fn membership_withdrawal_cards(&self) -> Option<[Card; 2]> {
        let own = &self.texts.termination;
        let mut left = self.order.memberships().filter(|(line, _)| self.order.left_of_line(*line) > 0).peekable();
        left.peek().filter(|_| !self.order.payment.is_at_desk())?;
        let set_off = left.any(|(_, sold)| sold.starts_on_request.is_some()).then_some(own.right_set_off);
        let lines = [own.right].into_iter().chain(set_off).map(str::to_owned).collect();
        Some([Card { lines, ..self.withdrawal_card() }, self.model_form_card()])
    }
}
