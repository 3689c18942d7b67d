//! The name at the top of printed reports.
import { houses, organization } from '$admin/shared/session/session.svelte';

export const organizationName = (): string => houses().find((one) => one.organization === organization())?.name ?? '';
