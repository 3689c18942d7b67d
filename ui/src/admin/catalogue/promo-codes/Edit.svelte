<!-- One voucher, or many with the same rules: made, changed or copied, beside what a buyer pays with it. What was typed outlives a
     reload; whoever else changed it meanwhile is not overwritten. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { problemOf } from '$lib/api/problem';
  import { store, stored, visit } from '$lib/api/storage';
  import { list } from '$lib/i18n/format';
  import { Work } from '$lib/components/work.svelte';
  import { go, here } from '$lib/navigation/router.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { merge } from '$admin/kit/merge';
  import { textOf } from '$admin/kit/money/amounts';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { Catalogue } from './catalogue.svelte';
  import Example from './Example.svelte';
  import { does } from './says';
  import { bodyOf, type Draft, draftOf, EMPTY, KINDS, type Voucher, type Wrong } from './voucher';
  import Where from './Where.svelte';
  import { houseCurrency } from '$admin/shared/books/currencies';
  import { type Key as VoucherKey, word } from 'texts:admin-vouchers';

  let { id }: { id: string } = $props();
  const isNew = $derived(id === 'new');
  const like = new URLSearchParams(here.query).get('like');
  const KEPT = $derived(`usher.voucher.${id}${like ?? ''}`);
  /** What was read, and is being changed: kept with what was typed. */
  type Kept = { draft: Draft; before: Draft; version: string };
  /** What fields are called where both changed them. */
  const FIELDS: Partial<Record<keyof Draft, VoucherKey>> = {
    note: 'vouchers.note', kind: 'vouchers.part.does', value: 'vouchers.part.does', per: 'vouchers.per', currency: 'vouchers.currency', picks: 'vouchers.part.where', tiers: 'vouchers.tiers', types: 'vouchers.types', unlocks: 'vouchers.types',
    block: 'vouchers.part.block', uses: 'vouchers.uses', usesEach: 'vouchers.uses.each', tickets: 'vouchers.tickets', from: 'vouchers.from', fromTime: 'vouchers.from', until: 'vouchers.until.day', untilTime: 'vouchers.until.day',
  };

  const catalogue = new Catalogue();
  const work = new Work();
  let draft: Draft = $state({ ...EMPTY });
  let before: Draft = $state.raw(EMPTY);
  let version = '';
  let voucher: Voucher | undefined = $state.raw();
  let ready = $state(false);
  let shown = $state(false);
  let taken = $state(false);
  let saved = $state(false);
  let both: string[] | undefined = $state.raw();
  let form: HTMLFormElement | undefined = $state();

  const made = $derived(bodyOf(draft));
  const wrong: Wrong & { taken?: true } = $derived(shown ? { ...made.wrong, ...(taken ? { taken: true as const } : {}) } : {});
  const dirty = $derived(JSON.stringify(draft) !== JSON.stringify(before));
  const picked = $derived(draft.picks.flatMap((pick) => (catalogue.dates[pick.event] ?? []).filter((date) => !pick.dates || pick.dates.includes(date.id))));
  const sample = $derived((draft.picks.length ? picked : Object.values(catalogue.dates).flat()).toSorted((a, b) => Date.parse(a.starts_at) - Date.parse(b.starts_at)));
  const currencies = $derived([...new Set([draft.currency, ...sample.flatMap((date) => (date.prices ?? []).flatMap((tier) => tier.ticket_types.map((type) => type.price.currency)))])]);
  const count = $derived(Math.max(1, Number(draft.count) || 1));
  const title = $derived(isNew ? word('vouchers.new') : voucher ? word('vouchers.change', { code: voucher.code ?? '' }) : word('vouchers'));

  /** A voucher as the form has it: of its dates one must know the events. */
  async function read(of: string): Promise<{ draft: Draft; version: string; voucher: Voucher }> {
    const asked = client.GET('/api/v1/vouchers/{voucher}', { params: { path: { voucher: of } } });
    const one = await given(asked);
    const dates = await Promise.all((one.showtimes ?? []).map((showtime) => given(client.GET('/api/v1/showtimes/{showtime}', { params: { path: { showtime } } })).catch(() => undefined)));
    const eventOf = Object.fromEntries(dates.flatMap((date) => (date ? [[date.id, date.event]] : [])));
    return { draft: draftOf(one, eventOf), version: (await asked).response.headers.get('etag') ?? '', voucher: one };
  }
  const load = () => work.do(async () => {
    const events = catalogue.load();
    const kept = stored<Kept | undefined>(KEPT, undefined, visit);
    const of = isNew ? like : id;
    if (of) {
      const found = await read(of);
      if (!isNew) voucher = found.voucher;
      // A copy has a code of its own, and its uses begin anew.
      [before, version] = [isNew ? { ...found.draft, code: '' } : found.draft, found.version];
    }
    await events;
    if (isNew && !of) await Promise.all([houseCurrency(), catalogue.want([])]).then(([currency]) => (before = { ...EMPTY, currency }));
    draft = structuredClone(before);
    if (kept) [draft, before, version] = [kept.draft, kept.before, kept.version];
    await catalogue.want(draft.picks.map((pick) => pick.event));
    ready = true;
  });
  onMount(() => void load());
  $effect(() => {
    if (!ready) return;
    if (dirty) store(KEPT, { draft, before, version } satisfies Kept, visit);
    else visit.set(KEPT);
  });
  $effect(() => void catalogue.want(draft.picks.map((pick) => pick.event)));

  async function create(body: Schemas['VoucherBody']): Promise<void> {
    const code = draft.code.trim();
    if (!draft.many && code && (await given(client.GET('/api/v1/vouchers', { params: { query: { code } } }))).items.length) return void (taken = true);
    const first = draft.many
      ? (await given(client.POST('/api/v1/vouchers/bulk', { body: { count, prefix: draft.prefix.trim(), voucher: body } }))).items[0]?.id
      : (await given(client.POST('/api/v1/vouchers', { body: { ...body, ...(code ? { code } : {}) } }))).id;
    const { created_at: at } = await given(client.GET('/api/v1/vouchers/{voucher}', { params: { path: { voucher: first ?? '' } } }));
    [before, ready] = [$state.snapshot(draft) as Draft, false];
    visit.set(KEPT);
    go(`/admin/vouchers?made=${encodeURIComponent(at)}`);
  }
  async function change(body: Schemas['VoucherBody']): Promise<void> {
    const asked = client.PATCH('/api/v1/vouchers/{voucher}', { params: { path: { voucher: id } }, headers: { 'if-match': version }, body });
    try {
      await given(asked);
      version = (await asked).response.headers.get('etag') ?? '';
      before = $state.snapshot(draft) as Draft;
      [saved, shown] = [true, false];
    } catch (error) {
      if (problemOf(error).code !== 'precondition-failed') throw error;
      const theirs = await read(id);
      const found = merge(before, $state.snapshot(draft) as Draft, theirs.draft);
      [draft, before, version, voucher] = [found.merged, theirs.draft, theirs.version, theirs.voucher];
      both = [...new Set(found.both.flatMap((field) => FIELDS[field] ?? []))].map((key) => word(key));
    }
  }
  const save = (event: SubmitEvent) => {
    event.preventDefault();
    [shown, taken, saved, both] = [true, false, false, undefined];
    if (Object.keys(made.wrong).length) return void requestAnimationFrame(() => form?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus());
    void work.do(async () => {
      await (isNew ? create(made.body) : change(made.body));
      if (taken) requestAnimationFrame(() => form?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus());
    });
  };
  function many(on: boolean): void {
    draft.many = on;
    // One code for everybody may be used often; of many, each is for somebody.
    if (on && !draft.uses) draft.uses = '1';
    else if (!on && draft.uses === '1') draft.uses = '';
  }
