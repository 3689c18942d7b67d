<!-- The reservations for this date. Choosing one puts it on the desk to be paid. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { every } from '$lib/api/every';
  import { type Problem, problemOf } from '$lib/api/problem';
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { has } from '$admin/kit/fold';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { repeat } from '$admin/kit/repeat.svelte';
  import { bySurname } from '$admin/kit/surnames';
  import { houseLanguage } from '$admin/shared/session/session.svelte';
  import { placesIn, ticketsIn } from '$admin/shared/desk/places';
  import { word } from 'texts:admin-desk';

  type Reservation = Schemas['Reservation'];
  /** `wanted` is the hold of a reservation to collect at once. */
  type Props = { showtime: string; current: string | undefined; wanted: string | null; oncollect: (reservation: Reservation) => void };
  let { showtime, current, wanted, oncollect }: Props = $props();
  const REFRESH_MS = 20_000;
  let all: Reservation[] | undefined = $state.raw();
  let problem: Problem | undefined = $state.raw();
  let isGone = $state(false);
  let search = $state('');
  const found = $derived((all ?? []).filter(({ name, email, phone }) => has(`${name} ${email} ${phone ?? ''}`, search)));

  export async function load(): Promise<void> {
    try {
      const read = await every((query) => given(client.GET('/api/v1/reservations', { params: { query: { ...query, showtime } } })));
      const first = all ? undefined : read.find(({ hold }) => hold.id === wanted);
      isGone = !all && !!wanted && !first;
      [all, problem] = [bySurname(read, houseLanguage()), undefined];
      if (first) oncollect(first);
    } catch (error) {
      problem = problemOf(error);
    }
  }
  repeat(REFRESH_MS, load);

  function collect(reservation: Reservation | undefined): void {
    if (!reservation) return;
    search = '';
    oncollect(reservation);
  }
</script>

<h2>{word('desk.collect')} {#if all?.length}<span class="dim num">{all.length}</span>{/if}</h2>
{#if problem}<Refusal {problem} retry={load} />{/if}
{#if isGone}<div class="note warn" role="alert"><p>{word('desk.collect.gone')}</p></div>{/if}
<form role="search" onsubmit={(e) => { e.preventDefault(); if (found.length === 1) collect(found[0]); }}>
  <input class="input" type="search" autocomplete="off" aria-label={word('desk.collect.find')} placeholder={word('desk.collect.find')} bind:value={search} />
</form>
<ul class="plain">
  {#each found as reservation (reservation.hold.id)}
    {@const { hold } = reservation}
    <li><button type="button" aria-current={hold.id === current ? 'true' : undefined} onclick={() => collect(reservation)}>
      <span><strong>{reservation.name}</strong><br /><span class="dim small"><Exact text={placesIn([hold], 1)} /></span></span><span class="num">{ticketsIn(hold)}</span><span class="num"><Exact text={money(hold.total)} /></span>
    </button></li>
  {:else}{#if all}<li class="dim">{word(search ? 'desk.collect.unknown' : 'desk.collect.none')}</li>{/if}{/each}
</ul>
<a class="small dim" href="/admin/orders?{new URLSearchParams({ showtime, ...(search.trim() ? { buyer: search.trim() } : {}) })}">{word('desk.collect.paid')}</a>

<style>
  ul { max-block-size: 22rem; overflow-y: auto; }
  button { display: grid; grid-template-columns: minmax(0, 1fr) auto minmax(4.5rem, auto); align-items: center; gap: var(--s3); inline-size: 100%; padding: var(--s1) var(--s2); border: 0; border-block-end: 1px solid var(--hair); background: none; line-height: 1.3; text-align: start; outline-offset: -2px; cursor: pointer; }
  button:hover { background: var(--card); }
  button[aria-current] { background: var(--accent-soft); }
  .num:last-child { text-align: end; }
</style>
