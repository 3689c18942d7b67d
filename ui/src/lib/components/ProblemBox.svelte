<!-- What went wrong, in words, with what can be done about it. -->
<script lang="ts">
  import { type Problem, toldInParts } from '$lib/api/problem';
  import { say } from '$lib/i18n/words.svelte';

  let { problem, retry }: { problem: Problem; retry?: () => void } = $props();
  const [title, more] = $derived(toldInParts(problem));
</script>

<div class="note bad" role="alert">
  <h2>{title}</h2>
  {#if more}<p>{more}</p>{/if}
  {#if retry}<button class="button small" type="button" onclick={retry}>{say('retry')}</button>{/if}
  {#if problem.request_id && problem.status >= 500}<p class="small dim">{say('request', { id: problem.request_id })}</p>{/if}
</div>
