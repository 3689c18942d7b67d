<!-- Restores or refunds many lost sales after listing them, with one request each. -->
<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { SvelteSet } from 'svelte/reactivity';
  import { Once } from '$lib/api/idempotency';
  import { problemOf } from '$lib/api/problem';
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import LostSaleEffectList from './LostSaleEffectList.svelte';
  import { planOf, Queue } from './decision-order';
  import {
    amountOf,
    type BulkDecision,
    decide,
    labelOf,
    readSales,
    refundAmount,
    refundKey,
    restoreKey,
    type Sale,
    totals,
  } from '$admin/shared/lost-sales/sales';
  import { t } from 'texts:admin-lost-sales';

  type Props = {
    sales: Sale[];
    decision: BulkDecision;
    ondone: (decision: BulkDecision, done: Sale[], asked: Sale[]) => Promise<void>;
    onno: () => void;
  };
  let { sales, decision, ondone, onno }: Props = $props();
  const [work, once] = [new Work(), new Once()];
  const plan = untrack(() => planOf(sales, decision));
  const { planned, waits, skipped } = plan;
  const queue = new Queue(plan, () => readSales('open'));
  const tried = new SvelteSet<string>();
  let isStopped = false;
  const shownAmount = (sale: Sale) => (decision === 'refund' ? refundAmount(sale) : amountOf(sale));
  const finish = () => work.do(() => ondone(decision, queue.done, sales));

  /** A refusal of this sale alone is passed over. Anything else pauses the run, and the button resumes it. */
  async function attempt(sale: Sale): Promise<boolean> {
    try {
      await once.send((headers) => decide(sale, decision, headers));
      return true;
    } catch (error) {
      const { status, reason } = problemOf(error);
      if (status === 404 || reason?.startsWith('lost-sale-')) return false;
      throw error;
    }
  }

  async function submit(): Promise<void> {
    await work.do(async () => {
      for (let sale = await queue.peek(); sale && !isStopped; sale = await queue.peek()) {
        queue.advance(await attempt(sale));
        tried.add(sale.id);
      }
    });
    if (isStopped || !work.problem) await finish();
  }

  /** A request that is under way is waited for, so that the count is right. */
  function stop(): void {
    isStopped = true;
    if (work.busy) return;
    if (tried.size) void finish();
    else onno();
  }
  onDestroy(() => (isStopped = true));
  const rest = $derived(work.busy ? planned : planned.filter(({ id }) => !tried.has(id)));
</script>

<Confirm
  title={t(`${decision === 'refund' ? refundKey(planned) : restoreKey(planned)}.title`, { n: planned.length })}
  does={t(decision === 'refund' ? 'lost.refund.do' : `${restoreKey(planned)}.do`, { n: rest.length })}
  amount={totals(rest.map(shownAmount))}
  grave={decision === 'refund'}
  busy={work.busy}
  onyes={submit}
  onno={stop}
>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls, also by keyboard) -->
  <ul class="plain" tabindex="0" aria-labelledby="confirm-title">
    {#each planned as sale (sale.id)}
      {const wait = $derived(waits.get(sale.id))}
      <li>
        <span>
          <Exact text={labelOf(sale)} />
          {#if sale.exchange}<span class="tag">{t('lost.exchange.tag')}</span>{/if}
          {#if wait}<span class="small dim">{t(`lost.restore.if_${wait}`)}</span>{/if}
        </span>
        <strong class="num"><Exact text={money(shownAmount(sale))} /></strong>
      </li>
    {/each}
  </ul>
  <LostSaleEffectList sales={planned} {decision} />
  {#if skipped}<p class="note warn">
      {t('lost.skipped', { n: skipped })}
    </p>{/if}
  {#if work.busy || tried.size}
    <p class="row">
      <progress aria-labelledby="lost-progress" max={planned.length} value={tried.size}></progress>
      <span id="lost-progress">{t('lost.progress', { tried: tried.size, all: planned.length })}</span>
    </p>
  {/if}
  {#if work.problem}<Refusal problem={work.problem} />{/if}
</Confirm>

<style>
  ul {
    max-block-size: 11rem;
    overflow-y: auto;
    border: 1px solid var(--hair);
    border-radius: var(--r-control);
  }
  li {
    display: flex;
    justify-content: space-between;
    gap: var(--s3);
    padding: var(--s1) var(--s3);
  }
  li > span {
    overflow-wrap: anywhere;
  }
  progress {
    accent-color: var(--accent);
  }
</style>
