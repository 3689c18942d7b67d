//! Prices as a sheet: a row for each price group, a column for each kind of ticket, and the same again for each early price. It is
//! read from a date and becomes what the interface takes. Cells hold what was typed.
import type { Schemas } from '$lib/api/client';
import { amountOf, rateOf, rateText, textOf } from '$admin/kit/money/amounts';
import { alone, type Fee, further, type Tax } from '$domain/showtimes/calculate-price';

export type Tier = Schemas['PriceTier'];
type Type = Schemas['TicketType'];
type Showtime = Schemas['Showtime'];
export type Priced = Pick<Showtime, 'price_tiers' | 'fees' | 'taxes'>;

/** Without `hidden`, `desk` or `companion`, each price group keeps what it has: an import may hide a type in only some. */
export type Column = { id: string; name: string; quota?: string; hidden?: boolean; desk?: boolean; companion?: boolean };
/** `cells[column][phase]`; phase 0 is the usual price. `tint` is its colour on the plan. */
export type Group = { id: string; name: string; categories: string[]; fee: string; tint: number; cells: Record<string, string[]>; was?: Tier };
export type FeeRow = { name: string; value: string; share: boolean; per: Schemas['Per'] };
/** `kind` is empty until it has been chosen, and `named` for a stored tax whose name decides. */
export type TaxRow = { name: string; kind: Schemas['TaxKind'] | 'named' | ''; rate: string; included: boolean; on: Schemas['Taxed'][] };
/** What ends an early price: a moment, a number of tickets, or whichever comes first. Either may be empty. */
export type Step = { until: string; tickets: string };
export type Sheet = { currency: string; columns: Column[]; groups: Group[]; early: Step[]; fees: FeeRow[]; taxes: TaxRow[] };

/** Something that is wrong or missing: `at` names the field, and `phase` the price that shows it. */
export type Fault = { at: string; phase?: number; what: 'tickets' | 'step' | 'usual' | 'amount' | 'rate' | 'name' | 'twice' | 'mixed' | 'kind' | 'vat' | 'none' | 'until' | 'end' | 'quota' | 'unlimited'; name: string };

/** The column of a price group with one kind of ticket. */
export const ONLY = '';
const BOTH: Schemas['Taxed'][] = ['tickets', 'fees'];
/** Colours that a plan has for prices. */
export const TINTS = 5;

/** A name that nothing has yet, made of words. */
export function idOf(name: string, taken: string[]): string {
  const base = name.normalize('NFKD').toLowerCase().replace(/[^a-z0-9]+/g, '-').replace(/^-+|-+$/g, '').slice(0, 40) || 'price';
  for (let n = 1; ; n++) {
    const id = n === 1 ? base : `${base}-${n}`;
    if (!taken.includes(id)) return id;
  }
}

const typesOf = (tier: Tier): Pick<Type, 'id' | 'name' | 'price' | 'early_prices'>[] => tier.ticket_types ?? (tier.price ? [{ id: ONLY, name: '', price: tier.price, ...(tier.early_prices ? { early_prices: tier.early_prices } : {}) }] : []);

/** Those with a number of tickets keep their order, by which the server knows a corrected price. The others go by their ends. */
const byEnd = (a: Step, b: Step): number => (a.tickets ? '' : a.until).localeCompare(b.tickets ? '' : b.until);

/** Two early prices can have the same end, such as 100 tickets each, so the key also counts those. */
function stepsOf({ early_prices: all = [] }: Pick<Type, 'early_prices'>) {
  const steps = all.map(({ until, tickets, price }) => ({ until: until ?? '', tickets: String(tickets ?? ''), price }));
  const ends = steps.map(({ until, tickets }) => `${until} ${tickets}`);
  return steps.map((step, nth) => ({ ...step, key: `${ends[nth]} ${ends.slice(0, nth).filter((end) => end === ends[nth]).length}` }));
}

/** For other dates: an early price that ends on a date was the original's own. */
export function withoutDatedPrices(tier: Tier): Tier {
  const strip = <T extends Pick<Type, 'early_prices'>>({ early_prices: all, ...rest }: T) => {
    const kept = all?.filter(({ until }) => !until);
    return { ...rest, ...(kept?.length ? { early_prices: kept } : {}) };
  };
  return { ...strip(tier), ...(tier.ticket_types ? { ticket_types: tier.ticket_types.map(strip) } : {}) };
}

