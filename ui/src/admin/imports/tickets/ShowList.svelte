<!-- The shows in the file. Each goes to a date here, gets a new one, or is left out. -->
<script lang="ts">
  import { language } from '$lib/i18n/words.svelte';
  import type { Moving } from './ticket-import.svelte';
  import { CREATE, NONE } from './shows';
  import { showtimeLabel } from './showtime-label';
  import { word } from './words';

  let { it }: { it: Moving } = $props();
  /** Beyond this many options on the page, only the list in use has all dates. */
  const OPTIONS_MAX = 5_000;
  let used: string | undefined = $state();
  const dates = $derived(it.dates.map((date) => ({ id: date.id, text: showtimeLabel(date) })));
  const offered = (show: string) => (show === used || dates.length * it.shows.length <= OPTIONS_MAX ? dates : dates.filter(({ id }) => id === it.matched[show]));
</script>

<section class="card" aria-labelledby="dates">
  <header><h2 id="dates">{word('moving.dates')}</h2></header>
  <div class="table-scroll" tabindex="-1">
    <table class="list-table">
      <thead><tr><th scope="col">{word('moving.show')}</th><th scope="col" class="n">{word('moving.tickets')}</th><th scope="col">{word('moving.here')}</th></tr></thead>
      <tbody>
        {#each it.shows as { text, label, event, when, tickets } (text)}
          {@const name = label || word(it.shows.length > 1 ? 'moving.empty' : 'moving.all')}
          <tr>
            <th scope="row">{name}</th><td class="n">{tickets.toLocaleString(language())}</td>
            <td>
              <select class="input" data-show={text} aria-label={word('moving.date.of', { name })} value={it.matched[text] ?? ''} onpointerdown={() => (used = text)} onfocus={() => (used = text)} onchange={(e) => it.match(text, e.currentTarget.value)}>
                <option value="">{word('moving.date.choose')}</option><option value={CREATE}>{word('moving.date.create')}</option><option value={NONE}>{word('moving.date.none')}</option>
                {#each offered(text) as date (date.id)}<option value={date.id}>{date.text}</option>{/each}
              </select>
              {#if it.matched[text] === CREATE && !(event && when.length)}
                <div class="fields">
                  {#if !event}<label class="field"><span>{word('moving.title')}</span><input maxlength="200" value={it.setup.entered[text]?.title ?? ''} oninput={(e) => it.setup.enter(text, { title: e.currentTarget.value })} /></label>{/if}
                  {#if !when.length}<label class="field"><span>{word('moving.start')}</span><input type="datetime-local" value={it.setup.entered[text]?.start ?? ''} oninput={(e) => it.setup.enter(text, { start: e.currentTarget.value })} /></label>{/if}
                </div>
              {/if}
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
</section>

<style>
  .table-scroll { max-block-size: 28rem; overflow-y: auto; }
  .list-table tbody th { white-space: normal; }
  td:last-child { inline-size: 45%; }
  select { inline-size: 100%; min-inline-size: 8.5rem; }
  .fields { margin-block: var(--s2); }
</style>
