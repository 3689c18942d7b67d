// Timed entry in the widget: first the day, then the time.
import { cluster } from '$lib/api/clock';
import { day, time } from '$lib/i18n/format';
import { t } from 'texts:widget';
import { partsOf, weekdayMark } from '$domain/showtimes/night-slots';
import { zone } from '$domain/showtimes/sale';
import { dayLines, hasEarlier, type SlotPicker } from '$domain/showtimes/slot-picker';
import { leftIn, pathOf, type Slot } from '$domain/showtimes/slots';
import { type Child, exact, h } from './dom';
import { isHolding } from './kept';
import { addressOf } from './nodes';
import { problemNote } from './parts';

export function slotsView(picker: SlotPicker, opens: (slot: Slot) => boolean, open: (id: string) => void): Child {
  const { days, day: chosen, slots, night, next, firstDay, problem } = picker.state;
  const tile = (slot: Slot) => {
    const path = pathOf(slot, cluster.now());
    const content = [
      h('strong', {}, exact(weekdayMark(slot) + time(slot.starts_at, zone(slot)))),
      h('span.small', {}, isHolding(slot.id) ? t('basket.in') : leftIn(slot, cluster.now())),
    ];
    return opens(slot)
      ? h('button.slot.bookable', { onclick: () => open(slot.id) }, ...content)
      : h('a.slot', { href: path && addressOf(path) }, ...content);
  };
  const onchange = ({ target }: Event) => picker.choose((target as HTMLInputElement).value);
  return h(
    'div.slot-picker',
    {},
    h(
      'div.slot-days',
      { role: 'group', 'aria-label': t('showtimes') },
      hasEarlier(picker.state) && h('button.chip', { onclick: () => picker.showEarlier() }, t('slots.earlier')),
      ...days.map((one) =>
        h(
          'button.chip',
          { 'aria-pressed': one === chosen, onclick: () => picker.choose(one) },
          ...dayLines(one).map((line) => h('span', {}, line)),
        ),
      ),
      next && h('button.chip', { onclick: () => picker.choose(next) }, t('slots.later')),
    ),
    h('label.field', {}, h('span', {}, t('slots.date')), h('input', { type: 'date', min: firstDay, onchange })),
    problem && problemNote(problem, h('button.button.small', { onclick: () => picker.choose(chosen) }, t('retry'))),
    h('h3', { 'aria-live': 'polite' }, day(chosen, 'UTC')),
    slots?.length
      ? h(
          'div.slots',
          {},
          ...partsOf(chosen, slots, night).flatMap((part) => [
            !!part.title && h('h4', {}, part.title),
            ...part.slots.map(tile),
          ]),
        )
      : !problem && h('p', { role: 'status' }, slots ? t('slots.none') : t('loading')),
  );
}
