<!-- The tickets that keep their price when a membership ends. -->
<script lang="ts">
  import { problemOf } from '../../api/problem';
  import Refusal from '../Refusal.svelte';
  import { readMembership } from './read';
  import Uses from './Uses.svelte';
  import { word } from 'texts:admin-memberships';

  let { id }: { id: string } = $props();
</script>

{#await readMembership(id) then { uses }}
  {#if uses.length}
    <div class="note warn">
      <p>{word('mem.uses.stay')}</p>
      <Uses {uses} />
    </div>
  {/if}
{:catch error}<Refusal problem={problemOf(error)} />{/await}
