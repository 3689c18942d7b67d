<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { date, money, time } from '$lib/i18n/format';
  import { t } from 'texts:exchange';
  import Exact from '$lib/components/Exact.svelte';
  import { inWords } from '$domain/showtimes/rows';
  import { unsigned } from './places';

  type Props = {
    proposal: Schemas['ExchangeProposal'];
    isCredit: boolean;
    isBusy: boolean;
    isInSeason: boolean;
    needsSpace: boolean;
    onchoose: () => void;
  };
  let { proposal, isCredit, isBusy, isInSeason, needsSpace, onchoose }: Props = $props();
  const { starts_at: start, zone, availability, labels, difference, hold } = $derived(proposal);
</script>

<button type="button" disabled={availability === 'sold_out' || availability === 'not_on_sale'} onclick={onchoose}>
  <span class="day">{date(start, zone, { day: 'numeric' }).replace(/\D/g, '')}</span>
  <span class="when">
    <strong>{date(start, zone, { weekday: 'long' })}, <Exact text={time(start, zone)} /></strong>
    {#if isInSeason}<span class="small">{t('change.in_season')}</span>{/if}
    <span class="small dim">
      {#if isBusy}{t('holding')}
      {:else if availability === 'same_seats'}
        <span class="good">
          {hold?.places?.length ? t('change.same', { n: hold.places.length }) : t('state.free')}
        </span>
      {:else if availability === 'other_seats'}<Exact text={inWords(labels ?? []).join('; ')} />
      {:else if availability === 'choose' && needsSpace}
        {t(proposal.wheelchair_spaces === 0 ? 'change.no_space.date' : 'change.no_space')}
      {:else if availability === 'choose'}{t('choose.seats')}
      {:else}{t(availability === 'sold_out' ? 'state.soldout' : 'notselling')}{/if}
    </span>
  </span>
  {#if difference}
    <span class={['cost', { good: difference.amount < 0 }]}>
      {#if difference.amount}
        <b><Exact text={money(unsigned(difference), true)} /></b>
        {t(difference.amount > 0 ? 'change.row.pay' : isCredit ? 'change.row.credit' : 'change.row.back')}
      {:else}{t('change.nothing')}{/if}
    </span>
  {/if}
  <svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d="m9 6 6 6-6 6" /></svg>
</button>

<style>
  button {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2);
    inline-size: 100%;
    padding: var(--s4) 0;
    border: 0;
    background: none;
    line-height: 1.3;
    text-align: start;
    cursor: pointer;
  }
  button:enabled:hover strong {
    text-decoration: underline;
  }
  button:disabled {
    color: var(--ink-2);
    cursor: default;
  }
  button:disabled .icon {
    visibility: hidden;
  }
  .day {
    min-inline-size: 1.3em;
    font: 750 var(--t-2xl) / 1 var(--display);
    letter-spacing: -0.04em;
  }
  .when {
    display: grid;
    flex: 1 1 6rem;
  }
  .cost {
    font-size: var(--t-xs);
    text-align: end;
  }
  b {
    display: block;
    font: 750 var(--t-l) / 1.1 var(--display);
  }
  .good {
    color: var(--ok);
  }
</style>
