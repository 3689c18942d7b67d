// What the order's page and "My tickets" load for an order with season tickets.
export { default as Season } from './Season.svelte';
export { hasEnded } from './nights';
export { tell } from 'texts:subscriptions';
