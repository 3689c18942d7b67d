// What the order's page and "My tickets" load for an order with season tickets.
export { default as Season } from './SeasonTicketSection.svelte';
export { t } from 'texts:subscriptions';
