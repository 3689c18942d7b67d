//! Whether anything can be sold: asked once by a page that sells, and again and again as long as it is not so.
import { client } from './client';

const AGAIN_MS = 3_000;
const state = $state({ sells: true, isReached: true });
let asking = false;

/** False while no node has a majority behind it. */
export const sells = (): boolean => state.sells;

/** Without an answer, the fault may well be the visitor's connection. */
export const whyNothingSells = () => (state.isReached ? 'no-majority' : 'unreachable');

/** Asks all nodes; ends when one can sell. Says whether that had to be waited for. */
export async function askWhetherItSells(): Promise<boolean> {
  if (asking) return false;
  asking = true;
  let waited = false;
  for (;;) {
    const answer = await client.GET('/readyz').catch(() => undefined);
    [state.sells, state.isReached] = [!!answer?.response.ok, !!answer];
    if (state.sells) break;
    waited = true;
    await new Promise((done) => setTimeout(done, AGAIN_MS));
  }
  asking = false;
  return waited;
}
