<!-- The letters to print and post, and those that were posted lately. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { cluster } from '$lib/api/clock';
  import { store, stored, visit } from '$lib/api/storage';
  import { Work } from '$lib/components/work.svelte';
  import { has } from '$admin/kit/fold';
  import Head from '$admin/shared/navigation/Head.svelte';
  import DataTable from '$admin/kit/DataTable.svelte';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { organization } from '$admin/shared/session/session.svelte';
  import { type Envelope, envelopesOf, isPosted, type Letter, readLetters, saveLetters, setPosted } from './letters';
  import EnvelopeRow from './EnvelopeRow.svelte';
  import { t } from 'texts:admin+admin-post';

  let { id }: { id: string } = $props();
  const PAGE = 50;
  const isPast = untrack(() => id === 'posted');
  const storageKey = `usher.printed-letters.${organization()}`;
  const [printing, work] = [new Work(), new Work()];
  // The list is not polled, so that an envelope that has been ticked keeps its place.
  const letters = Query.of(() => readLetters(isPast));
  let search = $state('');
  /** The letters in the last PDF. One that has come since must not be marked with them. */
  let printed = $state.raw(new Set(isPast ? [] : stored<string[]>(storageKey, [], visit)));
  let marked: Letter[] = $state.raw([]);

  const envelopes = $derived(envelopesOf(letters.value ?? []));
  const found = $derived(envelopes.filter(({ names, address }) => has(`${names.join(' ')} ${address}`, search)));
  const left = $derived(envelopes.filter((envelope) => !isPosted(envelope)).length);
  const toMark = $derived(letters.value?.filter((letter) => printed.has(letter.id) && !letter.posted_at) ?? []);
  const problem = $derived(work.problem ?? printing.problem);
  const idsOf = (some: Letter[]) => some.map((letter) => letter.id);

  async function printAll(): Promise<void> {
    const listed = await readLetters(isPast);
    letters.set(listed);
    marked = [];
    const isSaved = await saveLetters(t('post.file'), isPast);
    if (!isSaved || isPast) return;
    printed = new Set(idsOf(listed));
    store(storageKey, [...printed], visit);
  }

  const printOne = (envelope: Envelope) =>
    work.do(() => saveLetters(envelope.names.join(', '), isPosted(envelope), envelope.letters[0].customer));

  async function mark(some: Letter[], posted: boolean): Promise<void> {
    const ids = new Set(idsOf(some));
    await setPosted([...ids], posted);
    const posted_at = posted ? new Date(cluster.now()).toISOString() : undefined;
    letters.set((letters.value ?? []).map((letter) => (ids.has(letter.id) ? { ...letter, posted_at } : letter)));
  }

  async function markAllOrUndo(): Promise<void> {
    const isUndo = marked.length > 0;
    const some = isUndo ? marked : toMark;
    await mark(some, !isUndo);
    marked = isUndo ? [] : some;
  }

  async function tick(envelope: Envelope, box: HTMLInputElement): Promise<void> {
    const posted = box.checked;
    await work.do(() => mark(envelope.letters, posted));
    if (work.problem) box.checked = !posted;
  }
</script>

<Head title={t('nav.post')}>
  {#if isPast ? envelopes.length > left : left}
    <button
      class={['button', { main: !isPast && !toMark.length }]}
      type="button"
      aria-disabled={printing.busy}
      onclick={() => printing.busy || printing.do(printAll)}
    >
      {t('post.print_all')}
    </button>
  {/if}
</Head>
<nav class="tabs" aria-label={t('nav.post')}>
  <a href="/admin/post" aria-current={isPast ? undefined : 'page'}>{t('post.waiting')}</a>
  <a href="/admin/post/posted" aria-current={isPast ? 'page' : undefined}>{t('post.past')}</a>
</nav>
<p class="lead">{t(isPast ? 'post.past.lead' : 'post.lead')}</p>
{#if problem}<Refusal {problem} />{/if}
<div aria-live="polite">
  {#if printing.busy}
    <label class="note row"><progress></progress>{t('post.printing')}</label>
  {:else if marked.length || toMark.length}
    <div class={['note row', { good: marked.length }]}>
      <span>
        {t(marked.length ? 'post.marked' : 'post.printed', {
          n: envelopesOf(marked.length ? marked : toMark).length,
        })}
      </span>
      <button
        class={['button', { main: !marked.length }]}
        type="button"
        aria-disabled={work.busy}
        onclick={() => work.busy || work.do(markAllOrUndo)}
      >
        {t(marked.length ? 'post.undo' : 'post.mark_all')}
      </button>
    </div>
  {/if}
</div>
<Loaded of={letters}>
  {#if envelopes.length}
    <section class="card">
      <div class="filters" role="search">
        <input
          class="input"
          type="search"
          autocomplete="off"
          aria-label={t('post.find')}
          placeholder={t('post.find')}
          bind:value={search}
        />
        {#if !isPast}
          <span class="tag push {left ? 'warn' : 'ok'}" role="status" data-left>
            {left ? t('post.left', { n: left }) : t('post.none')}
          </span>
        {/if}
      </div>
      <DataTable
        class="cards stacked"
        columns={[t('post.to'), t('post.address'), t('post.contents'), { name: t('post.print'), class: 'n' }]}
        rows={found}
        empty={t('post.find.none')}
        pageSize={PAGE}
      >
        {#snippet row(envelope)}
          <EnvelopeRow {envelope} ontick={(box) => tick(envelope, box)} onprint={() => printOne(envelope)} />
        {/snippet}
      </DataTable>
    </section>
  {:else}
    <div class="card empty"><h2>{t(isPast ? 'post.past.none' : 'post.none')}</h2></div>
  {/if}
</Loaded>

<style>
  .filters input {
    flex: 0 1 20rem;
    min-inline-size: 0;
  }
</style>
