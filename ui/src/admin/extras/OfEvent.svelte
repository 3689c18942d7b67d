<!-- On an event's page: the extras that it offers. A house without extras sees nothing. -->
<script lang="ts">
  import { readExtras } from './read';
  import { word } from 'texts:admin-extras';

  let { event }: { event: string } = $props();
  const reading = readExtras().catch(() => []);
</script>

{#await reading then extras}
  {@const own = extras.filter(({ events }) => events.includes(event))}
  {#if extras.length}
    <section class="card" data-event-extras>
      <header>
        <h2>{word('setup.extras')}</h2>
        <a class="button quiet push" href="/admin/extras">{word('setup.extras.all')}</a>
        <a class="button" href="/admin/extras/new?event={event}">{word('setup.extra.new')}</a>
      </header>
      <ul class="in plain">
        {#each own as { id, name, offered } (id)}
          <li>
            <a href="/admin/extras/{id}">{name}</a>
            {#if !offered}<span class="tag">{word('setup.extra.off')}</span>{/if}
          </li>
        {:else}<li class="dim">{word('setup.extras.not_here')}</li>{/each}
      </ul>
    </section>
  {/if}
{/await}

<style>
  ul {
    margin: 0;
  }
  li {
    padding-block: var(--s1);
    overflow-wrap: anywhere;
  }
</style>
