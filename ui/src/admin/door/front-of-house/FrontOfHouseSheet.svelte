<!-- The lists of the sheet, for the screen and for paper. A search leaves out all that is not about people. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { language } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { seatsIn } from '$admin/shared/desk/places';
  import BlockReleaseTime from '$admin/catalogue/blocks/BlockReleaseTime.svelte';
  import { placesInBlock } from '$admin/catalogue/blocks/selection';
  import type { Shown } from '$admin/shared/showtimes/programme';
  import FrontOfHouseExtras from './FrontOfHouseExtras.svelte';
  import { extrasOf, LISTS, listsOf } from './sheet-search';
  import FrontOfHousePartyRow from './FrontOfHousePartyRow.svelte';
  import { t } from 'texts:admin+admin-front-of-house';

  type Props = { sheet: Schemas['FrontOfHouse']; shown: Shown; search?: string; onchange: () => Promise<void> };
  let { sheet, shown, search = '', onchange }: Props = $props();
  const ROWS_NAMED = 12;
  const lists = $derived(listsOf(sheet, search));
  const empty = $derived(LISTS.filter((list) => !sheet[list].length).map((list) => t(`foh.${list}`)));
  const extras = $derived(extrasOf(sheet.extras, search));
  const figures = $derived([
    ['sold', sheet.places.sold],
    ['came', sheet.came],
    ['reserved', sheet.reserved],
    ['blocked', sheet.places.blocked],
    ['free', sheet.places.free],
  ] as const);
</script>

<div class="stack">
  {#if !search}
    {#if sheet.briefing}
      <div class="note" data-briefing>
        <h2>{t('briefing')}</h2>
        <p>{sheet.briefing}</p>
      </div>
    {/if}
    <dl class="figures">
      {#each figures as [name, count] (name)}
        <div>
          <dt>{t(`foh.${name}`)}</dt>
          <dd data-count={name}>{count.toLocaleString(language())}</dd>
        </div>
      {/each}
    </dl>
  {/if}
  {#each lists as { list, parties } (list)}
    <section class="card" data-list={list}>
      <header>
        <h2>{t(`foh.${list}`)}</h2>
        <span class="dim" data-left>
          {parties.filter(({ pickup }) => list !== 'pickups' || pickup !== 'collected').length}
        </span>
      </header>
      <ul class="plain todo">
        {#each parties as party (party.order ?? party.reservation)}<FrontOfHousePartyRow
            {party}
            {list}
            {shown}
            {onchange}
          />{/each}
      </ul>
    </section>
  {/each}
  {#if extras.length}<FrontOfHouseExtras list={sheet.extras} {shown} {search} {onchange} />{/if}
  {#if search}
    {#if !lists.length && !extras.length}<p class="dim" role="status">{t('foh.find.none')}</p>{/if}
  {:else}
    {#if sheet.blocks.length}
      <section class="card" data-list="blocks">
        <header>
          <h2>{t('foh.blocks')}</h2>
        </header>
        <ul class="plain todo">
          {#each sheet.blocks as block (block.id)}
            {const rows = $derived(seatsIn(block.places.map(({ label }) => label)))}
            <li class="columns">
              <strong>{block.reason || t('house.no.reason')}</strong>
              <span>
                {t('foh.seats', { n: placesInBlock(block) })}{rows.length ? ': ' : ''}
                <Exact text={rows.slice(0, ROWS_NAMED).join(' · ') + (rows.length > ROWS_NAMED ? ' …' : '')} />
              </span>
              <span><BlockReleaseTime {block} zone={shown.zone} /></span>
            </li>
          {/each}
        </ul>
      </section>
    {/if}
    {#if empty.length}<p class="small dim">{t('foh.empty', { lists: empty.join(' · ') })}</p>{/if}
  {/if}
</div>

<style>
  p {
    max-inline-size: none;
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
  .note,
  .figures,
  ul {
    margin: 0;
  }
  .figures {
    grid-template-columns: repeat(auto-fit, minmax(6.5rem, 1fr));
  }
  .columns {
    flex-wrap: wrap;
    row-gap: 0;
  }
  .columns > * {
    flex: 1 1 11rem;
    overflow-wrap: anywhere;
  }
  @media print {
    @supports (break-after: avoid) {
      header {
        break-after: avoid;
      }
    }
    ul > :global(li) {
      min-block-size: 0;
      break-inside: avoid;
    }
  }
</style>
