// Reads the current value of each setting.
import { client, given } from '../../api/client';
import { every } from '../../api/every';
import { languageName, money } from '../../i18n/format';
import { hasMailServer } from '../../i18n/words.svelte';
import { taxRate } from '../books/format';
import { readSettings } from '../customers/settings';
import { dateTime } from '../days';
import { readExtras, readFunds } from '../extras/read';
import { readSchemes } from '../memberships/read';
import { may, organization, usesOtherRegister } from '../session.svelte';
import type { SettingName } from './list';
import { word } from 'texts:admin-settings';

/** A setting has a tag only if it is off or something is wrong. */
export type Summary = { value: string; tag?: 'off' | 'missing' | 'incomplete' | 'test' | 'check' | 'failing' };

const NAMED_MAX = 2;
const own = () => ({ params: { path: { organization: organization() ?? '' } } });
const unset = (tag?: Summary['tag']): Summary => ({ value: word('settings.none'), tag });

function listing(all: string[], tagIfEmpty?: Summary['tag']): Summary {
  if (!all.length) return unset(tagIfEmpty);
  const names = all.slice(0, NAMED_MAX).join(', ');
  return { value: all.length > NAMED_MAX ? word('settings.more', { names, n: all.length - NAMED_MAX }) : names };
}

function offered(all: { name: string; offered: boolean }[]): Summary {
  const open = all.filter((one) => one.offered);
  const summary = listing((open.length ? open : all).map(({ name }) => name));
  return all.length && !open.length ? { ...summary, tag: 'off' } : summary;
}

