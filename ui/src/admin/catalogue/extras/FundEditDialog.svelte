<!-- Creates or changes one fund. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import Amount from '$admin/kit/money/Amount.svelte';
  import { shared } from '$admin/kit/money/words';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import Field from '$admin/kit/Field.svelte';
  import { amountOf, textOf } from '$admin/kit/money/amounts';
  import { t } from 'texts:admin-extras';

  type Props = { fund: Schemas['Fund'] | undefined; currency: string; ondone: () => void; onno: () => void };
  let { fund, currency, ondone, onno }: Props = $props();
  const SUGGESTIONS = 6;
  const typed = $state(
    untrack(() => ({
      name: fund?.name ?? '',
      description: fund?.description ?? '',
      offered: fund?.offered ?? true,
      amounts: Array.from({ length: SUGGESTIONS }, (_, n) =>
        fund?.amounts[n] ? textOf(fund.amounts[n], currency) : '',
      ),
    })),
  );
  const amounts = $derived(typed.amounts.filter((text) => text.trim()).map((text) => amountOf(text, currency) ?? 0));

  async function save(headers: Record<string, string>): Promise<void> {
    const body = {
      name: typed.name.trim(),
      description: typed.description.trim(),
      offered: typed.offered,
      amounts: [...new Set(amounts)].sort((a, b) => a - b),
    };
    if (fund) await given(client.PATCH('/api/v1/funds/{fund}', { params: { path: { fund: fund.id } }, headers, body }));
    else await given(client.POST('/api/v1/funds', { headers, body }));
    ondone();
  }
</script>

<ActionDialog
  title={fund?.name ?? t('setup.fund.new')}
  does={shared('books.save')}
  ready={amounts.every(Boolean)}
  request={typed}
  run={save}
  {onno}
>
  <Field label={t('setup.name')} required pattern=".*\S.*" maxlength={200} bind:value={typed.name} />
  <label class="field">
    <span>{t('setup.description')}</span>
    <textarea rows="3" maxlength="500" bind:value={typed.description}></textarea>
  </label>
  <p class="small dim">{t('setup.fund.amounts')}</p>
  <div class="fields">
    {#each typed.amounts as text, n (n)}
      <Amount
        label={t('setup.fund.amount', { n: n + 1 })}
        {currency}
        wrong={amountOf(text, currency) === 0 ? t('setup.fund.amount.zero') : ''}
        bind:text={() => text, (to) => (typed.amounts[n] = to)}
      />
    {/each}
  </div>
  <div>
    <label class="check"><input type="checkbox" bind:checked={typed.offered} />{t('setup.fund.offered')}</label>
    <p class="small dim">{t('setup.fund.offered.hint')}</p>
  </div>
</ActionDialog>

<style>
  .fields {
    grid-template-columns: repeat(auto-fit, minmax(7.5rem, 1fr));
  }
  p {
    margin: 0;
  }
</style>
