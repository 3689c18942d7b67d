<!-- When no e-mails go out that can wait. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { tell } from 'texts:admin';

  let { organization }: { organization: string } = $props();
  const path = $derived({ params: { path: { organization } } });
  let hours = $state({ from: '', until: '' });
  let saved = $state(false);
  const work = new Work();

  onMount(() => void work.do(async () => (hours = await given(client.GET('/api/v1/organizations/{organization}/quiet-hours', path)))));
  const save = (event: SubmitEvent) => {
    event.preventDefault();
    saved = false;
    void work.do(async () => {
      hours = await given(client.PUT('/api/v1/organizations/{organization}/quiet-hours', { ...path, body: hours }));
      saved = true;
    });
  };
</script>

<form class="slip stack" onsubmit={save}>
  <h2>{tell('quiet')}</h2>
  <p class="small dim">{tell('quiet.hint')}</p>
  {#if work.problem}<Refusal problem={work.problem} />{/if}
  <div class="row">
    <label class="field"><span>{tell('quiet.from')}</span><input type="time" required readonly={work.busy} bind:value={hours.from} /></label>
    <label class="field"><span>{tell('quiet.until')}</span><input type="time" required readonly={work.busy} bind:value={hours.until} /></label>
    <button class="button" disabled={work.busy}>{tell('quiet.save')}</button>
  </div>
  {#if saved}<p role="status">{tell('quiet.saved')}</p>{/if}
</form>

<style>
  .row { align-items: end; }
</style>
