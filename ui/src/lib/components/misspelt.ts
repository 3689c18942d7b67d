//! E-mail addresses whose domain looks misspelt.

/** Domains that people mean when they type something close. */
const DOMAINS = ['gmail.com', 'outlook.com', 'hotmail.com', 'yahoo.com', 'icloud.com', 'gmx.de', 'gmx.at', 'web.de'];

/** The address that was probably meant, if it is another. */
export function meant(email: string): string | undefined {
  const [name, typed] = email.toLowerCase().split('@');
  // Only what begins alike and is misspelt before its dot: gmx.net is not gmx.de, nor mail.com gmail.com.
  const domain = typed?.replace(/\.(con|cmo|vom|ocm)$/, '.com');
  const near = domain && (DOMAINS.find((known) => known === domain) ?? DOMAINS.find((known) => known[0] === domain[0] && known.split('.')[0] !== domain.split('.')[0] && distance(known, domain) <= 2));
  return near && near !== typed ? `${name}@${near}` : undefined;
}

function distance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, j) => j);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) next[j] = Math.min((row[j] as number) + 1, (next[j - 1] as number) + 1, (row[j - 1] as number) + (a[i - 1] === b[j - 1] ? 0 : 1));
    row = next;
  }
  return row[b.length] as number;
}
