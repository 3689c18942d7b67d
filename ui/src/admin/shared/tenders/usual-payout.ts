import type { Schemas } from '$lib/api/client';
import type { Part } from './tenders';

/** The payout that the server proposes, which is by card, by transfer or in cash. */
export const partsOf = (usual: Schemas['Refund']['usual_payout'] = []): Part[] =>
  usual.flatMap(({ method, amount }) =>
    method === 'card' || method === 'transfer' || method === 'cash' ? { method, amount } : [],
  );
