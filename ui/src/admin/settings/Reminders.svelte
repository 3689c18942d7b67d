<!-- When automatic e-mails are sent. -->
<script lang="ts">
  import MessageSettings from '../audience/MessageSettings.svelte';
  import Head from '../frame/Head.svelte';
  import QuietHours from '../QuietHours.svelte';
  import { organization } from '../session.svelte';
  import { word } from 'texts:admin-settings';

  let { id: _ }: { id: string } = $props();
</script>

<Head title={word('settings.reminders')} />
<div class="cols even">
  <div class="slip"><MessageSettings organization={organization() ?? ''} /></div>
  <QuietHours organization={organization() ?? ''} />
</div>

<style>
  .slip > :global(details) {
    margin-block-start: 0;
  }
</style>
