import { expect, test } from 'vitest';
import { Fields } from './template-fields';
import de from '../../../../locales/de/admin-messages.json';
import en from '../../../../locales/en/admin-messages.json';
import tr from '../../../../locales/tr/admin-messages.json';

const names = Object.keys(en).flatMap((key) => (key.startsWith('var.') ? [key.slice(4)] : []));
const fieldsIn = (words: typeof en) =>
  new Fields(names, (key, values = {}) => words[key].replace(/\{(\w+)\}/g, (_all, name: string) => values[name] ?? ''));
const fields = fieldsIn(en);

test.each([en, de, tr])('every variable and condition has a label of its own (%#)', (words) => {
  const source = names.map((name) => `{% if ${name} %}{{ ${name} }}{% elif not ${name} %}{% endif %}`).join('\n');
  expect(fieldsIn(words).show(source)).not.toContain('{');
  expect(fieldsIn(words).canShow(source)).toBe(true);
});

test('conditions read as words', () => {
  expect(fields.show('{% if tickets == 1 and cash %}a{% else %}b{% endif %}')).toBe(
    '[If number of tickets = 1 and paid at the box office]a[Otherwise]b[End]',
  );
});

test('an edit leaves the rest of a house’s own template as it was', () => {
  const source = '{{event}} [sic] {{  event }}\n{%- if (name) -%}{# {{ day }} #}{{ nmae }}{%endif%}\n';
  expect(fields.toSource(`${fields.show(source)}[day]`, source)).toBe(`${source}{{ day }}`);
  expect(fields.canShow('An [event] in brackets')).toBe(false);
});

test('a chip is deleted whole, and cannot be typed into', () => {
  expect(fields.mend('a [day] b', 8, 'a [b', 3)).toEqual({ text: 'a b', at: 2 });
  expect(fields.mend('a [day] b', 4, 'a [dxay] b', 5)).toEqual({ text: 'a [day]x b', at: 8 });
  expect(fields.mend('[event]', 0, '[entrance]', 10).text).toBe('[entrance]');
});
