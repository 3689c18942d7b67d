//! The colours of the tags that show a credit's state, or what a line of a statement would become.
export const TONES: Partial<Record<string, string>> = {
  paid: 'ok',
  payout: 'ok',
  unmatched: 'warn',
  uncertain: 'warn',
  short: 'warn',
  to_return: 'bad',
};
