// The warning before a hold's time is up. It is a dialog, because the visitor may have scrolled far from the widget.
import { minutes } from '$lib/api/clock';
import { type Problem, problemOf, told } from '$lib/api/problem';
import { gainsTime, holdTimeMs, READ_AHEAD_MS, warningMs } from '$domain/basket/hold-deadlines';
import { type Child, h } from './dom';
import { ended, extendHold, type Held, refreshHolds, timeLeft } from './holds';
import { seatless } from './parts';
import { t } from 'texts:widget';

/** All widgets on a page share the holds, so only one of them reads and warns for each deadline. */
const seen = { read: '', warned: '' };

const holdTimeOf = ({ showtime }: Held) => holdTimeMs(showtime.hold_ttl_seconds);
const earliest = (all: Held[]): Held | undefined => [...all].sort((a, b) => timeLeft(a) - timeLeft(b))[0];

export const isSoon = (held: Held): boolean => timeLeft(held) <= warningMs(holdTimeOf(held));

export class Warning {
  private refusal: Problem | undefined;
  private isExtending = false;
  /** The hold whose time was running a second ago. */
  private watched: string | undefined;

  constructor(
    private readonly frame: HTMLElement,
    private readonly holds: () => Held[],
    private readonly changed: () => void,
  ) {}

  private get dialog(): HTMLDialogElement | null {
    return this.frame.querySelector('dialog');
  }

  /** Call this every second. */
  watch(): void {
    const first = earliest(this.holds());
    if (!first || !isSoon(first) || !timeLeft(first)) this.dialog?.close();
    if (ended.some(({ hold }) => hold.id === this.watched && hold.state === 'expired'))
      this.frame.querySelector<HTMLElement>('[data-ended]')?.focus();
    this.watched = first?.hold.id;
    if (!first) return;
    // The cluster's clock decides whether a hold is over.
    if (!timeLeft(first)) return void refreshHolds();
    const deadline = first.hold.expires_at;
    if (seen.read !== deadline && timeLeft(first) <= warningMs(holdTimeOf(first)) + READ_AHEAD_MS) {
      seen.read = deadline;
      void refreshHolds();
    } else if (seen.warned !== deadline && isSoon(first) && this.frame.getClientRects().length) {
      [seen.warned, this.refusal] = [deadline, undefined];
      this.open();
    }
  }

  private open(): void {
    this.changed();
    if (!this.dialog?.open) this.dialog?.showModal();
    // With the focus on the button, somebody who is typing would answer the warning without having seen it.
    this.dialog?.querySelector('h3')?.focus();
  }

  readonly extend = async (): Promise<void> => {
    if (this.isExtending) return;
    [this.isExtending, this.refusal] = [true, undefined];
    const gaining = this.holds().filter((one) => one.hold.extensions_left && gainsTime(timeLeft(one), holdTimeOf(one)));
    const refused = (await Promise.allSettled(gaining.map(extendHold))).find((one) => one.status === 'rejected');
    if (refused) await refreshHolds();
    this.isExtending = false;
    const first = earliest(this.holds());
    if (!refused || !first || !isSoon(first)) return this.dialog?.close();
    this.refusal = problemOf(refused.reason);
    this.open();
  };

  view(): Child {
    const first = earliest(this.holds());
    const canExtend = !!first?.hold.extensions_left;
    const more = t(`basket.soon${seatless(first?.showtime)}`);
    return h(
      'dialog.sheet',
      { 'aria-labelledby': 'warning', 'aria-describedby': 'warning-more' },
      first && h('h3', { id: 'warning', tabindex: -1 }, t('basket.left', { time: minutes(timeLeft(first)) })),
      first &&
        h(
          'p',
          { id: 'warning-more', 'aria-live': 'assertive' },
          this.refusal ? told(this.refusal) : `${more} ${canExtend ? '' : t('basket.last')}`,
        ),
      h(
        'p.row',
        {},
        canExtend && h('button.button.main', { onclick: this.extend }, t('basket.extend')),
        h('button.button', { onclick: () => this.dialog?.close() }, t('basket.carry_on')),
      ),
    );
  }
}
