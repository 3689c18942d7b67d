<!-- Offers to put new contact details on the customer's upcoming bookings, if there are any that would change. -->
<script lang="ts">
  import { Query } from '$admin/kit/query.svelte';
  import { changesContact, countBookings } from './bookings';
  import type { Details } from './customer';
  import FollowUpCheckbox from './FollowUpCheckbox.svelte';
  import { t } from 'texts:admin-customers';

  type Props = { customer: string; patch: Partial<Details>; checked: boolean };
  let { customer, patch, checked = $bindable() }: Props = $props();
  const PAUSE_MS = 300;
  const bookings = new Query(
    () => (changesContact(patch) ? { customer, patch } : undefined),
    (asked) => countBookings(asked.customer, asked.patch),
    { waitMs: PAUSE_MS },
  );
  // A half-typed address is refused, which must not make the box flicker. Saving counts again and reports errors.
  const count = $derived(bookings.value ?? 0);
</script>

<FollowUpCheckbox
  label={count ? t('cus.bookings.update', { n: count }) : undefined}
  more={t('cus.bookings.otherwise')}
  bind:checked
/>
