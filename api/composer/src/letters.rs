//! Composes the letters that stand in for e-mails. A letter says what its e-mail would, in words that need no link, and
//! inside the organization's one template for letters.

use booking::State;
use booking::customers::CustomerDetails;
use booking::ids::{MessageId, OrganizationId};
use booking::messages::showtime::{ScheduleChange, ScheduleMessage};
use booking::messages::templates::Occasion;
use booking::messages::{DeliveryStatus, Message, MessageKind};
use booking::selling::memberships::notices::MemberNews;
use booking::selling::packages::renewal::{RightMessage, SeatRight};
use documents::blocks::Block;
use documents::letter::{Envelope, Letter, Letterhead, ReplySlip};
use documents::renewal::Notice;
use translations::{Messages, fill};

use crate::branding::Branding;
use crate::content::{Card, EmailContent, texts_and_formatter};
use crate::email::PendingTickets;
use crate::rendering::render_occasion;
use crate::templates::PLACEHOLDERS;
use crate::{Composer, Links, layout};

/// What a letter reports.
pub struct LetterContent {
    organization: OrganizationId,
    content: EmailContent,
    is_renewal: bool,
    slip: Option<ReplySlip>,
}

/// Somebody at an address, with their letters.
pub struct Addressee {
    pub details: CustomerDetails,
    pub letters: Vec<LetterContent>,
}

impl LetterContent {
    pub fn subject(&self) -> &str {
        &self.content.subject
    }

    fn has_enclosure(&self) -> bool {
        self.content.invoice.is_some() || self.content.tickets.to_print.is_some()
    }

    /// Whether it only says that an invoice is enclosed, which another letter with enclosures can do as well.
    fn is_cover_note(&self) -> bool {
        self.content.invoice.is_some() && self.content.cards.is_empty()
    }
}

/// The letterhead without its logo, and the hash of the logo's JPEG.
pub fn letterhead(state: &State, organization: OrganizationId) -> (Letterhead, Option<[u8; 32]>) {
    let Some(found) = state.organization(organization) else { return Default::default() };
    let of_invoices = state.invoice_settings(organization).map(|settings| &settings.seller.address);
    let address = found.seller().map(|seller| &seller.address).or(of_invoices);
    let address =
        address.into_iter().flat_map(|address| address.lines()).map(str::trim).filter(|line| !line.is_empty());
    let contact = found.brand.contact_phone().into_iter().chain([&*found.brand.email]).filter(|line| !line.is_empty());
    let head = Letterhead {
        name: found.name.to_string(),
        sender: [&*found.name].into_iter().chain(address.clone()).collect::<Vec<_>>().join(" · "),
        lines: address.chain(contact).map(str::to_owned).collect(),
        logo: None,
    };
    (head, Branding::new(state, Some(organization)).logo.map(|logo| logo.file))
}

fn schedule_paragraphs(state: &State, change: &ScheduleMessage, language: &str) -> Option<Vec<String>> {
    let ((texts, formatter), showtime) = (texts_and_formatter(Some(language)), state.showtime(change.showtime)?);
    let time = |ms| formatter.format_time_in_zone(ms, &showtime.details.zone);
    let text = match change.kind {
        ScheduleChange::Moved(_) => texts.letter.moved,
        ScheduleChange::Postponed => texts.letter.postponed,
        ScheduleChange::Cancelled => texts.letter.cancelled,
    };
    let reason = Some(&*showtime.details.reason).filter(|reason| !reason.is_empty());
    let all = [
        Some(fill(text, &[("planned", &time(showtime.details.starts_at_ms))])),
        reason.map(|reason| fill(texts.unpaid.reason, &[("reason", reason)])),
        showtime.choice.as_ref().map(|choice| fill(texts.letter.choice, &[("until", &time(choice.until_ms))])),
    ];
    Some(all.into_iter().flatten().collect())
}

/// The lines that stand for the placeholder of a template.
fn report(content: &EmailContent) -> Vec<Block> {
    let mut blocks: Vec<_> = content.before.iter().cloned().map(Block::Paragraph).collect();
    for card in &content.cards {
        blocks.push(Block::Heading(card.title.clone()));
        blocks.push(Block::Line(card.lines.iter().flat_map(|line| line.lines()).collect::<Vec<_>>().join(" · ")));
        blocks.extend(card.dates.iter().cloned().map(Block::Date));
    }
    blocks.extend(content.banner.reference.iter().map(|(label, value)| Block::Paragraph(format!("{label}: {value}"))));
    blocks
}

