//! The cluster's time by the second, for what pages say or offer from a moment on only.
import { cluster } from './clock';

let second = $state(cluster.now());
setInterval(() => (second = cluster.now()), 1_000);

/** In ms; whoever reads it is made anew as it goes on. */
export const now = (): number => second;
