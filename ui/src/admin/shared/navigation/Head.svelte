<!-- The head of a page: where one is, what it is about, and at its end the next step. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Title from '$lib/components/Title.svelte';
  import { here, routeOf } from '$lib/navigation/router.svelte';
  import { viewer } from '$admin/shared/session/session.svelte';
  import { tell } from 'texts:admin';
  import { entryAt, tabsOf } from './menu';
  import { hrefOf } from './places';

  /** `window` is the window's title, where the page's alone would not say enough; `state` is for programs that read the page. */
  type Props = { title: string; sub?: string | Snippet; back?: { href: string; name: string }; window?: string; state?: string; children?: Snippet };
  let { title, sub, back, window = title, state, children }: Props = $props();
  const address = routeOf(here.path).id;
  const [page] = address.split('/');
  const entry = entryAt(address, viewer());
  const tabs = (entry && tabsOf(entry, viewer(), page)) ?? [];
  const isSetting = entry?.name === 'settings' && page !== 'settings';
</script>

<Title text={window} />
<header class="head">
  {#if isSetting}<a class="back" href="/admin/settings">{tell('nav.settings')} /</a>{/if}
  {#if back}<a class="back" href={back.href}>{back.name} /</a>{/if}
  <h1 data-state={state}>{title}</h1>
  {#if sub}<p class="sub">{#if typeof sub === 'string'}{sub}{:else}{@render sub()}{/if}</p>{/if}
  {#if children}<div class="do">{@render children()}</div>{/if}
</header>
{#if entry && tabs.length > 1 && tabs.some((tab) => tab.address === page)}
  <nav class="tabs sections" aria-label={tell(entry.label)}>
    {#each tabs as tab (tab.address)}<a href={hrefOf(tab.address)} aria-current={tab.address === page ? 'page' : undefined}>{tell(tab.label)}</a>{/each}
  </nav>
{:else if isSetting}
  {#await import('./SettingTabs.svelte').catch(() => undefined) then loaded}
    {#if loaded}<loaded.default current={hrefOf(address)} />{/if}
  {/await}
{/if}
