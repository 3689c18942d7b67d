<!-- The pages of a setting that has several. -->
<script lang="ts">
  import { viewer } from '$admin/shared/session/session.svelte';
  import { settingsFor } from './setting-list';

  let { current }: { current: string } = $props();
  const isCurrent = (href: string) => `${current}/`.startsWith(`${href}/`);
  const setting = $derived(settingsFor(viewer()).find(({ pages }) => pages.some(({ href }) => isCurrent(href))));
</script>

{#if setting && setting.pages.length > 1}
  <nav class="tabs sections" aria-label={setting.title}>
    {#each setting.pages as { href, title } (href)}
      <a {href} aria-current={isCurrent(href) ? 'page' : undefined}>{title}</a>
    {/each}
  </nav>
{/if}
