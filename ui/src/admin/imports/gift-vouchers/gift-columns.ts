// Which column of a list of gift vouchers is which, and what its statuses mean.
import { t } from 'texts:admin-gifts+admin-gift-import';
import { NAME_PARTS } from '$admin/imports/customers/headings';
import { wordsOf } from '$admin/imports/customers/marketing';
import { type Column, give, NUMBER } from '$admin/imports/lists/columns';
import type { Field } from '$admin/imports/lists/list-kind';
import { daysIn } from '$admin/imports/lists/read-rows';
import { FILTER, LEAVE_OUT } from '$admin/imports/lists/values';
import { isAmount } from './balances';

const VOUCHER =
  '(gift ?(card|voucher|certificate)?|voucher|card|certificate|(geschenk)?gutschein|karten?|(hediye )?(ceki?|karti?))';
const REMAINING = /remain|\bleft\b|outstanding|unspent|unused|\brest|verbleib|offen|kalan/;
const BALANCE = /balance|\bcredit\b|guthaben|saldo|bakiye/;
const AMOUNT = /amount|value|worth|total|price|betrag|wert|summe|preis|tutar|deger|miktar|fiyat/;
/** An amount under such a heading is not what is left. */
const NOT_LEFT =
  /origin|initial|opening|start|\bface\b|issue|load|purchase|redeem|\b(used|spent|paid)\b|ursprung|anfang|nenn|ausgabe|kauf|eingelost|verbraucht|\bilk\b|baslangic|yuklenen|kullanilan|harcanan/;
const PERSON = /^(buyer|purchaser|(bought|purchased) by|owner|holder|kaufer(in)?|inhaber(in)?|satin alan|sahibi)$/;

/** Staff are asked about any other status, such as "expired" or "redeemed". */
const STATES = Object.entries({
  active: /^(active|valid|open|enabled|aktiv|gultig|offen|aktif|gecerli)$/,
  blocked: /^(blocked|frozen|locked|gesperrt|bloke|blokeli)$/,
  [LEAVE_OUT]: /^(void(ed)?|replaced|cancell?ed|refunded|deleted|storniert|ersetzt|erstattet|iptal( edildi)?)$/,
});

const plain = (text: string) => wordsOf(text).join(' ');
const says = (column: Column, ...words: RegExp[]) => words.some((one) => one.test(plain(column.heading)));
const isFree = ({ meaning }: Column) => !meaning || meaning === FILTER;

export const giftFields = (): Record<string, Field> => ({
  code: {
    label: () => t('gifts.code'),
    headings: [
      new RegExp(`^(${VOUCHER} )?(code|kodu?)$`),
      new RegExp(`^${VOUCHER} (number|no|nr|nummer|numarasi)$|^(barcode|barkod|secret|serial number|seriennummer)$`),
    ],
  },
  balance: { label: () => t('gifts.import.balance'), headings: [] },
  currency: { label: () => t('gifts.currency'), headings: [/^(currency( code)?|wae?hrung|para birimi|doviz)$/] },
  state: {
    label: () => t('gifts.import.state'),
    headings: [/(status|zustand|durumu?)$/, /^(blocked|disabled|enabled|active|gesperrt|aktiv|bloke|aktif)$/],
    choices: [
      { id: 'active', name: t('gifts.import.active') },
      { id: 'blocked', name: t('gifts.state.blocked') },
    ],
    guess: (text) => STATES.find(([, words]) => words.test(plain(text)))?.[0],
  },
  expires: {
    label: () => t('gifts.import.expires'),
    headings: [
      /expir(y|es|ation)|valid (until|to|thru|through)|use by|ablauf|verfall|gue?ltig bis|son kullan|gecerlilik|bitis/,
    ],
    days: daysIn,
  },
  note: {
    label: () => t('gifts.note'),
    headings: [/^(recipient( name)?|memo|empfanger(in)?|beschenkter?)$/],
    repeats: true,
  },
  owner: { label: () => t('gifts.import.owner'), headings: [] },
});

type ValuesOf = (column: Column) => string[];

/** "State" is also a part of an address, and a code may stand under "No.". */
function ownMeaning(column: Column, values: string[], has: (...meanings: string[]) => boolean): Partial<Column> {
  const words = plain(column.heading);
  if (/^cus_\w+$/.test(column.sample)) return { meaning: 'owner', asks: undefined };
  if (column.meaning === 'notes') return { meaning: 'note', filters: false };
  if (words === 'state' && !has('state')) {
    const isStatus =
      !has('town', 'postcode') || STATES.some(([, known]) => values.some((one) => known.test(plain(one))));
    return isStatus ? { meaning: 'state' } : {};
  }
  if (isFree(column) && PERSON.test(words) && !has(...NAME_PARTS)) return { meaning: 'name' };
  const mayBeCode = NUMBER.test(words) || new RegExp(`^${VOUCHER}( id)?$`).test(words);
  return isFree(column) && mayBeCode && !has('code') ? { meaning: '', asks: 'code' } : {};
}

function holdsAmounts(column: Column, values: string[]): boolean {
  if (says(column, /\b(date|at|on|am|id|no|nr|number)$|datum|tarih|nummer/)) return false;
  const numbers = values.filter(isAmount);
  if (says(column, REMAINING, BALANCE, AMOUNT)) return numbers.length > 0;
  // "Redeemed" may have an amount or a date, which a spreadsheet also stores as a number.
  const amounts = numbers.filter((text) => !daysIn(text).length);
  return amounts.some((text) => says(column, NOT_LEFT) || /\p{Sc}|[.,]\d\d$/u.test(text));
}

/** Takes the one column that says what is left, or else the only amount. Otherwise staff choose among the amounts. */
function findBalance(columns: Column[], valuesOf: ValuesOf): void {
  const amounts = columns.filter((column) => isFree(column) && holdsAmounts(column, valuesOf(column)));
  const current = amounts.filter((column) => !says(column, NOT_LEFT));
  const named = [REMAINING, BALANCE].map((words) => current.filter((column) => says(column, words)));
  const candidates = named.find(({ length }) => length) ?? amounts;
  for (const column of amounts) Object.assign(column, { meaning: '', asks: undefined });
  const isOnlyAmount = current.length === 1 && current.some((column) => says(column, AMOUNT));
  give('balance', candidates, candidates.length === 1 && (candidates !== amounts || isOnlyAmount));
}

export function refined(guessed: Column[], valuesOf: ValuesOf): Column[] {
  const columns = guessed.map((column) => ({ ...column }));
  const has = (...meanings: string[]) => columns.some(({ meaning }) => meanings.includes(meaning));
  for (const column of columns) Object.assign(column, ownMeaning(column, valuesOf(column), has));
  findBalance(columns, valuesOf);
  return columns;
}
