// Opens a modal dialog so that it is read from its title.

/**
 * The browser focuses a dialog's first control and scrolls to it, which hides the beginning of a long dialog. The title
 * takes the focus in that case. It also does if only the button that closes the dialog is enabled, because the content
 * may still be loading, and would then push the focus out of sight.
 */
export function openAtTop(dialog: HTMLDialogElement): void {
  dialog.showModal();
  const title = dialog.querySelector('h2');
  if (!title || (!dialog.scrollTop && !dialog.querySelector('[data-dismiss]:focus'))) return;
  title.tabIndex = -1;
  title.focus({ preventScroll: true });
  dialog.scrollTop = 0;
}
