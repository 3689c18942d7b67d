<!-- What keeps the organisation from taking or returning money online, each with its remedy. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { list, money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { dateTime } from '$admin/kit/time/days';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { role } from '$admin/shared/session/session.svelte';
  import { stripeMethodName } from './stripe-method-names';
  import { t } from 'texts:admin-payments';

  let { alerts, onchecked }: { alerts: Schemas['PaymentAlerts']; onchecked: () => Promise<void> } = $props();
  const work = new Work();
  const { refusals, account_problem: problem, refunds_awaiting_balance: waiting } = $derived(alerts);

  function check(): void {
    void work.do(async () => {
      await given(client.POST('/api/v1/stripe/check'));
      await onchecked();
    });
  }
</script>

{#if problem || refusals}
  <section class="note bad" aria-labelledby="payments-refused" data-alert="refused">
    <h2 id="payments-refused">{t(problem ? 'stripe.alert.account' : 'stripe.alert.refused')}</h2>
    {#if problem}<p>
        {t('stripe.alert.account.since', { when: dateTime(problem.since), reason: problem.reason })}
      </p>{/if}
    {#if refusals}
      <p>{t('stripe.alert.refused.count', { n: refusals.count, when: dateTime(refusals.first_at) })}</p>
      <p>{t('stripe.alert.refused.reason', { when: dateTime(refusals.last_at), reason: refusals.reason })}</p>
    {/if}
    <p>{t(alerts.own_account ? 'stripe.alert.remedy.own' : 'stripe.alert.remedy.shared')}</p>
    {#if alerts.own_account && role() === 'owner'}
      <p>
        <button class="button small" type="button" disabled={work.busy} onclick={check}>
          {t('stripe.alert.check')}
        </button>
      </p>
    {/if}
  </section>
  {#if work.problem}<Refusal problem={work.problem} />{/if}
{/if}
{#if alerts.refused_methods?.length}
  <section class="note warn" aria-labelledby="methods-refused" data-alert="methods">
    <h2 id="methods-refused">
      {t('stripe.alert.methods', { methods: list(alerts.refused_methods.map(stripeMethodName)) })}
    </h2>
    <p>
      {t('stripe.alert.methods.more')}
      {t(alerts.own_account ? 'stripe.alert.methods.own' : 'stripe.alert.remedy.shared')}
    </p>
  </section>
{/if}
{#if waiting}
  <section class="note warn" aria-labelledby="refunds-waiting" data-alert="balance">
    <h2 id="refunds-waiting">{t('stripe.alert.balance', { count: waiting.count })}</h2>
    <p>
      <Filled
        text={t('stripe.alert.balance.sum')}
        sum={waiting.amounts.map((amount) => money(amount)).join(' + ')}
        when={dateTime(waiting.since)}
      />
    </p>
    <p>{t(waiting.at_cluster_account ? 'stripe.alert.balance.shared' : 'stripe.alert.balance.own')}</p>
    <p>{t('stripe.alert.balance.then')}</p>
    <p class="row">
      {#each waiting.orders as order, index (order)}
        <a href="/admin/order/{order}">
          {t('stripe.alert.balance.order', { number: index + 1, n: waiting.orders.length })}
        </a>
      {/each}
    </p>
  </section>
{/if}

<style>
  section {
    margin-block-end: var(--s4);
    overflow-wrap: anywhere;
  }
  p {
    max-inline-size: none;
  }
</style>
