// Whole numbers as Excel shows them in formats for postcodes and phone numbers, such as `00000` (ECMA-376, `numFmt`).

/** Quoted text, an escaped character, a bracket, padding, or any other single character. */
const TOKEN = /"[^"]*"|\\.|\[[^\]]*\]|[_*].|./g;

/** A format may have several sections, of which the first whose condition holds is used. */
function sectionFor(value: number, format: string): string[] {
  const sections: string[][] = [[]];
  for (const token of format.match(TOKEN) ?? []) {
    if (token === ';') sections.push([]);
    else sections.at(-1)?.push(token);
  }
  const holds = (token: string) => {
    const [, sign, limit] = /^\[([<>=]+)(\d+)\]$/.exec(token) ?? [];
    return !sign || sign.includes(value < Number(limit) ? '<' : value > Number(limit) ? '>' : '=');
  };
  return sections.find((tokens) => tokens.every(holds))?.filter((token) => !/^[[_*]/.test(token)) ?? [];
}

/** Returns the value as it is if the format is one for amounts, dates or text. */
export function shownDigits(value: string, format: string): string {
  if (!/^\d+$/.test(value)) return value;
  const tokens = sectionFor(Number(value), format);
  const first = tokens.findIndex((token) => /^[0#?]$/.test(token));
  if (first < 0 || tokens.some((token) => /^[.,%@a-z]$/i.test(token))) return value;
  const digits = [...value];
  let shown = '';
  for (const [at, token] of [...tokens.entries()].reverse()) {
    if (!/^[0#?]$/.test(token)) shown = token.replace(/^"(.*)"$|^\\(.)$/, '$1$2') + shown;
    else shown = (digits.splice(at === first ? 0 : -1).join('') || (token === '0' ? '0' : '')) + shown;
  }
  return shown.trim();
}
