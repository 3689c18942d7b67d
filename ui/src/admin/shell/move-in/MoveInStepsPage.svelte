<!-- The lists that a house brings along, in the order in which to import them, and what it has of each. -->
<script lang="ts">
  import { word } from 'texts:admin-lists';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import { saveTemplate, TEMPLATES } from '$admin/imports/lists/template';
  import { organization } from '$admin/shared/session/session.svelte';
  import { readProgress, STEPS } from './progress';

  const progress = Query.of(() => readProgress(organization() ?? ''));
  const FIRST = { subscribers: '/admin/subscriptions/new', members: '/admin/memberships/new' };
</script>

<Head title={word('lists.move_in')} />
<p class="lead">{word('lists.move_in.lead')}</p>
<Loaded of={progress}>
  {#snippet children(steps)}
    <ol class="plain stack">
      {#each STEPS as step, at (step)}
        {@const { n, blocked } = steps[step]}
        <li class="slip stack" data-step={step}>
          <div class="row">
            <h2>{at + 1}. {word(`lists.${step}`)}</h2>
            {#if n}<span class="tag ok">{word(`lists.${step}.count`, { n })}</span>{/if}
          </div>
          <p>{word(`lists.${step}.more`)}</p>
          <p class="row">
            {#if blocked && (step === 'subscribers' || step === 'members')}
              <a class="button" href={FIRST[step]}>{word(`lists.${step}.first`)}</a>
            {:else}
              <a class="button" href="/admin/move-in/{step}">
                {word(`lists.${step}.import`)}
              </a>
            {/if}
            <button class="button quiet" type="button" onclick={() => saveTemplate(TEMPLATES[step])}>
              {word('lists.template')}
            </button>
          </p>
        </li>
      {/each}
    </ol>
    {#if steps.untold}
      <p class="note">{word('lists.send')} <a href="/admin/move-in/tickets">{word('lists.send.do')}</a></p>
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
