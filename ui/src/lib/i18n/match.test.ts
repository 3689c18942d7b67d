import { expect, test } from 'vitest';
import theme from '../../../public/theme.js?raw';
import { matchLanguage } from './match';

const OFFERED = ['en', 'de', 'pt', 'pt-BR', 'zh-Hant'];

/** The language that the first script of every page gives it. */
function chosenByTheme(languages: string[]): string {
  const script = theme.replace('[/* languages */]', JSON.stringify(OFFERED));
  const documentElement = { lang: 'en' };
  const page = { documentElement, querySelector: () => null };
  new Function('navigator', 'document', 'CSS', script)({ languages }, page, { supports: () => true });
  return documentElement.lang;
}

test.each([
  [['it', 'de-AT', 'en'], 'de'],
  [['pt-br'], 'pt-BR'],
  [['pt-PT', 'pt-BR'], 'pt'],
  [['zh-TW'], 'zh-Hant'],
  [['', 'den', 'it'], 'en'],
])('a browser that wants %j gets %s', (wanted, language) => {
  expect([matchLanguage(wanted, OFFERED), chosenByTheme(wanted)]).toEqual([language, language]);
});
