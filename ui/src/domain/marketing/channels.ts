// The ways in which a customer may allow marketing.
import type { Schemas } from '$lib/api/client';

export const CHANNELS = ['email', 'post', 'phone', 'sms'] as const satisfies Schemas['MarketingChannel'][];
