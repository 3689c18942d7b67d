//! The view of one date: who is coming, prices, the best seats, the plan or the list, and areas without numbered seats.
import { money } from '$lib/i18n/format';
import { say } from '$lib/i18n/words.svelte';
import { places } from '$domain/seat-map/cart';
import { type Area, WHEELCHAIR } from '$domain/seat-map/house';
import { freeSpaces, shortage, spacesIn } from '$domain/seat-map/wheelchair-need';
import { isAccompanied, partySize, partyTypes } from '$domain/seat-map/party';
import { leftText } from '$domain/seat-map/quotas';
import { stepText, stepTexts } from '$domain/showtimes/step-text';
import { zone } from '$domain/showtimes/sale';
import type { Choice } from './choice';
import { type Child, exact, h } from './dom';
import { List } from './list';
import { stepper } from './parts';
import { Plan } from './plan';
import { word } from './words';

export class Seats {
  readonly plan: Plan;
  private readonly list: List;
  private readonly hasWheelchairs: boolean;
  private asList = false;

  constructor(readonly choice: Choice, private readonly frame: HTMLElement, private readonly changed: () => void) {
    this.plan = new Plan(choice, frame, (area) => this.focus(`#area-${area}`));
    this.list = new List(choice, changed);
    this.hasWheelchairs = choice.house.attributes.some((attributes) => attributes & WHEELCHAIR);
    choice.start();
  }

  stop(): void {
    this.choice.stop();
    this.plan.stop();
  }

  private focus(selector: string): void {
    this.frame.querySelector<HTMLElement>(selector)?.focus();
  }

  private refilter(): void {
    this.list.seek();
    this.plan.redraw();
    this.plan.showAll();
    this.choice.recount();
  }

  private filters(): Child {
    const { choice } = this;
    const chip = (pressed: boolean, flip: () => unknown, ...content: Child[]) => {
      const onclick = () => {
        flip();
        this.refilter();
      };
      return h('button.chip', { 'aria-pressed': pressed, onclick }, ...content);
    };
    return h('div.chips', { role: 'group', 'aria-label': say('legend') },
      ...choice.house.tiers.map(({ name, types: [type] }, tier) => type && chip(choice.tiers.has(tier), () => choice.tiers.delete(tier) || choice.tiers.add(tier),
        h('span.swatch', { 'data-tier': Math.min(tier, 4) }), exact(money(type.total, true)), h(choice.house.areas.some((area) => area.tier === tier) ? 'span' : 'span.vh', {}, ` ${choice.inLanguage(name)}`))).reverse(),
      this.hasWheelchairs && chip(choice.wheelchair, () => choice.toggleSpaces(), say('only.wheelchair')));
  }

  private party(): Child {
    const { choice } = this;
    const { house: { tiers }, party } = choice;
    const size = partySize(party);
    const spaces = Math.max(Number(choice.needsSpace), spacesIn(choice.lines));
    const fits = (name: string, count: number) => !isAccompanied(choice.types, party, spaces) || isAccompanied(choice.types, { ...party, [name]: count }, spaces);
    const onchange = () => {
      choice.setNeed(!choice.needsSpace);
      this.refilter();
    };
    const shown = tiers.filter((tier, at) => tier.types.length && choice.shows(at, WHEELCHAIR));
    return h('div', {}, h('h3', {}, word('party.who')), h('div.party', {}, ...partyTypes(tiers, shown).filter(({ name, companion }) => !companion || choice.needsSpace || party[name]).map(({ name, description: own, from, to, left, companion }) => {
      const description = choice.inLanguage(own) || (companion ? word('pick.companion') : '');
      const [count, label, price] = [party[name] ?? 0, choice.inLanguage(name) || word('party.tickets'), money(from, true)];
      return h('div.kind', {},
        h('span.words', {}, h('strong', {}, label), h('span.small.dim', {}, exact(from.amount < to.amount ? `${price}–${money(to, true)}` : price), description && ` · ${description}`), left !== undefined && h('span.small', {}, leftText(left)),
            ...stepTexts(shown, name, zone(choice.showtime), (text) => choice.inLanguage(text)).map((text) => h('span.small', {}, text))),
        stepper(label, count, size > 1 && fits(name, count - 1) ? 0 : count, fits(name, count + 1) ? Math.min(count + choice.most - size, left ?? Infinity) : count, (n) => choice.setParty(name, n)));
    })),
    (this.hasWheelchairs || choice.needsSpace) && h('label.check', {}, h('input', { type: 'checkbox', checked: choice.needsSpace, onchange }), word('pick.wheelchair')));
  }

  private tools(): Child {
    const { choice } = this;
    const then = (change: () => unknown) => {
      change();
      this.changed();
    };
    const best = () => {
      const seats = choice.chooseBest();
      if (seats.length) this.plan.reveal(seats[seats.length >> 1] as number);
      // The bar cannot stick to the window inside an element of the site that hides its overflow.
      this.frame.querySelector('.next')?.scrollIntoView({ block: 'nearest' });
    };
    const way = (asList: boolean, name: string) => h('button.chip', { 'aria-pressed': this.asList === asList, onclick: () => then(() => (this.asList = asList)) }, name);
    return h('div.row', {},
      h('button.button.small', { disabled: !choice.house.known, onclick: best }, word('party.best', { n: partySize(choice.party) })),
      h('div.ways', { role: 'group', 'aria-label': say('view') }, way(false, say('view.plan')), way(true, say('view.list'))));
  }

  private area(area: Area): Child {
    const { choice } = this;
    const types = choice.house.tiers[area.tier]?.types.filter((type) => !type.companion) ?? [];
    const here = choice.lines.filter((line) => line.area === area.index);
    const room = Math.min(choice.most - places(choice.lines), choice.freeIn(area) - places(here));
    return types.length > 0 && h('div.area', {},
      h('h3', { id: `area-${area.index}`, tabindex: -1 }, area.name),
      choice.house.known && !choice.freeIn(area) && h('span.tag.warn', {}, say('state.soldout')),
      ...types.map((type) => {
        const quantity = here.find((line) => line.type.id === type.id)?.quantity ?? 0;
        return h('div.kind', {},
          h('span.words', {}, h('span', {}, choice.inLanguage(type.name)), h('strong.num', {}, exact(money(type.total))), h('span.small.dim', {}, [stepText(type, zone(choice.showtime)), leftText(type.left), choice.inLanguage(type.description)].filter(Boolean).join(' · '))),
          stepper(`${area.name}, ${choice.inLanguage(type.name)}`, quantity, 0, quantity + Math.min(room, choice.roomFor(type)), (to) => choice.setArea(area.index, type, to)));
      }));
  }

  view(): Child {
    const { choice } = this;
    const { house } = choice;
    const isFiltered = house.known && (choice.tiers.size > 0 || choice.wheelchair);
    const noSpace = house.known && choice.lacksSpace && !freeSpaces(house, [...choice.tiers]).length && word(`pick.space.none.${shortage(house, [...choice.tiers])}`);
    const available = h(isFiltered || noSpace ? 'p.small' : 'p.vh', { role: 'status' }, noSpace || (isFiltered && word('list.available', { n: choice.available })));
    const seated = house.count > 0 ? [this.party(), this.filters(), available, this.tools(), this.plan.view(this.asList), this.asList && this.list.view()] : [];
    return h('div.hall', { key: this }, ...seated, ...house.areas.map((area) => this.area(area)));
  }
}
