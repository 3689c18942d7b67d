<!-- Where a report's figures come from, and the link that shows exactly these figures again. -->
<script lang="ts">
  import { copy } from '$lib/components/copy';
  import { type Filter, urlOf } from '$admin/shared/reports/filter';
  import { word } from 'texts:admin-reports';

  let { filter, refresh }: { filter: Filter; refresh?: () => void } = $props();
  const link = $derived(location.origin + urlOf(filter));
  let copied: { link: string; worked: boolean } | undefined = $state.raw();
</script>

<div class="row small" data-report-index={filter.index}>
  <span class="dim">{word(`reports.source.${filter.basis}`, { index: filter.index, zone: filter.time_zone })}</span>
  <span class="row push no-print">
    <span role="status">{copied?.link === link ? word(copied.worked ? 'reports.copied' : 'reports.copy.failed') : ''}</span>
    <span class="acts">
      {#if refresh}<button type="button" onclick={refresh}>{word('reports.refresh')}</button>{/if}
      <a href={link}>{word('reports.link')}</a>
      <button type="button" onclick={async () => (copied = { link, worked: await copy(link) })}>{word('reports.copy')}</button>
    </span>
  </span>
  <span class="address" translate="no">{link}</span>
</div>

<style>
  .acts { flex-wrap: wrap; }
  .address { flex-basis: 100%; overflow-wrap: anywhere; }
  @media screen { .address { display: none; } }
</style>
