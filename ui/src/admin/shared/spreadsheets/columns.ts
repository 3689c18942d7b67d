//! Tables of tickets as other ticket systems write them: which column is which, and what a line says. Pure.
import type { Schemas } from '$lib/api/client';
import { columnsOf, type Line, meant, type Remembered, squeezed } from './table';
import { unescaped } from './unescape-cell';
import { AMOUNT_HEADINGS, bareHeading, CANCELLED_HEADINGS, OWED_HEADINGS, preferredColumns, QUANTITY_HEADINGS, REPEATABLE } from './headings';
import { currencyCodeOf, isFree, quantityOf, seatRange, seatsInRange } from './quantities';
import { recordsIn } from './records';
import { type Meaning, statusOfLine } from './statuses';

export const COLUMNS = ['code', 'order', 'event', 'date', 'time', 'venue', 'plan', 'place', 'section', 'row', 'seat', 'last_seat', 'category', 'ticket_type', 'quantity', 'price', 'paid_so_far', 'owes', 'currency', 'first_name', 'name', 'email', 'phone', 'language', 'blocked', 'cancelled', 'status'] as const;
export type Column = (typeof COLUMNS)[number];

/** What they are called in English, German and Turkish, as `squeezed` leaves it; the first ones are those of pretix. */
export const MEANT = meant<Column>({
  code: 'code secret ticketsecret barcode barcodenumber barcodeno barcodenr publicid ticketcode ticketnumber ticketno ticketid qrcode qr strichcode ticketnummer ticketnr kartennummer kartencode barkod biletkodu biletno biletnumarasi karekod',
  order: 'order ordercode ordernumber orderno orderid booking bookingnumber bookingreference bookingref bookingid bookingno orderref orderreference confirmationnumber confnum reference buchungsnr auftragsnr bestellnummer bestellung bestellnr bestellcode auftragsnummer buchung buchungsnummer vorgang vorgangsnummer sipariş siparişno siparişnumarasi siparişkodu',
  event: 'event eventname eventslug eventtitle showname show production veranstaltung veranstaltungsname stück vorstellung titel title etkinlik etkinlikadi oyun',
  date: 'date startdate showdate eventdate eventstart eventstarts eventstartdate performancedate performancedatetime instancedate instancestart eventinstancedate begin start starts startsat datum termin beginn startdatum vorstellungsdatum veranstaltungsdatum tarih etkinliktarihi gösterimtarihi',
  time: 'time starttime showtime eventtime eventstarttime performancetime uhrzeit zeit beginnzeit saat',
  venue: 'venue venuename location hall room spielort spielstätte veranstaltungsort saal bühne mekan mekân salon sahne',
  plan: 'seatingplan seatplan seatingchart seatmap saalplan sitzplan bestuhlungsplan oturmaplani salonplani',
  place: 'place seatid seatguid seatname seatlabel sitzplatz sitzplatzid platzbezeichnung platzid koltukid yer',
  section: 'section zone seatzone block stand area seatingarea bereich sektor sektion abschnitt platzbereich bölüm blok',
  row: 'row seatrow rownumber reihe sitzreihe reihennummer sira sirano',
  seat: 'seat seatnumber seatno platz platznummer platznr sitz sitznummer koltuk koltukno koltuknumarasi firstseat seatfrom fromseat startseat platzvon vonplatz ersterplatz ilkkoltuk',
  last_seat: 'lastseat seatto toseat endseat platzbis bisplatz letzterplatz sonkoltuk',
  category: 'category pricecategory pricegroup priceband kategorie preiskategorie preisgruppe kategori fiyatkategorisi',
  ticket_type: 'tickettype ticketname productname type product discount ticketart kartenart produkt preisart ermäßigung bilettürü ürün',
  quantity: QUANTITY_HEADINGS,
  price: AMOUNT_HEADINGS.map(([, names]) => names).join(' '),
  paid_so_far: 'paidsofar paidtodate bisherbezahlt bereitsbezahlt',
  owes: OWED_HEADINGS,
  currency: 'currency currencycode währung parabirimi',
  first_name: 'firstname givenname forename buyerfirstname customerfirstname attendeefirstname vorname ad isim',
  name: 'name lastname surname familyname buyerlastname customerlastname attendeelastname fullname buyer buyername customer customername attendeename invoiceaddressname nachname käufer kunde kundenname besteller teilnehmername soyad adsoyad müşteri alici',
  email: 'email emailaddress mail buyeremail customeremail attendeeemail emailadresse eposta epostaadresi',
  phone: 'phone phonenumber telephone mobile telefon telefonnummer handy mobil ceptelefonu',
  language: 'language locale orderlocale sprache bestellsprache dil',
  blocked: 'blocked gesperrt blockiert bloke',
  cancelled: CANCELLED_HEADINGS,
  status: 'status state orderstatus attendeestatus ticketstatus bookingstatus paymentstatus bestellstatus zustand durum',
});

