// Previews and creates series of any length, in parts of the size that the server takes.
import { client, given, type Schemas } from '$lib/api/client';
import { withoutDeleted } from '$admin/catalogue/presales/presale-groups';
import type { Presale } from '$admin/catalogue/presales/presale-form';
import type { Series } from './series';

const STARTS_PER_REQUEST = 500;
const BLOCKS_PER_REQUEST = 40;

export type Start = Schemas['SeriesShowtime'] & { wall: string; zone: string; odd?: Schemas['AdjustedTime']['why'] };

/** Yields the performances of each part once the server has answered. */
export async function* sendSeries(
  event: string,
  { extra, showtime, duration_minutes, sales_end_minutes_before }: Series,
  preview: boolean,
  allow_duplicates = false,
): AsyncGenerator<Start[]> {
  if (showtime.presales) showtime = { ...showtime, presales: await withoutDeleted(showtime.presales as Presale[]) };
  for (let from = 0; from < extra.length; from += STARTS_PER_REQUEST) {
    const body = {
      showtime,
      duration_minutes,
      sales_end_minutes_before,
      allow_duplicates,
      extra: extra.slice(from, from + STARTS_PER_REQUEST),
    } as Schemas['SeriesBody'];
    const { showtimes, adjusted, zone } = await given(
      client.POST('/api/v1/events/{event}/showtimes/series', { params: { path: { event }, query: { preview } }, body }),
    );
    yield showtimes.map((one) => {
      const odd = adjusted.find(({ local_starts_at: at, why }) => why !== 'left_out' && at === one.local_starts_at);
      return { ...one, zone, wall: odd?.wall_time ?? one.local_starts_at.slice(0, 16), odd: odd?.why };
    });
  }
}

/** Remembers the blocks that new performances still need, so that trying again after a failure leaves none out. */
export class BlockCopies {
  readonly #waiting = new Map<string, string[]>();

  get isPending(): boolean {
    return this.#waiting.size > 0;
  }

  add(source: string | undefined, { id }: Start): void {
    if (source && id) this.#waiting.set(source, [...(this.#waiting.get(source) ?? []), id]);
  }

  async send(): Promise<void> {
    for (const [source, ids] of this.#waiting) {
      while (ids.length) {
        await given(
          client.POST('/api/v1/blocks', { body: { showtimes: ids.slice(0, BLOCKS_PER_REQUEST), copy_of: source } }),
        );
        ids.splice(0, BLOCKS_PER_REQUEST);
      }
      this.#waiting.delete(source);
    }
  }
}
