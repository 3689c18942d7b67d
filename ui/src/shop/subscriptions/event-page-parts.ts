// What an event's page loads in a house that sells passes.
import { type Offer, readOffers } from '$domain/subscriptions/offer';

export { default as PassList } from './EventPassList.svelte';

export const readPasses = async (event: string): Promise<Offer[]> =>
  (await readOffers({ event })).filter(({ pass }) => pass);
