//! Whether a status in another ticket system's export means that a ticket is sold, and paid. Only whole, known words decide:
//! "refund requested" and "not cancelled" contain one, and mean something else.
import { squeezed } from './table';

export type Meaning = 'sold' | 'unpaid' | 'unsold' | 'unknown';

const words = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/));

const SOLD = words(`paid fullypaid paidinfull paymentreceived sold valid active ok complete completed confirmed issued
  attending checkedin notcheckedin attended scanned printed used redeemed admitted free freeorder comp complimentary
  nopaymentrequired succeeded successful bezahlt gezahlt verkauft gültig aktiv abgeschlossen bestätigt teilnehmend
  nimmtteil eingecheckt gedruckt eingelöst entwertet freikarte kostenlos ödendi ödenmiş satildi geçerli aktif onaylandi
  tamamlandi katiliyor kullanildi ücretsiz`);
const UNPAID = words(`unpaid notpaid pending paymentpending pendingpayment awaitingpayment awaitingofflinepayment
  overdue invoiced oninvoice outstanding paymentdue unbezahlt nichtbezahlt offen ausstehend zahlungausstehend überfällig
  aufrechnung ödenmedi ödenmemiş bekliyor beklemede ödemebekliyor ödemebekleniyor`);
const UNSOLD = words(`approvalpending reserved reservation held onhold expired abandoned incomplete failed paymentfailed
  declined denied rejected cancelled canceled void voided invalid deleted refunded fullyrefunded returned chargeback
  chargedback notattending waitlist waitlisted waitinglist unsold available blocked locked merchandise addon testorder
  freigabeausstehend reserviert reservierung abgelaufen abgebrochen fehlgeschlagen abgelehnt storniert storno ungültig
  gelöscht erstattet rückerstattet zurückerstattet zurückgegeben nimmtnichtteil nichtteilnehmend warteliste gesperrt
  blockiert rezerve süresidoldu başarisiz iptal iptaledildi geçersiz silindi iade iadeedildi katilmiyor bloke`);
const YES = words('yes y true x 1 ja j wahr evet doğru');
const NO = words('no n false none na nein falsch keine hayir yanliş yok notrefunded norefund notcancelled');

/** One word against a ticket is enough, but all have to be for it. */
const combined = (meanings: Meaning[]): Meaning =>
  (['unsold', 'unknown', 'unpaid'] as const).find((meaning) => meanings.includes(meaning)) ?? 'sold';

export function meaningOf(status: string): Meaning {
  const of = (text: string): Meaning => {
    const key = squeezed(text);
    if (UNPAID.has(key)) return 'unpaid';
    return SOLD.has(key) ? 'sold' : UNSOLD.has(key) ? 'unsold' : 'unknown';
  };
  const whole = of(status);
  // Such as "pending (overdue)" or "Refunded/Cancelled".
  const parts = status.split(/[,/()]| - /).filter(squeezed);
  return whole === 'unknown' && parts.length > 1 ? combined(parts.map(of)) : whole;
}

/** Yes or no, if the text is one of them. An amount of nothing is no. */
export function flagOf(text: string): boolean | undefined {
  if (/^[✓✔]$/.test(text) || (!/\d[.,]/.test(text) && YES.has(squeezed(text)))) return true;
  return NO.has(squeezed(text)) || /^[^1-9]*0[^1-9]*$/.test(text) || !squeezed(text) ? false : undefined;
}

export type StatusCell = { column: 'status' | 'cancelled' | 'blocked'; heading: string; text: string };
type Status = { status: string; meaning: Meaning };

const DATE = /\d{1,4}[./-]\d{1,2}[./-]\d{1,4}|\d{1,2} \p{L}{3,} \d{4}/u;
/** Headings of columns in which a value may be about a part of the line or of the money. */
const PARTLY = /partial|teil|kismi|amount|total|betrag|tutar|tickets/;
const VALID_IF_YES = /paid|valid|active|confirmed|sold|attending|zahlt|gültig|öden|geçerli/;

function statusOfCell({ column, heading, text }: StatusCell, count: number): Status | undefined {
  const [flag, key] = [flagOf(text), squeezed(heading)];
  if (column === 'status') {
    if (!text) return undefined;
    if (flag === undefined) return { status: text, meaning: meaningOf(text) };
    const isClear = VALID_IF_YES.test(key) && !/^(un|in|not|nicht)/.test(key);
    const ifNo = /paid|zahlt|öden/.test(key) ? 'unpaid' : 'unsold';
    return { status: `${heading}: ${text}`, meaning: !isClear ? 'unknown' : flag ? 'sold' : ifNo };
  }
  if (flag === false) return undefined;
  const isWhole = !PARTLY.test(key) && !(text === '1' && count > 1);
  if (isWhole && (flag || DATE.test(text))) return { status: heading || text, meaning: 'unsold' };
  // Amounts and dates differ from line to line, and are asked about together.
  if (/\d/.test(text)) return { status: `${heading} ≠ 0`, meaning: 'unknown' };
  const isFinal = isWhole && /^(fully)?refunded$|^cancell?ed$|^storniert$|^erstattet$/.test(squeezed(text));
  return { status: `${heading}: ${text}`, meaning: isFinal ? 'unsold' : 'unknown' };
}

/** The status of a line of `count` tickets, from all columns that say something about it. */
export function statusOfLine(cells: StatusCell[], count: number): Status {
  const parts = cells.flatMap((cell) => statusOfCell(cell, count) ?? []);
  return {
    status: [...new Set(parts.map(({ status }) => status))].join(' · '),
    meaning: combined(parts.map(({ meaning }) => meaning)),
  };
}
