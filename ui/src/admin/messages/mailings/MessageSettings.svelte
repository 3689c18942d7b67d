<!-- What people with tickets hear by themselves: a reminder before the show, thanks after it. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { word } from 'texts:admin-audience';

  let { organization }: { organization: string } = $props();
  const USUAL_HOURS = 24;

  let settings: Schemas['MessageSettings'] | undefined = $state();
  let reminds = $state(true);
  let saved = $state(false);
  const work = new Work();
  const params = $derived({ path: { organization } });

  const load = () => work.do(async () => {
    settings = await given(client.GET('/api/v1/organizations/{organization}/message-settings', { params }));
    reminds = settings.reminder_hours > 0;
    settings.reminder_hours ||= USUAL_HOURS;
  });
  const save = () => work.do(async () => {
    saved = false;
    if (!settings) return;
    const body = { ...settings, reminder_hours: reminds ? settings.reminder_hours : 0 };
    await given(client.PUT('/api/v1/organizations/{organization}/message-settings', { params, body }));
    saved = true;
  });
</script>

<details ontoggle={(e) => e.currentTarget.open && !settings && load()}>
  <summary>{word('reminders')}</summary>
  {#if work.problem}<Refusal problem={work.problem} />{/if}
  {#if saved}<div class="note good" role="status"><p>{word('reminders.saved')}</p></div>{/if}
  {#if settings}
    <form class="stack" onsubmit={(e) => { e.preventDefault(); void save(); }}>
      <label class="check"><input type="checkbox" bind:checked={reminds} />{word('reminders.on')}</label>
      {#if reminds}
        <label class="field"><span>{word('reminders.hours')}</span><input class="few" type="number" min="1" max="336" required bind:value={settings.reminder_hours} /></label>
        <label class="field"><span>{word('reminders.doors')}</span><input class="few" type="number" min="0" max="360" required bind:value={settings.doors_minutes} /><span class="hint">{word('reminders.doors.hint')}</span></label>
      {/if}
      <label class="check"><input type="checkbox" bind:checked={settings.thanks} />{word('reminders.thanks')}</label>
      <button class="button" disabled={work.busy}>{word('reminders.save')}</button>
    </form>
  {/if}
</details>

<style>
  .few { inline-size: 8em; }
  details { margin-block-start: var(--s5); }
</style>
