// The swap round as staff see it: everybody who asked gets a number, which is the same on the plan and in the list.
import type { Swaps } from './renewal';

export function numbered({ chains, staying }: Pick<Swaps, 'chains' | 'staying'>) {
  let last = 0;
  const groups = chains.map((chain) => ({ ...chain, moves: chain.moves.map((move) => ({ ...move, number: ++last })) }));
  const moves = groups.flatMap((chain) => (chain.failed ? [] : chain.moves));
  const stays = staying.map((one) => ({ ...one, number: ++last }));
  return {
    groups,
    moves,
    stays,
    asked: new Set([...groups.flatMap((chain) => chain.moves), ...stays].map(({ right }) => right)).size,
  };
}
export type Numbered = ReturnType<typeof numbered>;
