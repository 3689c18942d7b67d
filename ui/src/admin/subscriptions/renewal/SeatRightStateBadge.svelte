<!-- Where a subscriber's renewal stands, as a tag. -->
<script lang="ts">
  import { stateOf } from './seat-right-text';
  import type { Right } from './renewal';

  let { right }: { right: Right } = $props();
  const { state, overdue } = $derived(right);
</script>

<span
  class={[
    'tag',
    {
      ok: state === 'kept',
      on: state === 'moving',
      warn: state === 'open' || state === 'ordered',
      bad: overdue || state === 'impossible',
    },
  ]}
  data-state={state}
>
  {stateOf(right)}
</span>
