// A list of gift vouchers and customers' credit: one balance on each line, with a code, a customer or both.
import { t } from 'texts:admin-gifts+admin-gift-import';
import { client, given, type Schemas } from '$lib/api/client';
import { loadReasons, toldStaff } from '$lib/api/problem';
import { money } from '$lib/i18n/format';
import { NAME_CHARS_MAX, VOUCHER_CODE_CHARS_MAX, VOUCHER_CODE_CHARS_MIN } from '$admin/kit/limits';
import { detailsOf } from '$admin/imports/customers/details';
import { isRounded } from '$admin/imports/customers/refusals';
import { type Answers, Run } from '$admin/imports/lists/batch-import.svelte';
import type { Entry, Kind, Row as ListRow } from '$admin/imports/lists/list-kind';
import { daysIn } from '$admin/imports/lists/read-rows';
import { TEMPLATES } from '$admin/imports/lists/template';
import { whole } from '$admin/shared/spreadsheets/columns';
import { balanceOf } from './balances';
import { giftFields, refined } from './gift-columns';

export type Row = ListRow & {
  voucher: { code?: string; balance: Schemas['Money']; note: string; blocked: boolean };
  /** The balance belongs to the customer in `details`. */
  isCredit: boolean;
  /** It has a code and a name, and the file does not say whether that person owns it. */
  mayBeCredit: boolean;
  /** It has expired, and nothing else keeps it from being imported. */
  hasExpired: boolean;
};
/** `currency` is for lines that name none. `expired` is undefined until staff have chosen. */
export type Settings = { currency: string; isCredit: boolean; expired?: 'import' | 'leave_out' };

/** Why a line with nothing left is left out. An old system has many, so they are only counted. */
export const SPENT = 'spent';
const OWN_REASONS = ['balance', 'currency', 'rounded', 'expired', 'gift-code-taken'] as const;
const CODE_LENGTH = { min: VOUCHER_CODE_CHARS_MIN, max: VOUCHER_CODE_CHARS_MAX };
/** A spreadsheet keeps no more digits of a number. */
const EXACT_DIGITS = 15;
const NOBODY = detailsOf(() => [], { main: '', others: [] });

function noteOf(parts: string[]): string {
  const letters = Array.from(parts.filter(Boolean).join(' · ').replace(/\s+/g, ' '));
  return (letters.length > NAME_CHARS_MAX ? [...letters.slice(0, NAME_CHARS_MAX - 1), '…'] : letters).join('');
}

function rowOf({ person, cell, first }: Entry, today: string, settings: Settings): Row {
  const { line, details } = person;
  // Usher's codes have no spaces, and it ignores both hyphens and spaces in what people type.
  const code = whole(cell('code')).replace(/[\s–-]*[\s–][\s–-]*/g, '-');
  const who = details.name || details.emails[0] || details.number || details.phone;
  const mayBeCredit = !!who && !!code && !cell('owner');
  const isCredit = mayBeCredit ? settings.isCredit : !!who;
  const balance = balanceOf(cell('balance'), cell('currency'), settings.currency);

  function faultOf(): string | undefined {
    if (typeof balance !== 'string' && !balance.amount) return SPENT;
    if (['left_out', 'hidden', 'heading'].includes(person.refused ?? '')) return person.refused;
    if (typeof balance === 'string') return balance;
    if (isRounded(code) || (isRounded(cell('code')) && code.length > EXACT_DIGITS)) return 'rounded';
    // A customer number is enough to recognise somebody, so the server decides whether a name is needed.
    return isCredit && person.refused !== 'name' ? person.refused : undefined;
  }
  const fault = faultOf();
  const [lastDay = today] = daysIn(whole(cell('expires')).replace(/^\d{4}$/, '$&-12-31'), first);
  const hasExpired = !fault && lastDay < today;
  return {
    line,
    details: isCredit || fault === 'heading' ? details : NOBODY,
    voucher: {
      code: code || undefined,
      balance: typeof balance === 'string' ? { amount: 0, currency: settings.currency } : balance,
      note: noteOf([isCredit ? '' : who, cell('note')]),
      blocked: cell('state') === 'blocked',
    },
    isCredit,
    mayBeCredit,
    hasExpired,
    refused: hasExpired && settings.expired === 'leave_out' ? 'expired' : fault,
  };
}

class GiftRun extends Run<Row> {
  /** The sum of the new balances in each currency. */
  imported: Schemas['Money'][] = [];

  /** The server has to see the whole file to tell a repeated line from one that was imported before. */
  protected override nextBatch(): Row[] {
    return this.rows;
  }

  protected async request(batch: Row[], headers: Record<string, string>): Promise<Answers> {
    const vouchers = batch.map(({ voucher, isCredit, details }) => ({
      ...voucher,
      customer: isCredit ? details : undefined,
    }));
    const body = { vouchers, ...this.mode };
    const { rows, imported } = await given(client.POST('/api/v1/gift-voucher-imports', { headers, body }));
    if (rows.some(({ reason }) => reason)) await loadReasons();
    this.imported = imported;
    return rows;
  }
}

export const gifts = (today: string, settings: Settings): Kind<Row, GiftRun> => ({
  fields: giftFields(),
  template: TEMPLATES.gifts,
  mayLackNames: true,
  refined,
  rowsOf: (entry) => [rowOf(entry, today, settings)],
  start: (rows, mode) =>
    new GiftRun(
      rows.filter(({ refused }) => refused !== SPENT),
      mode,
    ),
  words: () => ({
    menu: t('gifts.one'),
    nothing: t('gifts.import.nothing'),
    filter: (column) => t('gifts.import.filter', { column }),
    outcomes: { created: t('gifts.import.created'), unchanged: t('gifts.import.unchanged') },
    changed: '',
    hasOneLineEach: false,
  }),
  describe: ({ voucher: { code = '', balance, note, blocked }, isCredit }) => [
    code,
    balance.amount ? money(balance) : '',
    isCredit ? t('gifts.import.credit') : '',
    blocked ? t('gifts.state.blocked') : '',
    note,
  ],
  whyRefused({ refused: reason = '' }, usual) {
    const own = OWN_REASONS.find((one) => one === reason.replace(/^\//, ''));
    if (own) return t(`gifts.import.refused.${own}`);
    const isAboutVoucher = reason.startsWith('gift-') || reason === 'bad-voucher-code';
    return isAboutVoucher ? toldStaff({ code: 'rule-violated', status: 422, reason, values: CODE_LENGTH }) : usual;
  },
  action: (n) => (n ? t('gifts.import.do', { n }) : undefined),
});
