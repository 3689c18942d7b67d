import { language } from '$lib/i18n/words.svelte';

const MINUTE_MS = 60_000;
/** How long ago something was, in words: in minutes, and in hours from the second one on. */
export function ago(ms: number): string {
  const minutes = Math.max(0, Math.floor(ms / MINUTE_MS));
  const words = new Intl.RelativeTimeFormat(language(), { numeric: 'auto' });
  return minutes < 120 ? words.format(-minutes, 'minute') : words.format(-Math.floor(minutes / 60), 'hour');
}
