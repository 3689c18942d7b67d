<!-- The description that is being typed, as the node would render it. -->
<script lang="ts">
  import ProblemBox from '../../parts/ProblemBox.svelte';
  import Prose from '../../parts/Prose.svelte';
  import { render } from '../../show/preview';
  import { Query } from '../kit/query.svelte';

  const TYPING_PAUSE_MS = 250;
  let { text }: { text: string } = $props();
  const html = new Query(
    () => text,
    (typed) => render(typed),
    { waitMs: TYPING_PAUSE_MS },
  );
</script>

{#if html.problem}<ProblemBox problem={html.problem} retry={html.reload} />{:else}<Prose html={html.value ?? ''} />{/if}
