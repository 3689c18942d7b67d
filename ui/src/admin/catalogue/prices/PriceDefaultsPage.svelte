<!-- The setting for the VAT and fees that new events start with. -->
<script lang="ts">
  import { Work } from '$lib/components/work.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { toCome } from '$admin/shared/showtimes/programme';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { type Defaults, readDefaults, saveDefaults, withDefaults } from './defaults';
  import Extras from './Extras.svelte';
  import { faults as faultsOf, pricesOf, type Sheet, sheetOf } from './sheet';
  import UntaxedShowtimesNotice from './UntaxedShowtimesNotice.svelte';
  import { t } from 'texts:admin-prices';

  let { id: _ }: { id: string } = $props();
  const work = new Work();
  let sheet: Sheet | undefined = $state();
  let saved = $state('');
  let savedTaxes: Defaults['taxes'] = $state.raw([]);
  const faults = $derived(sheet ? faultsOf(sheet) : []);

  async function read(): Promise<Sheet> {
    const [defaults, [next]] = await Promise.all([readDefaults(), toCome(1)]);
    savedTaxes = defaults.taxes;
    // The next performance tells the house's currency.
    const tiers = next?.price_tiers.map((tier) => ({ ...tier, categories: [] })) ?? [];
    return { ...sheetOf(withDefaults({ price_tiers: tiers }, defaults), []), columns: [{ id: '', name: '' }] };
  }
  const stored = Query.of(read, { onvalue: (found) => (sheet = found) });

  const save = (entered: Sheet) =>
    work.do(async () => {
      const text = JSON.stringify(entered);
      savedTaxes = (await saveDefaults(pricesOf(entered))).taxes;
      saved = text;
    });
</script>

<Head title={t('prices.defaults')} />
{#if work.problem}<Refusal problem={work.problem} />{/if}
<Loaded of={stored} />
{#if sheet}
  <p>{t('prices.defaults.hint')}</p>
  <Extras bind:sheet {faults} places={new Map()} fresh>
    <p class="row">
      <button
        class="button main"
        type="button"
        disabled={work.busy || faults.length > 0}
        onclick={() => sheet && save(sheet)}
      >
        {t('prices.defaults.save')}
      </button>
      <span role="status">
        {#if faults[0]}{t(`prices.wrong.${faults[0].what}`, { name: faults[0].name })}
        {:else if saved === JSON.stringify(sheet)}{t('prices.defaults.saved')}{/if}
      </span>
    </p>
  </Extras>
  {#if savedTaxes.length}<UntaxedShowtimesNotice taxes={savedTaxes} />{/if}
{/if}
