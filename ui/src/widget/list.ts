//! The seats as a form: a section, a row, and a checkbox for each seat in it. It does everything that the plan does.
import { money } from '$lib/i18n/format';
import { say } from '$lib/i18n/words.svelte';
import { AISLE, COMPANION, RESTRICTED, WHEELCHAIR } from '$domain/seat-map/house';
import type { Choice } from './choice';
import { type Child, h } from './dom';
import { suggested } from '$domain/seat-map/tiers';
import { word } from './words';

const NOTES = [[WHEELCHAIR, 'seat.wheelchair'], [COMPANION, 'seat.companion'], [RESTRICTED, 'seat.restricted'], [AISLE, 'seat.aisle']] as const;
const STATES = ['seat.free', 'seat.held', 'seat.sold', 'seat.blocked'] as const;

export const notesOf = (attributes: number): string[] => NOTES.filter(([bit]) => attributes & bit).map(([, key]) => say(key));

/** "Row C, Seat 7, €45.00, on the aisle", with its state instead of the price if it cannot be had. */
export function seatInWords({ house }: Choice, seat: number): string {
  const price = house.isFree(seat) && suggested(house.tiers[house.tier[seat] as number])?.total;
  const name = say('seat.name', { row: house.rowOf[seat] ?? '', seat: house.numbers[seat] ?? '' });
  return [name, price ? money(price) : say(STATES[house.states[seat] || 3] ?? 'seat.blocked'), ...notesOf(house.attributes[seat] as number)].join(', ');
}

export class List {
  private section: number | undefined;
  private row: number | undefined;

  constructor(private readonly choice: Choice, private readonly changed: () => void) {}

  /** Opens the first row that has some of what is shown, the next time. */
  seek(): void {
    this.section = this.row = undefined;
  }

  view(): Child {
    const { choice } = this;
    const { house } = choice;
    if (!house.known) return h('p.dim', {}, say('live.connecting'));
    const isOffered = (seat: number) => house.isFree(seat) && choice.shows(house.tier[seat] as number, house.attributes[seat] as number);
    const sections = house.sections.filter(({ seats }) => seats.length);
    this.section ??= Math.max(0, sections.findIndex(({ seats }) => seats.some(isOffered)));
    const rows = sections[this.section]?.rows ?? [];
    this.row ??= Math.max(0, rows.findIndex(({ seats }) => seats.some(isOffered)));
    const select = (name: string, value: number, options: { name: string; seats: number[] }[], set: (to: number) => void) => {
      const onchange = ({ target }: Event) => {
        set(Number((target as HTMLSelectElement).value));
        this.changed();
      };
      return h('label.field', {}, h('span', {}, name), h('select', { value: String(value), onchange },
        ...options.map((one, at) => h('option', { value: String(at) }, `${one.name}: ${word('list.available', { n: one.seats.filter(isOffered).length })}`))));
    };
    return h('div.listing', {},
      h('div.filters', {},
        sections.length > 1 && select(say('section'), this.section, sections, (to) => ([this.section, this.row] = [to, undefined])),
        select(word('list.row'), this.row, rows.map(({ label, seats }) => ({ name: label, seats })), (to) => (this.row = to))),
      h('fieldset', {}, h('legend.vh', {}, word('list.seats')), ...(rows[this.row]?.seats ?? []).map((seat) => {
        const checked = choice.mine.has(seat);
        // Not `disabled`: a seat that is taken while it has the focus keeps it.
        const closed = !checked && !isOffered(seat);
        const onchange = () => {
          if (!closed) choice.toggle(seat);
          this.changed();
        };
        return h('label.check', { key: seat }, h('input', { type: 'checkbox', checked, 'aria-disabled': closed, onchange }), h(closed ? 'span.dim' : 'span', { translate: 'no' }, seatInWords(choice, seat)));
      })));
  }
}
