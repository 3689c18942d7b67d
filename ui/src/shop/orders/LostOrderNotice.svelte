<!-- Tells a buyer that a restore has lost their order, what happens next, and how to reach the box office. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { LostReason } from '$lib/api/problem';
  import { brand, ofHouse, wear } from '$lib/components/brand.svelte';
  import { t } from 'texts:lost-order';

  let { reason, organization }: { reason: LostReason; organization: string | undefined } = $props();
  const house = $derived(brand());
  const phone = $derived(house?.seller?.phone);
  $effect(() => {
    if (organization) void untrack(() => wear(organization));
  });
</script>

<h1 data-lost={reason}>{t(`missing.${reason}`)}</h1>
<p class="say">{t(`missing.${reason}.more`)}</p>
<p>{t(`missing.${reason}.next`)}</p>
<h2 class="rule">{house ? t('missing.contact.named', { name: house.name }) : t('missing.contact')}</h2>
<p>{t('missing.contact.more')}</p>
<p class="row">
  {#if house?.email}<a class="button" href="mailto:{house.email}">{house.email}</a>{/if}
  {#if phone}<a class="button" href="tel:{phone.replace(/\(0\)|[^\d+]/g, '')}">{phone}</a>{/if}
  <a href="/legal{ofHouse()}">{t('missing.contact.details')}</a>
</p>

<style>
  h1 {
    font-size: var(--t-2xl);
  }
  .say {
    margin-block: var(--s4);
  }
  a {
    overflow-wrap: anywhere;
  }
</style>
