<!-- The description that is being typed, as the node would render it. -->
<script lang="ts">
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import Prose from '$lib/components/Prose.svelte';
  import { render } from '$domain/showtimes/preview';
  import { Query } from '$admin/kit/query.svelte';

  const TYPING_PAUSE_MS = 250;
  let { text }: { text: string } = $props();
  const html = new Query(
    () => text,
    (typed) => render(typed),
    { waitMs: TYPING_PAUSE_MS },
  );
</script>

{#if html.problem}<ProblemBox problem={html.problem} retry={html.reload} />{:else}<Prose html={html.value ?? ''} />{/if}