</script>

{#snippet mistake(name: keyof Wrong | 'taken', key: VoucherKey = `vouchers.wrong.${name}` as VoucherKey)}
  {#if wrong[name]}<span class="wrong" id="wrong-{name}">{word(key, { example: draft.kind === 'share' ? '20' : textOf(1_250, 'EUR') })}</span>{/if}
{/snippet}
{#snippet number(name: 'uses' | 'usesEach' | 'tickets', label: VoucherKey, hint?: VoucherKey)}
  <label class="field"><span>{word(label)}</span><input inputmode="numeric" autocomplete="off" bind:value={draft[name]} aria-invalid={wrong[name]} aria-describedby="wrong-{name}" />{#if hint}<span class="hint">{word(hint)}</span>{/if}{@render mistake(name, name === 'tickets' ? 'vouchers.wrong.tickets' : 'vouchers.wrong.uses')}</label>
{/snippet}

<Head {title} back={{ href: '/admin/vouchers', name: word('vouchers') }}>
  {#if !isNew && voucher}<a class="button" href="/admin/vouchers/new?like={id}">{word('vouchers.copy')}</a>{/if}
  {#if !voucher?.ended}<button class="button main" form="voucher" disabled={work.busy || !ready || (!isNew && !dirty)}>{isNew ? (draft.many ? word('vouchers.create.many', { n: count }) : word('vouchers.create')) : word('vouchers.save')}</button>{/if}
</Head>
{#if work.problem}<Refusal problem={work.problem} retry={ready ? undefined : load} />{/if}
{#if saved && !dirty}<div class="note good" role="status"><p>{word('vouchers.saved')}</p></div>{/if}
{#if both}<div class="note warn" role="alert"><h2>{word('vouchers.both')}</h2><p>{word('vouchers.both.more')}{#if both.length}{' '}{word('vouchers.both.mine', { fields: list(both) })}{/if}</p></div>{/if}
{#if shown && Object.keys(wrong).length}<div class="note bad" role="alert"><p>{word('vouchers.wrong')}</p></div>{/if}
{#if voucher?.ended}<div class="note"><p>{word('vouchers.ended.more')}</p></div>{/if}
{#if ready}
  <div class="cols">
    <form class="stack" id="voucher" bind:this={form} onsubmit={save} novalidate>
      <fieldset class="stack plain" disabled={voucher?.ended}>
        <section class="card">
          <header><h2>{word('vouchers.part.code')}</h2>
            {#if isNew}<div class="either push" role="group" aria-label="{word('vouchers.one')} / {word('vouchers.many')}">
              <button type="button" aria-pressed={!draft.many} onclick={() => many(false)}>{word('vouchers.one')}</button><button type="button" aria-pressed={draft.many} onclick={() => many(true)}>{word('vouchers.many')}</button></div>{/if}</header>
          <div class="in fields">
            {#if draft.many}
              <label class="field"><span>{word('vouchers.count')}</span><input inputmode="numeric" autocomplete="off" bind:value={draft.count} aria-invalid={wrong.count} aria-describedby="wrong-count" /><span class="hint">{word('vouchers.count.hint')}</span>{@render mistake('count')}</label>
              <label class="field"><span>{word('vouchers.prefix')}</span><input class="code" autocomplete="off" spellcheck="false" bind:value={draft.prefix} aria-invalid={wrong.prefix} aria-describedby="wrong-prefix" /><span class="hint">{word('vouchers.prefix.hint')}</span>{@render mistake('prefix')}</label>
            {:else}
              <label class="field"><span>{word('vouchers.code')}</span><input class="code" autocomplete="off" spellcheck="false" bind:value={draft.code} readonly={!isNew} aria-invalid={wrong.code || wrong.taken} aria-describedby="wrong-code wrong-taken" /><span class="hint">{word(isNew ? 'vouchers.code.hint' : 'vouchers.code.fixed')}</span>{@render mistake('code')}{@render mistake('taken')}</label>
            {/if}
            <label class="field"><span>{word('vouchers.note')}</span><input maxlength="200" bind:value={draft.note} /><span class="hint">{word('vouchers.note.hint')}</span></label>
          </div>
        </section>
        <section class="card">
          <header><h2>{word('vouchers.part.does')}</h2></header>
          <div class="in stack">
            <div class="kinds" role="group" aria-label={word('vouchers.part.does')}>{#each KINDS as kind (kind)}<label class="check"><input type="radio" name="kind" value={kind} bind:group={draft.kind} /> {word(`vouchers.kind.${kind}`)}</label>{/each}</div>
            {#if draft.kind !== 'none'}
              <div class="fields">
                <label class="field"><span>{word(`vouchers.value.${draft.kind}`)}</span><input inputmode="decimal" autocomplete="off" bind:value={draft.value} aria-invalid={wrong.value} aria-describedby="wrong-value" />{@render mistake('value')}</label>
                {#if draft.kind !== 'share'}<label class="field"><span>{word('vouchers.currency')}</span><select bind:value={draft.currency}>{#each currencies as one (one)}<option>{one}</option>{/each}</select></label>{/if}
                <label class="field"><span>{word('vouchers.per')}</span><select bind:value={draft.per}><option value="ticket">{word('vouchers.per.ticket')}</option><option value="order">{word('vouchers.per.order')}</option></select></label>
              </div>
            {/if}
          </div>
        </section>
        <Where bind:draft {catalogue} {sample} was={before.block} />
        <section class="card">
          <header><h2>{word('vouchers.part.limits')}</h2></header>
          <div class="in stack">
            <p class="small dim">{word('vouchers.no.limit')}</p>
            <div class="fields">{@render number('uses', draft.many ? 'vouchers.uses.many' : 'vouchers.uses')}{@render number('usesEach', 'vouchers.uses.each', 'vouchers.uses.each.hint')}{@render number('tickets', 'vouchers.tickets')}</div>
            <div class="fields">
              <div class="field"><label for="from">{word('vouchers.from')}</label><span class="row"><input id="from" type="date" bind:value={draft.from} /><input type="time" aria-label={word('vouchers.from.time')} bind:value={draft.fromTime} /></span></div>
              <div class="field"><label for="until">{word('vouchers.until.day')}</label><span class="row"><input id="until" type="date" bind:value={draft.until} aria-invalid={wrong.until} aria-describedby="wrong-until" /><input type="time" aria-label={word('vouchers.until.time')} bind:value={draft.untilTime} /></span><span class="hint">{word('vouchers.until.hint')}</span>{@render mistake('until')}</div>
            </div>
          </div>
        </section>
      </fieldset>
    </form>
    <aside class="card">
      <header><h2>{word('vouchers.example')}</h2></header>
      <div class="in">{#if made.wrong.value}<p class="dim">{word('vouchers.example.fill')}</p>{:else}<p class="strong">{does(made.body)}</p><Example body={made.body} {sample} titles={catalogue.titles} />{/if}</div>
    </aside>
  </div>
{:else if !work.problem}<div class="skeleton" aria-hidden="true"><div></div><div></div></div>{/if}

<style>
  .plain { border: 0; padding: 0; margin: 0; min-inline-size: 0; }
  .kinds { display: flex; flex-wrap: wrap; gap: 0 var(--s4); }
  .code { font-family: ui-monospace, 'SF Mono', Consolas, 'DejaVu Sans Mono', monospace; text-transform: uppercase; }
  .row { flex-wrap: nowrap; }
  .row input { min-inline-size: 0; flex: 1 1 8rem; }
  .row input[type='time'] { flex: 0 1 6.5rem; }
  @media (min-width: 62em) { .cols { grid-template-columns: minmax(0, 1fr) 22rem; } aside { position: sticky; inset-block-start: 4.5rem; } }
</style>
