import { expect, test } from 'vitest';
import { check } from './check.mjs';
import { GROUPS } from './rules.mjs';

test.each([
  ['lib/api/a.ts', "import { b } from '$domain/seat-map/b';", 'lib must not import domain'],
  ['shop/basket/a.ts', "await import('$admin/kit/b');", 'shop must not import admin'],
  ['widget/a.css', "@import '../shop/b.css';", 'widget must not import shop'],
  ['admin/door/a.ts', "import type { B } from '$shop/b';", 'admin must not import shop'],
  ['admin/kit/a.ts', "export { b } from '$admin/shared/b';", 'admin/kit must not import admin/shared'],
  ['admin/catalogue/a.test.ts', "vi.mock('$admin/selling/b');", 'admin/catalogue must not import admin/selling'],
  ['shop/basket/a.ts', "import { b } from '../../lib/api/b';", 'write $lib/api/b'],
  ['admin/Loose.svelte', '', 'is in no known folder'],
  ['parts/a.ts', '', 'is in no known folder'],
])('%s may not have %s', (file, text, fault) => {
  expect(check(file, text)).toEqual([expect.stringContaining(fault)]);
});

test.each([
  ['admin/selling/desk/a.ts', "import { b } from '$admin/catalogue/b'; import { c } from '$admin/kit/c';"],
  ['shop/basket/a.ts', "import { b } from './b'; import { c } from '$domain/c';"],
  ['lib/i18n/a.ts', "import type english from '../../../locales/en/base.json';"],
  ['main.ts', "import App from '$shop/App.svelte'; import('$admin/shell/frame/Admin.svelte');"],
])('%s may have %s', (file, text) => {
  expect(check(file, text)).toEqual([]);
});

test('each staff group names only earlier ones', () => {
  const names = Object.keys(GROUPS);
  const later = names.flatMap((name, nth) => GROUPS[name].filter((other) => !names.slice(0, nth).includes(other)));
  expect(later).toEqual([]);
});
