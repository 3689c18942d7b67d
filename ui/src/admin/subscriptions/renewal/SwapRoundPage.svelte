<!-- The swap round: who would move where and at what price. Staff can apply only the result that they have seen. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { now } from '$lib/api/now.svelte';
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import type { Subscription } from '$admin/shared/subscriptions/subscription';
  import { countOf } from './renewal-figures';
  import type { LiveRenewal } from './live-renewal.svelte';
  import { deadline, type Renewal, renewalLink, seatNames, signed, swap, type Swaps, yearOf } from './renewal';
  import SwapRoundSeatMap from './SwapRoundSeatMap.svelte';
  import { numbered } from './swaps';
  import { t } from 'texts:admin-renewal+admin-subscriptions';

  let { live, subscription, renewal }: { live: LiveRenewal; subscription: Subscription; renewal: Renewal } = $props();
  const work = new Work();
  let swaps: Swaps | undefined = $state.raw();
  let asks = $state(false);
  let hasChanged = $state(false);
  let picked: string[] = $state.raw([]);

  const { zone, house } = $derived(live);
  const isEarly = $derived(!renewal.answer_by || Date.parse(renewal.answer_by) > now());
  const isOver = $derived(!isEarly && Date.parse(renewal.swaps_until ?? '') <= now());
  const preview = async () => void (swaps = await swap(live.id, { preview: true }));
  const load = () => work.do(preview);
  onMount(load);

  async function apply(plan: string): Promise<void> {
    await work.do(async () => {
      swaps = await swap(live.id, { preview: false, plan });
      await live.reload();
    });
    hasChanged = [work.problem?.code, work.problem?.reason].includes('swaps-changed');
    if (hasChanged) await load();
    asks = false;
  }
  function titleOf({ kind, moves: { length: n } }: Swaps['chains'][number]): string {
    return t(kind === 'ring' && n === 2 ? 'renew.swaps.pair' : `renew.swaps.${kind}`, { n });
  }
</script>

