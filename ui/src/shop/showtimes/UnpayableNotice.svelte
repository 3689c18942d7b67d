<!-- Says why tickets cannot be paid for online, and how to reach the box office. -->
<script lang="ts">
  import { list } from '$lib/i18n/format';
  import { brand, phone } from '$lib/components/brand.svelte';
  import { t } from 'texts:unpayable';

  type Props = {
    /** How many days before a date it is too late for a bank transfer. */
    days?: number;
    /** The names of the dates for which it is. */
    dates?: string[];
    /** Whether the basket has other dates too. */
    hasRest?: boolean;
  };
  let { days = 0, dates = [], hasRest = false }: Props = $props();
  const [number, email] = $derived([phone(), brand()?.email]);
</script>

<div class="note warn" role="status" data-unpayable>
  <p>
    {#if dates.length}
      {t('unpayable.late', { dates: list(dates) })}
      {#if hasRest}{t('unpayable.rest')}{/if}
      {t('unpayable.gift')}
    {:else}{days ? t('unpayable.near', { n: days }) : t('unpayable.none')}{/if}
  </p>
  {#if number || email}
    <p class="row" translate="no">
      {#if number}<a href={number.href}>{number.text}</a>{/if}
      {#if email}<a href="mailto:{email}">{email}</a>{/if}
    </p>
  {/if}
</div>

<style>
  div {
    margin-block-end: var(--s4);
  }
  .row {
    gap: 0 var(--s4);
  }
  a {
    padding-block: var(--s1);
    overflow-wrap: anywhere;
  }
</style>
