<!-- Joining the waitlist of a sold-out date, and of others of the same event in one go. -->
<script lang="ts">
  import { readKnownBuyer } from '$shop/account/session';
  import { client, given, type Schemas } from '$lib/api/client';
  import { dayOf as localDay, readDates } from '$domain/showtimes/slots';
  import { isKnown, keepWaiting, queueTicket, rememberedBuyer } from '$lib/api/kept';
  import { now } from '$lib/api/now.svelte';
  import { type Problem, problemOf, told } from '$lib/api/problem';
  import { saleTag, wayTo } from '$domain/showtimes/sale-status';
  import { readShow, type Show } from '$shop/showtimes/show';
  import { type Entry, waitingFor } from '$lib/api/waitlist';
  import { date, day, dayKey, lastDay, time } from '$lib/i18n/format';
  import { language, say } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Halves from '$shop/showtimes/Halves.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import Title from '$lib/components/Title.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { go } from '$lib/navigation/router.svelte';
  import { savedNeed } from '$domain/seat-map/wheelchair-need';
  import { eventLink } from '$shop/events/url-state';
  import Options from './Options.svelte';
  import { empty, wishesOf } from './wishes';
  import { tell, type Key as WaitlistKey } from 'texts:waitlist';

  type Showtime = Schemas['Showtime'];
  let { id }: { id: string } = $props();
  /** Dates that are offered before somebody asks for more. */
  const SHOWN = 8;

  let show: Show | undefined = $state.raw();
  let problem: Problem | undefined = $state.raw();
  let dates: Showtime[] = $state.raw([]);
  // The page is made anew for each showtime.
  // svelte-ignore state_referenced_locally
  let chosen: string[] = $state([id]);
  let all = $state(false);
  let form = $state(empty());
  let buyer = $state({ name: '', email: '', ...rememberedBuyer() });
  /** What came of each date, where more than one was asked for, or one was refused. */
  let joined: { showtime: Showtime; entry?: Entry; refused?: Problem }[] = $state.raw([]);
  let results: HTMLElement | undefined = $state();
  const work = new Work();
  const zone = (s: Showtime) => s.zone ?? 'UTC';
  const dayOf = (s: Showtime) => dayKey(s.starts_at, zone(s));
  const shown = $derived(all ? dates : dates.filter((s, n) => n < SHOWN || chosen.includes(s.id)));
  const waiting = $derived(show ? waitingFor(show.showtime).waiting : 0);

  async function load(): Promise<void> {
    problem = undefined;
    try {
      const found = await readShow(id);
      if (savedNeed() && found.showtime.plan) {
        const { places } = await given(client.GET('/api/v1/plans/{plan}/geometry', { params: { path: { plan: found.showtime.plan } } }));
        // Where nothing is numbered there are no spaces, so nothing could ever be offered.
        if (places.length) form.accessible = 1;
      }
      show = found;
      const { dates: items } = await readDates(show.event, localDay(show.showtime));
      dates = items.filter((s) => waitingFor(s).open && (waitingFor(s).sold_out || s.id === id)).sort((a, b) => a.starts_at.localeCompare(b.starts_at));
    } catch (error) {
      problem = problemOf(error);
    }
  }
  void load();
  if (!rememberedBuyer() && isKnown()) readKnownBuyer().then(({ name, email }) => (buyer = { name: buyer.name || name, email: buyer.email || email }), () => undefined);

  /** Asks for one date. That somebody waits for it already is as good as if they had just joined. */
  async function ask(showtime: Showtime): Promise<(typeof joined)[number]> {
    try {
      const body = { ...wishesOf(form, showtime.starts_at), buyer: { name: buyer.name.trim(), email: buyer.email.trim(), language: language() } };
      const entry = await given(client.POST('/api/v1/showtimes/{showtime}/waitlist', { params: { path: { showtime: showtime.id } }, headers: queueTicket(showtime.id), body }));
      if (entry.token) keepWaiting({ entry: entry.id, token: entry.token, showtime: showtime.id, event: showtime.event });
      return { showtime, entry };
    } catch (error) {
      return { showtime, refused: problemOf(error) };
    }
  }
  const join = (event: SubmitEvent) => {
    event.preventDefault();
    joined = [];
    void work.do(async () => {
      const wanted = (dates.length > 1 ? dates : [show?.showtime]).filter((s) => s !== undefined).filter((s) => dates.length < 2 || chosen.includes(s.id));
      const found: typeof joined = [];
      for (const showtime of wanted) found.push(await ask(showtime));
      const only = found.length === 1 ? found[0]?.entry : undefined;
      if (only) return go(`/w/${only.id}`, true);
      joined = found;
      setTimeout(() => results?.focus());
    });
  };
  const outcome = ({ entry, refused }: (typeof joined)[number]) => (refused ? (refused.code === 'already-waiting' ? tell('joined.already') : told(refused)) : tell(`joined.${entry?.state}` as WaitlistKey));
</script>

