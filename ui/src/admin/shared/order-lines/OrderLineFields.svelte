<!-- The fields for extras, donations, memberships and a gift voucher. They go inside a form. -->
<script lang="ts">
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import Amount from '$admin/kit/money/Amount.svelte';
  import { calendarDay } from '$admin/kit/money/format';
  import { textOf } from '$admin/kit/money/amounts';
  import { CODE, GIFT, keyOf, MESSAGE, mostOf, type Offer, rowsOf, schemeRowsOf, type Typed } from './line-form';
  import ShortGiftCodeWarning from './ShortGiftCodeWarning.svelte';
  import { t } from 'texts:admin-lines';

  let { offer, typed = $bindable(), wrong }: { offer: Offer; typed: Typed; wrong: string[] } = $props();
  const id = $props.id();
  const { currency } = $derived(offer);
  const countOf = (key: string) => Number(typed[key]) || 0;
  const step = (key: string, by: number) => (typed[key] = String(Math.max(0, countOf(key) + by) || ''));
</script>

{#each offer.performances as performance (performance.id)}
  <div role="group" aria-label={performance.name || t('sell.extras')}>
    {#if performance.name}<h3>{performance.name}</h3>{/if}
    {#each performance.extras as extra (extra.id)}
      {const most = $derived(mostOf(performance, extra))}
      {const rows = $derived(rowsOf(performance.id, extra))}
      {const isFull = $derived(rows.reduce((n, row) => n + countOf(keyOf(row)), 0) >= most)}
      {#each rows as row (row.variant)}
        {const key = $derived(keyOf(row))}
        {const isWrong = $derived(wrong.includes(key))}
        <div class="extra">
          <div class="what">
            <label for="{id}-{key}">{row.name}</label>
            <div class={['small', { dim: !isWrong, bad: isWrong }]} id="{id}-{key}-note">
              <Exact text={money({ amount: row.price, currency })} />
              {#if extra.left === 0}· {t('sell.sold_out')}
              {:else if isWrong}· {t('sell.most', { n: most })}
              {:else if extra.one_per_ticket}· {t('sell.one')}
              {:else if extra.left}· {t('sell.left', { n: extra.left })}{/if}
            </div>
          </div>
          <button
            class="button"
            type="button"
            tabindex="-1"
            aria-label={t('sell.less', { name: row.name })}
            disabled={!countOf(key)}
            onclick={() => step(key, -1)}
          >
            −
          </button>
          <input
            class="input num"
            id="{id}-{key}"
            inputmode="numeric"
            autocomplete="off"
            placeholder="0"
            aria-invalid={isWrong}
            aria-describedby="{id}-{key}-note"
            bind:value={typed[key]}
          />
          <button
            class="button"
            type="button"
            tabindex="-1"
            aria-label={t('sell.more', { name: row.name })}
            disabled={isFull}
            onclick={() => step(key, 1)}
          >
            +
          </button>
        </div>
      {/each}
    {/each}
  </div>
{/each}
{#each offer.schemes ?? [] as scheme (scheme.id)}
  {const until = $derived(offer.badges?.find((badge) => badge.scheme === scheme.id)?.valid_until)}
  <div class="scheme" role="group" aria-label={scheme.name}>
    <div class="what">
      {scheme.name}
      <div class="small dim">
        <Filled
          text={t('sell.scheme', { n: scheme.months ?? 12 })}
          price={money(scheme.price ?? { amount: 0, currency })}
        />
        {#if until}· {t('sell.scheme.until', { day: calendarDay(until) })}{/if}
      </div>
    </div>
    {#each schemeRowsOf(scheme) as row (row.isGift)}
      <label class="check">
        <input
          type="checkbox"
          bind:checked={() => !!typed[keyOf(row)], (isOn) => (typed[keyOf(row)] = isOn ? '1' : '')}
        />
        {t(row.isGift ? 'sell.scheme.gift' : until ? 'sell.scheme.renew' : 'sell.scheme.join')}
      </label>
    {/each}
  </div>
{/each}
{#each offer.funds as fund (fund.id)}
  <div class="fund">
    <Amount
      label={t('donation', { fund: fund.name })}
      {currency}
      bind:text={() => typed[fund.id] ?? '', (text) => (typed[fund.id] = text)}
    />
    <div class="row">
      {#each fund.amounts as amount (amount)}
        <button class="button" type="button" onclick={() => (typed[fund.id] = textOf(amount, currency))}>
          <Exact text={money({ amount, currency }, true)} />
        </button>
      {/each}
    </div>
  </div>
{/each}
{#if offer.hasGift}
  <Amount label={t('gift')} {currency} bind:text={() => typed[GIFT] ?? '', (text) => (typed[GIFT] = text)} />
{/if}
{#if typed[GIFT]?.trim()}
  <label class="field">
    <span>{t('sell.gift.code')} <span class="dim">{t('optional')}</span></span>
    <input maxlength="32" autocomplete="off" autocapitalize="characters" spellcheck="false" bind:value={typed[CODE]} />
  </label>
  <ShortGiftCodeWarning code={typed[CODE]} />
{/if}
{#if typed[GIFT]?.trim() || offer.schemes?.flatMap(schemeRowsOf).some((row) => row.isGift && typed[keyOf(row)])}
  <label class="field">
    <span>{t('sell.gift.message')} <span class="dim">{t('optional')}</span></span>
    <input maxlength="200" autocomplete="off" bind:value={typed[MESSAGE]} />
  </label>
{/if}

<style>
  h3 {
    margin: 0;
  }
  .extra {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto 3.5rem auto;
    gap: var(--s1);
    align-items: center;
    padding-block: var(--s1);
    border-block-end: 1px solid var(--hair);
  }
  .scheme {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto auto;
    gap: var(--s3);
    align-items: center;
  }
  .what {
    font-weight: 550;
    overflow-wrap: anywhere;
  }
  .small {
    font-weight: 400;
  }
  .extra input {
    inline-size: 100%;
    text-align: center;
  }
  .fund {
    display: grid;
    gap: var(--s2);
  }
</style>
