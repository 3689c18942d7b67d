<!-- The lists that a house brings along, in the order in which to import them, and what it has of each. -->
<script lang="ts">
  import { t } from 'texts:admin-lists';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import { saveTemplate, TEMPLATES } from '$admin/imports/lists/template';
  import { organization } from '$admin/shared/session/session.svelte';
  import { readProgress, STEPS } from './progress';

  const progress = Query.of(() => readProgress(organization() ?? ''));
  const FIRST = { subscribers: '/admin/subscriptions/new', members: '/admin/memberships/new' };
</script>

<Head title={t('lists.move_in')} />
<p class="lead">{t('lists.move_in.lead')}</p>
<Loaded of={progress}>
  {#snippet children(steps)}
    <ol class="plain stack">
      {#each STEPS as step, at (step)}
        {const { n, blocked } = $derived(steps[step])}
        <li class="slip stack" data-step={step}>
          <div class="row">
            <h2>{at + 1}. {t(`lists.${step}`)}</h2>
            {#if n && step !== 'gifts'}<span class="tag ok">{t(`lists.${step}.count`, { n })}</span>{/if}
          </div>
          <p>{t(`lists.${step}.more`)}</p>
          <p class="row">
            {#if blocked && (step === 'subscribers' || step === 'members')}
              <a class="button" href={FIRST[step]}>{t(`lists.${step}.first`)}</a>
            {:else}
              <a class="button" href="/admin/move-in/{step}">
                {t(`lists.${step}.import`)}
              </a>
            {/if}
            <button class="button quiet" type="button" onclick={() => saveTemplate(TEMPLATES[step])}>
              {t('lists.template')}
            </button>
          </p>
        </li>
      {/each}
    </ol>
    {#if steps.untold}
      <p class="note">{t('lists.send')} <a href="/admin/move-in/tickets">{t('lists.send.do')}</a></p>
    {/if}
  {/snippet}
</Loaded>

<style>
  li {
    gap: var(--s2);
  }
  li,
  li p,
  h2 {
    margin-block: 0;
  }
  .note {
    margin-block-start: var(--s4);
  }
</style>
