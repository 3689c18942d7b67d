// Fetches files, and lists those that are on their way so that a page can show their progress.
import { bytes } from '$lib/api/client';
import { type Problem, Refused } from '$lib/api/problem';
import { here } from '$lib/navigation/router.svelte';

export type Progress = { done: number; total: number };
export type ReadProgress = () => Promise<Progress | undefined>;
export type Download = {
  name: string;
  receivedBytes: number;
  /** Whether it takes long enough to warn before the tab is closed. */
  isLong: boolean;
  progress?: Progress;
  cancel: () => void;
};

const POLL_MS = 500;
const CHUNKS_MAX = 256;

export const downloads: Download[] = $state([]);
/** Those that failed after their page was left, which can no longer say so. */
export const failedDownloads: { name: string; problem: Problem }[] = $state([]);

async function receive(response: Response, download: Download): Promise<File> {
  const [reader, parts, chunks] = [response.body?.getReader(), [] as Blob[], [] as BlobPart[]];
  for (let chunk; (chunk = (await reader?.read())?.value);) {
    chunks.push(chunk);
    download.receivedBytes += chunk.length;
    // A browser can move blobs to the disk, so a large file need not fit in memory.
    if (chunks.length === CHUNKS_MAX) parts.push(new Blob(chunks.splice(0)));
  }
  const name = /filename="([^"]+)"/.exec(response.headers.get('content-disposition') ?? '')?.[1] ?? download.name;
  return new File([...parts, ...chunks], name, { type: response.headers.get('content-type') ?? '' });
}

async function followProgress(download: Download, read: ReadProgress): Promise<void> {
  while (downloads.includes(download)) {
    // The download itself reports what goes wrong.
    download.progress = await read().catch(() => undefined);
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}

/** Returns nothing if the download was cancelled. The file has the server's name for it, if there is one. */
export async function fetchFile(
  path: string,
  headers: Record<string, string>,
  name: string,
  readProgress?: ReadProgress,
): Promise<File | undefined> {
  const [controller, step] = [new AbortController(), here.steps];
  const download: Download = $state({
    name,
    receivedBytes: 0,
    isLong: !!readProgress,
    cancel: () => controller.abort(),
  });
  downloads.push(download);
  try {
    const response = await bytes(path, headers, controller.signal);
    if (readProgress) void followProgress(download, readProgress);
    return await receive(response, download);
  } catch (error) {
    if (controller.signal.aborted) return undefined;
    const refused = error instanceof Refused ? error : new Refused({ code: 'unreachable', status: 0 });
    if (step !== here.steps) failedDownloads.push({ name, problem: refused.problem });
    throw refused;
  } finally {
    downloads.splice(downloads.indexOf(download), 1);
  }
}