/** Which currency prices are in. */
export const currencyOf = ({ price_tiers: tiers }: Pick<Priced, 'price_tiers'>): string | undefined => tiers.flatMap(typesOf)[0]?.price.currency;

/** The prices of a date, for the categories of a plan: each that has none gets a row of its own. */
export function sheetOf(of: Priced, categories: string[]): Sheet {
  const currency = currencyOf(of) ?? 'EUR';
  const text = (amount: number) => textOf(amount, currency);
  const covered = new Set(of.price_tiers.flatMap((tier) => tier.categories));
  const open = categories.filter((name) => !covered.has(name));
  const tiers = of.price_tiers.map((tier) => ({ ...tier, categories: tier.categories.filter((name) => categories.includes(name)) }));
  const steps = [...new Map(tiers.filter((tier) => tier.categories.length).flatMap(typesOf).flatMap(stepsOf).map((step) => [step.key, step])).values()].sort(byEnd);
  const early = steps.map(({ until, tickets }) => ({ until, tickets }));
  const named = tiers.some((tier) => tier.categories.length && tier.ticket_types);
  const columns: Column[] = [];
  for (const type of tiers.flatMap(typesOf)) if (!columns.some((column) => column.id === type.id) && (type.id !== ONLY || !named)) columns.push({ id: type.id, name: type.name });
  if (!columns.length) columns.push({ id: ONLY, name: '' });
  for (const column of columns) {
    const types = tiers.flatMap((tier) => (tier.categories.length && tier.ticket_types) || []).filter(({ id }) => id === column.id);
    if (typeof types[0]?.quota === 'number') column.quota = String(types[0].quota);
    if (types.length && types.every(({ hidden }) => hidden)) column.hidden = true;
    // The server hides a type for the desk, which must not stay hidden once it is for everybody.
    if (types.length && types.every(({ desk_only }) => desk_only)) Object.assign(column, { desk: true, hidden: false });
    if (types.length && types.every(({ companion }) => companion)) column.companion = true;
  }
  const first = columns[0] as Column;
  const groups: Group[] = [];
  for (const tier of tiers) {
    // One that stands for nothing yet is the first category's that has no price.
    const own = tier.categories.length ? tier.categories : open.splice(0, 1);
    if (!own.length) continue;
    const cells: Group['cells'] = {};
    if (tier.categories.length) {
      for (const type of typesOf(tier)) cells[type.id === ONLY ? first.id : type.id] = [text(type.price.amount), ...steps.map(({ key }) => stepsOf(type).find((step) => step.key === key)).map((price) => (price ? text(price.price.amount) : ''))];
    }
    groups.push({ id: tier.id, name: tier.categories.length ? tier.name : (own[0] as string), categories: own, fee: tier.fees?.amount ? text(tier.fees.amount) : '', tint: 0, cells, ...(tier.categories.length ? { was: tier } : {}) });
  }
  for (const name of open) groups.push({ id: idOf(name, groups.map((group) => group.id)), name, categories: [name], fee: '', tint: 0, cells: {} });
  // The colours are those of the plan editor, so that they do not change with the prices.
  const place = (group: Group) => categories.indexOf(group.categories[0] ?? '');
  [...groups].sort((a, b) => place(a) - place(b)).forEach((group, rank) => (group.tint = Math.min(rank, TINTS - 1)));
  const fees = (of.fees ?? []).map((fee): FeeRow => ({ name: fee.name, value: fee.amount ? text(fee.amount.amount) : rateText(fee.basis_points ?? 0), share: !fee.amount, per: fee.per ?? 'ticket' }));
  const taxes = (of.taxes ?? []).map((tax): TaxRow => ({ name: tax.name, kind: tax.kind ?? 'named', rate: rateText(tax.basis_points), included: tax.included ?? false, on: tax.on ?? BOTH }));
  return { currency, columns, groups, early, fees, taxes };
}

const feesOf = (sheet: Sheet): Fee[] => sheet.fees.map(({ name, value, share, per }) => ({ name: name.trim(), per, ...(share ? { basis_points: rateOf(value) ?? 0 } : { amount: { amount: amountOf(value, sheet.currency) ?? 0, currency: sheet.currency } }) }));
const taxesOf = (sheet: Sheet): Tax[] => sheet.taxes.map(({ name, kind, rate, included, on }) => ({ name: name.trim(), basis_points: rateOf(rate) ?? 0, included, on, ...(kind && kind !== 'named' ? { kind } : {}) }));

