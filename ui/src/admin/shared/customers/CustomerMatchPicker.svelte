<!-- Asks whom a sale or reservation is for, when the typed address belongs to people of another name. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Problem } from '$lib/api/problem';
  import { list } from '$lib/i18n/format';
  import { Work } from '$lib/components/work.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import type { Caller } from './caller';
  import { type Customer, readCustomer } from './customer';
  import { t } from 'texts:admin-customers';

  type Props = {
    problem: Problem & { customers?: { id: string; name: string }[] };
    caller: Caller;
    isReserving?: boolean;
    /** It must not sell, because this customer's prices may differ, nor give their record a phone number that came with another name. */
    onpick: (customer: Customer) => void;
    onother: () => void;
  };
  let { problem, caller, isReserving = false, onpick, onother }: Props = $props();
  const work = new Work();
  const email = untrack(() => caller.email);
  const owners = $derived(problem.customers ?? []);
  // The question takes the focus, so that another Enter neither answers it nor asks again.
  function focus(question: HTMLElement): void {
    question.focus();
    question.scrollIntoView({ block: 'nearest' });
  }
</script>

{#if caller.email === email && !caller.customer}
  <fieldset class="note warn" tabindex="-1" data-who {@attach focus}>
    <legend class="vh">{t('cus.who')}</legend>
    <p role="alert">
      <strong>{t('cus.who')}</strong><br />
      {t(isReserving ? 'cus.who.owners.reserve' : 'cus.who.owners', {
        email,
        names: list(owners.map(({ name }) => name)),
      })}
    </p>
    {#each owners as { id, name } (id)}
      <button class="button wide" type="button" onclick={() => work.do(async () => onpick(await readCustomer(id)))}>
        {t('cus.who.pick', { name })}
      </button>
    {/each}
    {#if caller.name.trim()}
      <button class="button wide" type="button" onclick={onother}>
        {t(isReserving ? 'cus.who.other.reserve' : 'cus.who.other', { name: caller.name })}
      </button>
    {:else}<p>{t('cus.who.unnamed')}</p>{/if}
    {#if work.problem}<Refusal problem={work.problem} />{/if}
  </fieldset>
{/if}

<style>
  fieldset {
    display: grid;
    gap: var(--s2);
    min-inline-size: 0;
    overflow-wrap: anywhere;
  }
  p {
    margin: 0;
  }
  button {
    white-space: normal;
  }
</style>
