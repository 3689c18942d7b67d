//! The vocabulary of banks' CSV exports: column names, and the words that indicate balances, returned payments and
//! entries that are not booked yet. To support another bank, add its words here.

use std::collections::HashMap;
use std::sync::LazyLock;

use crate::Role;

/// The known column names for each role. If several columns have the same role, the name listed first wins.
/// The identities of stored credits depend on this table, so new names go into `MORE_COLUMN_NAMES`.
const COLUMN_NAMES: [(Role, &str); 14] = [
    (
        Role::Date,
        "Buchungstag|Buchungsdatum|Buchung|Buch.-Datum|Booking date|Booked at|Date booked|Posting date|Posted date|Post date|\
         Completed date|Date completed|Date completed (UTC)|Date processed|Date de comptabilisation|Date comptable|\
         Date d'écriture|Date de fin|Datum des Abschlusses|Boekdatum|Boekingsdatum|Data di contabilizzazione|\
         Data di registrazione|Data contabile|Fecha contable|İşlem tarihi|Date|Datum|Data|Fecha|Tarih|Tarih/Saat|\
         Transaction date|Date opération|Date d'opération|Date de l'opération|dateOp|Date de transaction|Transactiedatum|\
         Uitvoeringsdatum|Data operazione|Data dell'operazione|Fecha operación|Abschlussdatum|Trade date|Started date|\
         Date started (UTC)|Date de début|Datum des Beginns",
    ),
    (Role::ValueDate, "Valutadatum|Wertstellung|Wertstellungsdatum|Wert|Value date|Date de valeur|Date valeur"),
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
    (Role::BatchItemAmount, "Einzelbetrag|Individual amount|Sous-montant|Importo singolo"),
    (
        Role::Direction,
        "Soll/Haben|S/H|Soll/Haben-Kennzeichen|Belastung/Gutschrift|Debit/Credit|Credit/Debit|D/C|Dr/Cr|Cr/Dr|Débit/Crédit|\
         Sens|Af Bij|Bij/Af|Credit/Debet|Debet/Credit|Addebito/Accredito|Borç/Alacak|B/A",
    ),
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
    (Role::TransactionType, "Buchungstext|Umsatzart|Label"),
    (Role::Status, "Status|State|Statut|État|Stato|Durum|Info"),
];

