import type { Schemas } from '$lib/api/client';

/** A refund that staff made in Stripe's Dashboard arrives as a dispute: `lost`, or `won` if it has failed. */
export const isDashboardRefund = ({ reason }: Schemas['Dispute']): boolean => reason === 'dashboard_refund';

export const isOnlyRefunded = ({ disputes }: { disputes?: Schemas['Dispute'][] | null }): boolean =>
  !!disputes?.length && disputes.every(isDashboardRefund);
