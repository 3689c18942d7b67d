//! A file that the browser is to save.
import { fetchFile } from './downloads.svelte';

const KEPT_MS = 10_000;

export function download(file: Blob, name: string): void {
  const link = Object.assign(document.createElement('a'), { href: URL.createObjectURL(file), download: name });
  link.click();
  // Some browsers read it only after the click was dealt with.
  setTimeout(() => URL.revokeObjectURL(link.href), KEPT_MS);
}

export const downloadJson = (data: unknown, name: string): void =>
  download(new Blob([JSON.stringify(data, null, 2)], { type: 'application/json' }), name);

/** Saves what the interface answers; throws as it refuses. */
export async function save(path: string, headers: Record<string, string>, name: string): Promise<void> {
  const file = await fetchFile(path, headers, name);
  if (file) download(file, name);
}
