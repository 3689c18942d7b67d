// Fetches files, and lists those that are on their way so that a page can show their progress.
import { bytes } from '../api/client';
import { type Problem, Refused } from '../api/problem';
import { here } from '../router.svelte';

export type Download = { name: string; receivedBytes: number; cancel: () => void };

export const downloads: Download[] = $state([]);
/** Those that failed after their page was left, which can no longer say so. */
export const failedDownloads: { name: string; problem: Problem }[] = $state([]);

async function receive(response: Response, download: Download): Promise<Blob> {
  const [reader, chunks] = [response.body?.getReader(), [] as BlobPart[]];
  for (let chunk; (chunk = (await reader?.read())?.value);) {
    chunks.push(chunk);
    download.receivedBytes += chunk.length;
  }
  return new Blob(chunks, { type: response.headers.get('content-type') ?? '' });
}

/** Returns nothing if the download was cancelled. */
export async function fetchFile(
  path: string,
  headers: Record<string, string>,
  name: string,
): Promise<Blob | undefined> {
  const [controller, step] = [new AbortController(), here.steps];
  const download = $state({ name, receivedBytes: 0, cancel: () => controller.abort() });
  downloads.push(download);
  try {
    return await receive(await bytes(path, headers, controller.signal), download);
  } catch (error) {
    if (controller.signal.aborted) return undefined;
    const refused = error instanceof Refused ? error : new Refused({ code: 'unreachable', status: 0 });
    if (step !== here.steps) failedDownloads.push({ name, problem: refused.problem });
    throw refused;
  } finally {
    downloads.splice(downloads.indexOf(download), 1);
  }
}
