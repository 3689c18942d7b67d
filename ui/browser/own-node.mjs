//! A cluster of one node, for a scenario that needs other settings or another clock than the demo has.
import { execFile, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { promisify } from 'node:util';
import { api, BINARY, until } from './demo.mjs';

const SLOW_MS = 90_000;

/** Debian's libfaketime. Clocks that measure durations stay as they are. */
const clockAt = (ms) => ({
  LD_PRELOAD: '/usr/$LIB/faketime/libfaketimeMT.so.1',
  FAKETIME: `-${Math.round((Date.now() - ms) / 1000)}`,
  FAKETIME_DONT_FAKE_MONOTONIC: '1',
  // Under libfaketime, jemalloc's background thread can spin.
  _RJEM_MALLOC_CONF: 'background_thread:false',
});

/**
 * Calls `run` with a new cluster on `port` and the port after it. With `startsAtMs`, its clock starts at that time in
 * the past, until `restartInPresent` is called: a running cluster does not follow a clock that jumps.
 */
export async function withOwnNode({ port, settings = '', startsAtMs = 0 }, run) {
  const [folder, url] = [mkdtempSync(`${tmpdir()}/usher-node-`), `http://127.0.0.1:${port}`];
  const config = `${folder}/config.toml`;
  writeFileSync(`${folder}/secret`, randomBytes(32).toString('hex'), { mode: 0o600 });
  writeFileSync(
    config,
    `node.data_dir = "${folder}/data"
http.listen = "127.0.0.1:${port}"
http.public_urls = ["${url}"]
peers.listen = "127.0.0.1:${port + 1}"
cluster.secret_file = "${folder}/secret"
${settings}`,
  );
  let stop;
  async function start(env, path) {
    const args = ['node', '--config', config, '--until-stdin-closes'];
    const node = spawn(BINARY, args, { env, stdio: ['pipe', 'ignore', 'ignore'] });
    const ended = once(node, 'exit');
    stop = () => {
      node.kill('SIGKILL');
      return ended;
    };
    await until('the node answers', async () => (await fetch(url + path)).ok, 60_000);
  }
  const present = { PATH: process.env.PATH };
  async function restartAfter(work) {
    await stop();
    await work?.();
    await start(present, '/readyz');
  }
  const restartInPresent = () => restartAfter();
  try {
    const env = { ...present, ...(startsAtMs ? clockAt(startsAtMs) : {}) };
    await start(env, '/healthz');
    const { stdout } = await promisify(execFile)(BINARY, ['cluster', 'init', '--json', '--config', config], { env });
    await run({ url, key: JSON.parse(stdout).key, restartInPresent, restartAfter, config, folder });
  } finally {
    await stop?.();
    rmSync(folder, { recursive: true });
  }
}

/** Calls `run` with a node on `port` and a mock payment provider two ports further. */
export async function withNodeAndProvider(port, run) {
  const [folder, address] = [mkdtempSync(`${tmpdir()}/usher-provider-`), `127.0.0.1:${port + 2}`];
  const env = {
    USHER_PSP_KEY: 'sk_test_0123456789',
    USHER_PSP_WEBHOOK_SECRET: `whsec_${randomBytes(32).toString('base64')}`,
  };
  writeFileSync(`${folder}/key`, env.USHER_PSP_KEY, { mode: 0o600 });
  writeFileSync(`${folder}/secret`, env.USHER_PSP_WEBHOOK_SECRET, { mode: 0o600 });
  const webhook = `http://127.0.0.1:${port}/api/v1/payments/webhook`;
  const args = ['mock-psp', '--listen', address, '--data', `${folder}/data`, '--webhook-url', webhook];
  const provider = spawn(BINARY, args, { env, stdio: 'ignore' });
  const ended = once(provider, 'exit');
  try {
    await until('the provider answers', () => fetch(`http://${address}/control`), SLOW_MS);
    const settings = `payments.provider_url = "http://${address}"
payments.method = "mock"
payments.provider_key_file = "${folder}/key"
payments.webhook_secret_file = "${folder}/secret"`;
    const headers = { authorization: `Bearer ${env.USHER_PSP_KEY}`, 'content-type': 'application/json' };
    const setFaults = (faults) =>
      fetch(`http://${address}/control`, { method: 'POST', headers, body: JSON.stringify(faults) });
    await withOwnNode({ port, settings }, (cluster) => run({ ...cluster, setFaults }));
  } finally {
    provider.kill('SIGKILL');
    await ended;
    rmSync(folder, { recursive: true });
  }
}

/** Waits until everything so far can be restored. */
export function backedUp(cluster) {
  const since = Date.now();
  const isShipped = async () => {
    const waitedMs = Date.now() - since;
    const status = await api(cluster, 'GET', '/api/v1/cluster/backup/status');
    return status.condition === 'ok' && (status.behind_seconds + 1) * 1_000 < waitedMs;
  };
  return until('the backup has caught up', isShipped, SLOW_MS);
}

/** Sets up the backup, calls `lose`, and restores the node to the moment before that. */
export async function restoreToBefore(cluster, lose) {
  const { folder, config } = cluster;
  const location = `${folder}/backup`;
  mkdirSync(location);
  const backup = await api(cluster, 'PUT', '/api/v1/cluster/backup/settings', { target: { location } });
  writeFileSync(`${folder}/recovery.key`, backup.recovery_key, { mode: 0o600 });
  await backedUp(cluster);
  const moment = new Date().toISOString();
  await backedUp(cluster);

  const lost = await lose();
  await backedUp(cluster);
  await cluster.restartAfter(() => {
    renameSync(`${folder}/data`, `${folder}/old-data`);
    const options = ['--recovery-key-file', `${folder}/recovery.key`, '--config', config, '--to', moment];
    return promisify(execFile)(BINARY, ['backup', 'restore', location, ...options]);
  });
  return lost;
}
