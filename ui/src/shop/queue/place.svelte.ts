//! This browser's place in a queue: it joins once, and then asks how things stand for as long as the page is open. All tabs share
//! one secret and one ticket, and any node knows the ticket.
import { client, drawn, given, type Schemas } from '$lib/api/client';
import { Skew } from '$lib/api/clock';
import { keepQueued, queued, queueTicket } from '$lib/api/kept';
import { type Problem, problemOf } from '$lib/api/problem';
import { asMember } from '$domain/memberships/proof';

export type Queue = Schemas['Queue'];

/** Everybody would ask at the same moment of the opening, so each adds up to this much. */
const SPREAD_MS = 4_000;
const EARLY_MS = 60_000;
const RETRY_MS = 3_000;
/** Refusals that only the visitor can do something about. */
const LASTING = ['proof-required', 'address-limit', 'token-invalid', 'conflict'];

export const readQueue = (showtime: string, headers = queueTicket(showtime)): Promise<Queue> =>
  given(client.GET('/api/v1/showtimes/{showtime}/queue', { params: { path: { showtime } }, headers }));

/** When to ask again, in ms. `until` says how long it is until a time of the cluster's. */
export function pauseAfter(queue: Queue, until: (at: string) => number, random = Math.random()): number {
  const next = queue.state === 'early' ? queue.gathers_at : queue.state === 'gathering' ? queue.opens_at : undefined;
  const usual = queue.state === 'early' ? EARLY_MS : queue.refresh_seconds * 1_000 * (0.9 + random / 5);
  return next ? Math.min(usual, until(next) + 1_000 + random * SPREAD_MS) : usual;
}

/** The queue as it stands for somebody whose presale opens at `from`. Only the first group gathers for a draw. */
export function forPresale(queue: Queue, from: string | undefined): Queue {
  const { members_state: state, members_open_at: first, ticket, opens_at: opens, gathers_at: gathers } = queue;
  const isInLine = ticket?.line === 'members';
  if (!state || !first || !(isInLine || (from && !ticket))) return queue;
  if (!isInLine && from && Date.parse(from) > Math.max(Date.parse(first), Date.parse(queue.now))) return { ...queue, state: 'early', gathers_at: from, opens_at: from };
  const gathering = Date.parse(opens ?? '') - Date.parse(gathers ?? '') || 0;
  return { ...queue, state, opens_at: first, gathers_at: new Date(Date.parse(first) - gathering).toISOString() };
}

/** Lower is better. */
const rank = ({ ticket }: Queue): number => (!ticket || ticket.state === 'lapsed' ? Infinity : ticket.state === 'admitted' ? -1 : (ticket.ahead ?? Number.MAX_SAFE_INTEGER));

export class Place {
  queue: Queue | undefined = $state.raw();
  /** Why the last question got no answer. */
  trouble: Problem | undefined = $state.raw();
  /** Why the browser could not join by itself. */
  refusal: Problem | undefined = $state.raw();
  isProving = $state(false);
  /** The visitor's own presale, and the code that it needs. */
  presale: { from?: string | undefined; code?: string | undefined } = {};
  readonly skew = new Skew();
  private timer: ReturnType<typeof setTimeout> | undefined;
  private isAsking = false;
  private isOver = false;

  /** `link` has what came with the page's address: a ticket from another device, or a pass from an e-mail. */
  constructor(private readonly showtime: string, private readonly link: { ticket?: string | undefined; pass?: string | undefined }) {
    if (!queued(showtime).visitor) keepQueued(showtime, { visitor: drawn() });
  }

  private learn(queue: Queue): void {
    this.skew.learn(queue.now);
    const { ticket, draw } = queue;
    const before = queued(this.showtime);
    keepQueued(this.showtime, {
      // What was promised before the draw is what it is checked against.
      ...(draw.seed ? {} : { hash: draw.seed_hash }),
      ...(ticket ? { ticket: ticket.token, farthest: Math.max(ticket.ahead ?? 0, ticket.token === before.ticket ? (before.farthest ?? 0) : 0) } : {}),
      until: ticket?.until ? Date.now() + this.skew.until(ticket.until) : 0,
    });
    this.queue = forPresale(queue, this.presale.from);
  }

  /** Joins, joins again after a turn, or moves to the members' line. */
  async join(code = this.presale.code): Promise<void> {
    const { showtime, link } = this;
    const ask = (pass: string | undefined, more: Record<string, string> = {}) => {
      const body = { visitor: queued(showtime).visitor ?? drawn(), ...(pass ? { pass } : {}), ...(code ? { code } : {}) };
      return asMember((proof) => given(client.POST('/api/v1/showtimes/{showtime}/queue/tickets', { params: { path: { showtime } }, headers: { ...queueTicket(showtime), ...proof, ...more }, body })));
    };
    const prove = async (error: unknown) => {
      if (problemOf(error).code !== 'proof-required') throw error;
      this.isProving = true;
      return (await import('$domain/queue/proof')).withProof(error, (more) => ask(undefined, more));
    };
    const usePass = (error: unknown) => (link.pass && problemOf(error).code === 'proof-required' ? ask(link.pass) : Promise.reject(error));
    try {
      // A pass may stand for another person than the ticket does, so a browser with a place uses it only as a last resort.
      const hasPlace = this.queue && rank(this.queue) < Infinity;
      this.learn(await ask(hasPlace ? undefined : link.pass).catch(prove).catch(usePass));
      this.refusal = undefined;
    } catch (error) {
      if (LASTING.includes(problemOf(error).code)) this.refusal = problemOf(error);
      throw error;
    } finally {
      this.isProving = false;
    }
  }

  private async look(): Promise<Queue> {
    const own = await readQueue(this.showtime);
    if (!this.link.ticket) return own;
    // A link never costs anybody the place that they have.
    const linked = await readQueue(this.showtime, { 'x-queue-ticket': this.link.ticket });
    this.link.ticket = undefined;
    return rank(linked) < rank(own) || !own.ticket ? linked : own;
  }

  /** Asks now, and goes on asking. */
  readonly ask = async (): Promise<void> => {
    if (this.isAsking || this.isOver) return;
    clearTimeout(this.timer);
    this.isAsking = true;
    let pause = RETRY_MS + Math.random() * SPREAD_MS;
    try {
      const queue = await this.look();
      this.learn(queue);
      this.trouble = undefined;
      const isOpen = ['gathering', 'moving', 'paused', 'all_held'].includes((this.queue ?? queue).state);
      if (isOpen && !queue.ticket && !this.refusal) await this.join();
      pause = pauseAfter(this.queue ?? queue, (at) => this.skew.until(at));
    } catch (error) {
      if (problemOf(error) !== this.refusal) this.trouble = problemOf(error);
    }
    this.isAsking = false;
    if (!this.isOver) this.timer = setTimeout(this.ask, pause);
  };

  stop(): void {
    this.isOver = true;
    clearTimeout(this.timer);
  }
}
