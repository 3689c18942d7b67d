//! Whatever staff paste from their browser's address bar names a site.
import { expect, test } from 'vitest';
import { siteOf } from './snippet';

test('a page’s address, or a bare name, is its site', () => {
  const typed = [' www.Theatre.example ', 'https://www.theatre.example/whats-on?x=1', 'http://localhost:3000/'];
  expect(typed.map(siteOf)).toEqual(['https://www.theatre.example', 'https://www.theatre.example', 'http://localhost:3000']);
});

test('what is no website is refused', () => {
  expect(['', 'our site', '*.theatre.example', 'ftp://theatre.example', 'file:///index.html'].filter(siteOf)).toEqual([]);
});
