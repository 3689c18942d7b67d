<!-- What a restore has lost besides sales: what Usher has repeated, what staff enter again, and what nobody can know. -->
<script lang="ts">
  import { sayIf } from '../../i18n/words.svelte';
  import { count } from '../books/format';
  import type { Search } from './sales';
  import { word } from 'texts:admin-lost-sales';

  let { search }: { search: Search } = $props();
  const CHECKLIST = [
    'erasures',
    'access',
    'desk',
    'exchanges',
    'credit',
    'transfers',
    'cancellations',
    'reservations',
    'bank',
  ] as const;
  const { report, log_read: isLogRead } = $derived(search);
  const isReading = $derived(
    search.sources.some((source) => source.kind === 'backup' && !source.read_at && !source.problem),
  );
  const groups = $derived(
    (['missing', 'repeated'] as const)
      .map((group) => ({ group, lines: report?.lines.filter((line) => line[group]) ?? [] }))
      .filter(({ lines }) => lines.length),
  );
</script>

{#if isLogRead || !isReading}
  <section class="card" aria-labelledby="lost-report">
    <header><h2 id="lost-report">{word('lost.report')}</h2></header>
    <div class="in">
      {#each groups as { group, lines } (group)}
        <div data-report={group}>
          <h3>{word(`lost.report.${group}`)}</h3>
          <ul class="plain">
            {#each lines as line (line.topic)}
              {@const name = sayIf(`lost.topic.${line.topic}`)}
              <li class="line">
                <span lang={name ? undefined : 'en'}>{name ?? line.description}</span>
                <strong class="num">{count(line[group])}</strong>
              </li>
            {/each}
          </ul>
        </div>
      {/each}
      {#if !isLogRead || report?.incomplete}
        <div class="whole" data-report="unknown">
          <p class="strong">{word(isLogRead ? 'lost.report.incomplete' : 'lost.report.unread')}</p>
          <ul class="checklist">
            {#each CHECKLIST as item (item)}<li>{word(`lost.check.${item}`)}</li>{/each}
          </ul>
        </div>
      {:else if !groups.length}
        <p class="whole">{word(report ? 'lost.report.none' : 'lost.report.hidden')}</p>
      {/if}
    </div>
  </section>
{/if}

<style>
  section {
    margin-block-end: var(--gap);
    overflow-wrap: anywhere;
  }
  .in {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 24rem), 1fr));
    gap: var(--s4) var(--s5);
  }
  h3 {
    margin: 0 0 var(--s1);
    font-size: inherit;
  }
  p {
    max-inline-size: none;
    margin: 0;
  }
  .line {
    display: flex;
    justify-content: space-between;
    gap: var(--s3);
    padding-block: var(--s1);
    border-block-start: 1px solid var(--hair);
  }
  .num {
    flex: none;
  }
  .whole {
    grid-column: 1 / -1;
  }
  .checklist {
    columns: 17rem;
    margin-block: var(--s2) 0;
    padding-inline-start: var(--s4);
  }
  .checklist li {
    break-inside: avoid;
  }
</style>
