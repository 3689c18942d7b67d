<!-- What was refused to staff: in words, with all that the server says of it. -->
<script lang="ts">
  import { fieldErrors, plainDetail, type Problem, titleOf, toldInParts, toldStaff } from '$lib/api/problem';
  import { language, say } from '$lib/i18n/words.svelte';
  import { tell } from 'texts:admin';
  import Exact from '$lib/components/Exact.svelte';

  let { problem, advice, retry, unfolded = false }: { problem: Problem; advice?: string | undefined; retry?: () => void; unfolded?: boolean } = $props();
  /** This reason's first sentence is a better heading than its code's. */
  const own = $derived(problem.reason === 'gift-code-taken' ? toldInParts(problem) : []);
  const title = $derived(own[0] ?? (problem.reason === 'password-required' ? tell('refused.unchanged') : problem.status === 403 ? tell('refused.role') : (titleOf(problem) ?? tell('refused'))));
  /** Where the title already says what is wrong, the server's sentence is only worth showing in its own language, and not if it names a scope. */
  const isTitleEnough = $derived(!problem.reason && problem.code !== 'conflict' && (language() !== 'en' || !!problem.scope) && (problem.status === 403 || !!titleOf(problem)));
  const detail = $derived(advice ?? own[1] ?? (isTitleEnough ? toldInParts(problem)[1] : problem.reason || problem.detail ? toldStaff(problem) : ''));
  /** The general rules name their field only by its name in the API, so their texts cannot say which one is meant. */
  const namesField = $derived(!!(problem.values?.member ?? problem.values?.of));
  /** No text says why such an entry is refused, so in other languages the server's sentence is unfolded. */
  const isOnlyExplanation = $derived(problem.code === 'malformed-request' && !!problem.errors?.[0]?.pointer);
</script>

{#snippet errors()}{#each fieldErrors(problem) as error, at (at)}{#if error !== detail}<p>{error}</p>{/if}{/each}{/snippet}

<div class="note bad" role="alert" data-refused={problem.code}>
  <h2>{title}</h2>
  {#if detail && detail !== title}<p>{detail}</p>{/if}
  {#if namesField && plainDetail(problem)}<p class="small">{problem.detail}</p>{/if}
  {#if problem.seats?.length}<p><Exact text={problem.seats.map((seat) => seat.label).join(' · ')} /></p>{/if}
  {#if plainDetail(problem)}{@render errors()}
  {:else if problem.detail && problem.status && (namesField || (!problem.reason && !isTitleEnough) || problem.errors?.length)}
    <details class="small" open={unfolded || isOnlyExplanation}><summary>{tell('refused.details')}</summary><div lang="en">{#if problem.errors?.length}{@render errors()}{:else}<p>{problem.detail}</p>{/if}</div></details>
  {/if}
  {#if retry}<button class="button small" type="button" onclick={retry}>{say('retry')}</button>{/if}
  {#if problem.request_id && problem.status >= 500}<p class="small dim">{say('request', { id: problem.request_id })}</p>{/if}
</div>

<style>
  p::first-letter { text-transform: uppercase; }
</style>
