import { expect, test } from 'vitest';
import { type App, bodyOf, draftOf, EMPTY, isTarget } from './app';

test.each([
  ['https://box.example.org/back?x=1', true], ['https://[2001:db8::1]:8443/back', true], ['http://localhost:5173/back', true], ['http://127.0.0.1/back', true], ['http://[::1]:80/', true], ['com.example.app:/back', true],
  ['http://example.org/back', false], ['https://', false], ['https:/example.org', false], ['https://ada@example.org/', false], ['https://example.org/#back', false], ['https://*.example.org/', false], ['app:/back', false], ['javascript:alert(1)', false], ['example.org', false], [`https://example.org/${'x'.repeat(500)}`, false],
])('people may be sent back to %s: %s', (address, may) => expect(isTarget(address)).toBe(may));

test('an app goes through the form unchanged', () => {
  const body = { name: 'Website', redirect_uris: ['https://example.org/a', 'https://example.org/b'], logout_uris: ['https://example.org/'], scopes: ['read' as const] };
  const app: App = { id: 'cli_1', organization: 'org_1', created_at: '2026-06-01T10:00:00Z', confidential: true, ...body };
  expect(bodyOf(draftOf(app))).toEqual({ body, wrong: {} });
});

test('what is wrong is named by its field', () => {
  expect(bodyOf(EMPTY).wrong).toEqual({ name: true });
  expect(bodyOf({ ...EMPTY, name: 'A', back: 'https://example.org/\nhttp://example.org/', scopes: [] }).wrong).toEqual({ back: ['http://example.org/'] });
  expect(bodyOf({ ...EMPTY, name: 'A', scopes: [] }).wrong).toEqual({ scopes: true });
});
