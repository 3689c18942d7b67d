const NUMBER = /(\+?\(?\d[\d ()./-]{3,}\d)/;

/** Splits what staff typed as a phone number, which may be several numbers with remarks, so that each can be dialled. */
export const phoneParts = (typed: string): { text: string; href?: string }[] =>
  typed
    .split(NUMBER)
    // The zero in "+44 (0)20" is dialled only without the country code.
    .map((text, nth) => (nth % 2 ? { text, href: `tel:${text.replace(/(?!^)\(0\)|[^\d+]/g, '')}` } : { text }))
    .filter(({ text }) => text);
