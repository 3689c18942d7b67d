/** The camera sees a code many times a second. It counts again only after it has been out of view for this long. */
const SAME_MS = 4_000;

/** Passes on each code that the camera sees once, as soon as the page is not busy. */
export function oncePerSighting(isBusy: () => boolean, oncode: (text: string) => unknown): (text: string) => void {
  let before = { text: '', at: 0 };
  return (text) => {
    const at = performance.now();
    const isSame = text === before.text && at - before.at < SAME_MS;
    if (!isSame && isBusy()) return;
    before = { text, at };
    if (!isSame) oncode(text);
  };
}
