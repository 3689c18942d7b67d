// Reads the current value of each setting.
import { client, given } from '$lib/api/client';
import { every } from '$lib/api/every';
import { money } from '$lib/i18n/format';
import { taxRate } from '$admin/kit/money/format';
import { readExtras } from '$admin/catalogue/extras/read-extras';
import { paymentsOf, readPaymentMethod } from '$admin/shared/payments/online-payment-status';
import { organization, usesOtherRegister } from '$admin/shared/session/session.svelte';
import type { PageName } from '$admin/shared/navigation/setting-list';
import { t } from 'texts:admin-settings';

/** A setting has a tag only if it is off or something is wrong. */
export type Summary = { value: string; tag?: 'off' | 'missing' | 'test' | 'check' | 'failing' };

const NAMED_MAX = 2;
const own = () => ({ params: { path: { organization: organization() ?? '' } } });
const unset = (tag?: Summary['tag']): Summary => ({ value: t('settings.none'), tag });

function listing(all: string[], tagIfEmpty?: Summary['tag']): Summary {
  if (!all.length) return unset(tagIfEmpty);
  const names = all.slice(0, NAMED_MAX).join(', ');
  return { value: all.length > NAMED_MAX ? t('settings.more', { names, n: all.length - NAMED_MAX }) : names };
}

function offered(all: { name: string; offered: boolean }[]): Summary {
  const open = all.filter((one) => one.offered);
  const summary = listing((open.length ? open : all).map(({ name }) => name));
  return all.length && !open.length ? { ...summary, tag: 'off' } : summary;
}

/** A page without a reader is shown by its title. */
export const READERS: Partial<Record<PageName, () => Summary | Promise<Summary>>> = {
  async seller() {
    const { seller } = await given(client.GET('/api/v1/organizations/{organization}', own()));
    return seller ? { value: seller.name } : unset('missing');
  },
  async venues() {
    const venues = await every((page) =>
      given(client.GET('/api/v1/venues', { params: { query: { ...page, ...own().params.path } } })),
    );
    return listing(venues.map(({ name }) => name));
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
  register: () => ({ value: t(usesOtherRegister() ? 'settings.register.other' : 'settings.register.own') }),
  async wallets() {
    const { apple, google } = await given(client.GET('/api/v1/wallets'));
    const summary = listing([...(apple ? ['Apple Wallet'] : []), ...(google ? ['Google Wallet'] : [])], 'off');
    return apple?.trouble || google?.trouble ? { ...summary, tag: 'check' } : summary;
  },
  async payments() {
    const standing = paymentsOf(await readPaymentMethod());
    const tags = { test: 'test', none: 'off', card: undefined, transfer: undefined } as const;
    return { value: t(`settings.payments.${standing}`), tag: tags[standing] };
  },
  async bank() {
    const { iban, offered } = await given(client.GET('/api/v1/bank-account'));
    if (!iban) return unset('off');
    return { value: t('settings.bank.ending', { digits: iban.slice(-4) }), tag: offered ? undefined : 'off' };
  },
  async defaults() {
    const { fees, taxes } = await given(client.GET('/api/v1/price-defaults'));
    return listing([
      ...taxes.map((tax) => `${tax.name} ${taxRate(tax.basis_points)}`),
      ...fees.map((fee) => `${fee.name} ${fee.amount ? money(fee.amount) : taxRate(fee.basis_points ?? 0)}`),
    ]);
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
      ? { value: t('settings.mail.waiting', { n: outbox.waiting }), tag: 'missing' }
      : unset('missing');
  },
  moving: () => ({ value: t('settings.moving.about') }),
  outbox: () => ({ value: t('settings.outbox.about') }),
  async health() {
    const { nodes, conditions } = await given(client.GET('/api/v1/cluster/health'));
    const value = t('settings.health.nodes', { n: nodes.filter((node) => node.responds).length, all: nodes.length });
    return { value, tag: conditions.length ? 'check' : undefined };
  },
  async backup() {
    const { condition, target, verification } = await given(client.GET('/api/v1/cluster/backup/status'));
    if (condition === 'off') return unset('missing');
    const value = target?.location ?? '';
    if (condition === 'failing' || verification?.problem) return { value, tag: 'failing' };
    return { value, tag: condition === 'ok' || condition === 'starting' ? undefined : 'check' };
  },
};
