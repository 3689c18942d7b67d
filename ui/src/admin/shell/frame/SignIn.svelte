<!-- Nobody who works here is signed in. The account's page signs in, and leads back. -->
<script lang="ts">
  import Title from '$lib/components/Title.svelte';
  import { here } from '$lib/navigation/router.svelte';
  import { ended, who } from '$admin/shared/session/session.svelte';
  import { tell } from 'texts:admin';

  const way = () => `/account?next=${encodeURIComponent(here.path)}`;
  // Whoever comes new has nothing to read first.
  if (!who() && !ended()) location.replace(way());
</script>

<Title text={tell('sign.in')} />
{#if who() || ended()}
  <div class="slip enter">
    <h1>{tell('sign.in')}</h1>
    {#if ended()}<div class="note warn" role="status"><p>{tell('sign.ended')}</p></div>
    {:else}<p>{tell('sign.nothing', { email: who() })}</p>{/if}
    <p><a class="button main" href="{way()}&again">{tell('sign.in')}</a></p>
  </div>
{/if}

<style>
  .enter { max-inline-size: 520px; margin: var(--s6) auto; display: grid; gap: var(--s4); }
  h1 { font-size: 2rem; margin: 0; }
</style>
