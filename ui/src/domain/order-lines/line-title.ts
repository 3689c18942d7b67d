import type { Schemas } from '$lib/api/client';
import { tell } from 'texts:lines';

export const headingOf = ({ items }: Schemas['Order']): string => tell(items.length ? 'lines.also' : 'lines.only');
