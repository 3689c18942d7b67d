import type { Schemas } from '$lib/api/client';
import { t } from 'texts:lines';

export const headingOf = ({ items }: Schemas['Order']): string => t(items.length ? 'lines.also' : 'lines.only');
