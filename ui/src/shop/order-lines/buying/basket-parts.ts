// What the basket loads if it has, or is offered, anything beside tickets.
export { default as InBasket } from './BasketLinesSection.svelte';
export { default as Unavailable } from './UnavailableLinesNotice.svelte';
export { findShortfall } from './shortfall';
export { t } from 'texts:buying';
