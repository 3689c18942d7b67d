<!-- Asks before a request is sent, and shows its refusal. Pressing again after a lost answer does nothing twice. -->
<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import { Once } from '$lib/api/idempotency';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from './Confirm.svelte';
  import Refusal from './Refusal.svelte';

  type Props = Omit<ComponentProps<typeof Confirm>, 'busy' | 'onyes'> & {
    /** What staff have entered. Once it differs from what was sent, the next press is a new request with a new key. */
    request?: unknown;
    /** Sends the request with these headers, and closes the dialog. */
    run: (headers: Record<string, string>) => Promise<unknown>;
    onrefused?: () => void;
  };
  let { request, run, onrefused, children, ready = true, ...confirm }: Props = $props();
  const [work, once] = [new Work(), new Once()];

  async function submit(): Promise<void> {
    if (work.busy || !ready) return;
    await work.do(() => once.send(run, request));
    if (work.problem) onrefused?.();
  }
</script>

<Confirm {...confirm} {ready} busy={work.busy} onyes={submit}>
  {@render children()}
  {#if work.problem}<Refusal problem={work.problem} />{/if}
</Confirm>
