//! Whether anything can be sold: asked once by a page that sells, and again and again as long as it is not so.
import { client } from './client';

const AGAIN_MS = 3_000;
const state = $state({ sells: true });
let asking = false;

/** False while no node has a majority behind it. */
export const sells = (): boolean => state.sells;

/** Asks all nodes; ends when one can sell. Says whether that had to be waited for. */
export async function askWhetherItSells(): Promise<boolean> {
  if (asking) return false;
  asking = true;
  let waited = false;
  for (;;) {
    state.sells = await client.GET('/readyz').then(({ response }) => response.ok, () => false);
    if (state.sells) break;
    waited = true;
    await new Promise((done) => setTimeout(done, AGAIN_MS));
  }
  asking = false;
  return waited;
}
