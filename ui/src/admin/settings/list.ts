// The settings, for the Settings page and for the search.
import { hrefOf, mayOpen, type Viewer } from '../frame/places';
import { word } from 'texts:admin-settings';

export const GROUPS = ['theatre', 'selling', 'money', 'email', 'people', 'system'] as const;

const SETTINGS = [
  { group: 'theatre', name: 'seller', address: 'looks#seller' },
  { group: 'theatre', name: 'venues', address: 'venues' },
  { group: 'theatre', name: 'looks', address: 'looks' },
  { group: 'theatre', name: 'translations', address: 'translations' },
  { group: 'theatre', name: 'widget', address: 'widget' },
  { group: 'selling', name: 'gifts', address: 'gifts/shop' },
  { group: 'selling', name: 'extras', address: 'extras' },
  { group: 'selling', name: 'funds', address: 'funds' },
  { group: 'selling', name: 'memberships', address: 'memberships' },
  { group: 'selling', name: 'register', address: 'register' },
  { group: 'selling', name: 'wallets', address: 'wallets' },
  { group: 'money', name: 'payments', address: 'payments' },
  { group: 'money', name: 'bank', address: 'bank/settings' },
  { group: 'money', name: 'defaults', address: 'price-defaults' },
  { group: 'money', name: 'invoices', address: 'invoices/settings' },
  { group: 'money', name: 'accounting', address: 'month/settings' },
  { group: 'email', name: 'mail', address: 'services#mail' },
  { group: 'email', name: 'templates', address: 'messages' },
  { group: 'email', name: 'reminders', address: 'reminders' },
  { group: 'email', name: 'outbox', address: 'outbox' },
  { group: 'email', name: 'schedule', address: 'reports/schedule' },
  { group: 'people', name: 'staff', address: 'staff' },
  { group: 'people', name: 'audit', address: 'audit' },
  { group: 'people', name: 'marketing', address: 'marketing' },
  { group: 'people', name: 'privacy', address: 'privacy' },
  { group: 'people', name: 'moving', address: 'move-in' },
  { group: 'people', name: 'export', address: 'export' },
  { group: 'system', name: 'health', address: 'health' },
  { group: 'system', name: 'backup', address: 'services#backup' },
  { group: 'system', name: 'keys', address: 'keys' },
  { group: 'system', name: 'apps', address: 'apps' },
  { group: 'system', name: 'webhooks', address: 'webhooks' },
] as const;

export type SettingName = (typeof SETTINGS)[number]['name'];
/** `also` has other words that people search for. */
type Setting = { group: (typeof GROUPS)[number]; name: SettingName; href: string; title: string; also: string };

export const settingsFor = (viewer: Viewer): Setting[] =>
  SETTINGS.filter(({ address }) => mayOpen(address, viewer)).map(({ group, name, address }) => ({
    group,
    name,
    href: hrefOf(address),
    title: word(`settings.${name}`),
    also: word(`settings.${name}.also`),
  }));