/// The rank of the first name in `MORE_COLUMN_NAMES`.
pub(super) const MORE_RANK: usize = 1_000;
/// Names that rank below all of `COLUMN_NAMES`. They do not affect the identity of credits in a table that can be read
/// without them.
const MORE_COLUMN_NAMES: [(Role, &str); 14] = [
    (
        Role::Date,
        "Data registrazione|Data contabilizzazione|Data di contabilità|Date compta|\
         Date d'enregistrement|Date de l'écriture|Gebucht am|Buchungsdat.|Booked|Booked on|Book date|Entry date|\
         Accounting date|Finished on|Completed on|Date posted|Settlement date|Transaktionsdatum|Umsatzdatum|Belegdatum|\
         Ausführungsdatum|Abschluss|Date d'exécution|Date de l'achat|Date transaction|Data transazione|\
         Data della transazione|Data di transazione|Data movimento|Trans. date|Txn date|\
         Payment date|Effective date|Fecha de operación|F. operación|Verwerkingsdatum|Hareket tarihi|Date and time|\
         Date/time|Timestamp|Created on|Created|Execution date|Datum verrekening|Datum verrichting|Paid date|\
         Date d'achat|Erfassungsdatum|Auftragsdatum",
    ),
    (
        Role::ValueDate,
        "Valuta date|Data valuta|Data di valuta|Date valuta|Valeur|dateVal|Fecha valor|F. valor|Rentedatum|Interest date|\
         Valör|Valör tarihi|Wertstellung (Valuta)|Val. Datum",
    ),
    (
        Role::Amount,
        "Target amount (after fees)|Betrag in Kontowährung|Gutschrift/Belastung Betrag|Betrag der Transaktion|Zahlungsbetrag|\
         Montant du crédit/débit|Montant crédit/débit|Importo di accredito/addebito|Importo accredito/addebito|\
         Importo dell'operazione|Ammontare|Somme|Booking amount|Payment amount|Billing amount|Gross|Brutto|Miktar|Cantidad|\
         Betrag Transaktion|Paid amount",
    ),
    (
        Role::Credit,
        "Accrediti|Credito|Avere|Entrata|Importo accredito|Gutschriften|Gutschriftsbetrag|Eingänge|Einnahme|Einzahlung|\
         Zahlungseingang|Betrag Haben|Umsatz Haben|Credits|In|Inflow|Amount in|Money received|Received|Deposit amount|\
         Montant crédit|Montant du crédit|Entrée|Entrées|Recette|Recettes|Abono|Haber|Ingresos|Bedrag bij|Yatan|Gelen",
    ),
    (
        Role::Debit,
        "Addebiti|Dare|Uscita|Importo addebito|Belastungen|Belastungsbetrag|Lastschriften|Ausgänge|Ausgabe|Auszahlung|\
         Zahlungsausgang|Betrag Soll|Umsatz Soll|Debits|Out|Outflow|Amount out|Money spent|Spent|Withdrawal amount|\
         Montant débit|Montant du débit|Sortie|Sorties|Dépense|Dépenses|Cargo|Debe|Gastos|Bedrag af|Çekilen|Giden",
    ),
    (
        Role::BatchItemAmount,
        "Betrag Detail|Detailbetrag|Teilbetrag|Amount details|Amount detail|Detail amount|Montant détail|Montant détaillé|\
         Montant individuel|Montant unitaire|Importo dettaglio|Importo parziale|Singolo importo|\
         Betrag Einzelzahlung|Single amount|Montant paiement individuel|Importo pagamento singolo|Deelbedrag",
    ),
    (
        Role::Direction,
        "Direction|Richtung|Direzione|Richting|Yön|In/Out|C/D|Haben/Soll|Gutschrift/Belastung|Crédit/Débit|Dare/Avere|Segno|\
         Credit/Debit indicator|Debit/Credit indicator|Debit or credit|Credit or debit|CdtDbtInd|\
         Debit/Kredit|Debito/Credito",
    ),
    (Role::Balance, "Account balance|Closing balance|Solde comptable|Saldo contabile|Güncel bakiye|Kalan bakiye"),
    (
        Role::Currency,
        "Target currency|Whg|Kontowährung|Account currency|Currency code|Moneda|Credit currency|Buchungswährung|Div.",
    ),
    (
        Role::Payer,
        "Source name|Sender name|Remitter|Debtor|Debtor name|Partner name|Counter party|Payee/Payer|Payer/Payee|From|\
         Absender|Zahler|Auftraggebername|Name Auftraggeber|Name des Partners|Gegenpartei|Sender/Empfänger|\
         Donneur d'ordre|Émetteur|Expéditeur|Tiers|Ordinante|Mittente|Controparte|Ordenante|Tegenpartij|Gönderici",
    ),
    (
        Role::Text,
        "Zahlungszweck|Zahlungsgrund|Zweck|Buchungsinformationen|Bemerkung|Bemerkungen|Nachricht|Referenz|\
         Texte|Texte comptable|Texte de comptabilisation|Motif du paiement|Libellé simplifié|Intitulé|Objet|Remarque|\
         Testo|Testo di registrazione|Testo contabile|Dettagli|Descrizione operazione|Descrizione estesa|Motivo|\
         Motivo del pagamento|Comunicazioni|Messaggio|Payment purpose|Payment details|Transaction narrative|\
         Particulars|Remarks|Notes|Note|Comment|Descripción|Observaciones|Beschrijving|Toelichting|\
         Referenznummer|Reference number|Numéro de référence|Numero di riferimento",
    ),
    (Role::Iban, "Sender IBAN|Debtor IBAN|IBAN des Partners|IBAN Gegenkonto|IBAN tegenpartij|IBAN ordinante"),
    (Role::Status, "Transaction status|Buchungsstatus"),
    // Names that can also mean a row number or the payer's own reference do not belong here.
    (
        Role::BankReference,
        "Transaction ID|TransferWise ID|Transaktions-Nr.|Transaktions-ID|Transaktionsnummer|Transaktionscode|Transaction no.|\
         Bank reference|Bankreferenz|ZKB-Referenz|ZKB reference|Buchungsreferenz|No de transaction|N° de transaction|\
         N. di transazione|ID transazione|Transactiereferentie|Dekont no",
    ),
];

