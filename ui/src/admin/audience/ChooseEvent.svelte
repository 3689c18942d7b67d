<!-- Whose ticket holders to write to. Each event leads to its next performance, where others can be added. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { cluster } from '../../api/clock';
  import Exact from '../../parts/Exact.svelte';
  import { Work } from '../../parts/work.svelte';
  import { whenOf } from '../house/run';
  import { groupBy } from '../orders/groups';
  import { every, type Listed } from '../programme';
  import Refusal from '../Refusal.svelte';
  import { word } from 'texts:admin-audience';

  const work = new Work();
  let next: Listed[] | undefined = $state.raw();
  const load = () =>
    work.do(async () => {
      const all = await every({ from: new Date(cluster.now()).toISOString(), state: 'on_sale,closed,postponed' });
      next = groupBy(all, ({ event }) => event).map(([first]) => first);
    });
  onMount(load);
</script>

{#if work.problem}<Refusal problem={work.problem} retry={load} />
{:else if next?.length}
  <table class="list-table">
    <thead><tr><th scope="col">{word('audience.event')}</th><th scope="col">{word('audience.next')}</th></tr></thead>
    <tbody>
      {#each next as one (one.id)}
        <tr>
          <th scope="row"><a href="/admin/audience/{one.id}">{one.title}</a></th><td><Exact text={whenOf(one)} /></td>
        </tr>
      {/each}
    </tbody>
  </table>
{:else if next}<p class="dim">{word('audience.no_events')}</p>
{:else}<div class="skeleton" aria-hidden="true">
    <div></div>
    <div></div>
  </div>{/if}
