//! The words of banks' tables: the names of columns, and what marks balances, returns and entries that are not booked yet.
//! To teach the reader another bank, add its words here.

use std::collections::HashMap;
use std::sync::LazyLock;

/// What a column is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    Date,
    /// With a sign, or with a `Direction` beside it.
    Amount,
    Credit,
    Debit,
    /// The amount of one transfer of the batch in the line above.
    Share,
    Direction,
    /// The same in Turkish, where A is a credit and B a debit.
    TurkishDirection,
    Balance,
    Currency,
    Payer,
    Iban,
    Text,
    /// The kind of booking. In a table without `Text`, some banks put the text here.
    Kind,
    Status,
}

/// Of several columns with one role, the one that comes first here is used.
const NAMES: [(Role, &str); 14] = [
    (
        Role::Date,
        "Buchungstag|Buchungsdatum|Buchung|Buch.-Datum|Booking date|Booked at|Date booked|Posting date|Posted date|Post date|\
         Completed date|Date completed|Date completed (UTC)|Date processed|Date de comptabilisation|Date comptable|\
         Date d'écriture|Date de fin|Datum des Abschlusses|Boekdatum|Boekingsdatum|Data di contabilizzazione|\
         Data di registrazione|Data contabile|Fecha contable|İşlem tarihi|Date|Datum|Data|Fecha|Tarih|Tarih/Saat|\
         Transaction date|Date opération|Date d'opération|Date de l'opération|dateOp|Date de transaction|Transactiedatum|\
         Uitvoeringsdatum|Data operazione|Data dell'operazione|Fecha operación|Abschlussdatum|Trade date|Started date|\
         Date started (UTC)|Date de début|Datum des Beginns|Valutadatum|Wertstellung|Wertstellungsdatum|Wert|Value date|\
         Date de valeur|Date valeur",
    ),
    (
        Role::Amount,
        "Betrag|Umsatz|Buchungsbetrag|Transaktionsbetrag|Amount|Transaction amount|Credit/Debit amount|Montant|\
         Montant de la transaction|Montant de l'opération|Bedrag|Transactiebedrag|Importo|Importo della transazione|Importe|\
         Tutar|İşlem tutarı|Value",
    ),
    (
        Role::Credit,
        "Haben|Gutschrift|Eingang|Einnahmen|Credit|Credit amount|Paid in|Money in|Deposit|Deposits|Crédit|Bij|Accredito|\
         Accreditamento|Entrate|Alacak",
    ),
    (
        Role::Debit,
        "Soll|Lastschrift|Belastung|Ausgang|Ausgaben|Debit|Debit amount|Paid out|Money out|Withdrawal|Withdrawals|Débit|Debet|\
         Af|Addebito|Debito|Uscite|Borç",
    ),
    (Role::Share, "Einzelbetrag|Individual amount|Sous-montant|Importo singolo"),
    (
        Role::Direction,
        "Soll/Haben|S/H|Soll/Haben-Kennzeichen|Belastung/Gutschrift|Debit/Credit|Credit/Debit|D/C|Dr/Cr|Cr/Dr|Débit/Crédit|\
         Sens|Af Bij|Bij/Af|Credit/Debet|Debet/Credit|Addebito/Accredito",
    ),
    (Role::TurkishDirection, "Borç/Alacak|B/A"),
    (
        Role::Balance,
        "Saldo|Saldo nach Buchung|Kontostand|Balance|Running balance|Solde|Saldo na mutatie|Saldo na trn|Bakiye",
    ),
    (
        Role::Currency,
        "Währung|Whrg.|Bewertet in|Payment currency|Currency|Ccy.|Valued in|Devise|Monnaie|Monn.|Évaluation en|Munt|Muntsoort|\
         Valutacode|Moneta|Mon.|Divisa|Para birimi|Döviz|Döviz cinsi|Valuta",
    ),
    (
        Role::Payer,
        "Zahlungspflichtige*r|Zahlungspflichtiger|Begünstigter/Zahlungspflichtiger|Name Zahlungsbeteiligter|\
         Auftraggeber/Empfänger|Auftraggeber/Begünstigter|Begünstigter/Auftraggeber|Empfänger/Zahlungspflichtiger|\
         Empfänger/Auftraggeber|Auftraggeber|Partnername|Payer name|Payer|Sender|Counterparty name|Nom de la contrepartie|\
         Nom contrepartie contient|Nom du partenaire|Naam tegenpartij|Naam van de tegenpartij|Tegenrekeninghouder|\
         Naam/Omschrijving|Gönderen|Gönderen adı|Karşı taraf|Name/Description|Name|Naam|Nom|Counterparty|Contrepartie|\
         Bénéficiaire|Empfänger|Payee",
    ),
    (
        Role::Iban,
        "IBAN Zahlungsbeteiligter|Partner IBAN|IBAN Auftraggeber|Payer IBAN|Counterparty IBAN|Counterparty account|\
         Compte contrepartie|Compte de la contrepartie|Tegenrekening|Tegenrekening IBAN/BBAN|Tegenrekeningnummer|\
         Rekeningnummer tegenpartij|Gönderen IBAN|Kontonummer/IBAN|IBAN/Kontonummer|IBAN|Kontonummer|Account number",
    ),
    (
        Role::Text,
        "Verwendungszweck|Vorgang/Verwendungszweck|VWZ|Zahlungsreferenz|Buchungs-Details|Buchungs-Info|Avisierungstext|\
         Beschreibung|Mitteilung|Mitteilungen|Umsatztext|Text|Description|Transaction description|Payment reference|Reference|\
         Details|Transaction details|Booking details|Notification text|Notifications|Narrative|Memo|Message|Purpose|Reason|\
         Booking text|Notes and #tags|Remittance information|Libellé|Libellé opération|Libellé de l'opération|Informations complémentaires|Référence|\
         Référence de paiement|Détail de l'écriture|Détails de comptabilisation|Texte de notification|Communication|\
         Communications|Motif|Omschrijving|Mededeling|Mededelingen|Vrije mededeling|Gestructureerde mededeling|\
         Betalingskenmerk|Descrizione|Descrizione della transazione|Testo di avviso|Testo d'avviso|Causale|Concepto|Açıklama|\
         İşlem açıklaması",
    ),
    (Role::Kind, "Buchungstext|Umsatzart|Label"),
    (Role::Status, "Status|State|Statut|État|Stato|Durum|Info"),
];

