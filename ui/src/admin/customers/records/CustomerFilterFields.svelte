<!-- A field for each filter of the list. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { every } from '$lib/api/every';
  import { CHANNELS } from '$domain/marketing/channels';
  import { Work } from '$lib/components/work.svelte';
  import { readFunds } from '$admin/catalogue/extras/read-extras';
  import { readSchemes } from '$admin/shared/subscriptions/read-memberships';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { organization } from '$admin/shared/session/session.svelte';
  import { type FilterName, FILTERS, type Filters } from '$admin/shared/customers/filters';
  import { t } from 'texts:admin-customers';

  let { filters, onchange }: { filters: Filters; onchange: (change: Filters) => void } = $props();
  type Choice = [value: string, label: string];
  const work = new Work();
  let events: Choice[] = $state.raw([]);
  let tags: Choice[] = $state.raw([]);
  let schemes: Choice[] = $state.raw([]);
  let funds: Choice[] = $state.raw([]);
  void work.do(async () => {
    const [all, counts, allSchemes, allFunds] = await Promise.all([
      every((page) =>
        given(client.GET('/api/v1/events', { params: { query: { ...page, organization: organization() } } })),
      ),
      given(client.GET('/api/v1/customer-counts')),
      readSchemes(),
      readFunds(),
    ]);
    events = all.sort((a, b) => a.title.localeCompare(b.title)).map(({ id, title }) => [id, title]);
    tags = Object.keys(counts.tags).map((tag) => [tag, tag]);
    schemes = allSchemes.map(({ id, name }) => [id, name]);
    funds = allFunds.map(({ id, name }) => [id, name]);
  });

  const yesOrNo: Choice[] = $derived([
    ['true', t('yes')],
    ['false', t('no')],
  ]);
  /** The other filters are numbers. */
  const choices: Partial<Record<FilterName, Choice[]>> = $derived({
    tag: tags,
    scheme: schemes,
    fund: funds,
    consent: CHANNELS.map((one) => [one, t(`cus.channel.${one}`)]),
    bought: events,
    came: events,
    access_needs: yesOrNo,
    institution: yesOrNo,
    balance: (['unpaid', 'owed', 'credit'] as const).map((one) => [one, t(`cus.segment.${one}`)]),
  });
  const needs: Partial<Record<FilterName, Choice[]>> = $derived({
    scheme: schemes,
    lapsing_days: schemes,
    fund: funds,
  });
  const shown = $derived(FILTERS.filter((name) => filters[name] || needs[name]?.length !== 0));
  function change({ currentTarget: field }: { currentTarget: HTMLInputElement | HTMLSelectElement }): void {
    if (field.reportValidity()) onchange({ [field.name]: field.value });
  }
</script>

{#if work.problem}<Refusal problem={work.problem} />{/if}
<div class="in fields">
  {#each shown as name (name)}
    <label class="field">
      <span>{t(`cus.filter.${name}`)}</span>
      {#if choices[name]}
        <select {name} value={filters[name] ?? ''} onchange={change}>
          <option value="">{t('cus.any')}</option>
          {#each choices[name] as [value, label] (value)}<option {value}>{label}</option>{/each}
        </select>
      {:else}
        <input {name} type="number" min="1" max="9999" value={filters[name] ?? ''} oninput={change} />
      {/if}
    </label>
  {/each}
</div>

<style>
  .fields {
    align-items: end;
    border-block-end: 1px solid var(--hair);
  }
</style>
