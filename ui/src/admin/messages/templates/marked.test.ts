//! Templates in pieces, and values put into them.
import { expect, test } from 'vitest';
import { marked, put } from './marked';

test('what stands for something else is told from the text, line by line', () => {
  const lines = marked('Hello {{ name }},\n\n{% if reason %}x{% endif %} {{ open');
  expect(lines.map((line) => line.map(({ text, tag }) => (tag ? `<${text}>` : text)).join('')))
    .toEqual(['Hello <{{ name }}>,', '', '<{% if reason %}>x<{% endif %}> {{ open']);
  expect(lines.map((line) => line.map(({ text }) => text).join('')).join('\n')).toBe('Hello {{ name }},\n\n{% if reason %}x{% endif %} {{ open');
});

test('a value takes the place of what is chosen, and one goes on writing behind it', () => {
  expect(put('Hello you!', 'name', 6, 9)).toEqual({ text: 'Hello {{ name }}!', at: 16 });
  expect(put('Hello', 'name', 5, 5)).toEqual({ text: 'Hello {{ name }}', at: 16 });
});
