//! Sends a bank statement. Not through the client, which cannot report progress and gives up on a large file after a
//! few seconds.
import { client, drawn, type Schemas } from '$lib/api/client';
import { read, Refused } from '$lib/api/problem';
import { credentials } from '$admin/shared/session/session.svelte';

export const MEGABYTES_MAX = 10;

/** What staff have said about a file. `roles` is a column mapping to try instead of the saved or recognised one. */
export type Answers = Partial<
  Record<'charset' | 'roles' | 'outgoing' | 'date_order' | 'currency_from' | 'from' | 'until', string>
>;

/** Is told which share of the file has been sent, from 0 to 1. */
type OnProgress = (share: number) => void;

async function upload(path: string, file: Blob, answers: Answers, onprogress: OnProgress): Promise<XMLHttpRequest> {
  const request = new XMLHttpRequest();
  const query = new URLSearchParams(Object.entries(answers).filter(([, answer]) => answer));
  request.open('POST', `${path}?${query}`);
  request.responseType = 'json';
  const headers = { ...credentials(), 'content-type': 'application/octet-stream', 'idempotency-key': drawn() };
  for (const [name, value] of Object.entries(headers)) request.setRequestHeader(name, value);
  request.upload.onprogress = ({ loaded, total }) => {
    onprogress(total ? loaded / total : 1);
  };
  await new Promise((ended) => {
    request.onloadend = ended;
    request.send(file);
  });
  if (!request.status) throw new Refused({ code: navigator.onLine ? 'unreachable' : 'offline', status: 0 });
  if (request.status >= 300) throw await read(request.response, request.status);
  return request;
}

/** Says what importing would do. */
export async function previewStatement(
  file: Blob,
  answers: Answers,
  onprogress: OnProgress,
): Promise<Schemas['BankPreview']> {
  const request = await upload('/api/v1/bank-statement-previews', file, answers, onprogress);
  return request.response as Schemas['BankPreview'];
}

export async function importStatement(
  file: Blob,
  answers: Answers,
  onprogress: OnProgress,
): Promise<Schemas['BankImport']> {
  const request = await upload('/api/v1/bank-statements', file, answers, onprogress);
  // A follower answers a write before it has applied it. This read waits until it has, so that the lists include the
  // new credits.
  const headers = { 'x-min-log-index': request.getResponseHeader('x-log-index') ?? '0' };
  await client.GET('/api/v1/bank-account', { headers }).catch(() => undefined);
  return request.response as Schemas['BankImport'];
}
