<!-- The queue of a showtime: turning it on, watching it, and steering it. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import type { Problem } from '$lib/api/problem';
  import { day, time } from '$lib/i18n/format';
  import { language } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { type About, readAbout } from '$admin/shared/showtimes/about';
  import Confirm from '$admin/kit/Confirm.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { tell } from 'texts:admin';
  import Settings from './Settings.svelte';
  import Copy from '$admin/kit/Copy.svelte';
  import { word } from 'texts:admin-queue';

  let { id }: { id: string } = $props();
  const READ_EVERY_MS = 2_000;

  let about: About | undefined = $state.raw();
  let isEnding = $state(false);
  let form: ReturnType<typeof Settings> | undefined = $state();
  const work = new Work();
  const path = $derived({ params: { path: { showtime: id } } });
  const room = Query.of(read, { everyMs: READ_EVERY_MS });
  const { value: control, problem } = $derived(room);
  const n = (value: number) => new Intl.NumberFormat(language()).format(value);
  const queue = $derived(control?.settings.enabled ? control.queue : undefined);
  /** The state of the members' line, until the general sale opens. */
  const presale = $derived(queue?.state === 'early' || queue?.state === 'gathering' ? queue.members_state : undefined);
  const moment = (at: string | null | undefined) => (at && about ? `${day(at, about.zone)}, ${time(at, about.zone)}` : '');
  /** Everybody who has joined: past their turn, inside, waiting with a chance, and waiting without one. */
  const parts = $derived.by(() => {
    if (!control || !queue) return [];
    const likely = Math.min(queue.waiting, control.enough_for);
    return [['done', control.admitted - control.inside], ['inside', control.inside], ['likely', likely], ['unlikely', queue.waiting - likely]] as const;
  });

  function roughly(minutes: number): string {
    const [unit, length] = minutes >= 2_880 ? ['day', 1_440] : minutes >= 120 ? ['hour', 60] : ['minute', 1];
    return Math.round(minutes / length).toLocaleString(language(), { style: 'unit', unit, unitDisplay: 'long' });
  }

  async function read(): Promise<Schemas['QueueControl']> {
    const found = await given(client.GET('/api/v1/showtimes/{showtime}/queue/settings', path));
    about ??= await readAbout(id);
    return found;
  }

  const set = (change: Partial<Schemas['QueueSettings']>) => work.do(async () => {
    const body = { ...control?.settings, ...change } as Schemas['QueueSettings'];
    isEnding = false;
    room.set(await given(client.PUT('/api/v1/showtimes/{showtime}/queue/settings', { ...path, body })));
  });
  const turnOff = () => (queue?.waiting ? (isEnding = !!form?.isValid()) : form?.save({ enabled: false }));
</script>

