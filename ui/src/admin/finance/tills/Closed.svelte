<!-- A closed till: its numbered report, ready to print. -->
<script lang="ts">
  import { dayKey } from '$lib/i18n/format';
  import { dateTime, houseZone } from '$admin/kit/time/days';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { EVERYTHING, urlOf } from '$admin/shared/reports/filter';
  import Slip from './Slip.svelte';
  import type { Closing, Till } from './till';
  import { may } from '$admin/shared/session/session.svelte';
  import { word } from 'texts:admin-till';

  let { till, closing }: { till: Till; closing: Closing } = $props();
  const report = $derived(urlOf({ ...EVERYTHING, by: 'person', from: dayKey(till.opened_at, houseZone), until: dayKey(closing.at, houseZone), time_zone: houseZone, index: String(closing.index) }));
</script>

<Head title={word('till.report.number', { number: closing.full_number })} sub="{till.desk}, {dateTime(closing.at)}" back={{ href: '/admin/till', name: word('till') }}>
  {#if may('finance')}<a class="button quiet" href={report}>{word('till.report.day')}</a>{/if}
  <button class="button main" type="button" onclick={() => print()}>{word('till.print')}</button>
</Head>
<Slip {till} {closing} />
