<!-- Publishes an event and puts its performances on sale in one step, from any of its tabs. -->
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
    event: Pick<Schemas['Event'], 'id' | 'visibility'>;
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
  let { event, dates, edits, pricesOf, partSize, publish, children, ondone, onclose }: Props = $props();
  const work = new Work();
  /** Set if the performances were changed but the event could not be published. */
  let unfinished: Row[] | undefined = $state.raw();

  const params = $derived({ path: { event: event.id } });
  // The server checks again when it publishes, so the page can do without this list.
  const check = Query.of(() => given(client.GET('/api/v1/events/{event}/check', { params })));
  const isFilled = ({ code, of }: Schemas['Gap']) =>
    code === 'on-sale'
      ? edits.length > 0
      : ['prices', 'unpriced'].includes(code) && edits.some(({ id, patch }) => id === of && patch.price_tiers);
  const open = $derived(check.value?.missing.filter((gap) => !isFilled(gap)) ?? []);
  const untaxed = $derived(countUntaxed(dates, edits, Date.now()));
  const repriced = $derived(new Set(edits.filter(({ patch }) => patch.price_tiers).map(({ id }) => id)));
  const allExtras = Query.of(readExtras);
  const extras = $derived(allExtras.value?.filter(({ offered }) => offered) ?? []);
  const ownExtras = $derived(extras.filter(({ events }) => events.includes(event.id)).map(({ name }) => name));
  const blocking = $derived(open.filter((gap) => gap.blocks));
  const names = (some: Schemas['Gap'][]) =>
    list([...new Set(some.map((gap) => sayIf(`event.gap.${gap.code}`) ?? gap.detail))]);

  async function finish(changed: Row[]): Promise<void> {
    await work.do(
      publish ?? (() => given(client.PATCH('/api/v1/events/{event}', { params, body: { state: 'published' } }))),
    );
    if (work.problem) unfinished = changed;
    else await ondone(changed);
  }
</script>

{#if unfinished}
  {@const changed = unfinished}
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
    title={t('event.publish.do')}
    {edits}
    {pricesOf}
    {partSize}
    action={() => t('event.publish.do')}
    mayBeEmpty
    isBlocked={blocking.length > 0}
    ondone={finish}
    onpartial={ondone}
    {onclose}
  >
    <p>
      {t(`event.publish.${event.visibility ?? 'public'}`)}
      {edits.some(({ patch }) => patch.state) ? t('event.publish.drafts') : ''}
    </p>
    {#if blocking.length}<p class="note bad">{t('event.publish.needs', { names: names(blocking) })}</p>
    {:else if open.length}<p class="dim">{t('event.publish.advice', { names: names(open) })}</p>{/if}
    {#if extras.length}
      <p data-extras>
        {ownExtras.length ? t('event.publish.extras', { names: list(ownExtras) }) : t('event.publish.no_extras')}
      </p>
    {/if}
    <EventUnpayableWarning dates={dates.filter((one) => costsMoney(one) || repriced.has(one.id))} />
    {#if untaxed}<p class="note warn">{t('event.publish.no_tax', { n: untaxed })}</p>{/if}
    {@render children?.()}
  </ChangePreviewDialog>
{/if}
