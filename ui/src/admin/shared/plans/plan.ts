import type { Schemas } from '$lib/api/client';

/** The part of a geometry that a plan has even before it is stored. */
export type Plan = Omit<Schemas['Geometry'], 'name' | 'hash' | 'size' | 'runs'>;
