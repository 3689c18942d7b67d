<!-- Carries this season's subscribers over to next season's subscription, after a preview of who keeps which seats. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { locale } from '$lib/i18n/format';
  import { Work } from '$lib/components/work.svelte';
  import { go, here } from '$lib/navigation/router.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { readWithoutPasses, spanOf, type Subscription } from '$admin/shared/subscriptions/subscription';
  import { everybody } from './renewal-figures';
  import RolloverLeftOutList from './RolloverLeftOutList.svelte';
  import { type Outcome, readRenewal, renewalLink, rollOver } from './renewal';
  import UnusualSeatRightList from './UnusualSeatRightList.svelte';
  import { t } from 'texts:admin-renewal';

  let { subscription }: { subscription: Subscription } = $props();
  const KINDS = ['kept', 'substituted', 'moved', 'impossible'] as const;
  const work = new Work();
  let result: Outcome | undefined = $state.raw();

  const following = Query.of(readWithoutPasses);
  const wanted = $derived(new URLSearchParams(here.query).get('to'));
  const later = $derived(following.value?.filter(canFollow));
  const from = untrack(() => subscription.id);
  const chosen = $derived(later?.find(({ id }) => id === wanted));
  const choose = (to: string) => go(renewalLink(from, 'next', to ? { to } : {}), true);
  const endOf = ({ dates }: Subscription) => Date.parse(dates.at(-1)?.starts_at ?? '');
  const isEarly = $derived(Date.parse(chosen?.dates[0]?.starts_at ?? '') < endOf(subscription));

  /** One that has just been created is listed even if its dates are wrong, so that staff get the warning. */
  function canFollow(other: Subscription): boolean {
    const sharesDates = other.showtimes.some((id) => subscription.showtimes.includes(id));
    return !sharesDates && (other.id === wanted || endOf(other) > endOf(subscription));
  }
  const rolled = new Query(
    () => chosen?.id,
    (to) => {
      work.problem = result = undefined;
      return Promise.all([rollOver(to, { from, preview: true }), readRenewal(to)]);
    },
  );

  // The renewal's own page shows the progress, since a large house goes on after the server has answered.
  const confirm = (to: string) =>
    work.do(async () => {
      const outcome = await rollOver(to, { from, preview: false });
      if (outcome.left_out) result = outcome;
      else go(renewalLink(to));
    });
</script>

<Head title={t('renew.next')} back={{ href: `/admin/subscription/${from}`, name: subscription.name }} />
<p class="lead">{t('renew.next.lead')}</p>
<div class="stack">
  {#if following.problem}<Refusal problem={following.problem} retry={following.reload} />
  {:else if later}
    <div class="slip above">
      {#if later.length}
        <label class="field">
          <span>{t('renew.next.choose')}</span>
          <select disabled={work.busy} bind:value={() => chosen?.id ?? '', choose}>
            <option value="">{t('renew.choose')}</option>
            {#each later as { id, name, dates } (id)}<option value={id}>{name} ({spanOf(dates)})</option>{/each}
          </select>
        </label>
      {:else}<p>{t('renew.next.none')}</p>{/if}
      <a class={['button', { main: !later.length }]} href="/admin/subscriptions/new?after={from}">
        {t('renew.next.create')}
      </a>
    </div>
  {/if}
  <div class="stack" aria-live="polite">
    {#if isEarly}<p class="note warn">{t('renew.next.early', { span: spanOf(subscription.dates) })}</p>{/if}
    {#if rolled.problem}<Refusal problem={rolled.problem} retry={rolled.reload} />
    {:else if chosen && result}
      <RolloverLeftOutList outcome={result} />
      <p class="note good">{t('renew.next.done')}</p>
      <a class="button main" href={renewalLink(chosen.id)}>{t('renew.go')}</a>
    {:else if chosen && rolled.current}
      {const [outcome, renewal] = $derived(rolled.current)}
      {const n = $derived(KINDS.reduce((sum, kind) => sum + outcome[kind], 0))}
      {const hasSome = $derived(everybody(renewal).rights > 0)}
      <h2>{t('renew.preview')}</h2>
      <dl class="figures">
        {#each KINDS as kind (kind)}
          <div>
            <dt>{t(`renew.outcome.${kind}`)}</dt>
            <dd data-count>{outcome[kind].toLocaleString(locale())}</dd>
            <dd>{t(`renew.outcome.${kind}.more`)}</dd>
          </div>
        {/each}
      </dl>
      {#if outcome.in_arrears}<p class="note warn">{t('renew.arrears.n', { n: outcome.in_arrears })}</p>{/if}
      <UnusualSeatRightList rights={outcome.exceptions} />
      <RolloverLeftOutList {outcome} />
      {#if hasSome}<p class="note">{t('renew.next.some')}</p>{/if}
      {#if n || hasSome}
        <p class={['note', { warn: renewal.phase !== 'preparing' }]}>
          {t(renewal.phase === 'preparing' ? 'renew.next.quiet' : 'renew.invited_at_once')}
        </p>
        {#if work.problem}<Refusal problem={work.problem} />{/if}
        <button
          class="button main"
          type="button"
          aria-disabled={work.busy}
          onclick={() => work.busy || confirm(chosen.id)}
        >
          {hasSome ? t('renew.next.rest') : t('renew.next.do', { n })}
        </button>
        {#if work.busy}<label class="row"><progress></progress>{t('renew.working')}</label>{/if}
      {:else}<p class="note">{t('renew.next.nobody')}</p>{/if}
    {:else if chosen}<label class="row"><progress></progress>{t('renew.working')}</label>{/if}
  </div>
</div>

<style>
  dl,
  .above p {
    margin: 0;
  }
  .above p {
    flex-basis: 100%;
  }
  .field,
  select {
    min-inline-size: 0;
    max-inline-size: 100%;
  }
</style>
