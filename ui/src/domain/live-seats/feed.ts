//! Follows a showtime's seats: reads the snapshot while the socket opens, subscribes from there, applies frames in their order, and begins anew wherever
//! one is missing. After a break it goes on from the index where it was, at whichever node. When sockets fail it asks every few seconds instead. Deliberately not here: what is done with states.
import { isFinal, problemOf } from '$lib/api/problem';
import { type Frame, type Snapshot, readFrame } from './wire';

export type Status = 'connecting' | 'live' | 'stale' | 'polling';

/** A browser's socket, or a test's. */
export type Socket = { send(text: string): void; close(): void; onopen: unknown; onmessage: unknown; onclose: unknown; binaryType: string };

export type Watched = {
  /** Opens a socket; so many have failed since one was good. */
  open(failures: number): Socket;
  /** Reads the snapshot at this log index or later. */
  snapshot(index: number): Promise<Snapshot>;
  /** All states are these from now on. */
  onSnapshot(snapshot: Snapshot): void;
  /** These have changed. */
  onFrame(frame: Frame): void;
  onStatus(status: Status): void;
  /** The showtime is there no longer: nothing more will come. */
  onGone?(): void;
};

/** The server says something every 10 s. */
const SILENCE_MS = 25_000;
const RETRY_FIRST_MS = 500;
const RETRY_LAST_MS = 20_000;
/** So many sockets fail before we ask instead; how often then. */
const FAILURES_BEFORE_POLLING = 3;
const POLL_MS = 5_000;
/** A viewer that nobody looks at lets its socket go. */
const HIDDEN_MS = 300_000;
const BUFFERED_MAX = 2_000;
/** The feed ends after so many refused reads in a row. A single one may come from a node that lags. */
const REFUSALS_MAX = 3;

export class Feed {
  index = -1;
  private epoch = -1;
  private waiting: Frame[] = [];
  private loading = false;
  /** What a snapshot must contain that is on its way. */
  private least = 0;
  /** Whether the server left frames out. */
  private gap = false;
  /** The read that began with the first socket. */
  private first: Promise<Snapshot> | undefined;
  protected isSubscribed = false;
  protected failures = 0;
  private refusals = 0;
  protected stopped = false;
  private socket: Socket | undefined;
  private timers = new Map<string, ReturnType<typeof setTimeout>>();

  constructor(private readonly showtime: string, protected readonly watched: Watched) {}

  start(): void {
    this.connect();
    this.readFirst();
    document.addEventListener('visibilitychange', this.seen);
    addEventListener('online', this.online);
  }

  stop(): void {
    this.stopped = true;
    for (const timer of this.timers.values()) clearTimeout(timer);
    document.removeEventListener('visibilitychange', this.seen);
    removeEventListener('online', this.online);
    this.socket?.close();
  }

  /** What is answered after the end is told to nobody, and nothing is tried again. */
  protected tell(status: Status): void {
    if (!this.stopped) this.watched.onStatus(status);
  }
  protected later(name: string, ms: number, what: () => void): void {
    clearTimeout(this.timers.get(name));
    if (!this.stopped) this.timers.set(name, setTimeout(what, ms));
  }

  /** Ends the feed once the seats are refused for good, so that the page can say why. */
  protected readFailed(error: unknown): void {
    this.tell('stale');
    this.refusals = isFinal(problemOf(error)) ? this.refusals + 1 : 0;
    if (this.stopped || this.refusals < REFUSALS_MAX) return;
    this.stop();
    this.watched.onGone?.();
  }

  private readonly online = () => {
    if (!this.socket) this.later('connect', Math.random() * 1_000, () => this.connect());
  };

  private readonly seen = () => {
    if (document.hidden) this.later('hidden', HIDDEN_MS, () => this.socket?.close());
    else {
      clearTimeout(this.timers.get('hidden'));
      this.online();
    }
  };

  /** If this fails, the snapshot is read once the subscription stands. */
  protected readFirst(): void {
    this.first = this.watched.snapshot(0);
    this.first.then((snapshot) => this.begin(snapshot)).catch(() => undefined);
  }

  private connect(): void {
    if (this.stopped || this.socket) return;
    if (this.failures < FAILURES_BEFORE_POLLING) this.watched.onStatus('connecting');
    const socket = this.watched.open(this.failures);
    this.socket = socket;
    socket.binaryType = 'arraybuffer';
    this.later('silence', SILENCE_MS, () => socket.close());
    this.gap = false;
    const subscribe = () => {
      if (this.socket === socket && !this.stopped) this.subscribe(socket);
    };
    socket.onopen = () => (this.first ? this.first.then(subscribe, subscribe) : subscribe());
    socket.onmessage = ({ data }: { data: string | ArrayBuffer }) => {
      this.later('silence', SILENCE_MS, () => socket.close());
      this.hear(data);
    };
    socket.onclose = () => this.lost(socket);
  }

