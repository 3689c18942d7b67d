// Follows the seats of a subscription. Only the node can tell what is free on all dates, so a change on any of them is
// a reason to ask again.
import { Feed, type Socket, type Watched } from '$domain/live-seats/feed';
import { readFrame } from '$domain/live-seats/wire';

/** The seats are read at most so often. */
export const READ_EVERY_MS = 1_000;

export class SeasonFeed extends Feed {
  /** The latest log index that the socket has told of. */
  private wanted = 0;
  private isOutdated = false;
  private isResting = false;

  constructor(
    private readonly showtimes: string[],
    watched: Watched,
  ) {
    super('', watched);
  }

  protected override subscribe(socket: Socket): void {
    for (const showtime of this.showtimes) socket.send(JSON.stringify({ subscribe: { showtime } }));
  }

  protected override readFirst(): void {
    // Frames cannot bring these seats up to date, so they are only read after subscribing.
  }

  protected override hear(data: string | ArrayBuffer): void {
    if (typeof data !== 'string') return this.changedAt(indexOf(data));
    const { subscribed, error } = JSON.parse(data) as { subscribed?: { index: number }; error?: { code: string } };
    // When a date is gone, only reading the seats tells whether the subscription is gone too.
    if (error?.code === 'not-found') return this.changedAt(0);
    if (!subscribed) return;
    this.isSubscribed = true;
    this.later('good', 10_000, () => (this.failures = 0));
    this.changedAt(subscribed.index);
  }

  private changedAt(index: number): void {
    [this.wanted, this.isOutdated] = [Math.max(this.wanted, index), true];
    void this.read();
  }

  private async read(): Promise<void> {
    if (this.isResting || !this.isOutdated) return;
    [this.isResting, this.isOutdated] = [true, false];
    try {
      this.begin(await this.watched.snapshot(this.wanted));
      if (this.isSubscribed) this.listens();
    } catch (error) {
      this.isOutdated = true;
      this.readFailed(error);
    }
    this.later('load', READ_EVERY_MS, () => {
      this.isResting = false;
      void this.read();
    });
  }
}

/** A frame that cannot be read is still a change. */
function indexOf(frame: ArrayBuffer): number {
  try {
    return readFrame(frame).to;
  } catch {
    return 0;
  }
}
