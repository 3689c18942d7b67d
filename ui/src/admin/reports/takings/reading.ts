//! Reads a report as JSON. The same endpoint also serves files, so its generated type is too wide.
import { client, given } from '$lib/api/client';
import type { paths } from '$lib/api/types';
import type { Report } from './figures';

type Query = Omit<NonNullable<paths['/api/v1/reports']['get']['parameters']['query']>, 'format'>;

export const readReport = async (query: Query, signal?: AbortSignal): Promise<Report> => (await given(client.GET('/api/v1/reports', { params: { query }, signal }))) as Report;
