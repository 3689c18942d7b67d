// Downloads a file that the server gives out only after the password has been entered again.
import { problemOf } from '$lib/api/problem';
import { download } from '$lib/components/download';
import { fetchFile, type ReadProgress } from '$lib/components/downloads.svelte';
import { credentials } from './session.svelte';
import { askForToken } from './password-confirmation.svelte';

/** Returns the name of the saved file, or nothing if the password dialog or the download was cancelled. */
export async function saveConfirmed(
  path: string,
  name: string,
  readProgress?: ReadProgress,
): Promise<string | undefined> {
  const headers = credentials();
  const file = await fetchFile(path, headers, name, readProgress).catch(async (error: unknown) => {
    if (problemOf(error).reason !== 'password-required') throw error;
    const token = await askForToken('download');
    return token ? fetchFile(path, { ...headers, 'x-confirmation': token }, name, readProgress) : undefined;
  });
  if (file) download(file, file.name);
  return file?.name;
}
