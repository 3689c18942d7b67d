//! The basket: what is selected and what it costs, how long it is held, what stands in the way, and the next step.
import { cluster, minutes } from '../api/clock';
import { lasting, money } from '../i18n/format';
import { say } from '../i18n/words.svelte';
import { cost, type Line, once, places, total } from '../seats/cart';
import { AISLE } from '../seats/house';
import { inWords, seatNamed } from '../show/rows';
import { buyable } from '../show/sale';
import type { Choice } from './choice';
import { type Child, exact, h, icon } from './dom';
import { notesOf } from './list';
import { leaveFor } from './nodes';
import { link, note, problemNote, whenSoldOut } from './parts';
import { word } from './words';

/** From here on the visitor is warned, and offered more time. */
const SOON_MS = 120_000;

function lineView(choice: Choice, line: Line, focus: () => void): Child {
  const { seat, section } = seatNamed(line.label);
  const types = line.seat === undefined ? [] : line.tier.types;
  const onchange = ({ target }: Event) => choice.choose(choice.lines.map((one) => (one.key === line.key ? { ...one, type: types[(target as HTMLSelectElement).selectedIndex] ?? one.type } : one)));
  const remove = () => {
    choice.choose(choice.lines.filter((one) => one.key !== line.key));
    focus();
  };
  const more = new Set([section, types.length > 1 ? '' : line.type.name, ...notesOf(line.attributes & ~AISLE)]);
  return h('li', { key: line.key },
    h('span.words', {},
      h('strong', {}, exact(line.quantity > 1 ? `${line.quantity} × ${seat}` : seat)),
      h('span.small.dim', {}, [...more].filter((text) => text && text !== seat).join(' · '))),
    h('span.num', {}, exact(money(cost(line)))),
    h('button.round', { 'aria-label': `${say('remove')}: ${seat}`, onclick: remove }, icon('M6 6l12 12M18 6 6 18')),
    types.length > 1 && h('select', { 'aria-label': `${say('type')}, ${seat}`, value: line.type.id, onchange }, ...types.map((type) => h('option', { value: type.id }, `${type.name} · ${money(type.further)}`))));
}

function refusalView(choice: Choice): Child {
  const { refusal, showtime: { id, event }, house } = choice;
  if (!refusal) return false;
  if (refusal.code === 'queue-required') return problemNote(refusal, link(event, `/q/${id}`, say('queue.join')));
  if (refusal.code === 'proof-required') return problemNote(refusal, link(event, `/s/${id}`, word('shop')));
  if (refusal.code === 'not-enough-places') return problemNote(refusal, choice.showtime.waitlist.open && link(event, ...whenSoldOut(choice.showtime)));
  if (refusal.code !== 'orphan-seat') return problemNote(refusal);
  const instead = refusal.suggestion ?? [];
  const repair = () => {
    choice.chooseSeats(instead.map((place) => house.ids.indexOf(place.id)));
    void choice.hold();
  };
  const more = instead.length ? `${say('orphan.instead')} ${inWords(instead.map(({ label }) => label)).join('; ')}` : say('orphan.more');
  return note('warn', say('problem.orphan-seat'), more, instead.length > 0 && h('button.button.small', { onclick: repair }, say('orphan.repair')));
}

/** `focus` moves the focus to the basket's heading, when the button that had it goes away. */
export function basketView(choice: Choice, focus: () => void): Child {
  const { lines, held, isHeld, busy, left, showtime } = choice;
  const selling = buyable(showtime, cluster.now());
  const sum = isHeld ? held?.hold.total : total(lines);
  const fees = once(lines);
  const ready = !busy && (isHeld || (selling && lines.length > 0));
  const andFocus = (act: () => Promise<void>) => () => void act().then(focus);
  return h('section.cart', { 'aria-labelledby': 'basket' },
    h('h3', { id: 'basket', tabindex: -1 }, say('cart')),
    !selling && !held ? note('warn', say('notselling')) : choice.isSoldOut && note('warn', say('state.soldout'), '', link(showtime.event, ...whenSoldOut(showtime))),
    !!choice.notice && note('warn', choice.notice),
    !!choice.order && note('good', word('basket.ordered'), '', h('button.button.small', { onclick: () => leaveFor(choice.order) }, say('order'))),
    refusalView(choice),
    h('ul.plain.lines', {}, ...lines.map((line) => lineView(choice, line, focus))),
    fees.amount > 0 && h('p.once.small', {}, h('span', {}, say('fee.once')), exact(money(fees))),
    sum ? h('p.sum', {}, h('span.small', {}, say('places.n', { n: places(lines) })), h('span.num', { translate: 'no', 'data-total': '' }, money(sum))) : h('p.small.dim', {}, say(choice.house.count ? 'cart.empty' : 'cart.none')),
    held && h('p.held', {}, h('span', {}, word('basket.held')), h(left < SOON_MS ? 'span.timer.soon' : 'span.timer', { role: 'timer', translate: 'no' }, minutes(left))),
    held && left < SOON_MS && note('warn', word('basket.soon'), '', held.hold.extensions_left > 0 && h('button.button.small', { onclick: andFocus(choice.extend) }, say('more.time'))),
    h('button.button.main.wide', { 'aria-disabled': !ready, onclick: () => ready && (isHeld ? choice.checkOut() : choice.hold()) }, busy ? say('holding') : isHeld ? say('hold') : word(held ? 'basket.update' : 'basket.add')),
    held && h('button.button.quiet.small', { onclick: andFocus(choice.release) }, say('held.back')),
    h(isHeld ? 'p.vh' : 'p.small', { role: 'status' }, choice.said),
    h('p.small.dim', {}, `${held ? '' : word('basket.more', { time: lasting(showtime.hold_ttl_seconds ?? 300) })} ${say('prices.whole')}`));
}
