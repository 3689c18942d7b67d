// A subscriber's claim to seats in the next season, which their code opens.
import { client, given, type Schemas } from '$lib/api/client';
import { renewalCode } from '$lib/api/kept';

export type Right = Schemas['SeatRight'];
/** Only the server gives a wish its label and its difference in price. */
export type Wish = Partial<Schemas['Wish']>;
export type Answer = Schemas['RightAnswer'];

export async function readRight(code: string): Promise<Right | undefined> {
  const { items } = await given(client.GET('/api/v1/seat-rights', { headers: renewalCode(code) }));
  return items[0];
}

export const sendAnswer = (right: string, code: string, body: Answer): Promise<Right> =>
  given(
    client.POST('/api/v1/seat-rights/{right}/answer', {
      params: { path: { right } },
      headers: renewalCode(code),
      body,
    }),
  );
