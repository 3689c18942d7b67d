<!-- All settings that the viewer may open, each with its current value. -->
<script lang="ts">
  import { list } from '../../i18n/format';
  import { has } from '../fold';
  import Head from '../frame/Head.svelte';
  import { viewer } from '../session.svelte';
  import { tell } from 'texts:admin';
  import { GROUPS, settingsFor } from './list';
  import { needingAttention, refresh, summaries } from './summaries.svelte';
  import { word } from 'texts:admin-settings';

  let { id: _ }: { id: string } = $props();
  const TONES = { off: '', missing: 'warn', incomplete: 'warn', test: 'warn', check: 'warn', failing: 'bad' };
  let search = $state('');
  const found = $derived(
    settingsFor(viewer()).filter(({ name, title, also }) =>
      has(`${title} ${also} ${summaries[name]?.value ?? ''}`, search),
    ),
  );
  const unfinished = $derived(needingAttention());

  // An effect, because the values are worded again when the language changes.
  $effect(() => void refresh());
</script>

<Head title={tell('nav.settings')}>
  <input
    class="input"
    type="search"
    aria-label={word('settings.search')}
    placeholder={word('settings.search')}
    bind:value={search}
  />
</Head>
{#if unfinished[0] && !search}
  <div class="note warn row">
    <span class="what">
      <strong>{word('settings.attention', { n: unfinished.length })}:</strong>
      {list(unfinished.map(({ title }) => title))}
    </span>
    <a class="button main" href={unfinished[0].href}>{word('settings.open', { name: unfinished[0].title })}</a>
  </div>
{/if}
<div class="groups">
  {#each GROUPS as group (group)}
    {@const settings = found.filter((setting) => setting.group === group)}
    {#if settings.length}
      <section class="card">
        <header><h2>{word(`settings.group.${group}`)}</h2></header>
        <ul class="plain">
          {#each settings as { name, href, title } (name)}
            {@const summary = summaries[name]}
            <li data-setting={name}>
              <a {href}>
                <span class="what"><b>{title}</b><br /><span class="small dim">{summary?.value ?? '…'}</span></span>
                {#if summary?.tag}<span class="tag {TONES[summary.tag]}">
                    {word(`settings.tag.${summary.tag}`)}
                  </span>{/if}
              </a>
            </li>
          {/each}
        </ul>
      </section>
    {/if}
  {/each}
</div>
{#if !found.length}<div class="card empty" role="status"><p>{word('settings.search.none')}</p></div>{/if}

<style>
  .groups {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, max(19rem, 30%)), 1fr));
    gap: var(--gap);
  }
  .what {
    flex: 1 1 12rem;
    min-inline-size: 0;
  }
  b {
    font-weight: 550;
  }
  li + li {
    border-block-start: 1px solid var(--hair);
  }
  li a {
    display: flex;
    align-items: center;
    gap: var(--s2);
    padding: var(--s2) var(--s4);
    text-decoration: none;
  }
  li a:hover {
    background: var(--hover);
  }
  li a::after {
    content: '';
    flex: none;
    inline-size: 6px;
    block-size: 6px;
    border: solid var(--line);
    border-width: 1.5px 1.5px 0 0;
    transform: rotate(45deg);
  }
</style>
