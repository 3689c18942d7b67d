<!-- The reports, and at /admin/reports/schedule who gets them by e-mail. -->
<script lang="ts">
  import Schedule from './Schedule.svelte';
  import Settlement from './Settlement.svelte';

  let { id }: { id: string } = $props();
</script>

{#if id === 'schedule'}<Schedule />{:else}<Settlement />{/if}
