// What the waiting room loads for a presale.
export { Access } from './access.svelte';
export { default as AtQueue } from './QueuePresaleSection.svelte';
