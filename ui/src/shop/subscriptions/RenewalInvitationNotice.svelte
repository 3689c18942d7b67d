<!-- Leads from this season's tickets to the renewal for the next. People forward an order’s link, so that alone gets no code. -->
<script lang="ts">
  import { now } from '$lib/api/now.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { renewalLink } from '$lib/navigation/router.svelte';
  import { deadline } from './subscription-text';
  import type { SeasonTicket } from './season-showtimes';
  import { t } from 'texts:subscriptions';

  type Renewal = Pick<NonNullable<SeasonTicket['renewal']>, 'state' | 'package_name' | 'answer_by' | 'code'>;
  let { renewal, zone }: { renewal: Renewal; zone: string } = $props();
  const isOpen = $derived(renewal.state === 'open');
</script>

<div class={['note row no-print', { warn: isOpen }]} data-renewal>
  <p class="small">
    <strong>{t(isOpen ? 'season.renew' : 'season.renew.next', { name: renewal.package_name })}</strong>
    <!-- Somebody who has not been told keeps their seats past the deadline. -->
    {#if isOpen && renewal.answer_by && Date.parse(renewal.answer_by) > now()}
      <br /><Filled text={t('season.renew.by')} when={deadline(renewal.answer_by, zone)} />
    {/if}
    {#if !renewal.code}<br />{t('season.renew.proof')}{/if}
  </p>
  <a class={['button small', { main: isOpen }]} href={renewalLink(renewal.code)}>{t('season.renew.go')}</a>
</div>

<style>
  div {
    position: relative;
    margin-block-start: 0;
  }
  p {
    flex: 1 1 14rem;
    max-inline-size: none;
    margin: 0;
  }
</style>
