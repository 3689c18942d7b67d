//! What the seat page does not need for its first picture. It is one file, which the page fetches straight afterwards.
export { default as CannotPay } from './ShowtimeUnpayableNotice.svelte';
export { default as Areas } from './StandingAreaPicker.svelte';
export { default as Chosen } from './ChosenPlaceList.svelte';
export { chooseArea, findBest, findBestInstead, frame, setFilter, setNeed, toggleSeat } from './find-places';
export { default as Notices } from './SeatSelectionNotices.svelte';
export { default as PromoCode } from './PromoCodeForm.svelte';
export { default as Questions } from './SeatSelectionQuestions.svelte';
export { applyPromoCode } from './requests';
export { default as Sight } from './SeatViewButton.svelte';
export { statusLine } from './status-line';
