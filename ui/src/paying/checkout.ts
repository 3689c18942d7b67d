//! What the checkout loads where the house takes bank transfers or gift vouchers.
export { default as Credit } from './Credit.svelte';
export { default as Method } from './Method.svelte';
export { redeem } from './redeem';
export { default as Redeemed } from './Redeemed.svelte';
export { tell } from './words';
