<!-- A booking that was made while two customers were merged, and the choice of whose it is. -->
<script lang="ts">
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { dateTime } from '$admin/kit/time/days';
  import { type Booking, type Names, SIDES } from './unmerge';
  import { t } from 'texts:admin-customers';

  let { booking, names, onmove }: { booking: Booking; names: Names; onmove: () => void } = $props();
  const { id, kind, booking_reference, title, starts_at, zone, total, owner } = $derived(booking);
  const when = $derived(starts_at && dateTime(starts_at, zone ?? 'UTC'));
</script>

<fieldset data-booking={id}>
  <legend>
    <strong>
      {t(kind === 'order' ? 'cus.history.order' : 'cus.unmerge.reservation')}
      <Exact text={booking_reference ?? ''} />
    </strong>
    <span class="dim"><Exact text={[title || t('gift'), when, money(total)].filter(Boolean).join(' · ')} /></span>
  </legend>
  <div class="row">
    {#each SIDES as side (side)}
      <label class="check">
        <input type="radio" name={id} checked={side === owner} onchange={onmove} />{names[side]}
      </label>
    {/each}
  </div>
</fieldset>

<style>
  fieldset {
    min-inline-size: 0;
    margin: 0;
    padding: 0;
    border: 0;
    overflow-wrap: anywhere;
  }
  legend {
    padding: 0;
  }
  span {
    display: block;
  }
  .row {
    column-gap: var(--s4);
  }
</style>