fn template_blocks(text: &str) -> impl Iterator<Item = Block> {
    let lines = layout::paragraphs(text).flat_map(|paragraph| paragraph.lines().enumerate());
    lines.filter(|(_, line)| line.trim() != "--").map(|(nth, line)| {
        // A variable that is empty leaves two spaces.
        let line = line.split_whitespace().collect::<Vec<_>>().join(" ");
        if nth == 0 { Block::Paragraph(line) } else { Block::Line(line) }
    })
}

impl Composer {
    /// What a letter about a message reports. `None` if that is no longer true.
    pub fn letter(
        &self,
        state: &State,
        organization: OrganizationId,
        kind: &MessageKind,
        now_ms: u64,
    ) -> Option<LetterContent> {
        if let MessageKind::SeatRight(about) = kind {
            return self.renewal_letter(state, about, now_ms);
        }
        let buyer = kind.order().and_then(|id| state.order(id)).map(|order| order.buyer.email.clone());
        let message = Message {
            id: MessageId::default(),
            organization: Some(organization),
            to: buyer.unwrap_or_default(),
            kind: kind.clone(),
            created_at_ms: now_ms,
            queued_at_ms: now_ms,
            delivery: DeliveryStatus::Waiting,
        };
        // No link is printed, but only an e-mail that has its links has the cards.
        let mut content = EmailContent::for_message(self, state, &message, Links::Shown, now_ms)?;
        let texts = &texts_and_formatter(Some(content.language)).0.letter;
        if let Some(invoice) = &content.invoice {
            let usual = if invoice.corrects.is_some() { texts.credit_note } else { texts.invoice };
            let text = if matches!(kind, MessageKind::InvoiceDue(..)) { texts.overdue } else { usual };
            (content.before, content.cards) = (vec![fill(text, &[("number", &invoice.number())])], Vec::new());
        } else if let MessageKind::Tickets(_) = kind {
            content.subject = fill(texts.cards_subject, &[("package", &content.banner.title)]);
            content.before = vec![texts.cards.to_owned()];
            // The cards have the dates.
            content.cards.iter_mut().for_each(|card| card.dates.clear());
        } else if let MessageKind::Showtime(change) = kind {
            content.before = schedule_paragraphs(state, change, content.language)?;
        } else if let MessageKind::Reseated(..) | MessageKind::PlacesChanged(_) = kind {
            content.before = vec![texts.reseated.to_owned()];
        } else if matches!(kind, MessageKind::Member(about) if about.news == MemberNews::Card) {
            content.before = vec![texts.member.to_owned()];
        } else if let MessageKind::SubscriptionCancelled(order, _) = kind {
            let has_greeting = !state.order(*order)?.buyer.name.trim().is_empty();
            content.before.drain(..usize::from(has_greeting));
        }
        Some(LetterContent { organization, content, is_renewal: false, slip: None })
    }

    fn renewal_letter(&self, state: &State, about: &RightMessage, now_ms: u64) -> Option<LetterContent> {
        let right = state.seat_right(about.right)?;
        let notice = Notice::new(state, right, about.news, true, now_ms)?;
        let slip = self.reply_slip(state, right, &notice, now_ms);
        let Notice { texts, organizer, subject, paragraphs, package, seats, dates, .. } = notice;
        let card = (!seats.is_empty()).then(|| Card { title: package, lines: seats, dates, ..Card::default() });
        let content = EmailContent {
            language: texts.language,
            from: organizer,
            subject,
            before: paragraphs,
            cards: card.into_iter().collect(),
            ..EmailContent::default()
        };
        Some(LetterContent { organization: about.organization, content, is_renewal: true, slip })
    }

