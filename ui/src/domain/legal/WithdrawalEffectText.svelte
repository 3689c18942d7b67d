<!-- What a withdrawal or cancellation does. The words fit before and after it is carried out, and for staff too. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { day, money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { t } from 'texts:withdraw';

  let { notice }: { notice: Schemas['Termination'] } = $props();
  const { contract, ends, effect } = $derived(notice);
</script>

{#if effect?.last_day}<Filled text={t('withdraw.effect.last_day')} day={day(effect.last_day, 'UTC')} />
{:else if effect?.stays_member}{t('withdraw.effect.stays_member')}
{:else}{t(`withdraw.effect.${ends === 'term' && contract === 'subscription' ? 'season' : contract}`)}{/if}
{#if effect?.renewed_as}<Filled text={t('withdraw.effect.renewed')} name={effect.renewed_as} />
{:else if contract === 'subscription'}{t('withdraw.effect.not_renewed')}{/if}
{#if effect?.off_invoice && effect.off_invoice.amount === effect.refund.amount}
  <strong><Filled text={t('withdraw.off_invoice.all')} sum={money(effect.off_invoice)} /></strong>
{:else if effect?.refund.amount}
  <strong><Filled text={t('withdraw.refund')} sum={money(effect.refund)} /></strong>
  {#if effect.off_invoice}<Filled text={t('withdraw.off_invoice.part')} sum={money(effect.off_invoice)} />
  {:else}{t('withdraw.refund.way')}{/if}
  {t('withdraw.refund.by_hand')}
{/if}
{#if effect?.set_off}
  <Filled
    text={t(`withdraw.set_off.${contract === 'subscription' ? 'dates' : 'savings'}`)}
    sum={money(effect.set_off)}
  />
{/if}
