//! What would be created for the shows that have no date here, and what the user still has to enter. Pure.
import { momentOf } from '$admin/kit/time/wall';
import { BEST_FIT, bestFit, candidatesOf, plansNamed, type VenuePlan } from './choose-plan';
import { fullPriceOf, type Priced, pricesOf, type Pricing } from './price-bands';
import { type Categories, categoriesOf, csvOfSeating, type Drafted, drafted, type Names } from './seating';
import { CREATE, grouped, keyOf, type Show } from './shows';

/** What the organization has. A venue's plans are listed with the newest first. */
export type Catalogue = {
  venues: { id: string; name: string; zone: string; plans: VenuePlan[] }[];
  events: { id: string; title: string }[];
  dates: { id: string; title: string; venue: string; starts_at: string }[];
};

/** The shows at one of the file's venues, with the plan that their tickets would make. */
export type Source = { key: string; text: string; shows: Show[]; draft: Drafted; categories: Categories };
export const sourcesOf = (all: Show[], names: Names): Source[] => [...grouped(all, ({ venue }) => keyOf(venue))].map(([key, shows]) => {
  const draft = drafted(shows.map(({ entries }) => entries), names);
  return { key, text: shows[0].venue, shows, draft, categories: categoriesOf(draft) };
});

/** `venue` and `plan` are ids or `CREATE`; `venue` is empty until it is chosen, and `plan` may be `BEST_FIT`. */
export type Choice = { venue: string; plan: string; name: string; zone: string; capacities: Record<string, number> };
export type Hall = Source & Choice & { plans: VenuePlan[] };

/** Where the shows go: as the user chose, otherwise to the venue of that name. */
export function hallOf(source: Source, chosen: Partial<Choice>, { venues }: Catalogue, zone: string): Hall {
  const name = chosen.name ?? source.text;
  const usual = source.text || !venues.length ? CREATE : venues.length === 1 ? venues[0]?.id : '';
  const wanted = chosen.venue ?? usual ?? '';
  const venue = venues.find((of) => (wanted === CREATE ? keyOf(of.name) === keyOf(name) : of.id === wanted));
  const plans = venue?.plans ?? [];
  const usualPlan = plans.length > 1 ? BEST_FIT : (plans[0]?.id ?? CREATE);
  const plan = chosen.plan === CREATE ? CREATE : (plans.find(({ id }) => id === chosen.plan)?.id ?? usualPlan);
  return { ...source, venue: venue?.id ?? wanted, plan, plans, name: venue?.name ?? name, zone: venue?.zone ?? chosen.zone ?? venues[0]?.zone ?? zone, capacities: chosen.capacities ?? {} };
}

/** What the user entered for a show; `start` is in the venue's time zone. */
export type Entered = { title?: string; start?: string; plan?: string };
export type Form = Pricing & { entered: Record<string, Entered>; time: string; now: number };
export type Gap = 'venue' | 'name' | 'ids' | 'capacity' | 'title' | 'start' | 'past' | 'price' | 'plan';

/** `event` is the id of an existing event with this title. `plan` is an id or `CREATE`, and `missingPlan` a name in the file that none of the venue's plans has. */
export type NewDate = Priced & { shows: string[]; hall: Hall; plan: string; missingPlan: string; title: string; event: string | undefined; starts_at: string };
/** `found` has the shows that turn out to have a date already, and `unloaded` the plans whose seats are still needed. */
export type Proposal = { dates: NewDate[]; found: Record<string, string>; unloaded: string[]; gaps: Gap[] };

function startOf({ when }: Show, entered: Entered, time: string, zone: string): string {
  const start = entered.start ?? (when.length === 1 ? (when[0] as string) : '');
  if (start.endsWith('Z')) return new Date(start).toISOString();
  return start.includes('T') ? momentOf(start, zone) : start && time ? momentOf(`${start}T${time}`, zone) : '';
}

