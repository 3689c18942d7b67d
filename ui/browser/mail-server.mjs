// A mail server on loopback, which refuses addresses that begin with `nobody@`.
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import { until } from './demo.mjs';
import { needPrograms, needPythonLibrary, PYTHON } from './needs.mjs';

export const PASSWORD = 'not sixteen';
const run = promisify(execFile);

/** Calls `use` with a folder that has the server's certificate, and the list that its e-mails are added to. */
export async function withMailServer(port, use) {
  needPrograms('openssl');
  needPythonLibrary('aiosmtpd');
  const folder = mkdtempSync(`${tmpdir()}/usher-mail-`);
  const request =
    'req -x509 -newkey rsa:2048 -nodes -subj /CN=mail -addext subjectAltName=IP:127.0.0.1 ' +
    '-addext basicConstraints=CA:FALSE -keyout key.pem -out cert.pem';
  await run('openssl', request.split(' '), { cwd: folder });
  const script = new URL('mail-server.py', import.meta.url).pathname;
  const server = spawn(PYTHON, [script, String(port), 'cert.pem', 'key.pem', PASSWORD], { cwd: folder });
  const emails = [];
  let errors = '';
  server.stderr.on('data', (text) => (errors += text));
  createInterface(server.stdout).on('line', (line) => emails.push(JSON.parse(line)));
  try {
    await until('the mail server has started', () => emails.length || server.exitCode !== null, 60_000);
    assert.equal(server.exitCode, null, errors);
    await use(folder, emails);
  } finally {
    server.kill();
    rmSync(folder, { recursive: true });
  }
}
