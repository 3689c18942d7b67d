<!-- The queue of a showtime: the waiting room, or the page that checks its draw. -->
<script lang="ts">
  import { type Problem, problemOf } from '$lib/api/problem';
  import { say } from '$lib/i18n/words.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { here } from '$lib/navigation/router.svelte';
  import { readShow, type Show } from '$shop/showtimes/show';
  import Room from './Room.svelte';

  let { id }: { id: string } = $props();
  let show: Show | undefined = $state.raw();
  let problem: Problem | undefined = $state.raw();

  function load(): void {
    problem = undefined;
    readShow(id).then((found) => (show = found), (error) => (problem = problemOf(error)));
  }
  load();
</script>

{#if problem}
  <div class="wrap alone">
    <h1>{problem.status === 404 ? say('notfound.title') : say('problem.title')}</h1>
    <ProblemBox {problem} retry={load} />
  </div>
{:else if show && new URLSearchParams(here.query).has('draw')}
  <div class="wrap alone">{#await import('./Draw.svelte') then { default: Draw }}<Draw {show} />{:catch error}<ProblemBox problem={problemOf(error)} retry={() => location.reload()} />{/await}</div>
{:else if show}
  <Room {show} />
{:else}
  <div class="skeleton wrap" aria-hidden="true"><div></div><div></div></div>
{/if}

<style>
  .alone { padding-block: var(--s6) var(--s7); }
</style>
