/**
 * The offered language for the first wanted tag that has one, otherwise English. `pt-BR` gets `pt-BR` if it can, and else any
 * Portuguese. `public/theme.js` chooses in the same way.
 */
export function matchLanguage(wanted: readonly string[], offered: string[]): string {
  const matches = wanted.flatMap((tag) => {
    const whole = tag.toLowerCase();
    const related = offered.filter((one) => one.split('-')[0] === whole.split('-')[0]);
    return related.find((one) => one.toLowerCase() === whole) ?? related[0] ?? [];
  });
  return matches[0] ?? 'en';
}