/// Substrings of a status that mean that the money has not arrived, or never will.
const NOT_BOOKED: &str = "vorgemerkt|ausstehend|offen|nichtgebucht|storniert|abgelehnt|pending|processing|scheduled|reverted|\
                          reversed|declined|failed|cancel|refunded|rejected|enattente|encours|avenir|annule|refuse|inbehandeling|\
                          geweigerd|insospeso|bekle|iptal|vormerk|reserv|pendent|prenotat";
/// Substrings of a status that mean that the money has arrived, unless they are negated.
const BOOKED: &str = "book|complet|clear|post|settle|execut|process|success|succeed|paid|receiv|done|confirm|approv|final|\
                      reconcil|credit|bucht|abgeschlossen|ausgefu|erledigt|erfolgreich|abgerechnet|bezahlt|termin|\
                      effectu|comptabilis|valid|eseguit|contabiliz|boekt|voltooid|verwerkt|uitgevoerd|tamamlan|basarili|\
                      gerceklesti|onaylan|realizad";
const NEGATIONS: &str = "not|non|un|incomplet|nicht|niet";
/// Cell texts that mark a line with a date and an amount as a balance.
const BALANCE_LABELS: &str = "anfangssaldo|endsaldo|schlusssaldo|alterkontostand|neuerkontostand|altersaldo|neuersaldo|kontostand|\
                        openingbalance|closingbalance|balancebroughtforward|balancecarriedforward|soldeinitial|soldefinal|\
                        anciensolde|nouveausolde|beginsaldo|eindsaldo|devredenbakiye|saldovortrag|eroffnungssaldo|\
                        tagessaldo|previousbalance|beginningbalance|startingbalance|endingbalance|soldeprecedent|\
                        saldoiniziale|saldofinale|saldocontabileiniziale|saldocontabilefinale|saldoanterior";
/// What comes before the date in labels such as "Saldo per 31.12.2026".
const DATED_BALANCE_LABELS: &str =
    "saldoper|saldoam|saldoal|kontostandam|kontostandvom|kontostandper|soldeau|balanceasof|balanceat";
/// Prefixes of the labels of totals and balances.
const TOTAL_PREFIXES: &str = "saldo|summe|umsatztotal|gesamt|total|totaal|balance|solde|toplam|bakiye";
/// Prefixes of the transaction types for returned or reversed payments.
const RETURN_PREFIXES: &str =
    "storno|retoure|ruckuberweisung|rueckueberweisung|ruckbuchung|rueckbuchung|wiedergutschrift";
/// Parts of the names of columns that hold a text.
const TEXT_STEMS: &str = "text|testo|descri|beschreib|bezeichnung|detail|dettagl|libell|mitteilung|messag|comunicazion|\
                          communication|zweck|purpose|remittance|narrative|omschrijving|mededeling|aciklama|zusatzinfo";
/// Words that banks put into column names or leave out.
const FILLER_WORDS: &str = "d de del dell della der des di du l la of the van";
/// The longest text that can be a column name or a label.
const BYTES_MAX: usize = 80;

/// Keeps only ASCII letters and digits, in lower case. These characters are the same even if the file was decoded with
/// the wrong code page.
pub(super) fn ascii_only(text: &str) -> String {
    text.chars().filter(char::is_ascii_alphanumeric).map(|c| c.to_ascii_lowercase()).collect()
}

