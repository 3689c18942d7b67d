// Sorts people as the server does (`search/src/surnames.rs`). A name is one text, so its surname is a guess.
const SUFFIX = /^(jr|sr|jun|sen|ii|iii|mbe|obe|phd)\.*$/i;

/** The last word, or the one before a comma, as in "Baker, Carl". A remark in brackets does not count. */
function surnameOf(name: string): string {
  const [words = ''] = name.split(/[,(]/);
  return words.split(/\s+/).findLast((word) => word && !SUFFIX.test(word)) ?? name;
}

/** Those without a name come last. The sort is stable. */
export function bySurname<T extends { name?: string | null }>(people: readonly T[], language: string): T[] {
  const { compare } = new Intl.Collator(language);
  return people
    .map((person) => ({ person, name: person.name ?? '', surname: surnameOf(person.name ?? '') }))
    .sort((a, b) => Number(!a.name) - Number(!b.name) || compare(a.surname, b.surname) || compare(a.name, b.name))
    .map(({ person }) => person);
}
