//! Looks again and again at what changes by itself: soon at first, then less and less, and never while nobody sees the page.

/** How much longer it waits each time. */
const SLOWER = 1.4;

/** Looks as long as something is `due`, first and last after so many ms, and whenever the page is seen again. Answers what ends it. */
export function follow(look: () => Promise<unknown>, due: () => boolean, first: number, last: number | (() => number)): () => void {
  let wait = first;
  let timer: ReturnType<typeof setTimeout>;
  let isEnded = false;
  const next = () => {
    timer = setTimeout(async () => {
      if (due() && !document.hidden) await look();
      if (isEnded) return;
      wait = Math.min(typeof last === 'number' ? last : last(), wait * SLOWER);
      next();
    }, wait);
  };
  next();
  const seen = () => !document.hidden && void look();
  document.addEventListener('visibilitychange', seen);
  return () => {
    isEnded = true;
    clearTimeout(timer);
    document.removeEventListener('visibilitychange', seen);
  };
}
