// The texts for memberships and presales. They are loaded only where a house has either.
import type { Values } from '$lib/i18n/words.svelte';
import { type Key, t } from 'texts:members';

type Short<Name> = Name extends `members.${infer Rest}` ? Rest : never;

export const tell = (key: Short<Key>, values?: Values): string => t(`members.${key}`, values);
