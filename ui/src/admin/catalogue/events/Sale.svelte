<!-- Who finds the event, and whether buyers get their money back by themselves. -->
<script lang="ts">
  import Both from './Both.svelte';
  import Deadline from './DeadlineField.svelte';
  import type { Editing } from './editing.svelte';
  import { word } from 'texts:admin-event';

  let { editing }: { editing: Editing } = $props();
  const USUAL = { until_minutes_before_start: 1440, keep_fees: false };

  const rule = $derived(editing.fields.refunds);
</script>

<section class="card">
  <header><h2>{word('event.sale')}</h2></header>
  <div class="in fields">
    <div class="field"><label for="event-visibility">{word('event.visibility')}</label>
      <select id="event-visibility" bind:value={editing.fields.visibility}><option value="public">{word('event.visibility.public')}</option><option value="unlisted">{word('event.visibility.unlisted')}</option></select>
      <Both {editing} field="visibility" /></div>
    <div id="event-timed_entry"><label class="check"><input type="checkbox" bind:checked={editing.fields.timed_entry} />{word('event.timed_entry')}</label><span class="small dim">{word('event.timed_entry.hint')}</span></div>
    <fieldset class="field" id="event-refunds"><legend>{word('event.refunds')}</legend><div>
      <label class="check"><input type="checkbox" checked={!!rule} onchange={(e) => (editing.fields.refunds = e.currentTarget.checked ? { ...USUAL } : null)} />{word('event.refunds.on')}</label>
      {#if rule}
        <Deadline minutes={rule.until_minutes_before_start} onchange={(minutes) => (editing.fields.refunds = { ...rule, until_minutes_before_start: minutes })} />
        <label class="check"><input type="checkbox" checked={!!rule.keep_fees} onchange={(e) => (editing.fields.refunds = { ...rule, keep_fees: e.currentTarget.checked })} />{word('event.refunds.fees')}</label>
      {/if}
      <Both {editing} field="refunds" /></div></fieldset>
  </div>
</section>
