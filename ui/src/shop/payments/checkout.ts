//! What the checkout loads where the house takes bank transfers or gift vouchers.
export { default as Credit } from './CheckoutCreditOffer.svelte';
export { default as Method } from './Method.svelte';
export { redeem } from './redeem';
export { default as Redeemed } from './RedeemedGiftVoucherList.svelte';
export { tell } from './words';
