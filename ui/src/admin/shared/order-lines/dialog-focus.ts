/** A dialog would start on the minus button of the first extra. On a phone the keyboard would cover the list. */
export function focusFirstField(): void {
  if (matchMedia('(pointer: fine)').matches) document.querySelector<HTMLElement>('dialog[open] input')?.focus();
}
