<!-- Whether payments on site are taken at Usher's desk or at another cash register. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import { t } from 'texts:admin+admin-register';

  let { id: _ }: { id: string } = $props();
  const EFFECTS = ['removed', 'receipt', 'gifts', 'kept'] as const;
  const register = Query.of(async () => ({
    openTills: (await given(client.GET('/api/v1/tills', { params: { query: { state: 'open' } } }))).items,
    settings: await given(client.GET('/api/v1/desk-settings')),
  }));
  let isAsking = $state(false);

  async function save(other_register: boolean): Promise<void> {
    await given(client.PUT('/api/v1/desk-settings', { body: { other_register } }));
    // The menu and the payment methods follow the session, which is read when the page loads.
    location.reload();
  }
</script>

{#snippet effects()}
  <ul>
    {#each EFFECTS as effect (effect)}<li>{t(`register.effect.${effect}`)}</li>{/each}
  </ul>
{/snippet}

<Head title={t('nav.register')} />
<Loaded of={register}>
  {#snippet children({ settings, openTills })}
    {const isOn = $derived(settings.other_register)}
    {const action = $derived(t(isOn ? 'register.switch.off' : 'register.switch.on'))}
    <section class="card" aria-labelledby="register-state">
      <header><h2 id="register-state">{t(isOn ? 'register.on' : 'register.off')}</h2></header>
      <div class="in stack">
        {#if !isOn && settings.other_register_proposed}<p class="note warn">{t('register.proposed')}</p>{/if}
        <p>{t('register.law')}</p>
        <h3>{t('register.effects')}</h3>
        {@render effects()}
        {#if openTills.length}
          <p>{t('register.tills')}</p>
          <ul>
            {#each openTills as till (till.id)}<li>
                <a href="/admin/till/{till.id}">{till.desk}, {till.clerk}</a>
              </li>{/each}
          </ul>
        {/if}
      </div>
      <footer class="row">
        <button
          class={['button', { main: !isOn }]}
          type="button"
          disabled={!!openTills.length}
          onclick={() => (isAsking = true)}
        >
          {action}
        </button>
        {#if isOn}<a href="/admin/till">{t('register.closings')}</a>{/if}
      </footer>
    </section>
    {#if isAsking}
      <ActionDialog title={action} does={action} run={() => save(!isOn)} onno={() => (isAsking = false)}>
        {#if isOn}<p>{t('register.back')}</p>{:else}{@render effects()}{/if}
        <p>{t('register.reload')}</p>
      </ActionDialog>
    {/if}
  {/snippet}
</Loaded>

<style>
  section {
    max-inline-size: 48rem;
  }
</style>
