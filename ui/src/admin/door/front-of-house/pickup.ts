import { client, given, type Schemas } from '$lib/api/client';

export const setPickup = (order: string, pickup: Schemas['Pickup'] | null): Promise<Schemas['Order']> =>
  given(client.PUT('/api/v1/orders/{order}/pickup', { params: { path: { order } }, body: { pickup } }));