{#if problem && !control}
  <Head title={tell('queue')} />
  <Refusal {problem} retry={() => location.reload()} />
{:else if control && about}
  <Head title={tell('queue')} window="{tell('queue')}: {about.title}" state={queue?.state ?? 'off'}>
    {#snippet sub()}<a href="/admin/house/{id}">{about?.title}</a>, <Exact text={about?.date ?? ''} />{/snippet}
    {#if queue}
      <button class="button" type="button" disabled={work.busy} onclick={turnOff}>{word('queue.turn.off')}</button>
      <button class="button main" type="button" disabled={work.busy} onclick={() => form?.save({ paused: !control?.settings.paused })}>{word(control.settings.paused ? 'queue.resume' : 'queue.pause')}</button>
    {:else}
      <button class="button main" type="button" disabled={work.busy} onclick={() => form?.save({ enabled: true })}>{word('queue.turn.on')}</button>
    {/if}
  </Head>
  {#if work.problem ?? problem}<Refusal problem={(work.problem ?? problem) as Problem} />{/if}
  {#if presale}
    <p class="lead" role="status" data-presale>
      {#if presale === 'early' || presale === 'gathering'}{word(`queue.presale.${presale}`, { when: moment(queue?.members_open_at) })}
      {:else}{word('queue.presale.open', { when: moment(queue?.members_open_at) })} {word(`queue.is.${presale}`)}{/if}
    </p>
  {/if}
  <p class="lead" role="status">{#if presale}{word('queue.presale.others')}{/if} {word(`queue.is.${queue?.state ?? 'off'}`, { when: moment(queue?.state === 'early' ? queue.gathers_at : queue?.opens_at) })}</p>
  {#if queue}
    {#if control.provider_pace}<p class="note">{word('queue.provider', { n: control.provider_pace })}</p>{/if}
    {#if control.health < 100 && queue.waiting && queue.state === 'moving'}<p class="note">{word('queue.slowed', { n: Math.max(1, Math.floor((control.settings.pace * control.health) / 100)) })}</p>{/if}
    {#if control.email_delay_minutes}<p class="note warn">{word('queue.mail', { time: roughly(control.email_delay_minutes) })}</p>{/if}
    {#if control.under_attack}<p class="note warn">{word('queue.attack')}</p>{/if}
    <dl class="figures">
      <div><dt>{word('queue.waiting')}</dt><dd data-figure="waiting">{n(queue.waiting)}</dd>{#if queue.takes_code || queue.members_state}<dd>{word('queue.members', { n: control.members_waiting })}</dd>{/if}</div>
      <div><dt>{word('queue.admitted')}</dt><dd data-figure="admitted">{n(control.admitted)}</dd><dd>{word('queue.speed', { n: control.per_minute })}</dd></div>
      <div><dt>{word('queue.free')}</dt><dd>{n(queue.tiers.reduce((sum, tier) => sum + tier.free, 0))}</dd><dd>{word('queue.held', { n: queue.tiers.reduce((sum, tier) => sum + tier.held, 0) })}</dd></div>
      <div><dt>{word('queue.partners')}</dt><dd>{n(control.partners_places)}</dd></div>
    </dl>
    {#if control.admitted + queue.waiting}
      <div class="crowd" aria-hidden="true">{#each parts as [name, people] (name)}{#if people}<i class={name} style:flex-grow={people}></i>{/if}{/each}</div>
      <ul class="plain row parts">{#each parts as [name, people] (name)}<li><i class={name}></i>{word(`queue.part.${name}`, { n: people })}</li>{/each}</ul>
    {/if}
    <section class="slip hash">
      <h2>{word('queue.draw.title')}</h2>
      <p class="dim">{word('queue.hash')}</p>
      <div class="row"><code class="small"><Exact text={queue.draw.seed_hash} /></code><Copy text={queue.draw.seed_hash} label={word('queue.hash.copy')} /><a class="button push" href="/q/{id}?draw" target="_blank">{word('queue.check')}</a></div>
    </section>
  {/if}
  <Settings bind:this={form} settings={control.settings} busy={work.busy} onsave={(change) => set(change).then(() => !work.problem)} />
  {#if isEnding}
    <Confirm title={word('queue.end')} does={word('queue.turn.off')} busy={work.busy} onyes={() => form?.save({ enabled: false })} onno={() => (isEnding = false)}>
      <p>{word('queue.end.more', { n: queue?.waiting ?? 0 })}</p>
    </Confirm>
  {/if}
{:else}
  <div class="skeleton" aria-hidden="true"><div></div><div></div></div>
{/if}

<style>
  .crowd { display: flex; gap: 2px; block-size: 1.5rem; margin-block: var(--s4) var(--s2); }
  .crowd i { min-inline-size: 4px; }
  .parts { gap: var(--s1) var(--s5); margin-block-end: var(--s4); }
  .parts i { display: inline-block; inline-size: 0.8em; block-size: 0.8em; margin-inline-end: 0.4em; }
  i { border-radius: 3px; forced-color-adjust: none; }
  .done { background: var(--ink-2); }
  .inside { background: var(--ok); }
  .likely { background: var(--accent); }
  .unlikely { background: var(--hair); box-shadow: inset 0 0 0 1px var(--line); }
  .hash { margin-block-end: var(--gap); overflow-wrap: anywhere; }
</style>
