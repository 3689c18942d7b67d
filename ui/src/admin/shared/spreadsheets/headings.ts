//! The column headings under which ticket systems export quantities, amounts and statuses, and which to prefer if a file
//! has several. Headings are written as `squeezed` leaves them.
import { type Line, type Meant, type Remembered, squeezed } from './table';
import type { Column } from './columns';
import { flagOf, meaningOf } from './statuses';

/** What a file may have several columns of, such as an order status and a payment status. */
export const REPEATABLE = ['status', 'cancelled'] as const;

export const QUANTITY_HEADINGS = `quantity qty ticketquantity ticketqty quantitysold qtysold tickets ticketcount
  ticketssold ticketspurchased totaltickets numberoftickets nooftickets numtickets oftickets numberofseats noofseats
  ofseats positions anzahl anz menge stückzahl karten kartenanzahl ticketanzahl anzahlkarten anzahltickets anzahlderkarten
  anzahldertickets anzahlplätze positionen adet miktar biletadedi biletsayisi`.replace(/\s+/g, ' ');

/**
 * What an amount is for, judging by its heading: one ticket, the tickets of its line, or the whole order. A `price` is
 * usually for one ticket, but not in every system.
 */
export type AmountKind = 'ticket' | 'price' | 'line' | 'order';

/** What has arrived so far, which lacks whatever is still owed. */
const RECEIVED = `totalpaid amountpaid paidamount paidtotal paid bezahlt gezahlt bezahlterbetrag gezahlterbetrag ödenen
  ödenentutar`.replace(/\s+/g, ' ');

/** "Amount due" is not among them, because some systems mean the whole amount by it. */
export const OWED_HEADINGS = `orderstillowes stillowes stillowed owes owed owing amountowed amountowing balancedue
  balanceowed balanceoutstanding amountoutstanding outstanding outstandingamount outstandingbalance orderbalance
  offenerbetrag restbetrag nochoffen kalantutar kalanborç`.replace(/\s+/g, ' ');

/** What was paid comes before what a ticket costs, because of discounts. The first that a file has is used. */
export const AMOUNT_HEADINGS: [AmountKind, string][] = [
  ['price', 'pricepaid paidprice bezahlterpreis gezahlterpreis ödenenfiyat'],
  ['line', RECEIVED],
  ['line', 'zahlbetrag linetotal itemtotal tickettotal'],
  ['ticket', 'unitprice priceperticket priceeach einzelpreis stückpreis preisprokarte preisproticket birimfiyat'],
  ['price', 'price ticketprice seatprice saleprice orderitemprice grossprice preis kartenpreis ticketpreis'],
  ['price', 'verkaufspreis bruttopreis endpreis fiyat biletfiyati ücret'],
  ['line', 'total totalprice totalamount totalcost totalvalue totalgross grosstotal grosssales gross amount'],
  ['line', 'gesamt gesamtpreis gesamtbetrag summe betrag brutto bruttobetrag bruttoumsatz tutar toplam toplamtutar'],
  ['order', 'ordertotal ordervalue orderamount bookingtotal bookingvalue grandtotal bestellsumme bestellwert'],
  ['order', 'gesamtsumme rechnungsbetrag sipariştutari sipariştoplami geneltoplam'],
  ['ticket', 'facevalue'],
];

/** Columns that are empty, `No` or 0 for a valid ticket. */
export const CANCELLED_HEADINGS = `cancelled canceled iscancelled iscanceled ordercancelled ordercanceled cancelledat
  canceledat cancellationdate datecancelled void voided isvoid voidedat deleted returned refunded isrefunded refundedat
  refunddate refundstatus isfullyrefunded ispartiallyrefunded refund refunds totalrefunded refundedamount refundamount
  amountrefunded ticketsrefunded storniert storno stornodatum storniertam stornierungsdatum erstattet erstattung
  erstatteterbetrag iptal iptaledildi iptaltarihi iade iadeedildi iadetutari`.replace(/\s+/g, ' ');

