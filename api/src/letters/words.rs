//! Texts in e-mails that are not part of any template, in English, German and Turkish like the web UI. Names are in
//! braces: see [`fill`]. Deliberately not here: dates, amounts, and what is also printed on tickets (`tickets::words`).

/// The words of a language.
pub struct Words {
    /// BCP 47.
    pub language: &'static str,
    pub(super) greeting: &'static str,
    pub(super) open_tickets: &'static str,
    /// Why not to hand the link on.
    pub(super) keep: &'static str,
    pub(super) subtotal: &'static str,
    pub(super) discount: &'static str,
    pub(super) included: &'static str,
    pub(super) total: &'static str,
    pub(super) open_order: &'static str,
    pub(super) open_ticket: &'static str,
    pub(super) orders_subject: &'static str,
    pub(super) orders: &'static str,
    pub(super) not_asked: &'static str,
    pub(super) account_subject: &'static str,
    pub(super) account: &'static str,
    pub(super) invited_subject: &'static str,
    pub(super) invited: &'static str,
    pub(super) address_subject: &'static str,
    pub(super) address: &'static str,
    pub(super) follow: &'static str,
    pub(super) password_set_subject: &'static str,
    pub(super) password_set: &'static str,
    pub(super) address_changed_subject: &'static str,
    pub(super) address_changed: &'static str,
    pub(super) factor_removed_subject: &'static str,
    pub(super) factor_removed: &'static str,
    pub(super) passkey_added_subject: &'static str,
    pub(super) passkey_added: &'static str,
    /// Before the subject of an e-mail that somebody sends to see it.
    pub(super) trial: &'static str,
}

const ENGLISH: Words = Words {
    language: "en",
    greeting: "Hello {name},",
    open_tickets: "Show my tickets",
    keep: "Anyone with these links can use your tickets, so don’t share them publicly.",
    subtotal: "Tickets",
    discount: "Discount",
    included: "including {name}",
    total: "Total",
    open_order: "View your order",
    open_ticket: "Show my ticket",
    orders_subject: "Your orders",
    orders: "Here are your upcoming orders. Each link opens an order with its tickets.",
    not_asked: "Didn’t ask for this e-mail? You can safely ignore it.",
    account_subject: "Your account",
    account: "Use this link within half an hour to choose your password.",
    invited_subject: "You are invited",
    invited: "{name} has invited you to join the team. Use this link within a week to accept.",
    address_subject: "Your new address",
    address: "Use this link within half an hour to confirm that this is the new address of your account.",
    follow: "Continue",
    password_set_subject: "Your password was changed",
    password_set: "If this wasn’t you, ask for a link to your account and choose a new password.",
    address_changed_subject: "Your address was changed",
    address_changed: "Your account now has a different address. If this wasn’t you, contact the organizer.",
    factor_removed_subject: "Your second factor was turned off",
    factor_removed: "You now sign in with your password alone. If this wasn’t you, ask for a link to your account and choose a new password.",
    passkey_added_subject: "A passkey was added",
    passkey_added: "It can sign in to your account without the password. If this wasn’t you, remove it on your account page and change your password.",
    trial: "Test: {subject}",
};

