//! What the buyer's page loads for an order with extras, donations, or a gift voucher beside them or beside tickets.
export { default as LinesOrder } from './LinesOrder.svelte';
export { default as Section } from './Section.svelte';
export { default as ToCollect } from './ToCollect.svelte';
export { tell } from 'texts:lines';
