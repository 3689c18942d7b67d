<!-- The phases of a renewal and today's place in them. They decide who may take a seat. -->
<script lang="ts">
  import { now } from '$lib/api/now.svelte';
  import { dayKey } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { today } from '$admin/kit/time/days';
  import { daysBetween } from '$admin/kit/time/wall';
  import { type Step, stepsOf } from './renewal-figures';
  import { deadline, type Renewal } from './renewal';
  import { t } from 'texts:admin-renewal';

  let { renewal, zone }: { renewal: Renewal; zone: string } = $props();
  const daysLeft = (until: string) => daysBetween(today(zone), dayKey(until, zone));

  function statusOf({ status, until }: Step): string {
    if (status !== 'now' || !until) return t(`renew.step.${status}`);
    if (renewal.paused) return t('renew.step.on_hold');
    const n = daysLeft(until);
    return n > 0 ? t('renew.step.days', { n }) : t('renew.step.today');
  }
</script>

<ol class="plain slip" aria-label={t('renew.steps')}>
  {#each stepsOf(renewal, now()) as step (step.phase)}
    {const when = $derived(step.until ?? step.from)}
    <li data-status={step.status} aria-current={step.status === 'now' ? 'step' : undefined}>
      <strong>{t(`renew.step.${step.phase}`)}</strong>
      <span class={step.status === 'now' ? 'tag on' : 'vh'}>{statusOf(step)}</span>
      <div class="small dim">
        {#if when}<Filled text={t(step.until ? 'renew.until' : 'renew.from')} when={deadline(when, zone)} />
        {:else}{t('renew.no_date')}{/if}
      </div>
    </li>
  {/each}
</ol>

<style>
  ol {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 9rem), 1fr));
    gap: var(--s3) var(--s1);
    margin-block: 0 var(--gap);
  }
  li {
    padding: var(--s2) var(--s2) 0 0;
    border-block-start: 0.375rem solid var(--hair);
  }
  [data-status='over'] {
    border-color: var(--line);
  }
  [data-status='now'] {
    border-color: var(--accent);
  }
</style>
