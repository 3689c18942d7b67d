<!-- Proposes another cash register to organisations in Germany and Austria. Staff can hide that on their device. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { store, stored } from '$lib/api/storage';
  import { may, organization } from '$admin/shared/session/session.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import { t } from 'texts:admin-register';

  const key = `usher.register-note.${organization() ?? ''}`;
  let isHidden = $state(!may('manage') || stored(key, false));
  const settings = new Query(
    () => !isHidden || undefined,
    () => given(client.GET('/api/v1/desk-settings')),
  );

  function hide(): void {
    store(key, true);
    isHidden = true;
  }
</script>

{#if settings.current?.other_register_proposed && !settings.current.other_register}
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
