<!-- Opens the dialog that adds guests to a performance, and says how many it added. -->
<script lang="ts">
  import type { Shown } from '$admin/shared/showtimes/programme';
  import AddGuestsDialog from './AddGuestsDialog.svelte';
  import { t } from 'texts:admin-attendees';

  let { shown, onadded }: { shown: Shown; onadded: () => unknown } = $props();
  let isOpen = $state(false);
  let added = $state(0);
</script>

{#if shown.showtime.state === 'on_sale' || shown.showtime.state === 'closed'}
  <button class="button" type="button" onclick={() => ([isOpen, added] = [true, 0])}>{t('guests.add')}</button>
  <span role="status" class={{ vh: !added }}>{added ? t('guests.added', { n: added }) : ''}</span>
{/if}
{#if isOpen}
  <AddGuestsDialog
    showtime={shown.showtime}
    onadded={(guests) => {
      added += guests;
      onadded();
    }}
    onclose={() => (isOpen = false)}
  />
{/if}