/** What is wrong with it, field by field; `none` names a group that nobody can buy. */
export function faults(sheet: Sheet): Fault[] {
  const found: Fault[] = [];
  const amount = (at: string, text: string | undefined, name: string, phase?: number) => text?.trim() && amountOf(text, sheet.currency) === undefined && found.push({ at, what: 'amount', name, phase });
  for (const group of sheet.groups) {
    for (const column of sheet.columns) group.cells[column.id]?.forEach((text, phase) => amount(`${group.id}/${column.id}/${phase}`, text, group.name, phase));
    for (const column of sheet.columns) {
      const [usual, ...early] = group.cells[column.id] ?? [];
      if (!usual?.trim() && early.some((text) => text?.trim())) found.push({ at: `${group.id}/${column.id}/0`, phase: 0, what: 'usual', name: [group.name, column.name].filter(Boolean).join(', ') });
      const prices = (group.cells[column.id] ?? []).map((text) => amountOf(text, sheet.currency));
      prices.forEach((price, phase) => {
        if (price === undefined || !sheet.early[phase - 1]?.tickets) return;
        if (price >= (prices[0] ?? Infinity) || prices.some((other, nth) => nth !== phase && other === price)) found.push({ at: `${group.id}/${column.id}/${phase}`, phase, what: 'step', name: group.name });
      });
    }
    amount(`${group.id}/fee`, group.fee, group.name);
    if (!sheet.columns.some((column) => group.cells[column.id]?.[0]?.trim())) found.push({ at: `${group.id}/${sheet.columns[0]?.id}/0`, phase: 0, what: 'none', name: group.name });
    if (!group.name.trim()) found.push({ at: `${group.id}/name`, what: 'name', name: group.categories.join(', ') });
  }
  const names = (what: string, rows: { name: string }[]) => rows.forEach(({ name }, nth) => {
    if (!name.trim()) found.push({ at: `${what}/${nth}/name`, what: 'name', name: '' });
    else if (rows.findIndex((other) => other.name.trim() === name.trim()) < nth) found.push({ at: `${what}/${nth}/name`, what: 'twice', name });
  });
  if (sheet.columns.length > 1 || sheet.columns[0]?.id !== ONLY) names('column', sheet.columns);
  names('fee', sheet.fees);
  names('tax', sheet.taxes);
  sheet.fees.forEach(({ value, share, name }, nth) => (share ? rateOf(value) : amountOf(value, sheet.currency)) === undefined && found.push({ at: `fee/${nth}/value`, what: share ? 'rate' : 'amount', name }));
  sheet.taxes.forEach(({ rate, name }, nth) => rateOf(rate) === undefined && found.push({ at: `tax/${nth}/rate`, what: 'rate', name }));
  sheet.taxes.forEach(({ kind, name, on }, nth) => {
    const hasEarlierVat = sheet.taxes.slice(0, nth).some((other) => other.kind === 'vat' && other.on.some((base) => on.includes(base)));
    if (!kind || (kind === 'vat' && hasEarlierVat)) found.push({ at: `tax/${nth}/kind`, what: kind ? 'vat' : 'kind', name });
  });
  for (const what of BOTH) {
    const on = sheet.taxes.map((tax, nth) => ({ ...tax, nth })).filter((tax) => tax.on.includes(what));
    const odd = on.find((tax) => tax.included !== on[0]?.included);
    if (odd && !found.some((fault) => fault.what === 'mixed')) found.push({ at: `tax/${odd.nth}/included`, what: 'mixed', name: odd.name });
  }
  sheet.columns.forEach(({ quota, name }, nth) => quota && !/^(\d{1,5}|100000)$/.test(quota) && found.push({ at: `column/${nth}/quota`, what: 'quota', name }));
  for (const { id, name, ticket_types: types } of pricesOf(sheet).price_tiers) {
    const open = (types ?? []).filter(({ hidden }) => !hidden);
    if (open.length && open.every(({ quota, companion }) => quota !== undefined || companion)) found.push({ at: `${id}/name`, what: 'unlimited', name });
  }
  sheet.early.forEach(({ until, tickets }, nth) => {
    const add = (field: keyof Step, what: Fault['what']) => found.push({ at: `early/${nth + 1}/${field}`, phase: nth + 1, what, name: '' });
    if (tickets && !/^([1-9]\d{0,4}|100000)$/.test(tickets)) add('tickets', 'tickets');
    else if (!tickets && !until) add('until', 'end');
    else if (!tickets && sheet.early.slice(0, nth).some((other) => !other.tickets && other.until === until)) add('until', 'until');
  });
  return found;
}

