//! The basket: what is selected for the open date, what is held for other dates, one total, one timer and the next step.
import { drawn, type Schemas } from '$lib/api/client';
import { cluster, minutes } from '$lib/api/clock';
import { type Problem, problemOf } from '$lib/api/problem';
import { orderFee, repeatedCodes } from '$domain/basket/adjustments';
import { sumOfLines, ticketsTotal } from '$domain/basket/tickets';
import { dayShort, lastDay, lasting, money, time } from '$lib/i18n/format';
import { t } from 'texts:widget';
import { reductionName } from '$domain/orders/reductions';
import { orderStatusText } from '$domain/orders/status';
import { cost, type Line, once, places, total } from '$domain/seat-map/cart';
import { AISLE } from '$domain/seat-map/house';
import { inWords, seatNamed } from '$domain/showtimes/rows';
import { zone } from '$domain/showtimes/sale';
import { isSelling, saleText, statusAt } from '$domain/showtimes/sale-status';
import type { Choice } from './choice';
import { type Child, exact, h, icon } from './dom';
import {
  basketFor,
  canShareOrder,
  ended,
  type Held,
  heldFor,
  holdAgain,
  loadHold,
  releaseHold,
  timeLeft,
} from './holds';
import { notesOf } from './list';
import { leaveFor } from './nodes';
import { link, note, problemNote, seatless, whenSoldOut } from './parts';
import { noSpaceNote, otherTimes, replaceQuestion, spaceQuestion } from './questions';
import { leftText } from '$domain/seat-map/quotas';
import { isSoon, type Warning } from './warning';

type Showtime = Schemas['Showtime'];

const sumOf = (numbers: number[]) => numbers.reduce((sum, number) => sum + number, 0);
const ticketsIn = ({ hold }: Held) => hold.places.length + sumOf((hold.areas ?? []).map(({ quantity }) => quantity));
const nameOf = ({ title, showtime: s }: Held) =>
  `${title}, ${dayShort(s.starts_at, zone(s))}, ${time(s.starts_at, zone(s))}${lastDay(s)}`;
const removeButton = (name: string, onclick: () => void) =>
  h('button.round', { 'aria-label': `${t('remove')}: ${name}`, onclick }, icon('M6 6l12 12M18 6 6 18'));

function refusalView(choice: Choice): Child {
  const { refusal, showtime, house } = choice;
  const { id, event } = showtime;
  if (!refusal) return false;
  if (refusal.code === 'no-wheelchair') return noSpaceNote(choice);
  if (refusal.code === 'queue-required') return problemNote(refusal, link(event, `/q/${id}`, t('queue.join')));
  if (refusal.code === 'proof-required') return problemNote(refusal, link(event, `/s/${id}`, t('shop')));
  if (refusal.code === 'not-enough-places')
    return problemNote(refusal, showtime.waitlist.open && link(event, ...whenSoldOut(showtime)));
  if (refusal.code !== 'orphan-seat') return problemNote(refusal);
  const instead = refusal.suggestion ?? [];
  const repair = () => {
    choice.moveTo(instead.map((place) => house.ids.indexOf(place.id)));
    void choice.hold();
  };
  const seats = inWords(instead.map(({ label }) => label)).join('; ');
  return note(
    'warn',
    t('problem.orphan-seat'),
    seats ? `${t('orphan.instead')} ${seats}` : t('orphan.more'),
    !!seats && h('button.button.small', { onclick: repair }, t('orphan.repair')),
  );
}

function endedView(held: Held, tryAgain: () => void): Child {
  const { order, order_status: status } = held.hold;
  if (!order) {
    const kind = seatless(held.showtime);
    const again = h('button.button.small', { onclick: tryAgain }, t(`basket.again${kind}`));
    return note('warn', t(`basket.expired${kind}`), nameOf(held), !heldFor(held.showtime.id) && again);
  }
  const onclick = () => leaveFor(`/o/${order}#${held.token}`);
  const text = status ? orderStatusText(status) : t('basket.order');
  return note(
    status === 'booked' ? 'good' : 'warn',
    text,
    '',
    h('button.button.small', { onclick }, t('basket.order')),
  );
}

export class Basket {
  private busy = false;
  private problem: Problem | undefined;
  private againKey = drawn();

  constructor(
    private readonly frame: HTMLElement,
    private readonly changed: () => void,
    private readonly warning: Warning,
  ) {}

  /** For when the button that had the focus goes away. */
  private focus(): void {
    (this.frame.querySelector<HTMLElement>('#basket') ?? this.frame.querySelector('h2'))?.focus();
  }

  private async act(items: Held[], request: (held: Held) => Promise<void>): Promise<boolean> {
    if (this.busy) return false;
    [this.busy, this.problem, ended.length] = [true, undefined, 0];
    this.changed();
    await Promise.all(items.map(request)).catch((error: unknown) => (this.problem = problemOf(error)));
    this.busy = false;
    this.changed();
    return !this.problem;
  }

  private readonly thenFocus = (items: Held[], request: (held: Held) => Promise<void>) => () =>
    void this.act(items, request).then(() => this.focus());

