<!-- Asks why the float is not what was left in the drawer, so that missing cash is not booked as taken to the safe. -->
<script lang="ts" module>
  export type Found = { found: number; reason: string };
</script>

<script lang="ts">
  import { untrack } from 'svelte';
  import Filled from '$lib/components/Filled.svelte';
  import Field from '$admin/kit/Field.svelte';
  import Amount from '$admin/kit/money/Amount.svelte';
  import { amountOf, textOf } from '$admin/kit/money/amounts';
  import { amountIn } from '$admin/kit/money/format';
  import { t } from 'texts:admin-till';

  let { left, float, currency }: { left: number; float: number; currency: string } = $props();
  // Nothing can be missing from a drawer that was left empty.
  let cause = $state(untrack(() => (left ? '' : 'safe')));
  let typed = $derived(textOf(float, currency));
  let reason = $state('');
  const amount = $derived(amountIn(currency));
  const cash = $derived(cause === 'drawer' ? amountOf(typed, currency) : left);

  export const found = (): Found | undefined =>
    cash === undefined ? undefined : { found: cash, reason: cash === left ? '' : reason.trim() };
</script>

{#snippet moved(more: number)}
  <Filled text={t(more > 0 ? 'till.float.from_safe' : 'till.float.to_safe')} amount={amount(Math.abs(more))} />
{/snippet}

<section class="card">
  <header><h2 id="till-cause">{t('till.float.why')}</h2></header>
  <div class="in stack">
    <div class="stack" role="radiogroup" aria-labelledby="till-cause">
      <label class="check">
        <input type="radio" name="cause" value="safe" required bind:group={cause} />
        <span>{@render moved(float - left)}</span>
      </label>
      <label class="check">
        <input type="radio" name="cause" value="drawer" required bind:group={cause} />
        <span><Filled text={t('till.float.not_left')} amount={amount(left)} /></span>
      </label>
    </div>
    {#if cause === 'drawer'}
      <Amount
        label={t('till.float.found')}
        {currency}
        hint={t('till.float.found.hint')}
        wrong={cash === undefined ? t('till.gap.count') : ''}
        bind:text={typed}
      />
      {#if cash !== left}
        <Field label={t('till.reason')} required pattern=".*\S.*" maxlength={200} bind:value={reason} />
      {/if}
      {#if cash !== undefined && cash !== float}<p role="status">{@render moved(float - cash)}</p>{/if}
    {/if}
  </div>
</section>
