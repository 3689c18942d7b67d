<!-- Asks for a customer. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { contactLine, type Customer, customerName } from './customer';
  import CustomerEditDialog from './CustomerEditDialog.svelte';
  import CustomerNameField from './CustomerNameField.svelte';
  import { t } from 'texts:admin-customers';

  type Props = {
    title: string;
    does: string;
    hint?: string;
    except?: string;
    /** Offers to add somebody who is not a customer yet. */
    mayAdd?: boolean;
    /** More fields, below the customer. */
    children?: Snippet;
    onchosen: (customer: Customer) => unknown;
    onno: () => void;
  };
  let { title, does, hint, except, mayAdd, children, onchosen, onno }: Props = $props();
  let isAdding = $state(false);
  let typed = $state('');
  let chosen: Customer | undefined = $state.raw();
</script>

<ActionDialog
  {title}
  titleId="choose-title"
  {does}
  ready={!!chosen}
  run={async () => chosen && onchosen(chosen)}
  {onno}
>
  <div class="stack">
    <CustomerNameField label={t('cus.search')} isSearch {except} bind:value={typed} onpick={(one) => (chosen = one)} />
    {#if chosen}<p class="note" role="status">
        <strong>{customerName(chosen)}</strong><br />{contactLine(chosen)}
      </p>
    {:else if mayAdd}
      <div><button class="button" type="button" onclick={() => (isAdding = true)}>{t('cus.add')}</button></div>
    {/if}
    {@render children?.()}
    {#if hint}<p class="dim">{hint}</p>{/if}
  </div>
</ActionDialog>
{#if isAdding}<CustomerEditDialog
    onsaved={(saved) => ([chosen, isAdding] = [saved, false])}
    onno={() => (isAdding = false)}
  />{/if}

<style>
  /* The suggestions need room inside the dialog. */
  .stack {
    min-block-size: 16rem;
  }
</style>
