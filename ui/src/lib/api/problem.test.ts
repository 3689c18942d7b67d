//! What was refused is told in the visitor's words.
import { expect, test } from 'vitest';
import { addWords, loadWords } from '$lib/i18n/words.svelte';
import { type Problem, read, told, toldInParts, toldStaff } from './problem';

test('a name and an address that are refused are told as such, wherever they were typed', async () => {
  await loadWords('de');
  const refused = (pointer: string) => told({ code: 'rule-violated', status: 422, detail: 'in English', pointer });
  expect([refused('/buyer/email'), refused('/email'), refused('/name'), refused('/accent')]).toEqual([
    'Bitte geben Sie eine gültige E-Mail-Adresse ein, etwa name@example.org.',
    'Bitte geben Sie eine gültige E-Mail-Adresse ein, etwa name@example.org.',
    'Bitte keine Webadresse im Namen.',
    'Das hat nicht geklappt. Bitte prüfen Sie Ihre Angaben und versuchen Sie es erneut.',
  ]);
});

const violation = { code: 'rule-violated', status: 422, detail: 'in English' };
const received = async (more: Partial<Problem>) => (await read({ ...violation, ...more }, 422)).problem;

test('a reason is told with its values as soon as the refusal arrives', async () => {
  await loadWords('de');
  const problem = await received({ reason: 'too-long', values: { member: 'note', max: 2_000 } });
  expect(toldInParts(problem)).toEqual(['Eine Eingabe ist zu lang', 'Bitte verwenden Sie höchstens 2.000 Zeichen.']);
  await loadWords('en');
  expect(told(problem)).toBe('One of the entries is too long. Please use at most 2,000 characters.');
});

test('the server’s sentence is only for staff who read English', async () => {
  for (const problem of [await received({ reason: 'too-long' }), await received({ reason: 'of-a-later-version' })]) {
    await loadWords('en');
    expect([told(problem), toldStaff(problem)]).toEqual([expect.stringMatching(/^That didn’t work/), 'in English']);
    expect(toldStaff({ ...problem, code: 'malformed-request' })).not.toContain('in English');
    await loadWords('de');
    expect(toldStaff(problem)).toMatch(/^Das hat nicht geklappt/);
  }
});

test('staff are told what is wrong with a field of a malformed request, but not with its syntax', async () => {
  await loadWords('en');
  const malformed = (pointer: string, detail: string) => toldStaff({ code: 'malformed-request', status: 400, detail: `body ${pointer}: ${detail}`, errors: [{ pointer, detail }] });
  expect(malformed('/url', 'use https://')).toBe('url: use https://');
  expect(malformed('/areas/0/max_uses', 'expected a number at line 1 column 9')).toBe('areas 1 max uses: expected a number');
  expect(malformed('', 'trailing characters at line 1 column 9')).toMatch(/^That didn’t work/);
});

test('staff and single pages can have their own words for a reason', async () => {
  await loadWords('en');
  const problem = await received({ reason: 'own-return' });
  expect([told(problem), toldStaff(problem)]).toEqual([expect.stringMatching(/^You /), expect.stringMatching(/^This customer /)]);
  await addWords('exchange');
  expect(toldInParts({ ...problem, code: 'change.own-return' })[1]).toContain('Take it back');
});