/** Puts a category into another price group, or into one of its own. */
export function regrouped(sheet: Sheet, category: string, to: string): Sheet {
  const groups = sheet.groups.map((group) => ({ ...group, categories: group.categories.filter((name) => name !== category).concat(group.id === to ? [category] : []) }));
  const from = sheet.groups.find((group) => group.categories.includes(category));
  if (!groups.some((group) => group.id === to)) groups.push({ id: idOf(category, groups.map((group) => group.id)), name: category, categories: [category], fee: from?.fee ?? '', tint: Math.min(groups.length, TINTS - 1), cells: structuredClone(from?.cells ?? {}) });
  return { ...sheet, groups: groups.filter((group) => group.categories.length) };
}

/** One more price group, with a category of its own that no seat has yet. */
export function grown(sheet: Sheet, name: string): Sheet {
  const { groups } = sheet;
  return { ...sheet, groups: [...groups, { id: idOf(name, groups.map((group) => group.id)), name, categories: [name], fee: '', tint: Math.min(groups.length, TINTS - 1), cells: {} }] };
}

/** One more kind of ticket. The only one so far gets a name, too: it is the first of several then. */
export function widened(sheet: Sheet, first: string, name: string): Sheet {
  const [only] = sheet.columns;
  const id = idOf(first, []);
  const columns = only?.id === ONLY ? [{ id, name: first }] : sheet.columns;
  const groups = only?.id === ONLY ? sheet.groups.map(({ cells, ...group }) => ({ ...group, cells: cells[ONLY] ? { [id]: cells[ONLY] } : {} })) : sheet.groups;
  return { ...sheet, groups, columns: [...columns, { id: idOf(name, columns.map((column) => column.id)), name }] };
}

/** What buyers pay for a cell in the end; and for each further ticket. Nothing while there is no price. */
export function totals(sheet: Sheet, group: Group, column: string, phase = 0): { alone: number; further: number } | undefined {
  const price = amountOf(group.cells[column]?.[phase] ?? '', sheet.currency);
  if (price === undefined) return undefined;
  const [own, fees, taxes] = [amountOf(group.fee, sheet.currency) ?? 0, feesOf(sheet), taxesOf(sheet)];
  if (sheet.columns.some(({ id, companion }) => id === column && companion)) {
    // A companion pays no fee per ticket, and never orders alone.
    const total = further(price, 0, fees.filter(({ per }) => per === 'order'), taxes);
    return { alone: total, further: total };
  }
  return { alone: alone(price, own, fees, taxes), further: further(price, own, fees, taxes) };
}

/** What a full house pays if everybody has this kind of ticket; groups without it pay their first that there is. */
export const fullHouse = (sheet: Sheet, column: string, seats: (group: Group) => number, phase = 0): number =>
  sheet.groups.reduce((sum, group) => {
    const found = [column, ...sheet.columns.map(({ id }) => id)].map((id) => totals(sheet, group, id, phase) ?? totals(sheet, group, id)).find((of) => of);
    return sum + (found?.further ?? 0) * seats(group);
  }, 0);

/** As the interface takes it. Groups without any price are left out: their seats are not sold. */
export function pricesOf(sheet: Sheet): Required<Priced> {
  const { currency, early } = sheet;
  const order = early.map((step, nth) => ({ ...step, phase: nth + 1 })).sort(byEnd);
  const money = (text: string | undefined) => {
    const amount = amountOf(text ?? '', currency);
    return amount === undefined ? undefined : { amount, currency };
  };
  const only = sheet.columns.length === 1 && sheet.columns[0]?.id === ONLY;
  const price_tiers = sheet.groups.flatMap((group): Tier[] => {
    const types = sheet.columns.flatMap((column): Type[] => {
      const price = money(group.cells[column.id]?.[0]);
      if (!price) return [];
      const before = group.was?.ticket_types?.find((type) => type.id === column.id);
      const earlier = order.flatMap(({ until, tickets, phase }) => {
        const less = money(group.cells[column.id]?.[phase]);
        return less ? [{ ...(until ? { until } : {}), ...(tickets ? { tickets: Number(tickets) } : {}), price: less }] : [];
      });
      const { early_prices: _, quota: _quota, companion: _companion, desk_only: _desk, ...kept } = before ?? { min_per_order: 1, max_per_order: 100, hidden: false };
      const companion = column.companion ?? before?.companion;
      return [{ ...kept, ...(companion ? { companion } : {}), ...(column.hidden === undefined ? {} : { hidden: column.hidden }), ...((column.desk ?? before?.desk_only) ? { desk_only: true, hidden: true } : {}), ...(column.quota ? { quota: Number(column.quota) } : {}), id: column.id, name: column.name.trim(), price, ...(earlier.length ? { early_prices: earlier } : {}) }];
    });
    if (!types.length) return [];
    const { early_prices: earlier, price } = types[0] as Type;
    const fees = money(group.fee) ?? { amount: 0, currency };
    return [{ id: group.id, name: group.name.trim(), ...(only ? { price, ...(earlier ? { early_prices: earlier } : {}) } : {}), fees, categories: group.categories, ...(only ? {} : { ticket_types: types }) }];
  });
  return { price_tiers, fees: feesOf(sheet), taxes: taxesOf(sheet) };
}

