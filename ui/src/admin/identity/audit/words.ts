//! Audit log entries about the desk and the books, loaded with the log.
import { type Key as BaseKey, say, type Values } from '$lib/i18n/words.svelte';
import type { Key as StaffKey } from 'texts:admin';
import 'texts:admin-audit';
import type { Key } from 'texts:admin-audit';

/** Takes the keys of the other entries too, which are among the texts of all staff pages. */
export const word = (key: Key | StaffKey, values?: Values): string => say(key as BaseKey, values);
