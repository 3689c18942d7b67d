<!-- Why a test or a change of the mail server has failed. -->
<script lang="ts">
  import type { Problem } from '../../api/problem';
  import Refusal from '../Refusal.svelte';
  import MailFailure from './MailFailure.svelte';
  import { word } from 'texts:admin-services';

  let { problem }: { problem: Problem & { cause?: string } } = $props();
</script>

{#if problem.cause}
  <MailFailure title={word('services.failed')} cause={problem.cause} reply={problem.detail ?? ''} />
{:else}
  <Refusal {problem} />
{/if}
