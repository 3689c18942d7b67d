<!-- The tickets that have a membership's benefits. -->
<script lang="ts">
  import Exact from '../../parts/Exact.svelte';
  import { dateTime } from '../days';
  import type { Membership } from './read';
  import { word } from 'texts:admin-memberships';

  let { uses }: { uses: Membership['uses'] } = $props();
</script>

<ul data-uses>
  {#each uses as { showtime, title, starts_at, zone, tickets } (showtime)}
    <li>{title}, <Exact text={dateTime(starts_at, zone)} />: {word('mem.tickets.n', { n: tickets })}</li>
  {/each}
</ul>

<style>
  ul {
    margin-block: 0;
    overflow-wrap: anywhere;
  }
</style>