/** Columns that say `Yes` for a valid ticket. */
const VALID = /^(is)?(paid|valid|active|confirmed|sold|attending|bezahlt|gezahlt|gültig|ödendi|ödenen|geçerli)$/;
const STATUS = /status|durumu?$|^(order|ticket|booking|payment)state$/;
/** Statuses that say nothing about whether a ticket was sold. */
const OTHER_STATUS = /check|scan|einlass|mail|deliver|versand|print|druck|marketing|member|marital|consent|tax|medeni/;
/** Where a file has one of these, it is taken before the other headings of its kind. */
const FIRST_CHOICES: [Column, RegExp][] = [
  ['code', /^(ticket)?secret$|^barcode|^ticketcode$|^qr|^strichcode$|^barkod$/],
  ['code', /^publicid$/],
  ['quantity', /quantity|qty/],
];
/** So many values of a column show what it has. */
const SAMPLE_SIZE = 200;

/** A unit beside the name, as in `Price (EUR)` or `Betrag in EUR`, does not change what a column is. */
export const bareHeading = (name: string): string =>
  name.replace(/\s*[([].*[)\]]$/, '').replace(/[\s_](in )?(EUR|GBP|CHF|USD|TRY|TL|€|£|\$)$/i, '');

const rankOfAmount = (key: string): number => AMOUNT_HEADINGS.findIndex(([, names]) => names.split(' ').includes(key));

export const amountKindOf = (heading: string): AmountKind | undefined =>
  AMOUNT_HEADINGS[rankOfAmount(squeezed(bareHeading(heading)))]?.[0];

export const isReceivedHeading = (heading: string): boolean =>
  RECEIVED.split(' ').includes(squeezed(bareHeading(heading)));

