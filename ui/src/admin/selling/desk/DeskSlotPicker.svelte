<!-- The entry slots of a day, each one click away. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import { time } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { isAtNight } from '$domain/showtimes/evenings';
  import { endOf } from '$domain/offline/times';
  import { slotsOn } from '$admin/door/scanning/entry-slots';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { t } from 'texts:admin-desk';

  /** `free` is the live count for the current slot, and unknown at first. */
  let { current, free }: { current: Schemas['Showtime']; free: number | undefined } = $props();
  const READ_EVERY_MS = 15_000;
  // Only the slots around it tell which evening a slot after midnight belongs to.
  let day = $derived(isAtNight(current) ? undefined : current.local_starts_at.slice(0, 10));
  const slots = new Query(
    // While a year is being typed, the field passes through 0002 and 0020.
    () => (day !== undefined && day < '2000' ? undefined : { day }),
    (asked) => slotsOn(current, asked.day),
    { everyMs: READ_EVERY_MS },
  );
</script>

<nav aria-label={t('desk.slots')}>
  <input
    class="input"
    type="date"
    max="9999-12-31"
    aria-label={t('desk.slots.day')}
    bind:value={() => day ?? slots.value?.day ?? '', (typed) => (day = typed ?? '')}
  />
  {#if slots.current}
    {#each slots.current.slots.filter((slot) => slot.id === current.id || endOf(slot) > now()) as slot (slot.id)}
      {const n = $derived((slot.id === current.id ? free : undefined) ?? slot.places.free)}
      <a href="/admin/desk/{slot.id}" aria-current={slot.id === current.id ? 'true' : undefined}>
        <b><Exact text={time(slot.starts_at, slot.zone ?? 'UTC')} /></b>
        <span class="small dim">{n ? t('desk.left', { n }) : t('desk.gone')}</span>
      </a>
    {:else}<p class="dim">{t('desk.slots.none')}</p>{/each}
  {/if}
</nav>
{#if slots.problem}<Refusal problem={slots.problem} retry={slots.reload} />{/if}

<style>
  nav {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(4.75rem, 1fr));
    gap: var(--s1);
  }
  input,
  p {
    grid-column: 1 / -1;
  }
  a {
    display: grid;
    padding: var(--s1);
    border: 1px solid var(--line);
    border-radius: var(--r-control);
    background: var(--card);
    color: var(--ink);
    line-height: 1.25;
    text-align: center;
    text-decoration: none;
  }
  a[aria-current] {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
</style>
