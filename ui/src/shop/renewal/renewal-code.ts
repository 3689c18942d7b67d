/** The code in what was typed or pasted, which may be the whole link, in groups of four as a letter prints it. */
export function codeIn(text: string): string {
  // Decomposing turns the İ of a Turkish keyboard into an I and a dot.
  const typed = text.replace(/^.*#|%20/gs, '').normalize('NFKD');
  const characters = typed.toUpperCase().replace(/[^A-Z0-9]/g, '');
  return characters.match(/.{1,4}/g)?.join('-') ?? '';
}
