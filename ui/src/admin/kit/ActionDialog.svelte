<!-- Asks before a request is sent, and shows its refusal. Pressing again after a lost answer does nothing twice. -->
<script lang="ts">
  import type { ComponentProps, Snippet } from 'svelte';
  import { Once } from '$lib/api/idempotency';
  import type { Problem } from '$lib/api/problem';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from './Confirm.svelte';
  import Refusal from './Refusal.svelte';

  type Props = Omit<ComponentProps<typeof Confirm>, 'busy' | 'onyes'> & {
    /** What staff have entered. Once it differs from what was sent, the next press is a new request with a new key. */
    request?: unknown;
    /** Sends the request with these headers, and closes the dialog. */
    run: (headers: Record<string, string>) => Promise<unknown>;
    /** Takes the place of the usual refusal, for a dialog that has its own words for some. */
    refusal?: Snippet<[Problem]>;
    onrefused?: () => void;
  };
  let { request, run, refusal, onrefused, children, ready = true, ...confirm }: Props = $props();
  const [work, once] = [new Work(), new Once()];

  async function submit(): Promise<void> {
    if (work.busy || !ready) return;
    await work.do(() => once.send(run, request));
    if (work.problem) onrefused?.();
  }
</script>

<Confirm {...confirm} {ready} busy={work.busy} onyes={submit}>
  {@render children()}
  {#if work.problem && refusal}{@render refusal(work.problem)}
  {:else if work.problem}<Refusal problem={work.problem} />{/if}
</Confirm>
