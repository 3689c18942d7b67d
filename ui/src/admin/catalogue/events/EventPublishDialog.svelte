<!-- Publishes events and puts their performances on sale in one step. -->
<script lang="ts">
  import { type Snippet } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { list } from '$lib/i18n/format';
  import { sayIf } from '$lib/i18n/words.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { costsMoney } from '$domain/showtimes/sale';
  import ChangePreviewDialog from '$admin/catalogue/showtime-changes/ChangePreviewDialog.svelte';
  import type { Edit, Row } from '$admin/catalogue/showtime-changes/preview-rows';
  import Confirm from '$admin/kit/Confirm.svelte';
  import { readExtras } from '$admin/catalogue/extras/read-extras';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import EventUnpayableWarning from './EventUnpayableWarning.svelte';
  import { countUntaxed } from './untaxed';
  import { t } from 'texts:admin-event';

  type Props = {
    events: Pick<Schemas['Event'], 'id' | 'title' | 'visibility'>[];
    dates: Schemas['Showtime'][];
    edits: Edit[];
    pricesOf?: string;
    partSize?: number;
    /** The tab with the texts has its own way, which also saves what was just typed. */
    publish?: () => Promise<unknown>;
    children?: Snippet;
    ondone: (changed: Row[]) => unknown;
    onclose: () => void;
  };
  let { events, dates, edits, pricesOf, partSize, publish, children, ondone, onclose }: Props = $props();
  const work = new Work();
  /** Set if the performances were changed but the event could not be published. */
  let unfinished: Row[] | undefined = $state.raw();

  const only = $derived(events.length === 1 ? events[0] : undefined);
  const hasDateOf = (event: string, some: { id: string }[]) =>
    dates.some((date) => date.event === event && some.some(({ id }) => id === date.id));
  // The server checks again when it publishes, so the page can do without this list.
  const check = Query.of(() => Promise.all(events.map(gapsOf)));
  async function gapsOf({ id: event, title }: Props['events'][number]) {
    const { missing } = await given(client.GET('/api/v1/events/{event}/check', { params: { path: { event } } }));
    return missing.map((gap) => ({ ...gap, event, title }));
  }
  const isFilled = ({ code, of, event }: Schemas['Gap'] & { event: string }) =>
    code === 'on-sale'
      ? hasDateOf(event, edits)
      : ['prices', 'unpriced'].includes(code) && edits.some(({ id, patch }) => id === of && patch.price_tiers);
  const open = $derived(check.value?.flat().filter((gap) => !isFilled(gap)) ?? []);
  const untaxed = $derived(countUntaxed(dates, edits, Date.now()));
  const repriced = $derived(new Set(edits.filter(({ patch }) => patch.price_tiers).map(({ id }) => id)));
  const allExtras = Query.of(readExtras);
  const extras = $derived(allExtras.value?.filter(({ offered }) => offered) ?? []);
  const ownExtras = $derived(extras.filter((one) => only && one.events.includes(only.id)).map(({ name }) => name));
  const blocking = $derived(open.filter((gap) => gap.blocks));
  const names = (some: typeof open) =>
    list([
      ...new Set(
        some.map(
          (gap) => (sayIf(`event.gap.${gap.code}`) ?? gap.detail) + (gap.blocks && !only ? ` (${gap.title})` : ''),
        ),
      ),
    ]);

  /** Of several events, one stays a draft if all its performances were left out. */
  async function publishAll(changed: Row[]): Promise<void> {
    for (const { id: event } of events.filter(({ id }) => only || hasDateOf(id, changed) || !hasDateOf(id, edits))) {
      await given(
        client.PATCH('/api/v1/events/{event}', { params: { path: { event } }, body: { state: 'published' } }),
      );
    }
  }

  async function finish(changed: Row[]): Promise<void> {
    await work.do(publish ?? (() => publishAll(changed)));
    if (work.problem) unfinished = changed;
    else await ondone(changed);
  }
</script>

{#if unfinished}
  {const changed = $derived(unfinished)}
  <Confirm
    title={t('event.publish.failed')}
    does={t('event.publish.do')}
    busy={work.busy}
    onyes={() => finish(changed)}
    onno={() => ondone(changed)}
  >
    {#if work.problem}<Refusal problem={work.problem} />{/if}
  </Confirm>
{:else}
  <ChangePreviewDialog
    title={only ? t('event.publish.do') : t('event.publish.n', { n: events.length })}
    {edits}
    {pricesOf}
    {partSize}
    action={() => t(only ? 'event.publish.do' : 'event.publish')}
    mayBeEmpty
    isBlocked={blocking.length > 0}
    ondone={finish}
    onpartial={ondone}
    {onclose}
  >
    <p>
      {only?.visibility
        ? t(`event.publish.${only.visibility}`)
        : t('event.publish.several', { names: list(events.map(({ title }) => title)) })}
      {edits.some(({ patch }) => patch.state) ? t('event.publish.drafts') : ''}
    </p>
    {#if blocking.length}<p class="note bad">{t('event.publish.needs', { names: names(blocking) })}</p>
    {:else if open.length}<p class="dim">{t('event.publish.advice', { names: names(open) })}</p>{/if}
    {#if only && extras.length}
      <p data-extras>
        {ownExtras.length ? t('event.publish.extras', { names: list(ownExtras) }) : t('event.publish.no_extras')}
      </p>
    {/if}
    <EventUnpayableWarning dates={dates.filter((one) => costsMoney(one) || repriced.has(one.id))} />
    {#if untaxed}<p class="note warn">{t('event.publish.no_tax', { n: untaxed })}</p>{/if}
    {@render children?.()}
  </ChangePreviewDialog>
{/if}
