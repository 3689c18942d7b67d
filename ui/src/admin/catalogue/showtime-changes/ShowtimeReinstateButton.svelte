<!-- Puts one cancelled performance on sale again. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import ShowtimeChangeDialog from './ShowtimeChangeDialog.svelte';
  import { type Form, newForm } from './change-form';
  import { t } from 'texts:admin-changes';

  let { showtime, ondone }: { showtime: Schemas['Showtime']; ondone: () => unknown } = $props();
  let form: Form | undefined = $state();

  function done(): void {
    form = undefined;
    ondone();
  }
</script>

<p>
  <button class="button" type="button" onclick={() => (form = newForm('reinstate', [showtime]))}>
    {t('change.do.reinstate')}
  </button>
</p>
{#if form}<ShowtimeChangeDialog bind:form selected={[showtime]} ondone={done} onclose={() => (form = undefined)} />{/if}
