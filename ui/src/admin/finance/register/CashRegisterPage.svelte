<!-- Whether payments on site are taken at Usher's desk or at another cash register. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { t } from 'texts:admin+admin-register';

  let { id: _ }: { id: string } = $props();
  const EFFECTS = ['removed', 'receipt', 'gifts', 'kept'] as const;
  const [loading, saving] = [new Work(), new Work()];
  let settings: Schemas['DeskSettings'] | undefined = $state.raw();
  let openTills: Schemas['Till'][] = $state.raw([]);
  let isAsking = $state(false);

  const load = () =>
    loading.do(async () => {
      openTills = (await given(client.GET('/api/v1/tills', { params: { query: { state: 'open' } } }))).items;
      settings = await given(client.GET('/api/v1/desk-settings'));
    });
  onMount(load);

  const save = (other_register: boolean) =>
    saving.do(async () => {
      await given(client.PUT('/api/v1/desk-settings', { body: { other_register } }));
      // The menu and the payment methods follow the session, which is read when the page loads.
      location.reload();
    });
</script>

{#snippet effects()}
  <ul>
    {#each EFFECTS as effect (effect)}<li>{t(`register.effect.${effect}`)}</li>{/each}
  </ul>
{/snippet}

<Head title={t('nav.register')} />
{#if loading.problem}
  <Refusal problem={loading.problem} retry={load} />
{:else if settings}
  {@const isOn = settings.other_register}
  {@const action = t(isOn ? 'register.switch.off' : 'register.switch.on')}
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
        class="button"
        class:main={!isOn}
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
    <Confirm title={action} does={action} busy={saving.busy} onyes={() => save(!isOn)} onno={() => (isAsking = false)}>
      {#if isOn}<p>{t('register.back')}</p>{:else}{@render effects()}{/if}
      <p>{t('register.reload')}</p>
      {#if saving.problem}<Refusal problem={saving.problem} />{/if}
    </Confirm>
  {/if}
{/if}

<style>
  section {
    max-inline-size: 48rem;
  }
</style>
