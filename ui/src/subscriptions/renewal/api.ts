// A subscriber's claim to seats in the next season, which their code opens.
import { client, given, type Schemas } from '../../api/client';
import { renewalCode } from '../../api/kept';

type Money = Schemas['Money'];
export type Wish = {
  places?: string[] | null;
  tier?: string | null;
  section?: string | null;
  label?: string;
  difference?: Money | null;
};
export type Right = {
  id: string;
  organization: string;
  package: string;
  package_name: string;
  name: string;
  email?: string | null;
  origin: 'season' | 'pause' | 'import' | 'waitlist';
  since: string;
  swap?: 'moved' | 'stayed' | null;
  state:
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
  seats: {
    place?: string | null;
    area?: string | null;
    label: string;
    attributes?: string[];
    tier: string;
    tier_name: string;
    ticket_type?: string | null;
    ticket_type_name: string;
    price?: Money | null;
  }[];
  former?: string[] | null;
  price?: Money | null;
  single_price?: Money | null;
  answer_by?: string | null;
  swaps_until?: string | null;
  continues: boolean;
  overdue?: boolean | null;
  wishes?: Wish[] | null;
  wanted?: { quantity: number; accessible: number; tier?: string | null } | null;
  substitutes: { showtime: string; starts_at: string; zone: string; labels: string[] }[];
  order?: { id: string; token?: string | null } | null;
  can: Record<'hold' | 'keep' | 'move' | 'pause' | 'end' | 'undo' | 'bring_back', boolean>;
  dates?: { showtime: string; zone: string }[] | null;
};
export type Answer = { decision: 'keep' | 'move' | 'pause' | 'end' | 'undo'; wishes?: Wish[] };
// eslint-disable-next-line @typescript-eslint/no-explicit-any
export const untyped = client as any;

export async function readRight(code: string): Promise<Right | undefined> {
  const { items } = await given<{ items: Right[] }>(untyped.GET('/api/v1/seat-rights', { headers: renewalCode(code) }));
  return items[0];
}

export const sendAnswer = (right: string, code: string, body: Answer): Promise<Right> =>
  given(
    untyped.POST('/api/v1/seat-rights/{right}/answer', {
      params: { path: { right } },
      headers: renewalCode(code),
      body,
    }),
  );
