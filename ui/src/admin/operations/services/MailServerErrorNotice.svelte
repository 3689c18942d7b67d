<!-- Why a test or a change of the mail server has failed. -->
<script lang="ts">
  import type { Problem } from '$lib/api/problem';
  import Refusal from '$admin/kit/Refusal.svelte';
  import MailFailureNotice from './MailFailureNotice.svelte';
  import { t } from 'texts:admin-services';

  let { problem }: { problem: Problem & { cause?: string } } = $props();
</script>

{#if problem.cause}
  <MailFailureNotice title={t('services.failed')} cause={problem.cause} reply={problem.detail ?? ''} />
{:else}
  <Refusal {problem} />
{/if}
