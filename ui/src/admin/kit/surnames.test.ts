import { expect, test } from 'vitest';
import { bySurname } from './surnames';

test.each([
  ['en', ['Zoe Abbott', 'Baker, Ann', 'Dr Carl Baker', 'émile', 'Frank (band)', 'Al King Jr.', 'Özge', 'Pat', '']],
  ['de', ['Öberg', 'Olsson', 'Zorn']],
  ['sv', ['Olsson', 'Zorn', 'Öberg']],
  ['tr', ['Cuma', 'Çam', 'Irmak', 'İnan']],
])('in %s, people are in the server’s order', (language, names) => {
  const people = names.map((name) => ({ name }));
  expect(bySurname([...people].reverse(), language)).toEqual(people);
});
