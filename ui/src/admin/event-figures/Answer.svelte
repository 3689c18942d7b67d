<!-- Reads the figures for one question, and says so if that fails. Each question loads by itself. -->
<script lang="ts" generics="T">
  import type { Snippet } from 'svelte';
  import { type Problem, problemOf } from '../../api/problem';
  import Refusal from '../Refusal.svelte';

  /** `read` is called again when what it uses changes. The last figures stay until the next have arrived. */
  let { read, children }: { read: () => Promise<T>; children: Snippet<[T]> } = $props();
  let figures: T | undefined = $state.raw();
  let problem: Problem | undefined = $state.raw();
  let latest: Promise<T> | undefined;

  async function load(): Promise<void> {
    const asked = (latest = read());
    try {
      const answer = await asked;
      if (asked === latest) [figures, problem] = [answer, undefined];
    } catch (error) {
      if (asked === latest) problem = problemOf(error);
    }
  }
  $effect(() => void load());
</script>

{#if problem}<Refusal {problem} retry={load} />
{:else if figures}{@render children(figures)}
{:else}<div class="skeleton" aria-hidden="true"><div></div></div>{/if}
