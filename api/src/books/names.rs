//! What the rows and columns of reports and invoices are called, in each language.

use booking::State;
use booking::books::invoices::InvoiceLine;
use booking::books::ledger::Matter;
use booking::books::report::{By, Channel, Key};
use booking::books::tenders::Method;

use crate::spreadsheet::Locale;
use crate::time;

macro_rules! words {
    ($($name:ident $texts:expr,)*) => {
        /// A word of the books.
        #[derive(Debug, Clone, Copy)]
        pub(crate) enum Word { $($name,)* }

        impl Word {
            pub(crate) fn of(self, locale: Locale) -> &'static str {
                locale.say(match self { $(Self::$name => $texts,)* })
            }
        }
    };
}

words! {
    Event ["Event", "Veranstaltung", "Événement", "Etkinlik"],
    Showtime ["Performance", "Termin", "Représentation", "Seans"],
    Date ["Date", "Datum", "Date", "Tarih"],
    Tier ["Price tier", "Preisgruppe", "Catégorie", "Fiyat grubu"],
    TicketType ["Ticket type", "Kartenart", "Tarif", "Bilet türü"],
    Rate ["VAT rate", "Steuersatz", "Taux de TVA", "KDV oranı"],
    Method ["Way to pay", "Zahlungsart", "Moyen de paiement", "Ödeme şekli"],
    Channel ["Channel", "Vertriebsweg", "Canal", "Kanal"],
    Person ["Person", "Person", "Personne", "Kişi"],
    Voucher ["Voucher", "Gutscheincode", "Code promo", "Kupon"],
    Reason ["Reason for refund", "Grund der Erstattung", "Motif du remboursement", "İade nedeni"],
    None ["None", "Ohne", "Aucun", "Yok"],
    Removed ["Removed", "Entfernt", "Supprimé", "Kaldırıldı"],
    Currency ["Currency", "Währung", "Devise", "Para birimi"],
    Tickets ["Tickets", "Karten", "Billets", "Biletler"],
    Free ["Free tickets", "Freikarten", "Billets gratuits", "Ücretsiz biletler"],
    Returned ["Tickets refunded", "Karten zurück", "Billets remboursés", "İade edilen biletler"],
    Sold ["Sales", "Verkäufe", "Ventes", "Satışlar"],
    Refunded ["Refunds", "Erstattungen", "Remboursements", "İadeler"],
    Takings ["Takings", "Einnahmen", "Recettes", "Hasılat"],
    Fees ["Fees", "Gebühren", "Frais", "Ücretler"],
    Discounts ["Discounts", "Rabatte", "Remises", "İndirimler"],
    Tax ["VAT", "USt.", "TVA", "KDV"],
    Net ["Net", "Netto", "Net", "Net"],
    Places ["Capacity", "Plätze", "Places", "Kapasite"],
    Valid ["Valid tickets", "Gültige Karten", "Billets valables", "Geçerli biletler"],
    Admitted ["Admitted", "Eingelassen", "Entrées", "Giriş yapan"],
    Index ["Log index", "Log-Index", "Index du journal", "Günlük dizini"],
    Total ["Total", "Summe", "Total", "Toplam"],
    Cash ["Cash", "Bar", "Espèces", "Nakit"],
    Card ["Card", "Karte", "Carte", "Kart"],
    Transfer ["Bank transfer", "Überweisung", "Virement", "Havale"],
    Invoice ["Invoice", "Rechnung", "Facture", "Fatura"],
    Gift ["Gift voucher", "Geschenkgutschein", "Bon cadeau", "Hediye çeki"],
    Online ["Online", "Online", "En ligne", "Çevrimiçi"],
    Elsewhere ["Other ticket system", "Anderes Ticketsystem", "Autre billetterie", "Başka bilet sistemi"],
    Mixed ["Several ways", "Mehrere Zahlungsarten", "Plusieurs moyens", "Birden fazla"],
    Desk ["Box office", "Kasse", "Guichet", "Gişe"],
    Entry ["Entry", "Buchung", "Écriture", "Kayıt"],
    Kind ["Type", "Art", "Type", "Tür"],
    Account ["Account", "Konto", "Compte", "Hesap"],
    Order ["Order", "Bestellung", "Commande", "Sipariş"],
    Description ["Description", "Bezeichnung", "Désignation", "Açıklama"],
    Quantity ["Qty", "Anzahl", "Qté", "Adet"],
    Debit ["Debit", "Soll", "Débit", "Borç"],
    Credit ["Credit", "Haben", "Crédit", "Alacak"],
    Till ["Till", "Kasse", "Caisse", "Kasa"],
    Sale ["Sale", "Verkauf", "Vente", "Satış"],
    Surplus ["Payment without tickets", "Zahlung ohne Karten", "Paiement sans billets", "Biletsiz ödeme"],
    Refund ["Refund", "Erstattung", "Remboursement", "İade"],
    Payout ["Refund paid", "Erstattung ausgezahlt", "Remboursement versé", "İade ödendi"],
    PayoutFailed ["Refund failed", "Erstattung fehlgeschlagen", "Remboursement échoué", "İade başarısız"],
    InvoicePaid ["Invoice paid", "Rechnung bezahlt", "Facture réglée", "Fatura ödendi"],
    GiftSold ["Gift voucher sold", "Gutschein verkauft", "Bon cadeau vendu", "Hediye çeki satıldı"],
    Credited ["Refund to gift voucher", "Erstattung auf Gutschein", "Remboursement en bon cadeau", "Hediye çekine iade"],
    CreditReceived ["Transfer received", "Überweisung eingegangen", "Virement reçu", "Havale alındı"],
    CreditReturned ["Transfer sent back", "Überweisung zurückgezahlt", "Virement retourné", "Havale iade edildi"],
    Reference ["Payment reference", "Verwendungszweck", "Référence de paiement", "Ödeme açıklaması"],
    Movement ["Cash in or out", "Einlage oder Entnahme", "Apport ou retrait", "Nakit giriş veya çıkış"],
    Difference ["Till difference", "Kassendifferenz", "Écart de caisse", "Kasa farkı"],
    Rounding ["Cash rounding", "Rundung", "Arrondi", "Yuvarlama"],
    Owed ["Refunds due", "Offene Erstattungen", "Remboursements dus", "Ödenecek iadeler"],
    CreditNote ["Credit note", "Rechnungskorrektur", "Avoir", "Alacak dekontu"],
    Corrects ["For invoice", "Zur Rechnung", "Sur la facture", "İlgili fatura"],
    UnitPrice ["Each", "Einzelpreis", "Prix unit.", "Birim"],
    Amount ["Amount", "Betrag", "Montant", "Tutar"],
    NetAt ["Net amount at", "Nettobetrag zu", "Montant HT à", "Matrah"],
    TaxId ["VAT number", "USt-IdNr.", "N° TVA", "Vergi no"],
    DueBy ["To be paid by", "Zu zahlen bis", "À régler avant le", "Son ödeme tarihi"],
    PaidInFull ["Paid in full. Thank you.", "Vollständig bezahlt. Vielen Dank.", "Facture acquittée. Merci.", "Tamamı ödendi. Teşekkür ederiz."],
    OpenReport ["Open the report", "Bericht öffnen", "Ouvrir le rapport", "Raporu aç"],
    NoSales ["Nothing was sold or refunded.", "Es wurde nichts verkauft oder erstattet.", "Aucune vente ni aucun remboursement.", "Satış veya iade yapılmadı."],
}

