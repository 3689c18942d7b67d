<!-- Chooses the time zone in which a report's days begin and end. -->
<script lang="ts">
  import { word } from 'texts:admin-reports';

  let { value, onchange }: { value: string; onchange: (zone: string) => void } = $props();
  const zones = $derived([...new Set([value, 'UTC', ...Intl.supportedValuesOf('timeZone')])].sort());
</script>

<label class="field"><span>{word('reports.zone')}</span>
  <select {value} onchange={(e) => onchange(e.currentTarget.value)}>{#each zones as zone (zone)}<option value={zone}>{zone.replaceAll('_', ' ')}</option>{/each}</select></label>
