// Which changes to a node the server would refuse, so that a dialog can say so before it is confirmed.
import type { Schemas } from '$lib/api/client';

type Node = Pick<Schemas['NodeHealth'], 'id' | 'role' | 'state'>;

const isVoter = ({ role }: Node) => role !== 'learner';
const isInService = ({ state }: Node) => state === 'up';

/** A cluster of one or two nodes may drain one, as long as no other is missing. */
export function isDrainRefused(nodes: Node[], id: string): boolean {
  const voters = nodes.filter(isVoter);
  if (!voters.some((node) => node.id === id && isInService(node))) return false;
  const others = voters.filter((node) => node.id !== id);
  return !others.every(isInService) && others.filter(isInService).length * 2 <= voters.length;
}

/** A node that is not ready may still store log entries. Only the leader can tell, so it counts as running here. */
export function isRemovalRefused(nodes: Node[], id: string): boolean {
  const others = nodes.filter((node) => node.id !== id);
  const voters = others.filter(isVoter);
  const running = voters.filter(({ state }) => state !== 'down' && state !== 'damaged');
  const areOnlyDrainedLeft = others.some(({ state }) => state === 'drained') && !others.some(isInService);
  return running.length * 2 <= voters.length || areOnlyDrainedLeft;
}