<Title text={show ? `${tell('join')}, ${show.event.title}` : tell('join')} />
{#if problem}
  <div class="wrap alone">
    <h1>{problem.status === 404 ? say('notfound.title') : say('problem.title')}</h1>
    <ProblemBox {problem} retry={load} />
  </div>
{:else if show}
  <Halves {show} label={tell('ticket.about')}>
    {#snippet stub()}
      {#if waitingFor(show!.showtime).open}<strong>{saleTag(show!.showtime, now()).word}</strong><br /><span class="small dim">{waiting ? tell('waiting', { n: waiting }) : tell('waiting.none')}</span>
      {:else}<a href={eventLink(show!.showtime)}>{say('back.event')}</a>{/if}
    {/snippet}
    {#if !waitingFor(show.showtime).open}
      <h1>{tell('closed')}</h1>
      <p class="say">{tell('closed.more')}</p>
      <p><a class="button main" href="/s/{id}">{say(show.showtime.unnumbered ? 'next.details' : 'look')}</a></p>
    {:else if joined.some(({ entry }) => entry)}
      <h1 tabindex="-1" bind:this={results}>{tell('joined')}</h1>
      <p class="say">{tell('joined.lead')}</p>
      {@render outcomes()}
    {:else}
      <h1>{tell('join')}</h1>
      <p class="say">{tell('join.lead')}</p>
      {#if wayTo(show.showtime, now()) === 'seats'}<p class="note">{tell('join.available')} <a href="/s/{id}">{tell('join.available.see')}</a></p>{/if}
      {#if joined.length}<div class="note bad" role="alert" tabindex="-1" bind:this={results}>{@render outcomes()}</div>{/if}
      <form onsubmit={join}>
        {#if dates.length > 1}
          <fieldset class="field"><legend>{tell('dates')}</legend>
            <div class="picks">
              {#each shown as s (s.id)}
                <label><input type="checkbox" value={s.id} bind:group={chosen} aria-label="{day(s.starts_at, zone(s))}, {time(s.starts_at, zone(s))}" />
                  <span aria-hidden="true" translate="no">{date(s.starts_at, zone(s), { weekday: 'short' })}<b>{date(s.starts_at, zone(s), { day: 'numeric' }).replace(/\D/g, '')}</b>{date(s.starts_at, zone(s), { month: 'short' })}{#if dates.some((other) => other !== s && dayOf(other) === dayOf(s))}<br /><Exact text={time(s.starts_at, zone(s))} />{/if}</span></label>
              {/each}
            </div>
            {#if shown.length < dates.length}<button class="button quiet small" type="button" onclick={() => (all = true)}>{tell('dates.more')}</button>{/if}
            {#if !chosen.length}<span class="wrong" role="alert">{tell('dates.none')}</span>{/if}
          </fieldset>
        {/if}
        <Options showtime={show.showtime} bind:form />
        <label class="field"><span>{say('form.email')}</span><input type="email" inputmode="email" autocomplete="email" required maxlength="200" bind:value={buyer.email} /></label>
        <label class="field"><span>{say('form.name')}</span><input autocomplete="name" required maxlength="200" bind:value={buyer.name} /></label>
        {#if work.problem}<ProblemBox problem={work.problem} />{/if}
        <button class="button main wide" disabled={work.busy || !chosen.length}>{work.busy ? say('holding') : tell('join')}</button>
      </form>
    {/if}
  </Halves>
{:else}
  <div class="skeleton wrap" aria-hidden="true"><div></div><div></div></div>
{/if}

{#snippet outcomes()}
  <ul class="plain">
    {#each joined as one (one.showtime.id)}
      <li data-joined={one.entry?.state ?? one.refused?.code}>
        <div><strong>{day(one.showtime.starts_at, zone(one.showtime))}, <Exact text={time(one.showtime.starts_at, zone(one.showtime))} />{lastDay(one.showtime)}</strong><br />{outcome(one)}</div>
        {#if one.entry}<a class="button small" href="/w/{one.entry.id}" aria-label="{tell('joined.see')}, {day(one.showtime.starts_at, zone(one.showtime))}">{tell('joined.see')}</a>{/if}
      </li>
    {/each}
  </ul>
{/snippet}

<style>
  .alone { padding-block: var(--s6) var(--s7); }
  form { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--s5); margin-block-start: var(--s5); }
  .picks { display: flex; flex-wrap: wrap; gap: var(--s2); }
  .picks label { position: relative; cursor: pointer; }
  .picks input { position: absolute; inset: 0; inline-size: 100%; block-size: 100%; min-block-size: 0; margin: 0; opacity: 0; cursor: pointer; }
  .picks span { display: block; min-inline-size: 4.5rem; padding: var(--s3) var(--s4); border-radius: var(--r-control); background: var(--soft); text-align: center; font-size: var(--t-s); line-height: 1.3; }
  .picks b { display: block; font: 750 var(--t-xl)/1.1 var(--display); }
  .picks input:checked + span { background: var(--ink); color: var(--ground); }
  .picks input:focus-visible + span { outline: 3px solid var(--focus); outline-offset: 3px; }
  li { display: flex; flex-wrap: wrap; align-items: center; gap: var(--s2) var(--s4); padding-block: var(--s4); }
  li + li { border-block-start: 1px solid var(--hair); }
  li > div { flex: 1 1 14rem; }
  @media (forced-colors: active) { .picks span { border: 1px solid; } .picks input:checked + span { forced-color-adjust: none; background: Highlight; color: HighlightText; } }
</style>
