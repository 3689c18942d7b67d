// Stands in for the generated types until they include renewals.
import { client as typed, type Schemas as Known } from '../../api/client';

type Money = Known['Money'];
type State =
  | 'draft'
  | 'open'
  | 'moving'
  | 'ordered'
  | 'kept'
  | 'paused'
  | 'ended'
  | 'lapsed'
  | 'cancelled'
  | 'impossible'
  | 'waiting';
type Seat = {
  place?: string;
  area?: string;
  number?: number;
  label: string;
  attributes?: string[];
  tier: string;
  tier_name: string;
  ticket_type_name: string;
  price?: Money;
};
type Wish = { places?: string[]; tier?: string; section?: string; label?: string; difference?: Money };
type Right = {
  id: string;
  package: string;
  package_name: string;
  name: string;
  email?: string;
  customer?: string;
  code?: string;
  language?: string;
  origin: 'season' | 'pause' | 'import' | 'waitlist';
  since: string;
  state: State;
  seats: Seat[];
  former?: string[];
  price?: Money;
  answer_by?: string;
  continues: boolean;
  overdue?: boolean;
  wishes?: Wish[];
  wanted?: { quantity: number; accessible: number; tier?: string };
  obstacle?: { reason: 'out_of_use' | 'taken' | 'no_price' | 'no_substitute'; starts_at?: string; zone?: string };
  substitutes: { showtime: string; starts_at: string; zone: string; labels: string[] }[];
  order?: { id: string };
  can: Record<'hold' | 'keep' | 'move' | 'pause' | 'end' | 'undo' | 'bring_back', boolean>;
  dates?: { zone: string }[];
};
type Outcome = {
  done: boolean;
  kept: number;
  substituted: number;
  moved: number;
  impossible: number;
  exceptions: Right[];
};
export type Schemas = Known & {
  SeatRight: Right;
  Wish: Wish;
  Renewal: {
    package: string;
    phase: 'preparing' | 'renewal' | 'swap_round' | 'waiting' | 'new_subscribers' | 'single_tickets';
    follows?: { id: string; name: string };
    progress?: { done: number; total: number };
    answer_by?: string;
    swaps_until?: string;
    offer_days?: number;
    new_subscribers_from?: string;
    single_tickets_from?: string;
    continuing: boolean;
    counts: Record<State, { rights: number; seats: number }>;
    letters: number;
    overdue: number;
    renewed: Money;
    map: string;
  };
  Outcome: Outcome;
  Imported: Outcome & { rows: { outcome: 'created' | 'unchanged' | 'refused'; reason?: string; detail?: string }[] };
  Swaps: {
    applied: boolean;
    plan: string;
    chains: {
      kind: 'single' | 'chain' | 'ring';
      failed?: string;
      moves: {
        right: string;
        name: string;
        since: string;
        from: Seat[];
        to: Seat[];
        wish: number;
        difference: Money;
      }[];
    }[];
    staying: { right: string; name: string; since: string; seats: Seat[] }[];
    to_collect: Money;
    less: Money;
  };
};
// eslint-disable-next-line
export const client = typed as any;
