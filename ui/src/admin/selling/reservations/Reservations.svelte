<!-- Seats that are kept under a name and not paid for yet. The search is in the address. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import { dayShort, money, time } from '$lib/i18n/format';
  import { say } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { go, here } from '$lib/navigation/router.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import RecordNotices from '$admin/customers/records/CustomerRecordNotices.svelte';
  import { placesIn, ticketsIn } from '$admin/shared/desk/places';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { Paged } from '$admin/kit/paged.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { tell } from 'texts:admin';
  import MoveDialog from './ReservationMoveDialog.svelte';
  import Reserve from './Reserve.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import { termsText } from './waivers';
  import { word } from 'texts:admin-reservations';

  type Reservation = Schemas['Reservation'];
  let { id: _ }: { id: string } = $props();
  const SOON_MS = 24 * 3_600_000;
  const [list, work] = [new Paged<Reservation>(), new Work()];
  const buyer = $derived(new URLSearchParams(here.query).get('buyer') ?? '');
  let search = $derived(buyer);
  let changing: Reservation | undefined = $state.raw();
  let moving: Reservation | undefined = $state.raw();
  let cancelling: Reservation | undefined = $state.raw();
  let done = $state('');

  $effect(() => {
    const filter = buyer ? { buyer } : {};
    void list.load((query) => given(client.GET('/api/v1/reservations', { params: { query: { ...query, ...filter } } })));
  });
  function find(event: Event): void {
    event.preventDefault();
    go(`/admin/reservations${search.trim() && `?${new URLSearchParams({ buyer: search.trim() })}`}`);
  }
  function finish(text: string): void {
    [done, changing, moving, cancelling] = [text, undefined, undefined, undefined];
    void list.load();
  }
  const cancel = ({ hold, name }: Reservation) => work.do(async () => {
    await given(client.DELETE('/api/v1/holds/{hold}', { params: { path: { hold: hold.id } } }));
    finish(word('reserve.cancelled', { name }));
  });
  const when = (at: string, zone: string) => `${dayShort(at, zone)}, ${time(at, zone)}`;
</script>

<Head title={tell('nav.reservations')}>{#if may('sell')}<a class="button main" href="/admin/desk">{word('reserve.new')}</a>{/if}</Head>
<RecordNotices />
<form class="above" role="search" onsubmit={find}>
  <label class="field"><span>{tell('orders.buyer')}</span><input type="search" autocomplete="off" maxlength="200" bind:value={search} /></label>
  <button class="button">{tell('orders.find')}</button>
</form>
{#if done}<div class="note good" role="status"><p>{done}</p></div>{/if}
{#if list.problem}<Refusal problem={list.problem} retry={() => list.load()} />
{:else if !list.items}<div class="skeleton" aria-hidden="true"><div></div><div></div></div>
{:else if !list.items.length && !list.next}
  <div class="card empty"><h2>{word(buyer ? 'reserve.unknown' : 'reserve.none')}</h2><p>{word('reserve.none.more')}</p></div>
{:else}
  <div class="table-scroll" tabindex="-1">
    <table class="list-table cards stacked">
      <thead><tr><th scope="col">{say('form.name')}</th><th scope="col">{word('reserve.event')}</th><th scope="col">{tell('orders.places')}</th><th scope="col" class="n">{tell('order.tickets')}</th><th scope="col" class="n">{word('reserve.total')}</th><th scope="col">{word('reserve.until')}</th><td></td></tr></thead>
      <tbody>
        {#each list.items as one (one.hold.id)}
          {@const { hold, name, zone } = one}
          {@const about = [one.email, one.phone, one.note].filter(Boolean).join(' · ')}
          <tr data-reservation={hold.id}>
            <th scope="row" class="whole">{#if one.customer && may('sell')}<a href="/admin/customer/{one.customer}">{name}</a>{:else}{name}{/if}{#if about}<br /><span class="small dim about">{about}</span>{/if}{#if one.waiver}<br /><span class="small dim about">{termsText(one.waiver)}</span>{/if}</th>
            <td class="whole">{one.title}<br /><span class="small dim"><Exact text={when(one.starts_at, zone)} /></span>{#if one.together?.length}<br /><a class="small" href="/admin/reservations?{new URLSearchParams({ buyer: name })}">{word('reserve.together', { n: one.together.length })}</a>{/if}</td>
            <td class="whole"><Exact text={placesIn([hold])} /></td>
            <td class="n" data-name={tell('order.tickets')}>{ticketsIn(hold)}</td>
            <td class="n" data-name={word('reserve.total')}><Exact text={money(hold.total)} /></td>
            <td data-name={word('reserve.until')}><span class="tag" class:warn={Date.parse(hold.expires_at) - now() < SOON_MS}><Exact text={when(hold.expires_at, zone)} /></span></td>
            <td class="n">{#if may('sell')}<span class="acts">
              <a href="/admin/desk/{hold.showtime}?collect={hold.id}" aria-label="{word('reserve.collect')}: {name}">{word('reserve.collect')}</a>
              <button type="button" aria-label="{word('reserve.change')}: {name}" onclick={() => (changing = one)}>{word('reserve.change')}</button>
              <button type="button" aria-label="{word('reserve.cancel')}: {name}" onclick={() => ([cancelling, work.problem] = [one, undefined])}>{word('reserve.cancel')}</button>
            </span>{/if}</td>
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
  {#if list.next}<p class="more"><button class="button" type="button" onclick={() => list.more()}>{say('more')}</button></p>{/if}
{/if}

{#if changing}
  <Reserve parts={[{ ...changing, startsAt: changing.starts_at }]} total={changing.hold.total} terms={changing.waiver} zone={changing.zone} known={changing} onmove={() => ([moving, changing] = [changing, undefined])} ticketsLink="/admin/desk/{changing.hold.showtime}?collect={changing.hold.id}" ondone={({ name }) => finish(word('reserve.changed', { name }))} onno={() => (changing = undefined)} />
{:else if moving}
  <MoveDialog reservation={moving} ondone={({ name, starts_at, zone }) => finish(word('reserve.moved', { name, when: when(starts_at, zone) }))} onno={() => finish('')} />
{:else if cancelling}
  {@const one = cancelling}
  <Confirm title={word('reserve.cancel.sure', { name: one.name })} does={word('reserve.cancel.do')} grave busy={work.busy} onyes={() => cancel(one)} onno={() => (cancelling = undefined)}>
    <p><Filled text={word('reserve.cancel.more')} places={placesIn([one.hold])} /></p>
    {#if work.problem}<Refusal problem={work.problem} />{/if}
  </Confirm>
{/if}

<style>
  .about { font-weight: 400; overflow-wrap: anywhere; }
  @media (min-width: 73.76em) { tbody th { inline-size: 32%; } tbody th + td { inline-size: 22%; } .acts { flex-wrap: wrap; justify-content: end; } }
  .more { margin-block-start: var(--s4); }
</style>
