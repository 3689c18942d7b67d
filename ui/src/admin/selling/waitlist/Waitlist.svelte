<!-- The waitlist of a showtime: how many want what, who they are, and whether they are offered what comes back. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { type Problem, problemOf } from '$lib/api/problem';
  import { language } from '$lib/i18n/words.svelte';
  import { save } from '$lib/components/download';
  import Exact from '$lib/components/Exact.svelte';
  import { type About, readAbout } from '$admin/shared/showtimes/about';
  import Confirm from '$admin/kit/Confirm.svelte';
  import ExtraDate from './ExtraDate.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import NoMailServer from '$admin/messages/outbox/NoMailServerNotice.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { repeat } from '$admin/kit/repeat.svelte';
  import { credentials, may } from '$admin/shared/session/session.svelte';
  import { tell } from 'texts:admin';

  let { id }: { id: string } = $props();
  const READ_EVERY_MS = 4_000;
  const SHOWN = 100;

  let list: Schemas['Waitlist'] | undefined = $state.raw();
  let entries: Schemas['WaitlistEntry'][] = $state.raw([]);
  let more = $state(false);
  let about: About | undefined = $state.raw();
  let problem: Problem | undefined = $state.raw();
  let refused: Problem | undefined = $state.raw();
  let busy = $state(false);
  let removing: Schemas['WaitlistEntry'] | undefined = $state.raw();

  const path = $derived({ params: { path: { showtime: id } } });
  const n = (value: number) => new Intl.NumberFormat(language()).format(value);
  const largest = $derived(Math.max(1, ...(list?.parties ?? []).map((party) => party.entries)));

  async function load(): Promise<void> {
    try {
      const [now, page] = await Promise.all([
        given(client.GET('/api/v1/showtimes/{showtime}/waitlist', path)),
        given(client.GET('/api/v1/showtimes/{showtime}/waitlist/entries', { params: { ...path.params, query: { limit: SHOWN } } })),
      ]);
      [list, entries, more] = [now, page.items, !!page.next_cursor];
      about ??= await readAbout(id);
      problem = undefined;
    } catch (error) {
      problem = problemOf(error);
    }
  }
  repeat(READ_EVERY_MS, load);

  async function act(does: () => Promise<unknown>): Promise<void> {
    busy = true;
    refused = undefined;
    try {
      await does();
      await load();
    } catch (error) {
      refused = problemOf(error);
    }
    busy = false;
  }
  const set = (body: Partial<Schemas['WaitlistSettings']>) =>
    act(async () => (list = await given(client.PATCH('/api/v1/showtimes/{showtime}/waitlist', { ...path, body: body as Schemas['WaitlistSettings'] }))));
  const offer = (entry: string) => act(() => given(client.POST('/api/v1/waitlist/{entry}/offer', { params: { path: { entry } } })));
  async function remove(): Promise<void> {
    const entry = removing?.id;
    if (entry) await act(() => given(client.DELETE('/api/v1/waitlist/{entry}', { params: { path: { entry } } })));
    removing = undefined;
  }
  const exported = () => act(() => save(`/api/v1/showtimes/${id}/waitlist.csv`, credentials(), 'waitlist.csv'));
</script>

