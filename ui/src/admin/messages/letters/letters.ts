// The letters to customers who could not be e-mailed, and the envelopes that they go into.
import { client, given, type Schemas } from '$lib/api/client';
import { download } from '$lib/components/download';
import { fetchFile } from '$lib/components/downloads.svelte';
import { credentials } from '$admin/shared/session/session.svelte';

export type Letter = Schemas['PostalLetter'];
export type Envelope = { id: string; names: string[]; address: string; letters: [Letter, ...Letter[]] };

const LETTERS_PER_REQUEST = 10_000;

export const readLetters = async (posted: boolean): Promise<Letter[]> =>
  (await given(client.GET('/api/v1/letters', { params: { query: { posted } } }))).items;

export async function setPosted(ids: string[], posted: boolean): Promise<void> {
  for (let from = 0; from < ids.length; from += LETTERS_PER_REQUEST) {
    const letters = ids.slice(from, from + LETTERS_PER_REQUEST);
    await given(client.POST('/api/v1/letters/posting', { body: { letters, posted } }));
  }
}

/** Returns false if staff cancelled the download. */
export async function saveLetters(name: string, posted: boolean, customer?: string): Promise<boolean> {
  const query = new URLSearchParams({ posted: String(posted), ...(customer && { customer }) });
  const headers = { ...credentials(), accept: 'application/pdf' };
  const file = await fetchFile(`/api/v1/letters/pdf?${query}`, headers, `${name}.pdf`);
  if (file) download(file, `${name}.pdf`);
  return !!file;
}

export function envelopesOf(letters: Letter[]): Envelope[] {
  const envelopes = new Map<number, Envelope>();
  for (const letter of letters) {
    const { id, name, address } = letter;
    const envelope = envelopes.get(letter.envelope);
    if (envelope) {
      envelope.letters.push(letter);
      if (!envelope.names.includes(name)) envelope.names.push(name);
    } else {
      envelopes.set(letter.envelope, { id, names: [name], address, letters: [letter] });
    }
  }
  return [...envelopes.values()];
}

export const isPosted = ({ letters }: Envelope): boolean => letters.every(({ posted_at }) => posted_at);