    fn reply_slip(&self, state: &State, right: &SeatRight, notice: &Notice, now_ms: u64) -> Option<ReplySlip> {
        let (texts, (until, price)) = (&notice.texts.letter, notice.terms.as_ref()?);
        let (can, code, page) =
            (state.choices(right, false, now_ms), self.signer.right_code(right), format!("{}/renew", self.base_url));
        let choices = [
            (true, texts.slip_keep),
            (can.wish, texts.slip_wish),
            (can.pause, texts.slip_pause),
            (true, texts.slip_end),
        ];
        let name = documents::renewal::subscriber_name(state, right);
        Some(ReplySlip {
            heading: format!("{}: {name} · {}", texts.slip, notice.package),
            instruction: fill(texts.slip_by, &[("until", until)]),
            choices: choices
                .into_iter()
                .filter(|(is_open, _)| *is_open)
                .map(|(_, text)| fill(text, &[("price", price)]))
                .collect(),
            signature: texts.slip_sign,
            online: fill(notice.texts.renewal.scan, &[("url", &page)]),
            link: format!("{page}#{code}"),
            code,
        })
    }

    /// The letters of the people at one address, who must have some. It is dated in `zone`.
    pub fn envelope(&self, state: &State, number: usize, people: Vec<Addressee>, zone: &str, now_ms: u64) -> Envelope {
        let first = people.iter().flat_map(|one| &one.letters).next();
        let texts: &Messages = texts_and_formatter(first.map(|letter| letter.content.language)).0;
        let mut address: Vec<String> = people.iter().map(|one| one.details.titled_name()).collect();
        let place = people.first().into_iter().flat_map(|one| one.details.profile.postal_address.lines());
        address.extend(place.map(str::trim).filter(|line| !line.is_empty()).map(str::to_owned));
        let mut letters = Vec::new();
        for Addressee { details, letters: own } in people {
            let (mut notes, mut others): (Vec<_>, Vec<_>) = own.into_iter().partition(LetterContent::is_cover_note);
            if !others.iter().any(LetterContent::has_enclosure) && !notes.is_empty() {
                others.push(notes.remove(0));
            }
            for one in others {
                let notes = if one.has_enclosure() { std::mem::take(&mut notes) } else { Vec::new() };
                letters.push(self.write_letter(state, &details, one, notes, (zone, now_ms)));
            }
        }
        Envelope { label: fill(texts.letter.envelope, &[("n", &number.to_string())]), address, letters }
    }

    /// Puts a report into the template. The letter also encloses the invoices of the cover `notes`.
    fn write_letter(
        &self,
        state: &State,
        to: &CustomerDetails,
        letter: LetterContent,
        notes: Vec<LetterContent>,
        (zone, now_ms): (&str, u64),
    ) -> Letter {
        let LetterContent { organization, mut content, is_renewal, slip } = letter;
        let mut invoices: Vec<_> = content.invoice.take().into_iter().collect();
        for note in notes {
            content.before.extend(note.content.before);
            invoices.extend(note.content.invoice);
        }
        // A reminder encloses the same invoice as the letter that was never posted.
        invoices.sort_by_key(|invoice| invoice.id.sequence);
        invoices.dedup_by_key(|invoice| invoice.id.sequence);
        content.variables = vec![
            ("name", (&*to.name).into()),
            ("salutation", to.profile.salutation.as_deref().unwrap_or_default().into()),
            ("title", to.profile.title.as_deref().unwrap_or_default().into()),
            ("subject", content.subject.as_str().into()),
            ("renewal", is_renewal.into()),
        ];
        let branding = Branding::new(state, None);
        let (rendered, _) =
            render_occasion(state, Some(organization), Some(Occasion::Letter), false, &content, &branding);
        // A template that leaves the report out still gets it, at its end.
        let is_placeholder = |c: char| PLACEHOLDERS.iter().any(|(_, placeholder)| *placeholder == c);
        let (opening, closing) = rendered.text.split_once(is_placeholder).unwrap_or((&rendered.text, ""));
        let closing = closing.replace(is_placeholder, "");
        let cards =
            content.tickets.to_print.as_ref().and_then(|(order, ids)| PendingTickets::collect(self, state, order, ids));
        Letter {
            date: texts_and_formatter(Some(content.language)).1.format_day(now_ms, zone),
            text: template_blocks(opening).chain(report(&content)).chain(template_blocks(&closing)).collect(),
            subject: rendered.subject.clone(),
            slip,
            invoices,
            cards: cards.and_then(|cards| cards.sign(self)).unwrap_or_default(),
        }
    }
}
