<!-- On Today, for as long as a step is open: what a house needs before it is live. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import { example, fill } from '$admin/shared/example/example.svelte';
  import { TOPICS } from '$admin/shared/navigation/help';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { may, usesOtherRegister } from '$admin/shared/session/session.svelte';
  import { readSteps, skip, type StepName } from './setup-steps';
  import { t } from 'texts:admin-example+admin-setup';

  /** `onfilled` is called once there is an example. */
  let { isSelling, onfilled }: { isSelling: boolean; onfilled: () => void } = $props();
  const CONFIG = '[payments]\nown_accounts = true';
  const filling = new Work();
  const found = new Query(() => isSelling, readSteps);
  const steps = $derived(found.value ?? []);
  const next = $derived(steps.find(({ state }) => state === 'open'));
  const done = $derived(steps.filter(({ state }) => state === 'done').length);
  const isNew = $derived(may('manage') && !isSelling);
  const desk = new Query(
    () => (may('manage') && !!next) || undefined,
    () => given(client.GET('/api/v1/desk-settings')),
  );
  /** Until there is a venue, the country is not known. */
  const namesRegister = $derived(
    !usesOtherRegister() && (next?.name === 'venue' || desk.value?.other_register_proposed),
  );

  function skipStep(name: StepName): void {
    skip(name);
    void found.reload();
  }
  const addExample = () =>
    filling.do(async () => {
      await fill();
      onfilled();
    });
</script>

{#if next}
  <section class="card" aria-labelledby="checklist" data-checklist={next.name}>
    <header>
      <h2 id="checklist">{t('live')}</h2>
      <span class="dim push">{t('live.progress', { n: done, all: steps.length })}</span>
    </header>
    <ol class="plain todo">
      {#each steps as { name, state, text, links = [], needsConfiguration, maySkip }, nth (name)}
        <li class={[state, { later: isSelling && name !== next.name }]} data-step={name} data-state={state}>
          <span class={['sign', { ok: state === 'done' }]} aria-hidden="true">{state === 'done' ? '✓' : nth + 1}</span>
          <div class="what">
            <b>{t(`live.${name}`)}</b>
            {#if state === 'done'}<span class="vh">{t('live.done')}</span>{/if}
            {#if state === 'skipped'}<span class="tag">{t('live.skipped')}</span>{/if}
            {#if text}<p class="small dim">{t(text)}</p>{/if}
            {#if needsConfiguration}
              <details class="small">
                <summary>{t('live.payments.how')}</summary>
                <p>{t('live.payments.config')}</p>
                <pre translate="no">{CONFIG}</pre>
                <p><a href={TOPICS.providers} target="_blank">{t('live.payments.other')}</a></p>
              </details>
            {/if}
          </div>
          {#each links as { href, label }, place (href)}
            <a class={['button', { main: name === next.name && !place }]} {href}>{t(label)}</a>
          {/each}
          {#if maySkip}
            <button class="button quiet" type="button" onclick={() => skipStep(name)}>{t('live.skip')}</button>
          {/if}
        </li>
      {/each}
    </ol>
    {#if namesRegister || isNew}
      <footer class="stack">
        {#if namesRegister}
          <p>{t('live.register')} <a href="/admin/register">{t('live.register.see')}</a></p>
        {/if}
        {#if isNew}<p><a href="/admin/move-in">{t('live.moving')}</a></p>{/if}
        {#if isNew && !example()}
          <p class="row">
            <span>{t('example.offer')} {t('example.offer.more')}</span>
            <button class="button" type="button" disabled={filling.busy} onclick={addExample}>
              {t('example.fill')}
            </button>
          </p>
        {/if}
        {#if filling.problem}<Refusal problem={filling.problem} />{/if}
      </footer>
    {/if}
  </section>
{/if}

<style>
  section {
    margin-block-end: var(--gap);
  }
  li {
    flex-wrap: wrap;
  }
  li:is(.done, .skipped) {
    min-block-size: 0;
    padding-block: var(--s1);
  }
  .done b {
    font-weight: 400;
  }
  .what {
    flex: 1 1 15rem;
    min-inline-size: 0;
  }
  p {
    max-inline-size: none;
  }
  .what p {
    margin: 0;
  }
  summary {
    min-block-size: var(--item);
    align-content: center;
    cursor: pointer;
    color: var(--accent);
  }
  pre {
    margin-block: var(--s2);
    padding: var(--s2) var(--s3);
    border-radius: var(--r-control);
    background: var(--soft);
  }
  @media (max-width: 40em) {
    .what {
      flex-basis: 80%;
    }
    /* Tonight's performances have to stay on a phone's first screen. */
    li.later:not(.open),
    .later :is(p, details) {
      display: none;
    }
  }
</style>
