<!-- Shows what two customers become, for the record that staff choose to keep, and merges them. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given } from '$lib/api/client';
  import { sum } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { calendarDay } from '$admin/kit/money/format';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import {
    amounts,
    contactLine,
    type Customer,
    customerName,
    pairOf,
    type Profile,
  } from '$admin/shared/customers/customer';
  import { formOf } from '$admin/shared/customers/customer-form';
  import { t } from 'texts:admin+admin-customers';

  type Props = { pair: [Customer, Customer]; ondone: (kept: Profile) => unknown; onno: () => void };
  let { pair, ondone, onno }: Props = $props();
  const FIELDS = [
    'number',
    'salutation',
    'title',
    'name',
    'emails',
    'phone',
    'postal_address',
    'access_needs',
    'tags',
    'notes',
  ] as const;
  // The page behind the dialog reads its customer again after the merge, which must not start another preview.
  const [first, second] = untrack(() => pair);
  const credit = [...first.totals.credit, ...second.totals.credit];
  const sums = [...new Set(credit.map(({ currency }) => currency))].map((currency) =>
    sum(
      credit.filter((one) => one.currency === currency),
      currency,
    ),
  );
  let keptId = $state(second.totals.orders > first.totals.orders ? second.id : first.id);
  const request = $derived(pairOf(keptId, keptId === first.id ? second.id : first.id));
  const merged = new Query(
    () => request,
    (asked) => given(client.GET('/api/v1/customers/{customer}/merges/{other}/preview', asked)),
  );
  const preview = $derived(merged.current);
  const stopsMarketing = $derived(
    [...first.consents, ...second.consents].some(
      ({ channel, state }) =>
        state === 'granted' && preview?.consents.some((one) => one.channel === channel && one.state === 'refused'),
    ),
  );

  const merge = async (headers: Record<string, string>) =>
    ondone(await given(client.PUT('/api/v1/customers/{customer}/merges/{other}', { ...request, headers })));
</script>

<ActionDialog
  title={t('cus.merge.keep')}
  does={t('cus.merge.do', { name: customerName(keptId === first.id ? first : second) })}
  ready={!!preview}
  {request}
  run={merge}
  {onno}
>
  {#if first.household && first.household === second.household}<p class="note warn">
      {t('cus.merge.household')}
    </p>{/if}
  {#each [first, second] as one (one.id)}
    <label class="check">
      <input type="radio" name="kept" value={one.id} bind:group={keptId} />
      <span><strong>{customerName(one)}</strong><br />{contactLine(one)}</span>
    </label>
  {/each}
  {#if preview}
    {const after = $derived(formOf(preview.details))}
    <h3>{t('cus.merge.after')}</h3>
    <dl class="pairs">
      {#each FIELDS.filter((field) => after[field]) as field (field)}<dt>{t(`cus.field.${field}`)}</dt>
        <dd>{after[field]}</dd>{/each}
      <dt>{t('nav.orders')}</dt>
      <dd>{first.totals.orders + second.totals.orders}</dd>
      {#if sums.length}<dt>{t('cus.credit')}</dt>
        <dd><Exact text={amounts(sums)} /></dd>{/if}
      {#each preview.moved_memberships as { id, scheme_name, valid_from, valid_until } (id)}
        <dt>{t('cus.merge.moved')}</dt>
        <dd data-moved>
          {scheme_name}: <Exact text="{calendarDay(valid_from ?? '')} – {calendarDay(valid_until ?? '')}" />
        </dd>
      {/each}
      {#each preview.consents as { channel, state } (channel)}
        <dt>{t('cus.marketing')}</dt>
        <dd>{t(`cus.channel.${channel}`)}: {t(`cus.state.${state}`)}</dd>
      {/each}
    </dl>
  {/if}
  {#if stopsMarketing}<p class="note warn">{t('cus.merge.refusal')}</p>{/if}
  <p class="dim">{t('cus.merge.more')}</p>
  {#if merged.problem}<Refusal problem={merged.problem} retry={merged.reload} />{/if}
</ActionDialog>

<style>
  dd,
  span {
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
</style>