pub(super) fn by(by: By) -> Word {
    match by {
        By::Event => Word::Event,
        By::Showtime => Word::Showtime,
        By::Day => Word::Date,
        By::Tier => Word::Tier,
        By::TicketType => Word::TicketType,
        By::Tax => Word::Rate,
        By::Method => Word::Method,
        By::Channel => Word::Channel,
        By::Person => Word::Person,
        By::Voucher => Word::Voucher,
        By::Reason => Word::Reason,
    }
}

/// What a way to pay is called by programs, and by people.
pub(crate) fn method(method: Method) -> (&'static str, Word) {
    match method {
        Method::Cash => ("cash", Word::Cash),
        Method::Card => ("card", Word::Card),
        Method::Transfer => ("transfer", Word::Transfer),
        Method::Invoice => ("invoice", Word::Invoice),
        Method::Gift => ("gift", Word::Gift),
        Method::Online => ("online", Word::Online),
        Method::Elsewhere => ("elsewhere", Word::Elsewhere),
    }
}

/// The same for how a whole order was paid.
pub(crate) fn paid_by(key: &Key) -> (&'static str, Word) {
    if let Key::Method(one) = key {
        method(*one)
    } else if *key == Key::Mixed {
        ("mixed", Word::Mixed)
    } else {
        ("none", Word::None)
    }
}

pub(super) fn matter(matter: Matter) -> Word {
    match matter {
        Matter::Sale(_) => Word::Sale,
        Matter::Surplus(_) => Word::Surplus,
        Matter::Refund(..) => Word::Refund,
        Matter::Payout(..) => Word::Payout,
        Matter::PayoutFailed(..) => Word::PayoutFailed,
        Matter::InvoicePaid(_) => Word::InvoicePaid,
        Matter::GiftSold(_) | Matter::GiftOrdered(_) => Word::GiftSold,
        Matter::Credited(..) => Word::Credited,
        Matter::CreditReceived(_) => Word::CreditReceived,
        Matter::CreditReturned(_) => Word::CreditReturned,
        Matter::Movement => Word::Movement,
        Matter::Difference => Word::Difference,
    }
}

/// What a row is called by programs, and by people. Days are those of a time zone.
pub(super) fn row(state: &State, key: &Key, (locale, zone): (Locale, &str)) -> (String, String) {
    let named = |id: String, name: Option<&str>| (id, name.unwrap_or_else(|| Word::Removed.of(locale)).to_owned());
    let worded = |(id, word): (&str, Word)| (id.to_owned(), word.of(locale).to_owned());
    let title = |event| state.event(event).map(|event| &*event.details.title);
    match key {
        Key::None => worded(("", Word::None)),
        Key::Event(id) => named(id.to_string(), title(*id)),
        Key::Showtime(id) => named(id.to_string(), state.showtime(*id).and_then(|showtime| title(showtime.event))),
        Key::Day(start_ms) => {
            let day: String = time::local(*start_ms, zone).chars().take(10).collect();
            (day.clone(), day)
        }
        Key::Name(name) => (name.to_string(), name.to_string()),
        Key::Rate(rate) => (rate.to_string(), locale.rate(*rate)),
        Key::Method(_) | Key::Mixed => worded(paid_by(key)),
        Key::Channel(Channel::Online) => worded(("online", Word::Online)),
        Key::Channel(Channel::Desk) => worded(("desk", Word::Desk)),
        Key::Channel(Channel::Elsewhere) => worded(("elsewhere", Word::Elsewhere)),
        Key::Person(actor) => named(actor.to_string(), state.name_of(*actor)),
        Key::Voucher(id) => named(id.to_string(), state.voucher(*id).map(|voucher| &*voucher.code)),
    }
}

/// What a line of an invoice is for.
pub(super) fn invoice_line(locale: Locale, line: &InvoiceLine) -> String {
    let parts = [&*line.title, &line.kind, if line.is_fee { Word::Fees.of(locale) } else { "" }];
    parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" · ")
}
