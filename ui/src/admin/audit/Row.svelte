<!-- One audit entry: when, what happened, and the values that changed. -->
<script lang="ts">
  import { date, localZone as zone } from '../../i18n/format';
  import { type Deed, sentence } from '../deeds';
  import { describe } from './changes';
  import { word } from './words';

  let { deed, onfilter }: { deed: Deed; onfilter: (only: { actor?: string; object?: string }) => void } = $props();
  const SHOWN_MAX = 3;
  const venueZone = $derived(deed.performance?.zone ?? zone);
  const changes = $derived((deed.changes ?? []).map((change) => describe(change, venueZone)));
  let showsAll = $state(false);
</script>

<tr data-deed={deed.action}>
  <td class="num when">
    {date(deed.at, zone, { dateStyle: 'medium' })}<br />
    <span class="small dim">{date(deed.at, zone, { timeStyle: 'medium' })}</span>
  </td>
  <td class="whole what">
    {sentence(deed)}
    {#if deed.performance}<span class="dim">
        ({date(deed.performance.starts_at, venueZone, { dateStyle: 'medium', timeStyle: 'short' })})
      </span>
    {:else if deed.object.startsWith('ord_')}<a class="when" href="/admin/order/{deed.object}">
        {deed.object_name ?? word('sale.order')}
      </a>
    {:else if deed.object.startsWith('tkt_') || deed.object.startsWith('cus_')}<span class="dim">
        {deed.object_name}
      </span>{/if}
  </td>
  <td class="whole changes" class:none={!changes.length}>
    {#if changes.length}
      <ul class="plain">
        {#each showsAll ? changes : changes.slice(0, SHOWN_MAX) as { label, values }, index (index)}
          <li><span class="dim">{label}:</span> {values ?? word('audit.changed')}</li>
        {/each}
      </ul>
      {#if changes.length > SHOWN_MAX && !showsAll}
        <button class="button quiet" type="button" onclick={() => (showsAll = true)}>
          {word('audit.changes.all', { n: changes.length })}
        </button>
      {/if}
    {/if}
  </td>
  <td class="small dim wide-only">{deed.address}</td>
  <td>
    <span class="acts">
      <button type="button" onclick={() => onfilter({ actor: deed.actor })}>{word('audit.by')}</button>
      {#if deed.object}<button type="button" onclick={() => onfilter({ object: deed.object })}>
          {word('audit.same')}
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
