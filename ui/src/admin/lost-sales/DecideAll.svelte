<!-- Restores or refunds many lost sales after listing them, with one request each. -->
<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { problemOf } from '../../api/problem';
  import { money } from '../../i18n/format';
  import Exact from '../../parts/Exact.svelte';
  import { Work } from '../../parts/work.svelte';
  import Confirm from '../Confirm.svelte';
  import { Once } from '../paying/once';
  import Refusal from '../Refusal.svelte';
  import Effects from './Effects.svelte';
  import { type BulkDecision, decide, isWorthTrying, labelOf, refundAmount, type Sale, totals } from './sales';
  import { word } from './words';

  type Props = {
    sales: Sale[];
    decision: BulkDecision;
    ondone: (decision: BulkDecision, done: Sale[], left: number) => Promise<void>;
    onno: () => void;
  };
  let { sales, decision, ondone, onno }: Props = $props();
  const [work, once] = [new Work(), new Once()];
  const planned = untrack(() => sales.filter((sale) => isWorthTrying(sale, decision)));
  const done: Sale[] = [];
  let tried = $state(0);
  let decidedElsewhere = 0;
  let isStopped = false;
  const amountOf = (sale: Sale) => (decision === 'refund' ? refundAmount(sale) : sale.total);
  const finish = () => work.do(() => ondone(decision, done, sales.length - done.length - decidedElsewhere));

  /** A refusal of this sale alone is passed over. Anything else pauses the run, and the button resumes it. */
  async function attempt(sale: Sale): Promise<void> {
    try {
      await once.send((headers) => decide(sale, decision, headers));
      done.push(sale);
    } catch (error) {
      const { status, reason } = problemOf(error);
      if (status === 404) decidedElsewhere++;
      else if (!reason?.startsWith('lost-sale-')) throw error;
    }
    tried++;
  }

  async function submit(): Promise<void> {
    await work.do(async () => {
      for (const sale of planned.slice(tried)) if (!isStopped) await attempt(sale);
    });
    if (isStopped || !work.problem) await finish();
  }

  /** A request that is under way is waited for, so that the count is right. */
  function stop(): void {
    isStopped = true;
    if (work.busy) return;
    if (tried) void finish();
    else onno();
  }
  onDestroy(() => (isStopped = true));
  const rest = $derived(work.busy ? planned : planned.slice(tried));
</script>

<Confirm
  title={word(`lost.${decision}.title`, { n: planned.length })}
  does={word(`lost.${decision}.do`, { n: rest.length })}
  amount={totals(rest.map(amountOf))}
  grave={decision === 'refund'}
  busy={work.busy}
  onyes={submit}
  onno={stop}
>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls, also by keyboard) -->
  <ul class="plain" tabindex="0" aria-labelledby="confirm-title">
    {#each planned as sale (sale.id)}
      <li>
        <span>
          <Exact text={labelOf(sale)} />
          {#if decision === 'restore' && sale.obstacle}<span class="small dim">
              {word('lost.restore.if_gift')}
            </span>{/if}
        </span>
        <strong class="num"><Exact text={money(amountOf(sale))} /></strong>
      </li>
    {/each}
  </ul>
  <Effects sales={planned} {decision} />
  {#if planned.length < sales.length}<p class="note warn">
      {word('lost.skipped', { n: sales.length - planned.length })}
    </p>{/if}
  {#if work.busy || tried}
    <p class="row">
      <progress aria-labelledby="lost-progress" max={planned.length} value={tried}></progress>
      <span id="lost-progress">{word('lost.progress', { tried, all: planned.length })}</span>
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
