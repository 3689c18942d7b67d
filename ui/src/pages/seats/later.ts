//! What the seat page does not need for its first picture. It is one file, which the page fetches straight afterwards.
export { default as CannotPay } from './CannotPay.svelte';
export { default as Areas } from './Areas.svelte';
export { default as Chosen } from './Chosen.svelte';
export { chooseArea, findBest, frame, setFilter, setNeed, toggleSeat } from './finding';
export { default as Notices } from './Notices.svelte';
export { default as PromoCode } from './PromoCode.svelte';
export { default as Questions } from './Questions.svelte';
export { applyPromoCode } from './requests';
export { default as Sight } from './Sight.svelte';
export { statusLine } from './status';