/// Like `ascii_only`, but turns accented letters into their base letters. Returns an empty string if the text is too
/// long to be a name.
fn fold_accents(text: &str) -> String {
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

/// A name's words in alphabetical order, without fillers. `None` for a single word, which says too little.
fn word_set(name: &str) -> Option<String> {
    let words = name.split(|c: char| !c.is_alphanumeric()).map(fold_accents);
    let mut words: Vec<String> =
        words.filter(|word| !word.is_empty() && FILLER_WORDS.split(' ').all(|filler| filler != word)).collect();
    words.sort_unstable();
    (words.len() > 1).then(|| words.join(" "))
}

/// The role of a column with this name, and the name's rank within that role. A lower rank is better.
pub(super) fn role(name: &str) -> Option<(Role, usize)> {
    listed_role(name).or_else(|| similar_role(name).map(|(role, rank)| (role, 2 * MORE_RANK + rank)))
}

/// The role of a known name that is worded differently, or that is one part of a name such as "Message / Reference".
fn similar_role(name: &str) -> Option<(Role, usize)> {
    static KNOWN: LazyLock<HashMap<String, (Role, usize)>> = LazyLock::new(|| {
        let names = COLUMN_NAMES.into_iter().chain(MORE_COLUMN_NAMES).flat_map(|(_, names)| names.split('|'));
        // In reverse, so that the name listed first wins.
        names.rev().filter_map(|name| Some((word_set(name)?, listed_role(name)?))).collect()
    });
    if name.len() > BYTES_MAX {
        return None;
    }
    let by_part = || listed_role(name.split_once('/')?.0).filter(|(role, _)| matches!(role, Role::Text | Role::Payer));
    word_set(name).and_then(|words| KNOWN.get(&words).copied()).or_else(by_part)
}

/// Whether an unknown column name suggests a text, like "Additional description".
pub(super) fn suggests_text(name: &str) -> bool {
    let folded = fold_accents(name);
    role(name).is_none() && TEXT_STEMS.split('|').any(|stem| folded.contains(stem))
}

fn listed_role(name: &str) -> Option<(Role, usize)> {
    static KNOWN: LazyLock<HashMap<String, (Role, usize)>> = LazyLock::new(|| {
        let mut known = HashMap::new();
        let tables = COLUMN_NAMES.map(|row| (0, row)).into_iter().chain(MORE_COLUMN_NAMES.map(|row| (MORE_RANK, row)));
        for (first_rank, (role, names)) in tables {
            for (rank, name) in (first_rank..).zip(names.split('|')) {
                for spelling in
                    [fold_accents(name), ascii_only(name), fold_accents(&name.replace('ä', "ae").replace('ü', "ue"))]
                {
                    known.entry(spelling).or_insert((role, rank));
                }
            }
        }
        known
    });
    KNOWN.get(&fold_accents(name)).or_else(|| KNOWN.get(&ascii_only(name))).copied()
}

/// Whether this names a direction column in Turkish, where A means credit and B debit.
pub(super) fn is_turkish_direction(name: &str) -> bool {
    ["borcalacak", "ba"].contains(&&*fold_accents(name)) || ascii_only(name) == "boralacak"
}

pub(super) fn is_not_booked(status: &str) -> bool {
    let status = fold_accents(status);
    !status.is_empty() && NOT_BOOKED.split('|').any(|word| status.contains(word))
}

/// Whether a cell in the status column `name` leaves open whether the money has arrived. A column "Info" holds remarks
/// of any kind, and a code of one or two characters cannot be told from a bank's own mark for booked entries.
pub(super) fn is_unknown_status(name: &str, status: &str) -> bool {
    let status = fold_accents(status);
    let is_booked = BOOKED.split('|').any(|word| status.contains(word))
        && !NEGATIONS.split('|').any(|word| status.starts_with(word));
    status.len() > 2 && !is_booked && !name.eq_ignore_ascii_case("info")
}

pub(super) fn is_balance(cell: &str) -> bool {
    let cell = fold_accents(cell);
    let label = cell.trim_end_matches(|c: char| c.is_ascii_digit());
    let labels = if label == cell { BALANCE_LABELS } else { DATED_BALANCE_LABELS };
    !label.is_empty() && labels.split('|').any(|word| label == word)
}

pub(super) fn is_sum(cell: &str) -> bool {
    let cell = fold_accents(cell);
    !cell.is_empty() && TOTAL_PREFIXES.split('|').chain(BALANCE_LABELS.split('|')).any(|word| cell.starts_with(word))
}

/// Whether a column names the account that the file is for.
pub(super) fn is_own_account(name: &str) -> bool {
    ["Auftragskonto", "IBAN Auftragskonto", "Eigene IBAN", "Rekening"].iter().any(|own| own.eq_ignore_ascii_case(name))
}

pub(crate) fn is_return(kind: &str) -> bool {
    let kind = fold_accents(kind);
    RETURN_PREFIXES.split('|').any(|word| kind.starts_with(word))
}
