import type { Schemas } from '../api/client';
import { tell } from './words';

export const headingOf = ({ items }: Schemas['Order']): string => tell(items.length ? 'lines.also' : 'lines.only');