/** A group without seats must still agree with the others about quotas. Its types are hidden if they all get one. */
function retired(tier: Tier, next: Tier[]): Tier {
  const quotaOf = (id: string) => next.flatMap((one) => one.ticket_types ?? []).find((type) => type.id === id)?.quota;
  const types = tier.ticket_types?.map((type) => ({ ...type, quota: quotaOf(type.id) }));
  const hasDefault = types?.some(({ hidden, quota, companion }) => !hidden && !companion && quota === undefined);
  return { ...tier, categories: [], ...(types && { ticket_types: hasDefault ? types : types.map((type) => ({ ...type, hidden: true })) }) };
}

/** New prices under the names that a date has for them: what is sold there, its counts and vouchers go by those, in their order. A group
    that is gone stays without seats once the date was on sale. */
export function fitted(old: Tier[], next: Tier[], draft: boolean): Tier[] {
  const left = [...next];
  const take = (at: number) => (at < 0 ? undefined : left.splice(at, 1)[0]);
  const shares = (a: Tier, b: Tier) => a.categories.some((name) => b.categories.includes(name));
  const kept = old.flatMap((tier): Tier[] => {
    const same = left.findIndex((of) => of.id === tier.id && (shares(of, tier) || !tier.categories.length));
    const found = take(same >= 0 ? same : left.findIndex((of) => shares(of, tier))) ?? take(left.findIndex((of) => of.id === tier.id));
    return found ? [{ ...found, id: tier.id }] : draft ? [] : [retired(tier, next)];
  });
  for (const tier of left) kept.push({ ...tier, id: kept.some((of) => of.id === tier.id) || old.some((of) => of.id === tier.id) ? idOf(tier.name, [...kept, ...old, ...left].map((of) => of.id)) : tier.id });
  return kept;
}

/** What tells prices of dates apart: not their ids or plans, nor groups without seats. */
export const keyOf = (of: Priced & Pick<Showtime, 'plan'>): string =>
  JSON.stringify([of.price_tiers.filter((tier) => tier.categories.length).map(({ id: _, fees, categories, ...tier }) => [fees?.amount ?? 0, [...categories].sort(), tier]).sort((a, b) => String(a[1]).localeCompare(String(b[1]))), of.fees ?? [], of.taxes ?? []]);

/** The prices of another event for this plan's categories, found by their names. */
export function takenOver(of: Priced, categories: string[]): Sheet {
  const names = new Map(categories.map((name) => [name.toLowerCase(), name]));
  const price_tiers = of.price_tiers.map((tier) => {
    const own = tier.categories.length ? [...tier.categories, tier.name] : [];
    return { ...withoutDatedPrices(tier), categories: own.flatMap((name) => names.get(name.toLowerCase()) ?? []) };
  });
  // A category goes to the first group that has it.
  const taken = new Set<string>();
  for (const tier of price_tiers) tier.categories = tier.categories.filter((name) => !taken.has(name) && taken.add(name));
  const found = price_tiers.filter((tier) => tier.categories.length);
  // Only one price there: it is everybody's here.
  const [single] = price_tiers;
  if (!found.length && price_tiers.length === 1 && single) return sheetOf({ ...of, price_tiers: [{ ...single, categories }] }, categories);
  return sheetOf({ ...of, price_tiers: found.length ? found : price_tiers.slice(0, 1).map((tier) => ({ ...tier, categories: [] })) }, categories);
}
