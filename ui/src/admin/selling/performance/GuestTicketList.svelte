<!-- Who has been given tickets for a performance, and why. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { every } from '$lib/api/every';
  import type { Shown } from '$admin/shared/showtimes/programme';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import AddGuestsButton from '$admin/door/attendees/AddGuestsButton.svelte';
  import { bySurname } from '$admin/kit/surnames';
  import { houseLanguage, may } from '$admin/shared/session/session.svelte';
  import { t } from 'texts:admin-house';

  let { shown }: { shown: Shown } = $props();
  const list = Query.of(async () => {
    const path = { showtime: shown.showtime.id };
    const all = await every((query) =>
      given(client.GET('/api/v1/showtimes/{showtime}/guest-list', { params: { path, query } })),
    );
    return bySurname(all, houseLanguage());
  });
  const guests = $derived(list.value);
</script>

<h2 class="rule">{t('guests')}</h2>
{#if may('sell')}<p class="row"><AddGuestsButton {shown} onadded={list.reload} /></p>{/if}
{#if list.problem}<Refusal problem={list.problem} retry={list.reload} />{/if}
{#if guests?.length}
  <ul class="plain">
    {#each guests as { order, name, booking_reference, reason, places, came } (order)}
      <li>
        <a href="/admin/order/{order}">{name || booking_reference}</a>
        <span class="small dim">
          {[reason, t('guests.came', { came, n: places.length })].filter(Boolean).join(' · ')}
        </span>
      </li>
    {/each}
  </ul>
{:else if guests}<p class="dim">{t('guests.none')}</p>{/if}

<style>
  h2 {
    margin-block-start: var(--s5);
  }
  li {
    display: grid;
    padding-block: var(--s2);
    border-block-end: 1px solid var(--hair);
    overflow-wrap: anywhere;
  }
</style>
