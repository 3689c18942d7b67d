// The `utm_source` and `utm_campaign` of the last tagged link that was followed in this window, for its orders.
import { stored, visit } from './storage';

type Campaign = Partial<Record<'utm_source' | 'utm_campaign', string>>;

export const CAMPAIGN_KEY = 'usher.campaign';

export const campaign = (): Campaign => stored(CAMPAIGN_KEY, {}, visit);
