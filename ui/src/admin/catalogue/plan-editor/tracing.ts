//! A picture to trace a plan from: a photograph, or an architect's drawing. It stays in this browser and is never uploaded.
import { shelfOfAnswers } from '$lib/api/storage';
import type { Picture } from './ink';

const SHELF = 'usher-plan-pictures';
/** Pixels of its longer side: more shows nothing more, and takes room. */
const LARGEST = 2_400;
export type Tracing = Picture & { file: Blob };
type Where = Omit<Picture, 'image'>;

const nameOf = (plan: string): string => `/plan-picture/${plan}`;
const drawnFrom = async (file: Blob, where: Where): Promise<Tracing> => ({ ...where, file, image: await createImageBitmap(file) });

/** Reads a file; as wide as the plan. Throws if it is no picture that the browser knows. */
export async function readPicture(file: Blob, width: number): Promise<Tracing> {
  const image = await createImageBitmap(file);
  const scale = Math.min(1, LARGEST / Math.max(image.width, image.height));
  const canvas = Object.assign(document.createElement('canvas'), { width: Math.round(image.width * scale), height: Math.round(image.height * scale) });
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
  const smaller = await new Promise<Blob | null>((done) => canvas.toBlob(done, 'image/webp', 0.85));
  return drawnFrom(smaller ?? file, { x: 0, y: 0, width, height: (width * image.height) / image.width, pale: 0.5 });
}

/** Keeps it for the next visit, or forgets it. */
export async function keepPicture(plan: string, picture: Tracing | undefined): Promise<void> {
  const shelf = await shelfOfAnswers(SHELF);
  if (!picture) return void (await shelf?.delete(nameOf(plan)));
  const { x, y, width, height, pale, file } = picture;
  await shelf?.put(nameOf(plan), new Response(file, { headers: { 'x-where': JSON.stringify({ x, y, width, height, pale }) } })).catch(() => undefined);
}
export async function keptPicture(plan: string): Promise<Tracing | undefined> {
  const kept = await (await shelfOfAnswers(SHELF))?.match(nameOf(plan));
  const where = kept?.headers.get('x-where');
  return kept && where ? drawnFrom(await kept.blob(), JSON.parse(where) as Where).catch(() => undefined) : undefined;
}