  protected subscribe(socket: Socket): void {
    const from = this.index < 0 || this.loading ? {} : { from_index: this.index };
    socket.send(JSON.stringify({ subscribe: { showtime: this.showtime, ...from } }));
  }

  protected lost(socket: Socket): void {
    if (this.socket !== socket) return;
    this.socket = undefined;
    this.isSubscribed = false;
    clearTimeout(this.timers.get('silence'));
    clearTimeout(this.timers.get('good'));
    if (this.stopped) return;
    this.failures += 1;
    const polls = this.failures >= FAILURES_BEFORE_POLLING;
    this.watched.onStatus(polls ? 'polling' : 'stale');
    if (polls) this.poll();
    const most = Math.min(RETRY_LAST_MS, RETRY_FIRST_MS * 2 ** (this.failures - 1));
    if (!document.hidden) this.later('connect', most / 2 + (Math.random() * most) / 2, () => this.connect());
  }

  private poll(): void {
    if (this.stopped || this.failures < FAILURES_BEFORE_POLLING) return;
    this.watched.snapshot(0).then((s) => this.begin(s)).catch((error: unknown) => this.readFailed(error)).finally(() => this.later('poll', POLL_MS, () => this.poll()));
  }

  protected hear(data: string | ArrayBuffer): void {
    if (typeof data !== 'string') {
      try {
        this.take(readFrame(data));
      } catch {
        // What cannot be read may have been a change: begin anew.
        this.socket?.close();
      }
      return;
    }
    const said = JSON.parse(data) as { subscribed?: { index: number; epoch: number }; resync?: object; heartbeat?: number; error?: { code: string } };
    if (said.subscribed) {
      this.isSubscribed = true;
      this.later('good', 10_000, () => (this.failures = 0));
      const { index, epoch } = said.subscribed;
      const goesOn = !this.gap && !this.loading && epoch === this.epoch && index <= this.index;
      this.gap = false;
      if (goesOn) this.listens();
      else this.load(index);
    } else if (said.resync) {
      this.gap = true;
      // A new `subscribed` follows with the index to begin at.
      this.watched.onStatus('stale');
    } else if (said.error?.code === 'not-found') {
      this.stop();
      this.watched.onGone?.();
    } else if (typeof said.heartbeat === 'number' && this.isSubscribed && !this.loading) {
      // An earlier heartbeat would skip the frames that the node has yet to repeat.
      this.index = Math.max(this.index, said.heartbeat);
    }
  }

  /** All there is comes by the socket from now on: nobody asks any more. */
  protected listens(): void {
    this.failures = Math.min(this.failures, FAILURES_BEFORE_POLLING - 1);
    this.tell('live');
  }

  private load(index: number): void {
    this.least = index;
    if (this.loading) return;
    this.loading = true;
    this.watched
      .snapshot(index)
      .then((snapshot) => {
        this.loading = false;
        if (this.stopped) return;
        // The socket broke meanwhile, and the next one begins later.
        if (snapshot.index < this.least) return this.load(this.least);
        this.begin(snapshot);
        this.listens();
        const waiting = this.waiting.splice(0);
        waiting.forEach((frame) => this.take(frame));
      })
      .catch((error: unknown) => {
        this.loading = false;
        this.readFailed(error);
        this.later('load', 500 + Math.random() * 1_500, () => this.load(index));
      });
  }

  protected begin(snapshot: Snapshot): void {
    this.refusals = 0;
    if (this.stopped || (snapshot.epoch === this.epoch && snapshot.index < this.index)) return;
    this.index = snapshot.index;
    this.epoch = snapshot.epoch;
    this.watched.onSnapshot(snapshot);
  }

  /** Drops what is known, applies what follows, and begins anew at a gap or in another epoch. */
  private take(frame: Frame): void {
    if (this.loading) {
      if (this.waiting.length < BUFFERED_MAX) this.waiting.push(frame);
      return;
    }
    if (frame.epoch === this.epoch && frame.to <= this.index) return;
    if (frame.epoch !== this.epoch || frame.from > this.index) {
      this.watched.onStatus('stale');
      this.waiting.push(frame);
      this.load(frame.to);
      return;
    }
    this.index = frame.to;
    this.watched.onFrame(frame);
  }
}
