<!-- The browser's tab, the header and the footer of the shop, as they will look with what is in the form. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import Logo from '$lib/components/Logo.svelte';
  import { t } from 'texts:admin-branding';

  let { brand, phone }: { brand: Schemas['Brand']; phone: string } = $props();
  const logo = $derived(brand.logo?.files?.[0]);
  const icon = $derived(brand.icon?.files?.[0] ?? logo);
  const labels = $derived((brand.links ?? []).map(({ label }) => label).filter(Boolean));
</script>

<section class="slip stack" data-preview>
  <h2>{t('branding.preview')}</h2>
  <div class="browser">
    <div class="tab">
      {#if icon}<img src={icon.url} alt="" />{/if}{t('nav.programme')} · {brand.name}
    </div>
    {#each ['light', 'paper', 'dark'] as const as ground (ground)}
      <div class="ground on-{ground}">
        {#if logo}<Logo file={logo} alt="" paper={ground === 'paper' ? ['#ff9f7f'] : []} />{:else}<strong>
            {brand.name}
          </strong>{/if}
        <span>{t(`branding.preview.${ground}`)}</span>
      </div>
    {/each}
    {#if phone || brand.email || labels.length}
      <div class="ground bottom">
        {#each [phone, brand.email, ...labels].filter(Boolean) as text, n (n)}<span>{text}</span>{/each}
      </div>
    {/if}
  </div>
</section>

<style>
  .browser {
    border: 1px solid var(--hair);
    border-radius: var(--r-control);
    overflow: hidden;
    overflow-wrap: anywhere;
  }
  .tab,
  .ground {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2) var(--s4);
    padding: var(--s2) var(--s4);
  }
  .tab {
    gap: var(--s2);
    background: var(--soft);
  }
  .tab img {
    inline-size: 16px;
    block-size: 16px;
    object-fit: contain;
  }
  /* These are the colours of the customers' pages, whatever the staff pages look like. */
  .ground {
    color-scheme: light;
    justify-content: space-between;
    min-block-size: 3.5rem;
    background: #fffdfc;
    color: #21141a;
  }
  .on-paper {
    background: #ff9f7f;
  }
  .on-dark {
    color-scheme: dark;
    background: #150e12;
    color: #faf0ee;
  }
  .bottom {
    justify-content: flex-start;
    background: #f5eff0;
  }
</style>
