// What the widget asks before it holds places. The questions stand in its bar, because a dialog would cover the website.
import type { Schemas } from '$lib/api/client';
import { freeSpaces, shortage } from '$domain/seat-map/wheelchair-need';
import { timesBeside } from '$domain/showtimes/times';
import type { Choice } from './choice';
import { type Child, h } from './dom';
import { basketFor, type Held } from './holds';
import { note } from './parts';
import { t } from 'texts:widget';

const answer = (text: string, onclick: () => void) => h('button.button.small', { onclick }, text);
const timeOf = ({ starts_at, zone }: Schemas['Showtime']) => ({ startsAt: starts_at, zone: zone ?? 'UTC' });

/** Timed entry: the event's other times that are in the basket. */
export const otherTimes = ({ showtime, held }: Choice): Held[] =>
  showtime.timed_entry && !held ? basketFor(showtime).filter((one) => one.showtime.event === showtime.event) : [];

const showSpaces = (choice: Choice) => answer(t('pick.space.show'), () => choice.showSpaces());

/** The two answers that go on without a space: for this performance, or for the rest of the visit. */
const without = (choice: Choice, text: string, goOn: () => void) => [
  answer(text, () => {
    choice.goesWithout = true;
    goOn();
  }),
  answer(t('pick.space.needless'), () => {
    choice.setNeed(false);
    goOn();
  }),
];

export function noSpaceNote(choice: Choice): Child {
  const why = shortage(choice.house, [...choice.tiers]);
  return note(
    'warn',
    t(`pick.space.none.${why}`),
    '',
    (why === 'price' || why === 'party') && showSpaces(choice),
    ...without(choice, t('pick.space.without'), () => choice.chooseBest(0)),
  );
}

export const spaceQuestion = (choice: Choice, goOn: () => void, cancel: () => void): Child =>
  note(
    'warn',
    t('pick.space.ask'),
    t('pick.space.ask.more'),
    freeSpaces(choice.house).length ? showSpaces(choice) : answer(t('pick.space.back'), cancel),
    ...without(choice, t('pick.space.anyway'), goOn),
  );

export function replaceQuestion(choice: Choice, hold: (replaced: Held[]) => void): Child {
  const others = otherTimes(choice);
  const [first] = others;
  if (!first) return false;
  const old = timesBeside(
    choice.showtime.starts_at,
    others.map(({ showtime }) => timeOf(showtime)),
  );
  const time = timesBeside(first.showtime.starts_at, [timeOf(choice.showtime)]);
  return note(
    'warn',
    t('pick.replace.ask', { old }),
    t('pick.replace.more', { old }),
    answer(t('pick.replace.do', { time }), () => hold(others)),
    answer(t('pick.replace.keep', { n: others.length }), () => hold([])),
  );
}