<Head title={t('renew.step.swap_round')} back={{ href: renewalLink(live.id), name: subscription.name }}>
  {#snippet sub()}{#if swaps}<span class={['tag', { ok: swaps.applied }]}>
        {t(swaps.applied ? 'renew.swaps.applied' : 'renew.preview')}
      </span>{/if}{/snippet}
</Head>
{#if work.problem}<Refusal problem={work.problem} retry={load} />
{:else if hasChanged}<p class="note warn" role="alert">{t('renew.swaps.changed')}</p>{/if}
{#if swaps}
  {const { plan, applied, closed, to_collect, less } = $derived(swaps)}
  {const round = $derived(numbered(swaps))}
  {const { groups, moves, stays, asked } = $derived(round)}
  {const firsts = $derived(moves.filter(({ wish }) => wish === 1).length)}
  {#if asked}
    <p class="note" role="status">
      {applied ? t(closed ? 'renew.swaps.done' : 'renew.swaps.partly', { n: moves.length }) : t('renew.swaps.lead')}
    </p>
    <dl class="figures">
      <div>
        <dt>{t('renew.swaps.moving')}</dt>
        <dd data-figure>{t('renew.swaps.of', { moving: moves.length, asked })}</dd>
        <dd>{t('renew.swaps.moving.more')}</dd>
      </div>
      <div>
        <dt>{t('renew.swaps.first')}</dt>
        <dd data-figure>{firsts}</dd>
        {#if moves.length > firsts}<dd>{t('renew.swaps.first.more', { n: moves.length - firsts })}</dd>{/if}
      </div>
      <div>
        <dt>{t('renew.swaps.staying')}</dt>
        <dd data-figure>{asked - moves.length}</dd>
      </div>
      <div>
        <dt>{t('renew.swaps.difference')}</dt>
        <dd data-figure><Exact text={signed({ ...less, amount: to_collect.amount - less.amount })} /></dd>
        <dd>
          <Filled text={t('renew.swaps.difference.more')} more={money(to_collect, true)} less={money(less, true)} />
        </dd>
      </div>
    </dl>
    <div class="cols even">
      {#if house?.count}
        <section class="card">
          <header><h2>{t('subs.view.plan')}</h2></header>
          <SwapRoundSeatMap {house} {round} {picked} />
        </section>
      {/if}
      <section class="card">
        <header><h2>{t('renew.swaps.who')}</h2></header>
        <div class="table-scroll" tabindex="-1">
          <table class="list-table cards">
            <thead>
              <tr>
                <th scope="col">{t('subs.subscriber')}</th>
                <th scope="col">{t('renew.seats')}</th>
                <th scope="col" class="n">{t('renew.swaps.choice')}</th>
                <th scope="col" class="n">{t('subs.price')}</th>
              </tr>
            </thead>
            {#snippet who({ number, name, since }: { number: number; name: string; since: string })}
              <th scope="row" class="whole">
                <span class="number">{number}</span>
                {name}
                <div class="small dim since">{t('renew.since.short')} {yearOf(since, zone)}</div>
              </th>
            {/snippet}
            {#each groups as chain, at (at)}
              <tbody
                onpointerenter={() => (picked = chain.moves.map(({ right }) => right))}
                onpointerleave={() => (picked = [])}
              >
                <tr class="group">
                  <th scope="rowgroup" colspan="4" class="whole">
                    {titleOf(chain)}
                    {#if chain.failed}<span class="bad">
                        · {t('renew.swaps.failed', { why: chain.failed })}
                      </span>{/if}
                  </th>
                </tr>
                {#each chain.moves as move (move.right)}
                  <tr data-move>
                    {@render who(move)}
                    <td class={['whole', { gone: chain.failed }]}>
                      <span class="dim"><Exact text={seatNames(move.from)} /></span><br />→
                      <strong><Exact text={seatNames(move.to)} /></strong>
                    </td>
                    <td class="n" data-name={t('renew.swaps.choice')}>{move.wish}</td>
                    <td class="n">
                      {#if move.difference.amount}<Exact text={signed(move.difference)} />{:else}<span class="dim">
                          {t('renew.swaps.same')}
                        </span>{/if}
                    </td>
                  </tr>
                {/each}
              </tbody>
            {/each}
            {#if stays.length}
              <tbody class="stays">
                <tr class="group"><th scope="rowgroup" colspan="4" class="whole">{t('renew.swaps.staying')}</th></tr>
                {#each stays as one (one.right)}
                  <tr>
                    {@render who(one)}
                    <td colspan="3" class="whole">
                      <Exact text={seatNames(one.seats)} />
                      <span class="small dim">· {t('renew.swaps.no_choice')}</span>
                    </td>
                  </tr>
                {/each}
              </tbody>
            {/if}
          </table>
        </div>
      </section>
    </div>
  {:else}<div class="card empty">
      <h2>{t(applied || isOver ? 'renew.swaps.over' : 'renew.swaps.nobody')}</h2>
    </div>{/if}
  <div class="slip row foot">
    {#if !applied && isEarly && renewal.answer_by}
      <p>
        <strong>{t('renew.swaps.early', { when: deadline(renewal.answer_by, zone) })}</strong><br />
        <span class="dim">{t('renew.swaps.early.more', { n: countOf(renewal, 'undecided').rights })}</span>
      </p>
    {:else if !applied && !isOver && renewal.swaps_until}<p>
        {t('renew.swaps.until', { when: deadline(renewal.swaps_until, zone) })}
      </p>{/if}
    {#if applied && !closed}
      <p role="alert">{t('renew.swaps.unfinished')}</p>
      <button class="button main" type="button" onclick={load}>{t('renew.swaps.preview')}</button>
    {/if}
    <a class={['button push', { main: applied && closed }]} href={renewalLink(live.id)}>{t('renew.back')}</a>
    {#if !applied && !isOver}
      <button class="button main" type="button" disabled={isEarly || work.busy} onclick={() => (asks = true)}>
        {moves.length ? t('renew.swaps.do', { n: moves.length }) : t('renew.swaps.end')}…
      </button>
    {/if}
  </div>
  {#if asks}
    <Confirm
      title={t('renew.swaps.sure')}
      does={moves.length ? t('renew.swaps.do', { n: moves.length }) : t('renew.swaps.end')}
      busy={work.busy}
      onyes={() => apply(plan)}
      onno={() => (asks = false)}
    >
      {#if asked}<p>{t('renew.swaps.sure.more', { n: asked, days: renewal.offer_days ?? 0 })}</p>{/if}
      <p>{t('renew.swaps.sure.rest')} {t('renew.final')}</p>
    </Confirm>
  {/if}
{:else if !work.problem}<div class="skeleton" aria-hidden="true">
    <div></div>
    <div></div>
  </div>{/if}

<style>
  .group {
    background: var(--soft);
    font-size: var(--t-xs);
  }
  .since {
    font-weight: 400;
  }
  .number {
    display: inline-block;
    min-inline-size: 1.25rem;
    padding-inline: 0.2rem;
    border-radius: 1rem;
    background: var(--tier-0);
    color: var(--tier-ink-0);
    font-size: var(--t-xs);
    line-height: 1.25rem;
    text-align: center;
  }
  .stays .number {
    background: var(--soft);
    color: var(--ink);
    box-shadow: 0 0 0 1px var(--line);
  }
  .foot {
    margin-block-start: var(--gap);
  }
  .foot p {
    flex: 1 1 20rem;
    max-inline-size: none;
    margin: 0;
  }
  @media (min-width: 62em) and (min-height: 40em) {
    .foot {
      position: sticky;
      inset-block-end: 0;
      z-index: 3;
    }
  }
</style>
