<!-- Deletes dates that nobody has bought anything for; what is refused stays, with the reason. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { type Problem, problemOf } from '$lib/api/problem';
  import Confirm from '$admin/kit/Confirm.svelte';
  import { each } from '$admin/catalogue/plan-editor/dates';
  import Refusal from '$admin/kit/Refusal.svelte';
  import type { Showtime } from './series';
  import { word } from 'texts:admin-dates';

  let { dates, ondone, onno }: { dates: Showtime[]; ondone: () => Promise<void>; onno: () => void } = $props();
  let busy = $state(false);
  let problem: Problem | undefined = $state.raw();
  let left: Set<string> | undefined = $state.raw();
  const some = $derived(left ? dates.filter((of) => left?.has(of.id)) : dates);

  async function sure(): Promise<void> {
    [busy, problem] = [true, undefined];
    const went = await each(some, (of) => given(client.DELETE('/api/v1/showtimes/{showtime}', { params: { path: { showtime: of.id } } })).then(() => undefined, problemOf));
    problem = went.find((one) => one);
    left = new Set(some.filter((_, i) => went[i]).map((of) => of.id));
    await ondone();
    busy = false;
    if (!problem) onno();
  }
</script>

<Confirm title={word('dates.delete', { n: some.length })} does={word('dates.delete', { n: some.length })} {busy} onyes={sure} {onno}>
  <p>{word('dates.delete.more')}</p>
  {#if problem}<Refusal {problem} />{/if}
</Confirm>
