<!-- The description that is being typed, as the node would render it. -->
<script lang="ts">
  import { type Problem, problemOf } from '../../api/problem';
  import ProblemBox from '../../parts/ProblemBox.svelte';
  import Prose from '../../parts/Prose.svelte';
  import { render } from '../../show/preview';

  const TYPING_PAUSE_MS = 250;
  let { text }: { text: string } = $props();
  let html = $state('');
  let problem: Problem | undefined = $state();

  async function show(typed: string): Promise<void> {
    try {
      const rendered = await render(typed);
      // The answer to an earlier text may arrive last.
      if (typed === text) [html, problem] = [rendered, undefined];
    } catch (error) {
      if (typed === text) problem = problemOf(error);
    }
  }

  $effect(() => {
    const typed = text;
    const timer = setTimeout(() => void show(typed), TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  });
</script>

{#if problem}<ProblemBox {problem} retry={() => show(text)} />{:else}<Prose {html} />{/if}