/** The headings without their units, and the meanings that do not follow from a heading alone. */
function readHeadings(names: string[], remembered: Remembered<Column>, rows: Line[]) {
  const bare = names.map((name) => (squeezed(name) in remembered ? name : bareHeading(name)));
  const keys = bare.map(squeezed);
  const [date, start] = [/^(date|datum|termin|tarih)$/, /^(startdate|startdatum)$/].map((name) => keys.find((key) => name.test(key)));
  const usual: Remembered<Column> = {};
  // In pretix' spreadsheet, "Date" is the name of the show and "Start date" its date.
  if (date && start) usual[date] = keys.some((key) => /^positions?id$/.test(key)) ? 'event' : '';
  else if (date && !keys.some((key) => MEANT.get(key) === 'time')) for (const key of ['start', 'starts', 'begin', 'beginn']) usual[key] = 'time';
  const chosen = { ...preferredColumns(keys, rows, MEANT, remembered), ...usual, ...remembered };
  return { bare, keys, chosen };
}

/** Which column each field is: as it was chosen before, otherwise by its name and by what the `rows` have in it. */
export function columnsIn(names: string[], remembered: Remembered<Column> = {}, rows: Line[] = []): (Column | '')[] {
  const { bare, keys, chosen } = readHeadings(names, remembered, rows);
  const columns = columnsOf(bare, chosen, MEANT);
  return keys.map((key, i) => REPEATABLE.find((column) => column === chosen[key]) ?? columns[i] ?? '');
}

/** The fields that have an equal claim to a meaning, because none was chosen for it or has its very name. */
export function rivalsIn(names: string[], remembered: Remembered<Column>, rows: Line[]): [Column, number[]][] {
  const { keys, chosen } = readHeadings(names, remembered, rows);
  const open = COLUMNS.filter((column) => !keys.some((key) => key === column || chosen[key] === column));
  const claims = (column: Column) => keys.flatMap((key, at) => (!(key in chosen) && MEANT.get(key) === column ? at : []));
  return open.map((column) => [column, claims(column)]);
}

/** A number that a spreadsheet keeps with all its figures, such as `1.234567890123E12`, written out; others stay as they are. */
export function whole(text: string): string {
  const [, first = '', rest = '', zeros = '0'] = /^(\d)[.,](\d+)E\+?(\d+)$/i.exec(text) ?? [];
  if (first && rest.length === Number(zeros)) return first + rest;
  return first && rest.length >= Number(zeros) - 2 && Number(zeros) < 21 && rest.length > 7 ? (first + rest).padEnd(Number(zeros) + 1, '0') : text.replace(/^(\d+)\.0$/, '$1');
}
/** A price without an exponent or the last figures of a binary fraction. */
const priced = (text: string): string => (/^\d+\.\d{7,}$|^\d(\.\d+)?e[+-]?\d+$/i.test(text) ? String(Math.round(Number(text) * 10_000) / 10_000) : text);


/** A line of the file, by column. It stands for `count` tickets, 0 if that cannot be read, and its price was paid for `covers` tickets. */
export type Entry = Record<Column, string> & { line: number; count: number; covers: number; meaning: Meaning; sharesCode?: boolean; owesForOrder?: boolean };
/** Other lines only name a date, and perhaps a price. */
export const isTicket = (of: Entry): boolean => !!(of.code || of.order || of.place || of.seat || of.name || of.first_name || of.email || (of.quantity && (of.ticket_type || of.category || of.section || of.event || of.date)));
export const ticketsIn = (entries: Entry[]): number => entries.reduce((sum, of) => sum + (isTicket(of) ? of.count || 1 : 0), 0);

