//! A list of values that is edited with a checkbox for each.

/** The list after the checkbox of `value` has changed: in the order of `offered`, and without what is no longer offered. */
export function withChecked<T>(offered: Iterable<T>, checked: readonly T[], value: T, isChecked: boolean): T[] {
  return [...offered].filter((one) => (one === value ? isChecked : checked.includes(one)));
}
