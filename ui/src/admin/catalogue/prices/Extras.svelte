<!-- What prices are made of besides: which categories cost the same, fees, taxes, the currency. Folded away, since it seldom changes. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { language } from '$lib/i18n/words.svelte';
  import { type Fault, regrouped, type Sheet, type TaxRow } from './sheet';
  import { word } from 'texts:admin-prices';

  /** `fresh`: nothing has a price yet, so that these are looked for as well. */
  let { sheet = $bindable(), faults, places, fresh, seated = false, children }: { seated?: boolean; sheet: Sheet; faults: Fault[]; places: Map<string, number>; fresh: boolean; children?: Snippet } = $props();
  const CURRENCIES = ['EUR', 'CHF', 'GBP', 'TRY', 'USD', 'CAD', 'AUD', 'CZK', 'DKK', 'HUF', 'JPY', 'NOK', 'PLN', 'SEK'];

  /** What is open stays so when its last fault is mended: somebody writes there. */
  // svelte-ignore state_referenced_locally
  let open = $state(fresh);
  $effect(() => {
    if (faults.some((fault) => /^(fee|tax)\//.test(fault.at))) open = true;
  });
  /** Fields that have been left. A new one is not marked as wrong before that. */
  let visited: string[] = $state([]);
  const wrong = (at: string) => faults.find((fault) => fault.at === at && (fault.what === 'mixed' || fault.what === 'vat' || (fault.what === 'kind' && fault.name) || visited.includes(at)));
  const currencies = $derived([...new Set([sheet.currency, ...CURRENCIES])]);
  const currencyName = (code: string) => `${code} · ${new Intl.DisplayNames([language()], { type: 'currency' }).of(code) ?? code}`;
  /** On tickets, on fees, or on both, as a choice has it. */
  const ON = { both: ['tickets', 'fees'], tickets: ['tickets'], fees: ['fees'] } as const;
  const onOf = (on: string[]) => (on.length > 1 ? 'both' : (on[0] ?? 'both')) as keyof typeof ON;
  /** Somebody who overwrites the name may be entering another tax, so the kind has to be chosen again. */
  function rename(tax: TaxRow, name: string): void {
    const isOverwritten = tax.name !== '' && name[0] !== tax.name[0];
    if (isOverwritten) tax.kind = '';
    tax.name = name;
  }
  const said = (at: string) => {
    const fault = wrong(at);
    return fault && word(`prices.wrong.${fault.what}`, { name: fault.name });
  };
</script>

{#snippet why(at: string)}{@const text = said(at)}{#if text}<span class="wrong">{text}</span>{/if}{/snippet}

<svelte:document onfocusout={({ target }) => { const { id } = target as Element; if (faults.some(({ at }) => at === id)) queueMicrotask(() => visited.push(id)); }} />
{#if sheet.groups.length}<details class="card"><summary>{word(seated ? 'prices.groups' : 'prices.groups.standing')}</summary>
  <div class="in stack">
    {#if seated}<p class="small dim">{word('prices.groups.hint')}</p>{/if}
    <div class="lines">
      {#each sheet.groups as group (group.id)}
        <fieldset class="line"><legend class="vh">{group.name}</legend>
          <label class="field"><span>{word('prices.group.fee.of', { name: group.name })}</span><input class="few" inputmode="decimal" id="{group.id}/fee" placeholder="0" aria-invalid={!!wrong(`${group.id}/fee`)} bind:value={group.fee} />{@render why(`${group.id}/fee`)}</label>
          {#each seated || places.size > 1 ? group.categories : [] as category (category)}
            <label class="field"><span>{word(seated ? 'prices.category' : 'prices.category.standing', { name: category, n: places.get(category) ?? 0 })}</span>
              <select value={group.id} onchange={(e) => (sheet = regrouped(sheet, category, e.currentTarget.value))}>{#each sheet.groups as other (other.id)}<option value={other.id}>{other.name}</option>{/each}{#if group.categories.length > 1}<option value="">{word('prices.category.own')}</option>{/if}</select></label>
          {/each}
        </fieldset>
      {/each}
    </div>
  </div>
</details>{/if}

<details class="card" bind:open><summary>{word('prices.extras')}</summary>
  <div class="in stack">
    {#each sheet.fees as fee, nth (fee)}
      <fieldset class="line"><legend class="vh">{word('prices.fee')}</legend>
        <label class="field"><span>{word('prices.fee.name')}</span><input maxlength="64" id="fee/{nth}/name" aria-invalid={!!wrong(`fee/${nth}/name`)} bind:value={fee.name} />{@render why(`fee/${nth}/name`)}</label>
        <label class="field"><span>{word('prices.fee.value')}</span><input class="few" inputmode="decimal" id="fee/{nth}/value" aria-invalid={!!wrong(`fee/${nth}/value`)} bind:value={fee.value} />{@render why(`fee/${nth}/value`)}</label>
        <label class="field"><span>{word('prices.fee.unit')}</span><select bind:value={fee.share}><option value={false}>{sheet.currency}</option><option value={true}>{word('prices.fee.share')}</option></select></label>
        <label class="field"><span>{word('prices.fee.per')}</span><select bind:value={fee.per}><option value="ticket">{word('prices.fee.per.ticket')}</option><option value="order">{word('prices.fee.per.order')}</option></select></label>
        <button class="button quiet stop" type="button" onclick={() => (sheet.fees = sheet.fees.filter((of) => of !== fee))}>{word('prices.remove')}</button>
      </fieldset>
    {/each}
    <button class="button" type="button" disabled={sheet.fees.length >= 10} onclick={() => (sheet.fees = [...sheet.fees, { name: sheet.fees.length ? '' : word('prices.fee.usual'), value: '', share: false, per: 'ticket' }])}>{word('prices.fee.add')}</button>
    {#each sheet.taxes as tax, nth (tax)}
      <fieldset class="line"><legend class="vh">{word('prices.tax')}</legend>
        <label class="field"><span>{word('prices.tax.name')}</span><input maxlength="64" id="tax/{nth}/name" aria-invalid={!!wrong(`tax/${nth}/name`)} bind:value={() => tax.name, (name) => rename(tax, name)} />{@render why(`tax/${nth}/name`)}</label>
        <label class="field kind">
          <span>{word('prices.tax.kind')}</span>
          <select id="tax/{nth}/kind" aria-invalid={!!wrong(`tax/${nth}/kind`)} bind:value={tax.kind}>
            {#if !tax.kind}<option value="">{word('prices.tax.kind.choose')}</option>{/if}
            {#if tax.kind === 'named'}<option value="named">{word('prices.tax.kind.named')}</option>{/if}
            <option value="vat">{word('prices.tax.kind.vat')}</option>
            <option value="levy">{word('prices.tax.kind.levy')}</option>
          </select>
          {@render why(`tax/${nth}/kind`)}
        </label>
        <label class="field"><span>{word('prices.tax.rate')}</span><input class="few" inputmode="decimal" id="tax/{nth}/rate" aria-invalid={!!wrong(`tax/${nth}/rate`)} bind:value={tax.rate} />{@render why(`tax/${nth}/rate`)}</label>
        <label class="field"><span>{word('prices.tax.how')}</span><select id="tax/{nth}/included" aria-invalid={!!wrong(`tax/${nth}/included`)} bind:value={tax.included}><option value={true}>{word('prices.tax.included')}</option><option value={false}>{word('prices.tax.top')}</option></select>{@render why(`tax/${nth}/included`)}</label>
        <label class="field"><span>{word('prices.tax.on')}</span><select value={onOf(tax.on)} onchange={(e) => (tax.on = [...ON[e.currentTarget.value as keyof typeof ON]])}>{#each ['both', 'tickets', 'fees'] as const as on (on)}<option value={on}>{word(`prices.tax.on.${on}`)}</option>{/each}</select></label>
        <button class="button quiet stop" type="button" onclick={() => (sheet.taxes = sheet.taxes.filter((of) => of !== tax))}>{word('prices.remove')}</button>
      </fieldset>
    {/each}
    <button class="button" type="button" disabled={sheet.taxes.length >= 10} onclick={() => (sheet.taxes = [...sheet.taxes, { name: sheet.taxes.length ? '' : word('prices.tax.usual'), kind: sheet.taxes.length ? '' : 'vat', rate: '', included: sheet.taxes[0]?.included ?? true, on: ['tickets', 'fees'] }])}>{word('prices.tax.add')}</button>
    {#if sheet.groups.length || sheet.fees.some((fee) => !fee.share)}<label class="field"><span>{word('prices.currency')}</span><select class="currency" bind:value={sheet.currency}>{#each currencies as code (code)}<option value={code}>{currencyName(code)}</option>{/each}</select></label>{/if}
    {@render children?.()}
  </div>
</details>

<style>
  summary { padding: var(--s2) var(--s4); min-block-size: calc(var(--control) + var(--s3)); align-content: center; font-weight: 650; cursor: pointer; }
  .in { padding: 0 var(--s4) var(--s4); }
  .lines { display: grid; gap: var(--s3); }
  .line { display: flex; flex-wrap: wrap; gap: var(--s3); align-items: start; border: 0; padding: 0 0 var(--s3); margin: 0; border-block-end: 1px solid var(--hair); }
  .line > .button { margin-block-start: 1.35rem; }
  .line .field { flex: 0 1 auto; }
  .kind { inline-size: 12rem; }
  .few { inline-size: 6rem; }
  .currency { inline-size: auto; max-inline-size: 100%; }
</style>
