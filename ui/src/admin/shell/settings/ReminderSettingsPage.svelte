<!-- When automatic e-mails are sent. -->
<script lang="ts">
  import MessageSettings from '$admin/messages/mailings/MessageSettings.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import QuietHours from '$admin/messages/mailings/QuietHours.svelte';
  import { organization } from '$admin/shared/session/session.svelte';
  import { t } from 'texts:admin-settings';

  let { id: _ }: { id: string } = $props();
</script>

<Head title={t('settings.reminders')} />
<div class="cols even">
  <div class="slip"><MessageSettings organization={organization() ?? ''} /></div>
  <QuietHours organization={organization() ?? ''} />
</div>

<style>
  .slip > :global(details) {
    margin-block-start: 0;
  }
</style>
