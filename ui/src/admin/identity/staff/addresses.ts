//! E-mail addresses as people paste them: between commas, lines or spaces, or behind a name as e-mail programs have them.

export function addressesOf(text: string): { good: string[]; wrong: string[] } {
  const parts = text.split(/[,;\n]+/).flatMap((part) => {
    const named = /<([^<>]*)>\s*$/.exec(part);
    return named ? [(named[1] ?? '').trim()] : part.trim().split(/\s+/);
  });
  const once = new Map(parts.filter(Boolean).map((one) => [one.toLowerCase(), one]));
  const isGood = (one: string) => /^[^\s@]+@[^\s@.]+(?:\.[^\s@.]+)+$/.test(one);
  return { good: [...once.values()].filter(isGood), wrong: [...once.values()].filter((one) => !isGood(one)) };
}
