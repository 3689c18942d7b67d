<!-- What an app's developer needs, shown once after it was registered. -->
<script lang="ts">
  import { copy } from '$lib/components/copy';
  import type { App } from './app';
  import { word } from 'texts:admin-apps';

  let { app }: { app: App } = $props();
  let copied = $state('');
  const rows = $derived([
    ['apps.id', app.id] as const,
    ...(app.secret ? [['apps.secret', app.secret] as const] : []),
    ['apps.discovery', `${location.origin}/.well-known/openid-configuration`] as const,
  ]);
</script>

<section class="card narrow" aria-labelledby="made">
  <header><h2 id="made" role="status">{word('apps.made', { name: app.name })}</h2></header>
  <div class="in stack">
    {#if app.secret}<p class="note warn">{word('apps.once')}</p>{:else}<p>{word('apps.no.secret')}</p>{/if}
    {#each rows as [key, text] (key)}
      <div class="field"><span>{word(key)}</span>
        <span class="row"><code data-of={key}>{text}</code><button class="button" type="button" aria-label="{word('apps.copy')}: {word(key)}" onclick={async () => (copied = (await copy(text)) ? key : '')}>{word(copied === key ? 'apps.copied' : 'apps.copy')}</button></span></div>
    {/each}
    <a class="button" href="/admin/apps">{word('apps.done')}</a>
  </div>
</section>

<style>
  .narrow { max-inline-size: 42rem; }
  .row { display: flex; flex-wrap: nowrap; align-items: center; justify-content: space-between; }
  code { overflow-wrap: anywhere; min-inline-size: 0; user-select: all; }
</style>