function gapOf({ venue, name, plan, draft, capacities }: Hall): Gap | undefined {
  if (!venue) return 'venue';
  if (!name.trim()) return 'name';
  if (plan !== CREATE) return undefined;
  if (draft.unreadable) return 'ids';
  return draft.areas.every(({ id, sold }) => Number.isInteger(capacities[id]) && (capacities[id] as number) >= Math.max(sold, 1)) ? undefined : 'capacity';
}
export const planOf = (hall: Hall): string => csvOfSeating(hall.draft, hall.capacities);

/** The plans that a date may get: the one that the user chose for it or for its venue, otherwise those to compare. */
function plansFor({ plan, plans }: Hall, name: string, entered: Entered): string[] {
  if (plan === CREATE) return [CREATE];
  const chosen = plans.find(({ id }) => id === entered.plan)?.id ?? plan;
  return chosen === BEST_FIT ? candidatesOf(plans, name) : [chosen];
}

/** `plans` has the categories of the existing plans that have been loaded. */
export function proposalOf(halls: Hall[], catalogue: Catalogue, plans: Record<string, Categories>, form: Form): Proposal {
  const [gaps, found] = [new Set<Gap>(), {} as Record<string, string>];
  const slot = (title: string, venue: string, start: string) => `${keyOf(title)} ${venue} ${Date.parse(start)}`;
  const existing = new Map(catalogue.dates.map((of) => [slot(of.title, of.venue, of.starts_at), of.id]));
  const wanted = halls.flatMap((hall) => hall.shows.flatMap((show) => {
    const entered = form.entered[show.text] ?? {};
    const [title, starts_at] = [(entered.title ?? show.event).trim(), startOf(show, entered, form.time, hall.zone)];
    const at = slot(title, hall.venue === CREATE ? keyOf(hall.name) : hall.venue, starts_at);
    const id = existing.get(at);
    if (id) {
      found[show.text] = id;
      return [];
    }
    const gap = !title ? 'title' : !starts_at ? 'start' : Date.parse(starts_at) < form.now ? 'past' : gapOf(hall);
    if (gap) gaps.add(gap);
    return title && starts_at ? [{ at, show, hall, title, starts_at }] : [];
  }));
  // A file may spell one show in several ways.
  const slots = [...grouped(wanted, ({ at }) => at).values()].map((same) => {
    const [{ hall, title, starts_at, show: first }] = same;
    const shows = same.map(({ show }) => show);
    const name = shows.find(({ plan }) => plan)?.plan ?? '';
    const candidates = plansFor(hall, name, form.entered[first.text] ?? {});
    const plan = bestFit(candidates, plans, shows.map(({ entries }) => entries));
    return { hall, title, starts_at, shows, candidates, plan, missingPlan: plansNamed(hall.plans, name).length ? '' : name };
  });
  const unloaded = [...new Set(slots.flatMap(({ candidates }) => candidates))].filter((id) => id !== CREATE && !plans[id]);
  if (unloaded.length) gaps.add('plan');
  const dates = [...grouped(slots, ({ hall, plan, title }) => `${hall.key} ${plan} ${keyOf(title)}`)].flatMap(([key, run]) => {
    const [{ hall, plan, title }] = run;
    const categories = plan === CREATE ? hall.categories : plans[plan];
    const prices = pricesOf(key, run.map(({ shows }) => shows.flatMap(({ entries }) => entries)), categories ?? { all: [], of: () => [] }, form);
    const event = catalogue.events.find((of) => keyOf(of.title) === keyOf(title))?.id;
    return run.map(({ shows, starts_at, missingPlan }, i): NewDate => ({ ...(prices[i] as Priced), shows: shows.map(({ text }) => text), hall, plan, missingPlan, title, event, starts_at }));
  });
  if (dates.some(({ bands }) => bands.some((band) => fullPriceOf(band, form) === undefined))) gaps.add('price');
  return { dates: dates.sort((a, b) => a.starts_at.localeCompare(b.starts_at)), found, unloaded, gaps: [...gaps] };
}
