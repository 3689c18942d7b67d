//! What changed in a cluster is told once.
import { expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import { changes } from './cluster';

const node = (id: string, voter = true, says: object | null = { draining: false }) => ({ id, voter, says, role: 'follower', address: `${id}:1`, public_url: `http://${id}/` });
const cluster = (leader: string | null, nodes = [node('a'), node('b')]) => ({ leader, nodes, term: 4 }) as unknown as Schemas['Cluster'];
const keys = (...of: Parameters<typeof changes>) => changes(...of).map((change) => [change.key, change.values.node]);

test('nothing new is nothing', () => expect(keys(cluster('a'), cluster('a'), '')).toEqual([]));
test('leaders come and go', () => {
  expect(keys(cluster('a'), cluster('b'), '')).toEqual([['change.leader', 'b']]);
  expect(keys(cluster('a'), cluster(null), '')).toEqual([['change.no.leader', undefined]]);
});
test('so do nodes', () => {
  expect(keys(cluster('a'), cluster('a', [node('a', true, null), node('c', false)]), '')).toEqual([['change.silent', 'a'], ['change.added', 'c'], ['change.removed', 'b']]);
  expect(keys(cluster('a', [node('a', false, null)]), cluster('a', [node('a')]), '')).toEqual([['change.promoted', 'a'], ['change.answers', 'a']]);
});
test('a node is taken out of service and back', () => {
  const drained = cluster('a', [node('a'), node('b', true, { draining: true })]);
  expect(keys(cluster('a'), drained, '')).toEqual([['change.drained', 'b']]);
  expect(keys(drained, cluster('a'), '')).toEqual([['change.resumed', 'b']]);
});
