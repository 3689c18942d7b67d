// The settings, for the Settings page, the tabs of a setting and the search.
import { hrefOf, mayOpen, type Viewer } from './places';
import { t } from 'texts:admin-settings';

export const GROUPS = ['theatre', 'selling', 'money', 'email', 'people', 'system'] as const;

/** Each setting is one job. `pages` has the names and addresses of its pages, which are tabs if there are several. */
const SETTINGS = [
  { group: 'theatre', name: 'business', pages: { seller: 'seller', invoices: 'invoices/settings' } },
  { group: 'theatre', name: 'venues', pages: { venues: 'venues' } },
  { group: 'theatre', name: 'looks', pages: { looks: 'looks', translations: 'translations' } },
  { group: 'theatre', name: 'widget', pages: { widget: 'widget' } },
  { group: 'selling', name: 'gifts', pages: { gifts: 'gifts/shop' } },
  { group: 'selling', name: 'extras', pages: { extras: 'extras' } },
  { group: 'selling', name: 'register', pages: { register: 'register' } },
  { group: 'selling', name: 'wallets', pages: { wallets: 'wallets' } },
  { group: 'money', name: 'paying', pages: { payments: 'payments', bank: 'bank/settings' } },
  { group: 'money', name: 'defaults', pages: { defaults: 'price-defaults' } },
  { group: 'money', name: 'accounting', pages: { accounting: 'month/settings' } },
  { group: 'email', name: 'mail', pages: { mail: 'services#mail' } },
  {
    group: 'email',
    name: 'automatic',
    pages: { templates: 'messages', reminders: 'reminders', schedule: 'reports/schedule' },
  },
  { group: 'email', name: 'outbox', pages: { outbox: 'outbox' } },
  { group: 'people', name: 'staff', pages: { staff: 'staff', audit: 'audit' } },
  { group: 'people', name: 'privacy', pages: { privacy: 'privacy', marketing: 'marketing' } },
  { group: 'people', name: 'data', pages: { moving: 'move-in', export: 'export' } },
  { group: 'system', name: 'health', pages: { health: 'health' } },
  { group: 'system', name: 'backup', pages: { backup: 'services#backup' } },
  { group: 'system', name: 'integrations', pages: { keys: 'keys', apps: 'apps', webhooks: 'webhooks' } },
] as const;

type KeysOf<Each> = Each extends unknown ? keyof Each : never;
export type PageName = KeysOf<(typeof SETTINGS)[number]['pages']>;
/** `also` has other words that people search for. */
export type SettingPage = { name: PageName; href: string; title: string; also: string };
export type Setting = { group: (typeof GROUPS)[number]; title: string; pages: [SettingPage, ...SettingPage[]] };

const pageOf = ([name, address]: [PageName, string]): SettingPage => ({
  name,
  href: hrefOf(address),
  title: t(`settings.${name}`),
  also: t(`settings.${name}.also`),
});

/** A setting of which the viewer may open only one page has the title of that page. */
export const settingsFor = (viewer: Viewer): Setting[] =>
  SETTINGS.flatMap(({ group, name, pages }): Setting[] => {
    const all = Object.entries(pages) as [PageName, string][];
    const [first, ...others] = all.filter(([, address]) => mayOpen(address, viewer)).map(pageOf);
    if (!first) return [];
    return [{ group, title: others.length ? t(`settings.${name}`) : first.title, pages: [first, ...others] }];
  });
