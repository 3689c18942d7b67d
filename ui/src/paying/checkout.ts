//! What the checkout loads where the house takes bank transfers or gift vouchers.
export { default as Credit } from './Credit.svelte';
export { default as Method } from './Method.svelte';
export { default as Redeem } from './Redeem.svelte';
export { tell } from './words';
