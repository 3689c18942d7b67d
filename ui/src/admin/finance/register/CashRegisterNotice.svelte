<!-- Proposes another cash register to organisations in Germany and Austria. Staff can hide that on their device. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given } from '$lib/api/client';
  import { store, stored } from '$lib/api/storage';
  import { may, organization } from '$admin/shared/session/session.svelte';
  import { t } from 'texts:admin-register';

  const key = `usher.register-note.${organization() ?? ''}`;
  let isShown = $state(false);

  onMount(async () => {
    if (!may('manage') || stored(key, false)) return;
    const settings = await given(client.GET('/api/v1/desk-settings')).catch(() => undefined);
    isShown = !!settings?.other_register_proposed && !settings.other_register;
  });
  function hide(): void {
    store(key, true);
    isShown = false;
  }
</script>

{#if isShown}
  <div class="note warn" data-register-note>
    <div>
      <p>{t('register.proposed')}</p>
      <p class="row">
        <a class="button" href="/admin/register">{t('register.review')}</a>
        <button class="button quiet" type="button" onclick={hide}>{t('register.hide')}</button>
      </p>
    </div>
  </div>
{/if}

<style>
  .note {
    margin-block-end: var(--gap);
  }
  .row {
    margin-block-start: var(--s2);
  }
</style>
