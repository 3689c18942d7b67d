//! What an operator sees of the cluster: what nodes are called, and what changed since one looked last.
import type { Schemas } from '$lib/api/client';
import type { Key as HealthKey } from 'texts:admin-health';

type Cluster = Schemas['Cluster'];
export type Change = { at: string; key: HealthKey; values: Record<string, string | number> };

/** What a node is called: where it is found. */
export const nameOf = (node: { public_url: string; address: string }): string => node.public_url.replace(/^https?:\/\//, '').replace(/\/$/, '') || node.address;

/** What is different from one look to the next. */
export function changes(before: Cluster, after: Cluster, at: string): Change[] {
  const found: Change[] = [];
  const say = (key: HealthKey, values: Change['values'] = {}) => found.push({ at, key, values });
  const named = (id: string) => {
    const node = [...after.nodes, ...before.nodes].find((one) => one.id === id);
    return node ? nameOf(node) : id;
  };
  if (before.leader !== after.leader) {
    if (after.leader) say('change.leader', { node: named(after.leader), term: String(after.term) });
    else say('change.no.leader');
  }
  for (const node of after.nodes) {
    const known = before.nodes.find((one) => one.id === node.id);
    if (!known) say('change.added', { node: named(node.id) });
    else if (!known.voter && node.voter) say('change.promoted', { node: named(node.id) });
    if (known?.says && !node.says) say('change.silent', { node: named(node.id) });
    if (known && !known.says && node.says) say('change.answers', { node: named(node.id) });
    if (known?.says && node.says && known.says.draining !== node.says.draining) say(node.says.draining ? 'change.drained' : 'change.resumed', { node: named(node.id) });
  }
  for (const node of before.nodes) if (!after.nodes.some((one) => one.id === node.id)) say('change.removed', { node: named(node.id) });
  return found;
}