  private async tryAgain(held: Held): Promise<void> {
    if (this.busy) return;
    const others = ended.filter((other) => other !== held);
    const isHeld = await this.act([held], () => holdAgain(held, this.againKey + held.hold.id));
    const isAnswered = isHeld || (!!this.problem?.status && this.problem.status < 500);
    if (isAnswered) this.againKey = drawn();
    ended.push(...others, ...(isAnswered ? [] : [held]));
    this.changed();
    this.focus();
  }

  /** Hands the holds over to Usher's checkout. Reading them first finds a node that is up, and any that have ended. */
  private async checkOut(showtime: Showtime): Promise<void> {
    const isRead = await this.act(basketFor(showtime), (held) => loadHold(held.showtime.id));
    const pairs = basketFor(showtime).map(({ hold, token }) => `${hold.id}=${token}`);
    if (isRead && !ended.length && pairs.length) leaveFor(`/basket#${pairs.join('&')}`);
  }

  /** Asks the question if there is reason to, and otherwise holds the places. */
  private ask(choice: Choice, question: Choice['asking']): void {
    if (question === 'replace' && !otherTimes(choice).length) return void choice.hold();
    choice.asking = question;
    this.changed();
    this.frame.querySelector<HTMLElement>(question ? '[data-question] button' : '.next .main')?.focus();
  }

  private questionView(choice: Choice): Child {
    const goOn = () => this.ask(choice, 'replace');
    if (choice.asking === 'space') return spaceQuestion(choice, goOn, () => this.ask(choice, undefined));
    const hold = async (replaced: Held[]) => {
      await choice.hold();
      if (choice.isHeld) this.thenFocus(replaced, releaseHold)();
    };
    return choice.asking === 'replace' && replaceQuestion(choice, (replaced) => void hold(replaced));
  }

  private lineView(choice: Choice, line: Line): Child {
    const { seat, section } = seatNamed(line.label);
    const types = line.seat === undefined ? [] : line.tier.types.filter((type) => choice.allows(line, type));
    const onchange = ({ target }: Event) => choice.setType(line, types[(target as HTMLSelectElement).selectedIndex]);
    const parts = choice.charged.filter(({ key }) => key === line.key);
    const more = new Set([
      section,
      types.length > 1 ? '' : choice.inLanguage(line.type.name),

      ...notesOf(line.attributes & ~AISLE),
    ]);
    return h(
      'li',
      { key: line.key },
      h(
        'span.words',
        {},
        h('strong', {}, exact(line.quantity > 1 ? `${line.quantity} × ${seat}` : seat)),
        h('span.small.dim', {}, [...more].filter((text) => text && text !== seat).join(' · ')),
        parts.length > 1 &&
          h(
            'span.small',
            {},
            exact(parts.map(({ quantity, type }) => `${quantity} × ${money(type.further, true)}`).join(' + ')),
          ),
      ),
      h('span.num', {}, exact(money({ ...cost(line), amount: sumOf(parts.map((part) => cost(part).amount)) }))),
      removeButton(seat, () => {
        choice.choose(choice.seated(choice.lines.filter((one) => one.key !== line.key)));
        this.focus();
      }),
      types.length > 1 &&
        h(
          'select',
          { 'aria-label': `${t('type')}, ${seat}`, value: line.type.id, onchange },
          ...types.map((type) =>
            h(
              'option',
              { value: type.id, disabled: type.id !== line.type.id && choice.roomFor(type) < 1 },
              [choice.inLanguage(type.name), money(type.further), leftText(type.left)].filter(Boolean).join(' · '),
            ),
          ),
        ),
    );
  }

  private otherView(held: Held): Child {
    const [total, { id }] = [ticketsTotal(held.hold), held.hold];
    return h(
      'li',
      { key: id },
      h(
        'span.words',
        {},
        h('strong', {}, nameOf(held)),
        h('span.small.dim', {}, t('basket.tickets', { n: ticketsIn(held) })),
      ),
      h('span.num', {}, exact(money({ ...total, amount: total.amount - orderFee(held) }))),
      removeButton(nameOf(held), this.thenFocus([held], releaseHold)),
    );
  }

