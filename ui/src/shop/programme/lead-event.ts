// Which event leads the programme. The node chooses alike (`api/src/site/ui/prerender.rs`).
import type { Schemas } from '$lib/api/client';

type Found = Pick<Schemas['FoundEvent'], 'image' | 'languages'>;

const primarySubtag = (tag: string) => tag.split('-')[0]?.toLowerCase();

/** The first event with a picture that is in the page's language, or else the first with a picture. */
export function leadOf<T extends Found>(events: T[], language: string): T | undefined {
  const pictured = events.filter(({ image }) => image?.files?.length);
  const isUnderstood = ({ languages }: T) => languages.some((tag) => primarySubtag(tag) === primarySubtag(language));
  return pictured.find(isUnderstood) ?? pictured[0];
}
