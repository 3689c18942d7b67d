//! What the browser keeps for the visitor, if it does. One that blocks a site's data throws at the mere name of a storage, and a
//! full one refuses what is put in: that is in memory then, as long as the page stands. No sale depends on any of it.
//! Nobody else names a storage of the browser's (`storage.test.ts`).

class Shelf {
  /** What the browser would not take; `undefined` is what it would not give up. */
  private readonly memory = new Map<string, string | undefined>();

  constructor(private readonly name: 'localStorage' | 'sessionStorage') {}

  get(key: string): string | undefined {
    if (this.memory.has(key)) return this.memory.get(key);
    try {
      return window[this.name].getItem(key) ?? undefined;
    } catch {
      return undefined;
    }
  }

  /** The names of what is there that begin so. */
  named(start: string): string[] {
    let names = [...this.memory.keys()];
    try {
      names = [...Object.keys(window[this.name]), ...names];
    } catch {
      // Only what is in memory.
    }
    return [...new Set(names)].filter((name) => name.startsWith(start) && this.get(name) !== undefined);
  }

  /** Puts it there, or takes it away. Says whether that outlasts the page. */
  set(key: string, value?: string): boolean {
    try {
      if (value === undefined) window[this.name].removeItem(key);
      else window[this.name].setItem(key, value);
      this.memory.delete(key);
      return true;
    } catch {
      this.memory.set(key, value);
      return false;
    }
  }
}

/** For long, in all windows. */
export const device = new Shelf('localStorage');
/** For this window, until it is closed. */
export const visit = new Shelf('sessionStorage');

/** What was stored as JSON; `none` if nothing was, or if it cannot be read. */
export function stored<T>(key: string, none: T, on = device): T {
  try {
    return (JSON.parse(on.get(key) ?? 'null') as T | null) ?? none;
  } catch {
    return none;
  }
}
export const store = (key: string, value: unknown, on = device): void => void on.set(key, JSON.stringify(value));

/** Answers that are put aside for the service worker; none where there is no room for any. */
export async function shelfOfAnswers(name: string): Promise<Cache | undefined> {
  try {
    return await caches.open(name);
  } catch {
    return undefined;
  }
}

/** The service worker once it stands by: what shows notifications. */
export async function standingBy(script: string): Promise<ServiceWorkerRegistration> {
  await navigator.serviceWorker.register(script);
  return navigator.serviceWorker.ready;
}

/** Has a service worker stand by, where the browser allows one. */
export function standBy(script: string): void {
  try {
    navigator.serviceWorker.register(script).catch(() => undefined);
  } catch {
    // Pages need a network then.
  }
}
