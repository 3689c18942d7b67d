// What the parts of the dialog for undoing a merge share.
import type { Schemas } from '$lib/api/client';

export type Preview = Schemas['UndoMergePreview'];
export type Booking = Schemas['BookingSinceMerge'];
export type Side = Schemas['MergeSide'];
export type Names = Record<Side, string>;

export const SIDES = ['customer', 'other'] as const satisfies Side[];
export const opposite = (side: Side): Side => (side === 'customer' ? 'other' : 'customer');