{#if problem && !list}
  <Head title={tell('waitlist')} />
  <Refusal {problem} retry={() => location.reload()} />
{:else if list && about}
  <Head title={tell('waitlist')} window="{tell('waitlist')}: {about.title}">
    {#snippet sub()}<a href="/admin/house/{id}">{about?.title}</a>, <Exact text={about?.date ?? ''} />{/snippet}
    {#if may('manage')}<a class="button" href="/admin/audience/{id}">{tell('audience.see')}</a>{/if}
    {#if may('finance')}<button class="button" type="button" disabled={busy || !entries.length} onclick={exported}>{tell('waitlist.export')}</button>{/if}
  </Head>
  <NoMailServer />
  {#if refused}<Refusal problem={refused} />{/if}
  <dl class="figures">
    <div><dt>{tell('waitlist.people')}</dt><dd data-figure="people">{n(list.waiting)}</dd></div>
    <div><dt>{tell('waitlist.tickets')}</dt><dd data-figure="tickets">{n(list.tickets)}</dd></div>
    <div><dt>{tell('waitlist.offers')}</dt><dd>{n(list.offers)}</dd></div>
  </dl>
  {#if may('manage')}<fieldset class="row" disabled={busy}>
    <legend class="vh">{tell('waitlist.settings')}</legend>
    <label class="row"><input type="checkbox" checked={list.open} onchange={(e) => set({ open: e.currentTarget.checked })} />{tell('waitlist.open')}</label>
    <label class="row"><input type="checkbox" checked={!list.paused} onchange={(e) => set({ paused: !e.currentTarget.checked })} />{tell('waitlist.offering')}</label>
    <label class="row"><input type="checkbox" checked={list.by_lot} disabled={list.waiting > 0} onchange={(e) => set({ by_lot: e.currentTarget.checked })} />{tell('waitlist.lot')}</label>
  </fieldset>{/if}
  {#if list.waiting}
    <div class="demand">
      <section><h2>{tell('waitlist.parties')}</h2>
        <ul class="plain">{#each list.parties as party (party.quantity)}
          <li><span>{tell('waitlist.party', { n: party.quantity })}</span><span class="bar" aria-hidden="true"><i style:inline-size="{(party.entries / largest) * 100}%"></i></span><strong>{n(party.entries)}</strong></li>{/each}</ul></section>
      <section><h2>{tell('waitlist.tiers')}</h2>
        <ul class="plain">{#each list.tiers as tier (tier.id)}
          <li><span>{tier.name}</span><span class="bar" aria-hidden="true"><i style:inline-size="{(tier.tickets / Math.max(1, list.tickets)) * 100}%"></i></span><strong>{n(tier.tickets)}</strong></li>{/each}</ul></section>
    </div>
  {/if}
  {#if entries.length}
    <div class="table-scroll" tabindex="-1">
      <table class="list-table cards">
        <thead><tr><th scope="col">{tell('waitlist.position')}</th><th scope="col">{tell('waitlist.who')}</th><th scope="col" class="n">{tell('waitlist.wants')}</th><th scope="col">{tell('waitlist.state')}</th><th scope="col"><span class="vh">{tell('waitlist.do')}</span></th></tr></thead>
        <tbody>
          {#each entries as entry (entry.id)}
            <tr data-entry={entry.id}><td class="n">{entry.position ?? ''}</td>
              <td class="whole"><strong>{entry.buyer.name}</strong><br /><span class="dim">{entry.buyer.email}</span></td>
              <td class="n" data-name={tell('waitlist.wants')}>{entry.quantity}</td>
              <td>{tell(`waitlist.is.${entry.state}`)}</td>
              <td>{#if may('sell')}<span class="row">{#if entry.state === 'waiting'}<button class="button small" type="button" disabled={busy} onclick={() => offer(entry.id)}>{tell('waitlist.offer')}</button>{/if}
                {#if ['unconfirmed', 'waiting', 'offered'].includes(entry.state)}<button class="button quiet small" type="button" disabled={busy} onclick={() => (removing = entry)}>{tell('waitlist.remove')}</button>{/if}</span>{/if}</td></tr>
          {/each}
        </tbody>
      </table>
    </div>
    {#if more}<p class="dim">{tell('waitlist.more', { n: SHOWN })}</p>{/if}
  {:else}
    <p class="dim">{tell('waitlist.none')}</p>
  {/if}
  {#if may('manage')}<ExtraDate showtime={id} people={list.waiting} tickets={list.tickets} />{/if}
  {#if removing}
    <Confirm title={tell('waitlist.remove.title', { name: removing.buyer.name ?? '' })} does={tell('waitlist.remove')} {busy} onyes={remove} onno={() => (removing = undefined)}>
      <p>{tell(removing.state === 'offered' ? 'waitlist.remove.offered' : 'waitlist.remove.more')}</p>
    </Confirm>
  {/if}
{:else}
  <div class="skeleton" aria-hidden="true"><div></div><div></div></div>
{/if}

<style>
  fieldset { border: 0; padding: 0; margin-block: var(--s4); gap: var(--s2) var(--s5); flex-wrap: wrap; }
  .demand { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 18rem), 1fr)); gap: var(--s5); margin-block: var(--s4); }
  .demand li { display: grid; grid-template-columns: 8rem 1fr 3rem; gap: var(--s3); align-items: center; padding-block: var(--s1); }
  .demand strong { text-align: end; font-variant-numeric: tabular-nums; }
  .bar i { background: var(--ink); }
</style>