const isNumeric = (value: string): boolean => /^\D{0,4}\d[\d.,' ]*\D{0,4}$/.test(value);
const isTimeOfDay = (value: string): boolean => /^\d\d?[:.]\d\d(:\d\d)? ?\p{L}{0,3}$/u.test(value);

function sampleOf(rows: Line[], at: number): string[] {
  const values: string[] = [];
  for (const { cells } of rows) if (cells[at] && values.push(cells[at]) >= SAMPLE_SIZE) break;
  return values;
}

function isStatusColumn(key: string, values: string[], byName: Column | undefined): boolean {
  // "State" is more often part of an address.
  if (key === 'state') return values.some((value) => meaningOf(value) !== 'unknown');
  if (VALID.test(key)) {
    const isAmount = (value: string) => /\d/.test(value) && flagOf(value) === undefined;
    const isAnswer = (value: string) =>
      value !== '0' && (flagOf(value) !== undefined || meaningOf(value) !== 'unknown');
    return !values.some(isAmount) && values.some(isAnswer);
  }
  return byName === 'status' || (!byName && STATUS.test(key) && !OTHER_STATUS.test(key));
}

/** The columns that a heading alone does not decide, because of what is in them or because another column is better. */
export function preferredColumns(
  keys: string[],
  rows: Line[],
  meant: Meant<Column>,
  remembered: Remembered<Column>,
): Remembered<Column> {
  const chosen: Remembered<Column> = { state: '' };
  const samples = new Map(keys.map((key, at) => [key, sampleOf(rows, at)]));
  for (const [key, values] of samples) {
    if (isStatusColumn(key, values, meant.get(key))) chosen[key] = 'status';
    else if (meant.get(key) === 'cancelled') chosen[key] = 'cancelled';
    // A discount is either the name of a ticket type or an amount.
    else if (/^(discount|ermäßigung)$/.test(key) && values.every(isNumeric)) chosen[key] = '';
    // "Start" may also head a time of day, or the first of several seats.
    else if (/^(starts?|beginn?)$/.test(key) && values.length) {
      if (values.every((value) => /^\d{1,3}(\.0)?$/.test(value))) chosen[key] = '';
      else if (values.every(isTimeOfDay) && !keys.some((other) => meant.get(other) === 'time')) chosen[key] = 'time';
    }
  }
  // In Hi.Events' list of orders, the public id is the order's and not a ticket's.
  if (keys.includes('totalbeforeadditions')) chosen.publicid = 'order';

  const choose = (column: Column, rank: (key: string) => number) => {
    const candidates = keys.filter((key) => meant.get(key) === column && !(key in chosen) && !(key in remembered));
    const isEmpty = (key: string) => Number(!samples.get(key)?.length);
    candidates.sort((a, b) => isEmpty(a) - isEmpty(b) || rank(a) - rank(b));
    const isTaken = keys.some((key) => remembered[key] === column);
    candidates.forEach((key, i) => (chosen[key] = i || isTaken ? '' : column));
  };
  // Beside a column of debts, what was paid is only a part of the price.
  if (keys.some((key) => (remembered[key] ?? meant.get(key)) === 'owes')) {
    const received = keys.find((key) => isReceivedHeading(key) && !(key in chosen));
    if (received) chosen[received] = 'paid_so_far';
  }
  choose('price', rankOfAmount);
  for (const column of ['code', 'quantity'] as const) {
    choose(column, (key) => {
      const rank = FIRST_CHOICES.findIndex(([of, pattern]) => of === column && pattern.test(key));
      return rank < 0 ? FIRST_CHOICES.length + Number(key !== column) : rank;
    });
  }
  return chosen;
}

const LIKE_QUANTITY =
  /qty|quanti|cantidad|aantal|anzahl|menge|adet|adedi|sayisi|^(count|n[or]?|num)$|numberof|^noof|(tickets|seats|places|plätze|karten|guests|people|persons|personen|attendees|admissions|adults|children|pax|partysize)$/;

const LIKE_OWED =
  /(?<!all|borr|foll|sh)ow(es|ed|ing)|due|outstanding|balance|unpaid|topay|offen|^rest|saldo|kalan|borç|bakiye/;
/** A spreadsheet has its dates as numbers. */
const LIKE_DATE = /date|datum|tarih|due(on|by|at)$/;

/** What a column that is not read seems to have, if leaving it out would change the tickets or the money. */
export function suspectedColumn(
  heading: string,
  values: string[],
  used: ReadonlySet<string>,
  meant: Meant<Column>,
): Column | undefined {
  const key = squeezed(bareHeading(heading));
  const isAboutRefunds =
    meant.get(key) === 'cancelled' || /refund(?!able|polic)|cancel|storn|erstatt|iptal|iade/.test(key);
  if (isAboutRefunds && values.some((value) => flagOf(value) !== false)) return 'cancelled';
  const isAgainstSale = (value: string) => ['unsold', 'unpaid'].includes(meaningOf(value));
  if (!OTHER_STATUS.test(key) && values.some(isAgainstSale)) return 'status';
  const hasAmounts = !LIKE_DATE.test(key) && values.some((value) => isNumeric(value) && /[1-9]/.test(value));
  if (hasAmounts && !used.has('owes')) {
    if (meant.get(key) === 'owes' || LIKE_OWED.test(key)) return 'owes';
    if (/deposit|anzahlung|angezahlt|kapora/.test(key) && !used.has('paid_so_far')) return 'paid_so_far';
  }
  const isLikePaid = /paid|zahlt|öden/.test(key) && !/fee|tax|vat|gebühr|steuer|date|paid(at|on|by)|zahltam/.test(key);
  if (isLikePaid && values.length && values.every(isNumeric)) return 'price';
  const isCounts = values.every((value) => /^-?\d{1,4}([.,]0+)?$/.test(value)) && values.some((value) => value !== '1');
  const isLikeQuantity = meant.get(key) === 'quantity' || LIKE_QUANTITY.test(key);
  return isCounts && isLikeQuantity && !used.has('quantity') ? 'quantity' : undefined;
}
