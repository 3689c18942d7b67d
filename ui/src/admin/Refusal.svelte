<!-- What was refused to staff: in words, with all that the server says of it. -->
<script lang="ts">
  import type { Problem } from '../api/problem';
  import { say, sayIf } from '../i18n/words.svelte';
  import { tell } from 'texts:admin';
  import Exact from '../parts/Exact.svelte';

  let { problem, retry }: { problem: Problem; retry?: () => void } = $props();
  const title = $derived(problem.reason === 'password-required' ? tell('refused.unchanged') : problem.status === 403 ? tell('refused.role') : (sayIf(`problem.${problem.code}`, { max: problem.max ?? '', has: problem.has ?? '' }) ?? tell('refused')));
  const detail = $derived((problem.reason && sayIf(`refused.reason.${problem.reason}`)) || problem.detail);
  const fieldName = (pointer = '') => pointer.replace(/[#/_]+/g, ' ').replace(/\b\d+\b/g, (index) => String(Number(index) + 1)).trim();
</script>

<div class="note bad" role="alert" data-refused={problem.code}>
  <h2>{title}</h2>
  {#if detail && detail !== title}<p>{detail}</p>{/if}
  {#if problem.seats?.length}<p><Exact text={problem.seats.map((seat) => seat.label).join(' · ')} /></p>{/if}
  {#each problem.errors ?? [] as error (error.pointer)}<p>{[fieldName(error.pointer), error.detail].filter(Boolean).join(': ')}</p>{/each}
  {#if retry}<button class="button small" type="button" onclick={retry}>{say('retry')}</button>{/if}
  {#if problem.request_id && problem.status >= 500}<p class="small dim">{say('request', { id: problem.request_id })}</p>{/if}
</div>

<style>
  p::first-letter { text-transform: uppercase; }
</style>
