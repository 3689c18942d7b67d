// Who may import whom in `src/`.
import { join } from 'node:path';

/** Each folder of `src/`, with the others that it may import. */
export const LAYERS = {
  lib: [],
  domain: ['lib'],
  shop: ['lib', 'domain'],
  widget: ['lib', 'domain'],
  admin: ['lib', 'domain'],
};

/**
 * Each group of `src/admin/`, with the others that it may import. A group may only name earlier ones, so there is no
 * cycle. All later groups may also import `kit` and `shared`.
 */
export const GROUPS = {
  kit: [],
  shared: [],
  identity: [],
  catalogue: ['identity'],
  messages: ['catalogue'],
  door: ['catalogue'],
  imports: ['catalogue'],
  subscriptions: ['catalogue', 'imports'],
  customers: ['catalogue', 'door', 'subscriptions'],
  selling: ['catalogue', 'messages', 'door', 'subscriptions', 'customers'],
  finance: ['identity', 'selling'],
  reports: ['identity', 'catalogue', 'selling', 'finance'],
  operations: ['identity', 'selling'],
  shell: [
    'identity',
    'catalogue',
    'messages',
    'door',
    'imports',
    'subscriptions',
    'customers',
    'selling',
    'finance',
    'reports',
    'operations',
  ],
};

/** They start a page or the service worker, and are the only files outside the folders. */
export const ENTRY_POINTS = ['main.ts', 'sw.ts'];

/** For Vite. `tsconfig.json` has the same as `paths`. */
export const ALIASES = Object.fromEntries(
  Object.keys(LAYERS).map((layer) => [`$${layer}`, join(import.meta.dirname, '../../src', layer)]),
);