  /** The list and the bar with the total. `showtime` is any date of the widget's event, and `back` shows all of them. */
  view(showtime: Showtime, choice?: Choice, back?: () => void): Child[] {
    const all = basketFor(showtime);
    const others = all.filter((held) => held.showtime.id !== choice?.showtime.id);
    const lines = choice?.lines ?? [];
    const charged = choice?.charged ?? [];
    const over = ended.filter((held) => canShareOrder(held.showtime, showtime));
    // Several holds become one order, which needs only one note.
    const notes = [...new Map(over.map((held) => [held.hold.order ?? held.hold.id, held])).values()].map((held) =>
      endedView(held, () => void this.tryAgain(held)),
    );
    const endings = h('div', { tabindex: -1, 'data-ended': '' }, ...notes);
    if (!choice && !all.length) return [endings, this.problem && problemNote(this.problem)];

    const held = choice?.held;
    const own = choice?.isHeld && held ? ticketsTotal(held.hold) : total(charged);
    // Extras are chosen at the checkout, and are still in the holds when the buyer comes back.
    const extras = all.flatMap(({ hold }) => hold.extras ?? []);
    const fees = [once(lines).amount, ...others.map(orderFee)];
    const fee = Math.max(...fees);
    const tickets = (own?.amount ?? 0) + sumOf(others.map(({ hold }) => ticketsTotal(hold).amount));
    const amount = tickets + sumOfLines(extras) - sumOf(fees) + fee;
    const currency = (own ?? others[0]?.hold.total)?.currency;
    // A hold gets a promo code on Usher's own pages. Only those may ask what several holds cost as one order.
    const repeated = repeatedCodes(all).join(', ');
    const saving = held?.hold.voucher ? (total(charged)?.amount ?? 0) - (own?.amount ?? 0) : 0;
    const price = currency ? money({ amount, currency }) : '';
    const left = Math.min(...all.map(timeLeft));
    const soon = all.filter(isSoon);
    const extend = () => {
      this.focus();
      void this.warning.extend();
    };
    const busy = this.busy || choice?.busy;
    const status = statusAt(showtime.sale, cluster.now());
    const selling = isSelling(status);
    const isPending = !!choice && !choice.isHeld && (lines.length > 0 || !!held);
    const ready = !busy && (isPending ? selling || !!held : all.length > 0);
    const next = () => {
      if (!ready) return;
      if (!isPending) void this.checkOut(showtime);
      else if (held && !lines.length) this.thenFocus([held], releaseHold)();
      else this.ask(choice, choice.lacksSpace && !choice.goesWithout ? 'space' : 'replace');
    };
    const label = isPending && held ? 'basket.update' : !isPending && all.length ? 'basket.checkout' : 'basket.add';
    const holdTime = lasting(showtime.hold_ttl_seconds ?? 300);

    const list = h(
      'div.cart',
      {},
      h('h3', { id: 'basket', tabindex: -1 }, t('basket.title')),
      choice && !selling && !held
        ? note('warn', saleText(showtime, status))
        : choice?.isSoldOut && note('warn', t('state.soldout'), '', link(showtime.event, ...whenSoldOut(showtime))),
      h(
        'ul.plain.lines',
        {},
        ...(choice ? lines.map((line) => this.lineView(choice, line)) : []),
        ...others.map((other) => this.otherView(other)),
      ),
      !!currency &&
        fee > 0 &&
        h('p.held.small', {}, h('span', {}, t('fee.once')), exact(money({ amount: fee, currency }))),
      !!currency &&
        saving > 0 &&
        h(
          'p.held.small',
          {},
          h('span', {}, reductionName({ reason: 'voucher', code: held?.hold.voucher })),
          exact(`−${money({ amount: saving, currency })}`),
        ),
      h(
        'div',
        {},
        ...extras.map(({ quantity, name, total }) =>
          h('p.held.small', {}, h('span', {}, `${quantity} × ${name}`), exact(money(total))),
        ),
      ),
      !!repeated && h('p.small', {}, t('basket.code.once', { code: repeated })),
      !currency && h('p.small.dim', {}, t(choice?.house.count ? 'basket.empty' : 'basket.none')),
      held &&
        h(
          'div.row',
          {},
          back && h('button.button.quiet.small', { onclick: back }, t('basket.another')),
          h(
            'button.button.quiet.small',
            { onclick: this.thenFocus([held], releaseHold) },
            t(`basket.release${seatless(showtime)}`),
          ),
        ),
      choice &&
        h(
          'p.small.dim',
          {},
          `${held ? '' : t(`basket.more${seatless(showtime)}`, { time: holdTime })} ${t('prices.whole')}`,
        ),
    );
    const bar = h(
      currency || choice?.refusal || choice?.notice || notes.length ? 'div.next.stuck' : 'div.next',
      {},
      endings,
      !!choice?.notice && note('warn', choice.notice),
      this.problem ? problemNote(this.problem) : choice && refusalView(choice),
      h('div', { 'data-question': '' }, choice && this.questionView(choice)),
      all.length > 0 &&
        h(
          'p.held.small',
          {},
          h('span', {}, t('basket.held')),
          soon.some(({ hold }) => hold.extensions_left) &&
            h('button.button.quiet.small', { onclick: extend }, t('basket.extend')),
          h(soon.length ? 'span.timer.soon' : 'span.timer', { role: 'timer', translate: 'no' }, minutes(left)),
        ),
      h(
        'div.row',
        {},
        !!currency &&
          h(
            'span.words',
            {},
            h('span.small', {}, t('basket.tickets', { n: places(lines) + sumOf(others.map(ticketsIn)) })),
            h('strong.num', { translate: 'no', 'data-total': '' }, repeated ? t('price.from', { price }) : price),
          ),
        h('button.button.main', { 'aria-disabled': !ready, onclick: next }, t(busy ? 'basket.busy' : label)),
      ),
      h(choice?.isHeld ? 'p.vh' : 'p.small', { role: 'status' }, choice?.said),
    );
    return [list, bar];
  }
}