export const TOTAL = /^((grand|sub)?totals?|sum|(zwischen|gesamt)?summe|(ins)?gesamt|(ara|genel)?toplam)\d*(tickets|orders|sales|sold|paid|customers|members|subscribers|vouchers|amount|balance|karten|bestellungen|kunden|mitglieder|abonnenten|gutscheine|betrag|bilet|müşteri|üye|abone|tutar)?\d*$/;
/** Without full-width or invisible characters, a dash that stands for nothing, or the `="007"` or `'007` that keeps a spreadsheet from dropping zeros. */
export const tidy = (cell: string): string => cell.normalize().replace(/[\uff01-\uff5e]/g, (wide) => wide.normalize('NFKC')).replace(/[\u200b\ufeff]/g, '').replace(/\s+/g, ' ').trim()
  .replace(/^="(.*)"$|^'(\d+)$|^[-–—`]+$/, '$1$2');

/** The lines below the column names. Totals, remarks and repeated column names are skipped. */
export function entriesOf(columns: (Column | '')[], names: string[], rows: Line[]): Entry[] {
  const fields = COLUMNS.map((column) => [column, columns.indexOf(column)] as const);
  const statusColumns = columns.flatMap((column, at) => (column === 'status' || column === 'cancelled' || column === 'blocked' ? [{ column, at }] : []));
  const priceCurrency = currencyCodeOf(names[columns.indexOf('price')] ?? '');
  return recordsIn(names, rows).flatMap(({ line, cells }) => {
    const entry = { line, covers: 1 } as Entry;
    for (const [column, at] of fields) entry[column] = at >= 0 && cells[at] ? tidy(unescaped(cells[at])) : '';
    const isTotal = TOTAL.test(squeezed(cells.find(Boolean) ?? '')) && !/\d/.test(entry.date) && !entry.email.includes('@');
    if (isTotal) return [];
    for (const column of ['order', 'code', 'row', 'seat', 'last_seat'] as const) entry[column] = whole(entry[column]);
    entry.seat = seatRange(entry.seat, entry.last_seat);
    // An empty price means the price here. A dash may mean free, so it is left for the check to report.
    entry.price = isFree(entry.price) ? '0' : priced(entry.price) || (cells[columns.indexOf('price')] ?? '');
    for (const column of ['paid_so_far', 'owes'] as const) entry[column] = priced(entry[column]);
    entry.currency = currencyCodeOf(entry.currency) || currencyCodeOf(entry.price) || priceCurrency;
    entry.count = !columns.includes('quantity') || (!entry.quantity && (entry.code || entry.seat)) ? 1 : quantityOf(entry.quantity);
    if (entry.last_seat && !entry.quantity) entry.count = seatsInRange(entry.seat).length || 1;
    Object.assign(entry, statusOfLine(statusColumns.map(({ column, at }) => ({ column, heading: names[at] ?? '', text: tidy(cells[at] ?? '') })), entry.count));
    return isTicket(entry) || entry.event || entry.date ? [entry] : [];
  });
}

/** The id of the area for tickets that name no place. With it, they are also found in a plan that has seats or other areas. */
export const UNRESERVED = 'unreserved';

/** A line as the server takes it; `showtime` is its date here. */
export function ticketOf(entry: Entry, showtime: string | undefined): Schemas['OldTicket'] {
  const { line, order, email, phone, language, place, row, seat, price, currency, code, count, covers, owes } = entry;
  const section = entry.section || (place || row || seat ? '' : UNRESERVED);
  const said = { showtime, order, name: `${entry.first_name} ${entry.name}`.trim(), email, phone, language, place, section, row, seat, ticket_type: entry.ticket_type || entry.category, price, currency, code };
  const amounts = { ...(count !== 1 && { quantity: count }), ...(covers > 1 && { price_covers: covers }) };
  const debt = owes ? { owes, ...(entry.owesForOrder && { owes_is_for_order: true }) } : entry.meaning === 'unpaid' && { unpaid: true };
  // The server has defaults for empty fields, although the generated type requires them.
  return { line, ...amounts, ...debt, ...Object.fromEntries(Object.entries(said).filter(([, text]) => text)) } as Schemas['OldTicket'];
}