/// Parts of a status that say that the money has not arrived, or never will.
const NOT_BOOKED: &str = "vorgemerkt|ausstehend|offen|nichtgebucht|storniert|abgelehnt|pending|processing|scheduled|reverted|\
                          reversed|declined|failed|cancel|rejected|enattente|encours|avenir|annule|refuse|inbehandeling|\
                          geweigerd|insospeso|bekle|iptal";
/// The whole text of a line that has a date and an amount, but is a balance.
const BALANCES: &str = "anfangssaldo|endsaldo|schlusssaldo|alterkontostand|neuerkontostand|altersaldo|neuersaldo|kontostand|\
                        openingbalance|closingbalance|balancebroughtforward|balancecarriedforward|soldeinitial|soldefinal|\
                        anciensolde|nouveausolde|beginsaldo|eindsaldo|devredenbakiye";
/// How the label of a sum or a balance begins.
const SUMS: &str = "saldo|summe|gesamt|total|totaal|balance|solde|toplam|bakiye";
/// How the kind of booking begins when money only comes back.
const RETURNS: &str = "storno|retoure|ruckuberweisung|rueckueberweisung|ruckbuchung|rueckbuchung|wiedergutschrift";
/// No name or label is longer.
const BYTES_MAX: usize = 80;

/// Only the ASCII letters and digits, in lower case. This much of a name survives a wrong code page.
fn ascii(text: &str) -> String {
    text.chars().filter(char::is_ascii_alphanumeric).map(|c| c.to_ascii_lowercase()).collect()
}

/// The same, but letters with accents stay as plain letters. Empty for a text that is too long to be a name.
fn plain(text: &str) -> String {
    let base = |c: char| match c {
        'ä' | 'à' | 'â' => 'a',
        'ç' => 'c',
        'é' | 'è' | 'ê' => 'e',
        'ğ' => 'g',
        'ı' | 'î' => 'i',
        'ö' | 'ó' => 'o',
        'ş' => 's',
        'ü' => 'u',
        other => other,
    };
    if text.len() > BYTES_MAX {
        return String::new();
    }
    text.chars().flat_map(char::to_lowercase).map(base).filter(char::is_ascii_alphanumeric).collect()
}

/// The role of a column by its name, and the name's rank within the role: lower is better.
pub(super) fn role(name: &str) -> Option<(Role, usize)> {
    static KNOWN: LazyLock<HashMap<String, (Role, usize)>> = LazyLock::new(|| {
        let mut known = HashMap::new();
        for (role, names) in NAMES {
            for (rank, name) in names.split('|').enumerate() {
                for spelling in [plain(name), ascii(name), plain(&name.replace('ä', "ae").replace('ü', "ue"))] {
                    known.entry(spelling).or_insert((role, rank));
                }
            }
        }
        known
    });
    KNOWN.get(&plain(name)).or_else(|| KNOWN.get(&ascii(name))).copied()
}

pub(super) fn is_not_booked(status: &str) -> bool {
    let status = plain(status);
    !status.is_empty() && NOT_BOOKED.split('|').any(|word| status.contains(word))
}

pub(super) fn is_balance(cell: &str) -> bool {
    let cell = plain(cell);
    !cell.is_empty() && BALANCES.split('|').any(|word| cell == word)
}

pub(super) fn is_sum(cell: &str) -> bool {
    let cell = plain(cell);
    !cell.is_empty() && SUMS.split('|').chain(BALANCES.split('|')).any(|word| cell.starts_with(word))
}

pub(super) fn is_return(kind: &str) -> bool {
    let kind = plain(kind);
    RETURNS.split('|').any(|word| kind.starts_with(word))
}