const GERMAN: Words = Words {
    language: "de",
    greeting: "Guten Tag {name},",
    open_tickets: "Tickets anzeigen",
    keep: "Wer diese Links hat, kann Ihre Tickets verwenden: Bitte geben Sie sie nicht weiter.",
    subtotal: "Tickets",
    discount: "Ermäßigung",
    included: "darin {name}",
    total: "Summe",
    open_order: "Bestellung ansehen",
    open_ticket: "Ticket anzeigen",
    orders_subject: "Ihre Bestellungen",
    orders: "Ihre kommenden Bestellungen finden Sie unten. Jeder Link öffnet eine Bestellung mit ihren Tickets.",
    not_asked: "Sie haben diese E-Mail nicht angefordert? Dann können Sie sie einfach ignorieren.",
    account_subject: "Ihr Konto",
    account: "Über diesen Link können Sie innerhalb einer halben Stunde Ihr Passwort festlegen.",
    invited_subject: "Sie sind eingeladen",
    invited: "{name} lädt Sie zur Mitarbeit ein. Der Link ist eine Woche lang gültig.",
    address_subject: "Ihre neue Adresse",
    address: "Bestätigen Sie mit diesem Link innerhalb einer halben Stunde, dass dies die neue Adresse Ihres Kontos ist.",
    follow: "Weiter",
    password_set_subject: "Ihr Passwort wurde geändert",
    password_set: "Wenn Sie das nicht waren, fordern Sie einen Link zu Ihrem Konto an und legen Sie ein neues Passwort fest.",
    address_changed_subject: "Ihre Adresse wurde geändert",
    address_changed: "Ihr Konto hat jetzt eine andere Adresse. Wenn Sie das nicht waren, wenden Sie sich an den Veranstalter.",
    factor_removed_subject: "Ihr zweiter Faktor wurde abgeschaltet",
    factor_removed: "Sie melden sich jetzt nur noch mit Ihrem Passwort an. Wenn Sie das nicht waren, fordern Sie einen Link zu Ihrem Konto an und legen Sie ein neues Passwort fest.",
    passkey_added_subject: "Ein Passkey wurde hinzugefügt",
    passkey_added: "Damit kann man sich ohne Passwort bei Ihrem Konto anmelden. Wenn Sie das nicht waren, entfernen Sie ihn auf Ihrer Kontoseite und ändern Sie Ihr Passwort.",
    trial: "Test: {subject}",
};

const TURKISH: Words = Words {
    language: "tr",
    greeting: "Merhaba {name},",
    open_tickets: "Biletleri aç",
    keep: "Bu bağlantılara sahip olan herkes biletlerinizi kullanabilir; lütfen paylaşmayın.",
    subtotal: "Biletler",
    discount: "İndirim",
    included: "{name} dahil",
    total: "Toplam",
    open_order: "Siparişi aç",
    open_ticket: "Bileti aç",
    orders_subject: "Siparişleriniz",
    orders: "Yaklaşan siparişleriniz burada. Her bağlantı bir siparişi biletleriyle açar.",
    not_asked: "Bu e-postayı siz istemediyseniz dikkate almayabilirsiniz.",
    account_subject: "Hesabınız",
    account: "Parolanızı belirlemek için yarım saat içinde bu bağlantıyı açın.",
    invited_subject: "Davet edildiniz",
    invited: "{name} sizi birlikte çalışmaya davet ediyor. Bu bağlantıyı bir hafta içinde açın.",
    address_subject: "Yeni adresiniz",
    address: "Yarım saat içinde bu bağlantıyı açın; hesabınızın adresi bu olur.",
    follow: "Bağlantıyı aç",
    password_set_subject: "Parolanız belirlendi",
    password_set: "Siz yapmadıysanız başka bir parola belirleyin: hesabınıza bir bağlantı isteyin.",
    address_changed_subject: "Adresiniz değiştirildi",
    address_changed: "Hesabınızın artık başka bir adresi var. Siz yapmadıysanız düzenleyene yazın.",
    factor_removed_subject: "İkinci adımınız kapatıldı",
    factor_removed: "Artık yalnızca parolanızla giriş yapılıyor. Siz yapmadıysanız başka bir parola belirleyin: hesabınıza bir bağlantı isteyin.",
    passkey_added_subject: "Geçiş anahtarı eklendi",
    passkey_added: "Hesabınıza parolasız giriş yapar. Siz eklemediyseniz hesap sayfanızdan kaldırın ve başka bir parola belirleyin.",
    trial: "Deneme: {subject}",
};

impl Words {
    /// Of a BCP 47 language tag; English if it is none of ours.
    pub fn of(language: Option<&str>) -> &'static Self {
        match language.and_then(|tag| tag.split(['-', '_']).next()).map(str::to_ascii_lowercase).as_deref() {
            Some("de") => &GERMAN,
            Some("tr") => &TURKISH,
            Some(_) | None => &ENGLISH,
        }
    }
}

/// Puts values where their names stand in braces. What is in a value stays as it is.
pub fn fill(text: &str, values: &[(&str, &str)]) -> String {
    let mut out = String::with_capacity(text.len() + 64);
    let mut rest = text;
    while let Some((before, from)) = rest.split_once('{') {
        out.push_str(before);
        let (name, after) = from.split_once('}').unwrap_or((from, ""));
        out.push_str(values.iter().find(|(known, _)| *known == name).map_or("", |(_, value)| value));
        rest = after;
    }
    out + rest
}
