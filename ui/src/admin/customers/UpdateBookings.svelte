<!-- Offers to put new contact details on the customer's upcoming bookings, if there are any that would change. -->
<script lang="ts">
  import { changesContact, countBookings } from './bookings';
  import type { Details } from './customer';
  import { word } from 'texts:admin-customers';

  type Props = { customer: string; patch: Partial<Details>; checked: boolean };
  let { customer, patch, checked = $bindable() }: Props = $props();
  const PAUSE_MS = 300;
  let count = $state(0);

  $effect(() => {
    const [id, wanted] = [customer, patch];
    let isLatest = true;
    async function preview(): Promise<void> {
      // A half-typed address is refused, which must not make the box flicker. Saving counts again and reports errors.
      const found = await countBookings(id, wanted).catch(() => count);
      if (isLatest) count = found;
    }
    const timer = setTimeout(preview, changesContact(wanted) ? PAUSE_MS : 0);
    return () => {
      isLatest = false;
      clearTimeout(timer);
    };
  });
</script>

<div aria-live="polite" class:vh={!count}>
  {#if count}
    <label class="note check">
      <input type="checkbox" bind:checked />
      <span>
        <strong>{word('cus.bookings.update', { n: count })}</strong><br />{word('cus.bookings.otherwise')}
      </span>
    </label>
  {/if}
</div>

<style>
  label {
    align-items: start;
    margin: 0;
  }
  input {
    margin-block-start: 0.2rem;
  }
</style>
