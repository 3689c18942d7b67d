// The old and new values of an audit entry, in words.
import { lasting, locale, type Money, money } from '$lib/i18n/format';
import { sayIf } from '$lib/i18n/words.svelte';
import { dateTime } from '$admin/kit/time/days';

type Value = { text?: string; keyword?: string; number?: number; seconds?: number; time?: string; money?: Money };
type Change = { field: string; of?: string | null; before?: Value | null; after?: Value | null };

/** For names that a newer server knows and these pages do not. */
const plain = (name: string): string => name.replace(/_/g, ' ');

function format(value: Value | null | undefined, zone: string): string {
  const { text, keyword, number, seconds, time, money: amount } = value ?? {};
  if (keyword)
    return sayIf(`audit.is.${keyword}`) ?? sayIf(`member.${keyword}`) ?? sayIf(`state.${keyword}`) ?? plain(keyword);
  if (number !== undefined) return number.toLocaleString(locale());
  if (seconds !== undefined) return lasting(seconds);
  if (time) return dateTime(time, zone);
  return amount ? money(amount) : text || '–';
}

/** `values` is missing where the log records only that the field changed. */
export function describe({ field, of, before, after }: Change, zone: string): { label: string; values?: string } {
  const name = sayIf(`audit.field.${field}`) ?? plain(field);
  const label = of ? `${name} (${of})` : name;
  return before || after ? { label, values: `${format(before, zone)} → ${format(after, zone)}` } : { label };
}
