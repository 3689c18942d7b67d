//! E-mails about money that have no template: bank transfers, gift vouchers, refunds that involve either, and invoices.

use booking::bank::transfers::Told;
use booking::books::invoices::InvoiceId;
use booking::ids::RefundId;
use booking::orders::OrderState;

use super::{Card, Desk, Links, Sheet};
use crate::letters::words::fill;
use crate::programme::base;
use crate::transfers::Instructions;

/// In English, German and Turkish.
type Text = [&'static str; 3];

const AWAITED: [Text; 2] = [
    ["Please pay by bank transfer: {what}", "Bitte überweisen Sie: {what}", "Lütfen havale ile ödeyin: {what}"],
    [
        "Thank you for your order. It’s reserved until your transfer arrives. Please send {amount} by {day}, and we’ll e-mail you as soon as we have it.",
        "vielen Dank für Ihre Bestellung. Sie ist reserviert, bis Ihre Überweisung eingeht. Bitte überweisen Sie {amount} bis {day}. Sobald das Geld da ist, erhalten Sie eine E-Mail.",
        "Siparişiniz için teşekkür ederiz. Havaleniz ulaşana kadar sizin için ayrıldı. Lütfen {amount} tutarını en geç {day} tarihinde gönderin; ödeme ulaşır ulaşmaz size e-posta göndereceğiz.",
    ],
];
const DUE_SOON: [Text; 2] = [
    [
        "Your payment is due soon: {what}",
        "Ihre Zahlung ist bald fällig: {what}",
        "Ödeme süreniz yakında doluyor: {what}",
    ],
    [
        "We haven’t received your transfer yet. Please send {amount} by {day} to keep your order. If you’ve already paid, there’s nothing more to do.",
        "Ihre Überweisung ist noch nicht eingegangen. Bitte überweisen Sie {amount} bis {day}, damit Ihre Bestellung bestehen bleibt. Falls Sie schon bezahlt haben, müssen Sie nichts weiter tun.",
        "Havaleniz henüz ulaşmadı. Siparişinizin geçerli kalması için lütfen {amount} tutarını en geç {day} tarihinde gönderin. Ödemeyi yaptıysanız başka bir şey yapmanız gerekmiyor.",
    ],
];
const SHORT: [Text; 2] = [
    [
        "Part of your payment is missing: {what}",
        "Ein Teil Ihrer Zahlung fehlt noch: {what}",
        "Ödemenizin bir kısmı eksik: {what}",
    ],
    [
        "We’ve received {received}, which is less than your order costs. Please send the remaining {amount} by {day}.",
        "wir haben {received} erhalten, Ihre Bestellung kostet aber mehr. Bitte überweisen Sie die restlichen {amount} bis {day}.",
        "{received} tutarında ödemeniz ulaştı, ancak bu siparişinizin tutarından az. Lütfen kalan {amount} tutarını en geç {day} tarihinde gönderin.",
    ],
];
const LAPSED: [Text; 2] = [
    ["Your order has expired: {what}", "Ihre Bestellung ist verfallen: {what}", "Siparişinizin süresi doldu: {what}"],
    [
        "Your transfer didn’t reach us in time, so your order is no longer reserved. If the money is on its way, we’ll complete the order if we still can, and otherwise send it back.",
        "Ihre Überweisung ist nicht rechtzeitig eingegangen, daher ist Ihre Bestellung nicht mehr reserviert. Falls das Geld unterwegs ist, führen wir die Bestellung nach Möglichkeit noch aus. Andernfalls überweisen wir es zurück.",
        "Havaleniz zamanında ulaşmadığı için siparişiniz artık ayrılmış değil. Ödemeniz yoldaysa mümkün olduğu takdirde siparişi tamamlarız, aksi halde tutarı iade ederiz.",
    ],
];
const CANCELLED: [Text; 2] = [
    [
        "Your order has been cancelled: {what}",
        "Ihre Bestellung wurde storniert: {what}",
        "Siparişiniz iptal edildi: {what}",
    ],
    [
        "Your order has been cancelled, so please don’t pay for it. If you already have, we’ll send the money back.",
        "Ihre Bestellung wurde storniert. Bitte überweisen Sie nichts mehr. Falls Sie schon bezahlt haben, erhalten Sie das Geld zurück.",
        "Siparişiniz iptal edildi; lütfen ödeme yapmayın. Ödemeyi yaptıysanız tutarı iade edeceğiz.",
    ],
];
const RETURNING: [Text; 2] = [
    ["We’re sending money back: {what}", "Wir überweisen Geld zurück: {what}", "Ödemenizi iade ediyoruz: {what}"],
    [
        "We’ve received {received} that we can’t use for your order: it was more than was due, or came after the order had ended. We’ll send it back to the account it came from.",
        "wir haben {received} erhalten, die wir für Ihre Bestellung nicht verwenden können: Es war mehr als der offene Betrag, oder die Bestellung bestand nicht mehr. Wir überweisen das Geld auf das Konto zurück, von dem es kam.",
        "Siparişiniz için kullanamayacağımız {received} tutarında bir ödeme aldık: tutar gerekenden fazlaydı ya da sipariş sona erdikten sonra ulaştı. Geldiği hesaba iade edeceğiz.",
    ],
];
const GIFT: [Text; 2] = [
    ["Your gift voucher for {amount}", "Ihr Geschenkgutschein über {amount}", "{amount} tutarındaki hediye çekiniz"],
    [
        "Thank you. Here is your gift voucher, which you can print from your order. It can be spent online or at the box office, all at once or in parts. Keep the code safe: anyone who has it can use it.",
        "vielen Dank. Hier ist Ihr Gutschein; in Ihrer Bestellung können Sie ihn ausdrucken. Er gilt online und an der Kasse, auch in Teilbeträgen. Bewahren Sie den Code gut auf: Wer ihn hat, kann ihn einlösen.",
        "Teşekkür ederiz. Hediye çekiniz aşağıda; siparişinizden yazdırabilirsiniz. İnternette veya gişede, tek seferde ya da parça parça kullanılabilir. Kodu güvenli bir yerde saklayın: koda sahip olan herkes çeki kullanabilir.",
    ],
];
const INVOICE: [Text; 2] = [
    ["Your invoice {number}", "Ihre Rechnung {number}", "{number} numaralı faturanız"],
    ["Your invoice is attached.", "im Anhang finden Sie Ihre Rechnung.", "Faturanız ektedir."],
];
const CREDIT_NOTE: [Text; 2] = [
    ["Your credit note {number}", "Ihre Rechnungskorrektur {number}", "{number} numaralı alacak dekontunuz"],
    ["Your credit note is attached.", "im Anhang finden Sie Ihre Rechnungskorrektur.", "Alacak dekontunuz ektedir."],
];
const INVOICE_DUE: [Text; 2] = [
    [
        "Payment reminder for invoice {number}",
        "Zahlungserinnerung zur Rechnung {number}",
        "{number} numaralı fatura için ödeme hatırlatması",
    ],
    [
        "{amount} of the attached invoice was due on {day}, and we haven’t received it yet. If you’ve already paid, there’s nothing more to do.",
        "von der beigefügten Rechnung waren {amount} am {day} fällig und sind noch nicht eingegangen. Falls Sie schon bezahlt haben, müssen Sie nichts weiter tun.",
        "Ekteki faturanın {amount} tutarındaki kısmının son ödeme tarihi {day} idi ve ödeme henüz ulaşmadı. Ödemeyi yaptıysanız başka bir şey yapmanız gerekmiyor.",
    ],
];
const REFUND: Text = ["Your refund: {what}", "Ihre Erstattung: {what}", "İadeniz: {what}"];
const TICKETS_VOID: Text =
    ["Your tickets have been cancelled.", "Ihre Tickets wurden storniert.", "Biletleriniz iptal edildi."];
const GIFT_VOID: Text =
    ["Your gift voucher has been cancelled.", "Ihr Gutschein wurde storniert.", "Hediye çekiniz iptal edildi."];
const TO_GIFT: Text = [
    "We’ve put {amount} on the gift voucher {code}. You can spend it online or at the box office.",
    "Wir haben {amount} auf den Gutschein {code} gebucht. Sie können ihn online und an der Kasse einlösen.",
    "{code} kodlu hediye çekine {amount} yükledik. İnternette veya gişede kullanabilirsiniz.",
];
const TO_CARD: Text = [
    "We’ve refunded {amount} to your original payment method. It can take up to 10 working days to arrive.",
    "Wir haben Ihnen {amount} auf Ihr ursprüngliches Zahlungsmittel erstattet. Bis das Geld ankommt, kann es bis zu zehn Werktage dauern.",
    "{amount} ödeme yaptığınız yönteme iade edildi. Tutarın hesabınıza geçmesi 10 iş gününü bulabilir.",
];
const TO_ACCOUNT: Text = [
    "We’ll send {amount} back to the bank account you paid from.",
    "Wir überweisen {amount} auf das Konto zurück, von dem Sie bezahlt haben.",
    "{amount} tutarını ödeme yaptığınız banka hesabına iade edeceğiz.",
];
const GIFT_VOUCHER: Text = ["Gift voucher", "Geschenkgutschein", "Hediye çeki"];
const CODE: Text = ["Code", "Code", "Kod"];
const BANK_DETAILS: Text = ["Bank details", "Bankverbindung", "Banka bilgileri"];
const HOLDER: Text = ["Account holder", "Empfänger", "Alıcı"];
const REFERENCE: Text = ["Reference", "Verwendungszweck", "Açıklama"];
const AMOUNT: Text = ["Amount", "Betrag", "Tutar"];
const SCAN: Text = [
    "Or scan this code with your banking app.",
    "Oder scannen Sie diesen Code mit Ihrer Banking-App.",
    "Ya da bu kodu bankacılık uygulamanızla tarayın.",
];

impl Desk<'_> {
    fn say(&self, [english, german, turkish]: Text) -> &'static str {
        match self.words.language {
            "de" => german,
            "tr" => turkish,
            _ => english,
        }
    }

    /// The first event of the order, or that it is for a gift voucher.
    fn what(&self) -> String {
        self.houses.first().map_or_else(|| self.say(GIFT_VOUCHER).to_owned(), |house| self.title(house))
    }

    /// A day where the first show is.
    fn day(&self, ms: u64) -> String {
        let moment = self.dates.moment_of(ms, self.houses.first().map_or("UTC", |house| &house.showtime.details.zone));
        moment.rsplit_once(", ").map_or(&*moment, |(day, _)| day).to_owned()
    }

    /// A voucher's code is as good as money.
    fn code<'c>(&self, code: &'c str) -> &'c str {
        if self.links == Links::Shown { code } else { "…" }
    }

    fn letter(&self, [subject, text]: [Text; 2], values: &[(&str, &str)]) -> Sheet {
        let what = self.what();
        let values = [values, &[("what", &what)]].concat();
        Sheet {
            subject: fill(self.say(subject), &values),
            before: self.greeting().into_iter().chain([fill(self.say(text), &values)]).collect(),
            link: Some((self.words.open_order, self.link_to(&self.order))),
            ..Sheet::default()
        }
    }

    /// Adds where to send how much.
    fn with_bank_details(&self, mut sheet: Sheet, of: Instructions) -> Sheet {
        let amount = self.money(of.amount.amount);
        let lines = [
            (self.say(HOLDER), &of.holder),
            ("IBAN", &of.iban),
            ("BIC", &of.bic),
            (self.say(REFERENCE), &of.reference),
            (self.say(AMOUNT), &amount),
        ];
        let lines = lines.iter().filter(|(_, value)| !value.is_empty()).map(|(name, value)| format!("{name}: {value}"));
        sheet.cards.push(Card { title: self.say(BANK_DETAILS).to_owned(), lines: lines.collect(), link: None });
        Sheet { qr: of.qr.map(|text| (self.say(SCAN), text)), ..sheet }
    }

    pub(super) fn transfer(&self, told: Told) -> Option<Sheet> {
        let (order, unused) = (&self.order, self.state.unused_for(self.order.id));
        let received = self.money(unused);
        let cards = self.houses.iter().map(|house| self.card(house, std::iter::empty())).collect();
        let words = match (told, order.state) {
            (Told::Awaited, OrderState::Pending) => AWAITED,
            (Told::DueSoon, OrderState::Pending) => DUE_SOON,
            (Told::Short, OrderState::Pending) => SHORT,
            (Told::Ended, OrderState::Failed) => return Some(Sheet { cards, ..self.letter(LAPSED, &[]) }),
            (Told::Ended, OrderState::Cancelled) => return Some(Sheet { cards, ..self.letter(CANCELLED, &[]) }),
            (Told::Returning, _) if unused > 0 => return Some(self.letter(RETURNING, &[("received", &received)])),
            (Told::Awaited | Told::DueSoon | Told::Short | Told::Ended | Told::Returning, _) => return None,
        };
        let details = Instructions::of(self.state, order)?;
        let (amount, day) = (self.money(details.amount.amount), self.day(details.pay_by?.0));
        let sheet = self.letter(words, &[("amount", &amount), ("received", &received), ("day", &day)]);
        Some(self.with_bank_details(Sheet { cards, ..sheet }, details))
    }

    pub(super) fn gift(&self) -> Option<Sheet> {
        let ordered = self.order.buys().filter(|_| self.order.state == OrderState::Paid)?;
        let (gift, amount) = (self.state.gift(ordered.gift.id)?, self.money(self.order.total.amount));
        let code = format!("{}: {}", self.say(CODE), self.code(&gift.code));
        let lines = std::iter::once(code).chain(ordered.message.lines().map(str::to_owned)).collect();
        let card = Card {
            title: format!("{} · {amount}", self.say(GIFT_VOUCHER)),
            lines,
            link: Some(base(self.app).to_owned()),
        };
        Some(Sheet { cards: vec![card], ..self.letter(GIFT, &[("amount", &amount)]) })
    }

    pub(super) fn repaid(&self, id: RefundId) -> Option<Sheet> {
        let refund = self.order.refunds.iter().find(|refund| refund.id == id)?;
        let mut sheet = self.letter([REFUND, if self.order.buys().is_some() { GIFT_VOID } else { TICKETS_VOID }], &[]);
        for tender in self.state.credited(self.order.id, id) {
            let values = [("amount", &*self.money(-tender.amount)), ("code", self.code(&tender.reference))];
            sheet.before.push(fill(self.say(TO_GIFT), &values));
        }
        let in_money = self.state.in_money(self.order.id, refund);
        if in_money > 0 {
            let words = if self.order.online().is_some() { TO_CARD } else { TO_ACCOUNT };
            sheet.before.push(fill(self.say(words), &[("amount", &self.money(in_money))]));
        }
        Some(Sheet { cards: self.cards(|ticket| refund.tickets.contains(&ticket.id)), ..sheet })
    }

    pub(super) fn invoice(&self, sequence: u32, is_reminder: bool) -> Option<Sheet> {
        let invoice = self.state.invoice(InvoiceId { organization: self.order.organization, sequence })?;
        let to_pay = self.state.still_to_pay(&self.order);
        let words = match (is_reminder, &invoice.corrects) {
            (true, _) if to_pay == 0 => return None,
            (true, _) => INVOICE_DUE,
            (false, None) => INVOICE,
            (false, Some(_)) => CREDIT_NOTE,
        };
        let day = invoice.due_at_ms().map(|at_ms| self.day(at_ms)).unwrap_or_default();
        let sheet =
            self.letter(words, &[("number", &invoice.number()), ("amount", &self.money(to_pay)), ("day", &day)]);
        let sheet = Sheet { invoice: Some(invoice.clone()), ..sheet };
        Some(match Instructions::of(self.state, &self.order).filter(|_| invoice.corrects.is_none()) {
            Some(details) => self.with_bank_details(sheet, details),
            None => sheet,
        })
    }
}
