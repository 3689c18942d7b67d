<!-- One audit entry: when, what happened, and the values that changed. -->
<script lang="ts">
  import { date } from '$lib/i18n/format';
  import { dateOnly, dateTime, houseZone } from '$admin/kit/time/days';
  import { type Deed, sentence } from './entry-text';
  import AuditChangeList from './AuditChangeList.svelte';
  import { t } from 'texts:admin+admin-audit';

  let { deed, onfilter }: { deed: Deed; onfilter: (only: { actor?: string; object?: string }) => void } = $props();
  const venueZone = $derived(deed.performance?.zone ?? houseZone);
</script>

<tr data-deed={deed.action}>
  <td class="num when">
    {dateOnly(deed.at)}<br />
    <span class="small dim">{date(deed.at, houseZone, { timeStyle: 'medium' })}</span>
  </td>
  <td class="whole what">
    {sentence(deed)}
    {#if deed.performance}<span class="dim">
        ({dateTime(deed.performance.starts_at, venueZone)})
      </span>
    {:else if deed.object.startsWith('ord_')}<a class="when" href="/admin/order/{deed.object}">
        {deed.object_name ?? t('sale.order')}
      </a>
    {:else if deed.object.startsWith('tkt_') || deed.object.startsWith('cus_')}<span class="dim">
        {deed.object_name}
      </span>{/if}
  </td>
  <td class={['whole changes', { none: !deed.changes?.length }]}>
    <AuditChangeList changes={deed.changes} zone={venueZone} />
  </td>
  <td class="small dim wide-only">{deed.address}</td>
  <td>
    <span class="acts">
      <button type="button" onclick={() => onfilter({ actor: deed.actor })}>{t('audit.by')}</button>
      {#if deed.object}<button type="button" onclick={() => onfilter({ object: deed.object })}>
          {t('audit.same')}
        </button>{/if}
    </span>
  </td>
</tr>

<style>
  .when {
    white-space: nowrap;
  }
  .what,
  .changes {
    overflow-wrap: anywhere;
  }
  @media (min-width: 73.76em) {
    .what {
      inline-size: 40%;
    }
    .changes {
      inline-size: 30%;
    }
  }
  @media (max-width: 73.75em) {
    .changes {
      order: 1;
      flex-basis: 100%;
    }
    .none {
      display: none;
    }
  }
</style>
