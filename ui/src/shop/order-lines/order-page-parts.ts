//! What the buyer's page loads for an order with extras, donations, or a gift voucher beside them or beside tickets.
export { default as LinesOrder } from './TicketlessOrderView.svelte';
export { default as Section } from './OrderLinesSection.svelte';
export { default as ToCollect } from './ExtrasToCollectNotice.svelte';
export { t } from 'texts:lines';
