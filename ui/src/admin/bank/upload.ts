//! Sends a bank statement. Not through the client, which cannot report progress and gives up on a large file after a few seconds.
import { client, drawn, type Schemas } from '../../api/client';
import { read, Refused } from '../../api/problem';
import { credentials } from '../session.svelte';

export const MEGABYTES_MAX = 10;

/** `onsent` is told which share of the file has been sent, from 0 to 1. */
export async function upload(file: File, onsent: (share: number) => void): Promise<Schemas['BankImport']> {
  const request = new XMLHttpRequest();
  request.open('POST', '/api/v1/bank-statements');
  request.responseType = 'json';
  for (const [name, value] of Object.entries({ ...credentials(), 'content-type': 'application/octet-stream', 'idempotency-key': drawn() })) request.setRequestHeader(name, value);
  request.upload.onprogress = ({ loaded, total }) => onsent(total ? loaded / total : 1);
  await new Promise((ended) => {
    request.onloadend = ended;
    request.send(file);
  });
  if (!request.status) throw new Refused({ code: navigator.onLine ? 'unreachable' : 'offline', status: 0 });
  if (request.status >= 300) throw read(request.response, request.status);
  // A follower answers a write before it has applied it. This read waits until it has, so that the lists include the new credits.
  await client.GET('/api/v1/bank-account', { headers: { 'x-min-log-index': request.getResponseHeader('x-log-index') ?? '0' } }).catch(() => undefined);
  return request.response as Schemas['BankImport'];
}
