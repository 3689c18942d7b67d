// What the basket loads if it has, or is offered, anything beside tickets.
export { default as InBasket } from './InBasket.svelte';
export { default as Unavailable } from './Unavailable.svelte';
export { findShortfall } from './shortfall';
export { tell } from 'texts:buying';