export const READERS: Record<SettingName, () => Summary | Promise<Summary>> = {
  async seller() {
    const { seller } = await given(client.GET('/api/v1/organizations/{organization}', own()));
    return seller ? { value: seller.name } : unset('missing');
  },
  async venues() {
    const venues = await every((query) => given(client.GET('/api/v1/venues', { params: { query } })));
    return listing(venues.map(({ name }) => name));
  },
  async looks() {
    const { logo, accent } = await given(client.GET('/api/v1/organizations/{organization}', own()));
    if (logo) return { value: word(accent ? 'settings.looks.both' : 'settings.looks.logo') };
    return { value: word(accent ? 'settings.looks.colour' : 'settings.looks.standard') };
  },
  async translations() {
    const { translations = {} } = await given(client.GET('/api/v1/organizations/{organization}', own()));
    return listing(
      Object.entries(translations).flatMap(([tag, all]) => (Object.keys(all).length ? languageName(tag) : [])),
    );
  },
  async widget() {
    const { origins } = await given(client.GET('/api/v1/organizations/{organization}/sites', own()));
    return listing(origins, 'off');
  },
  async gifts() {
    const { offered, amounts, currency, min, max } = await given(client.GET('/api/v1/gift-shop'));
    const format = (amount: number) => money({ amount, currency }, true);
    return offered ? { value: amounts.map(format).join(' · ') || `${format(min)} – ${format(max)}` } : unset('off');
  },
  extras: async () => offered(await readExtras()),
  funds: async () => offered(await readFunds()),
  memberships: async () => listing((await readSchemes()).map(({ name }) => name)),
  register: () => ({ value: word(usesOtherRegister() ? 'settings.register.other' : 'settings.register.own') }),
  async wallets() {
    const { apple, google } = await given(client.GET('/api/v1/wallets'));
    const summary = listing([...(apple ? ['Apple Wallet'] : []), ...(google ? ['Google Wallet'] : [])], 'off');
    return apple?.trouble || google?.trouble ? { ...summary, tag: 'check' } : summary;
  },
  async payments() {
    const { method, test } = await given(client.GET('/api/v1/organizations/{organization}/payment-method', own()));
    if (!method) return unset('off');
    return test ? { value: word('settings.payments.test'), tag: 'test' } : { value: word('settings.payments.on') };
  },
  async bank() {
    const { iban, offered } = await given(client.GET('/api/v1/bank-account'));
    if (!iban) return unset('off');
    return { value: word('settings.bank.ending', { digits: iban.slice(-4) }), tag: offered ? undefined : 'off' };
  },
  async defaults() {
    const { fees, taxes } = await given(client.GET('/api/v1/price-defaults'));
    return listing([
      ...taxes.map((tax) => `${tax.name} ${taxRate(tax.basis_points)}`),
      ...fees.map((fee) => `${fee.name} ${fee.amount ? money(fee.amount) : taxRate(fee.basis_points ?? 0)}`),
    ]);
  },
  async invoices() {
    const { seller } = await given(client.GET('/api/v1/invoice-settings'));
    if (seller.name && seller.address && seller.tax_id) return { value: `${seller.name} · ${seller.tax_id}` };
    return { value: word('settings.invoices.missing'), tag: 'incomplete' };
  },
  async accounting() {
    const { time_zone: zone, datev } = await given(client.GET('/api/v1/accounting-settings'));
    return { value: [zone, datev.adviser && `DATEV ${datev.adviser}`].filter(Boolean).join(' · ') };
  },
  async mail() {
    const {
      server,
      source,
      pause,
      secret_lost: isLost,
      outbox,
    } = await given(client.GET('/api/v1/cluster/mail/status'));
    if (source === 'disabled') return unset('off');
    if (server) return { value: server.host, tag: pause || (source === 'saved' && isLost) ? 'failing' : undefined };
    return outbox.waiting
      ? { value: word('settings.mail.waiting', { n: outbox.waiting }), tag: 'missing' }
      : unset('missing');
  },
  async templates() {
    const { items } = await given(client.GET('/api/v1/organizations/{organization}/templates', own()));
    const edited = items.filter(({ languages }) => languages.some((template) => template.own));
    return { value: word('settings.templates.count', { all: items.length, n: edited.length }) };
  },
  async reminders() {
    const { reminder_hours: n } = await given(
      client.GET('/api/v1/organizations/{organization}/message-settings', own()),
    );
    return { value: n ? word('settings.reminders.on', { n }) : word('settings.reminders.off') };
  },
  outbox: () => ({ value: word('settings.outbox.about') }),
  async schedule() {
    const { to } = await given(client.GET('/api/v1/report-schedule'));
    return listing(to, 'off');
  },
  async staff() {
    const members = await every((query) =>
      given(client.GET('/api/v1/organizations/{organization}/members', { params: { ...own().params, query } })),
    );
    return { value: word('settings.staff.count', { n: members.length }) };
  },
  async audit() {
    const { items } = await given(
      client.GET(may('own') ? '/api/v1/audit' : '/api/v1/cluster/audit', { params: { query: { limit: 1 } } }),
    );
    const when = items[0] ? dateTime(items[0].at) : '–';
    return { value: word('settings.audit.last', { when }) };
  },
  async marketing() {
    const { asks_for_consent, double_opt_in } = await readSettings();
    if (!asks_for_consent) return { value: word('settings.marketing.off'), tag: 'off' };
    if (!double_opt_in) return { value: word('settings.marketing.single') };
    return { value: word('settings.marketing.double'), tag: hasMailServer() ? undefined : 'check' };
  },
  async privacy() {
    const { months: n } = await given(client.GET('/api/v1/organizations/{organization}/retention', own()));
    return { value: n ? word('settings.privacy.months', { n }) : word('settings.privacy.always') };
  },
  moving: () => ({ value: word('settings.moving.about') }),
  export: () => ({ value: word('settings.export.about') }),
  async health() {
    const { nodes, conditions } = await given(client.GET('/api/v1/cluster/health'));
    const value = word('settings.health.nodes', { n: nodes.filter((node) => node.responds).length, all: nodes.length });
    return { value, tag: conditions.length ? 'check' : undefined };
  },
  async backup() {
    const { condition, target, verification } = await given(client.GET('/api/v1/cluster/backup/status'));
    if (condition === 'off') return unset('missing');
    const value = target?.location ?? '';
    if (condition === 'failing' || verification?.problem) return { value, tag: 'failing' };
    return { value, tag: condition === 'ok' || condition === 'starting' ? undefined : 'check' };
  },
  async keys() {
    const keys = await every((query) => given(client.GET('/api/v1/keys', { params: { query } })));
    return listing(keys.map(({ name }) => name));
  },
  async apps() {
    const apps = await every((query) => given(client.GET('/api/v1/clients', { params: { query } })));
    return listing(apps.map(({ name }) => name));
  },
  async webhooks() {
    const webhooks = await every((query) => given(client.GET('/api/v1/webhooks', { params: { query } })));
    const summary = listing(webhooks.map(({ description, url }) => description || new URL(url).host));
    return webhooks.some(({ failed }) => failed) ? { ...summary, tag: 'check' } : summary;
  },
};

/** The settings whose reader can give a tag other than `off`. */
export const CAN_WARN: SettingName[] = [
  'seller',
  'wallets',
  'payments',
  'invoices',
  'mail',
  'health',
  'backup',
  'webhooks',
];
