<!-- What to prepare, and each party's extras in the order of the seats. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { time } from '$lib/i18n/format';
  import { sayIf } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { seatsIn } from '$admin/shared/desk/places';
  import type { Shown } from '$admin/shared/showtimes/programme';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import { collect, named } from './collect-extras';
  import { extrasOf } from './sheet-search';
  import { t } from 'texts:admin-front-of-house';

  type Party = Schemas['PartyWithExtras'];
  type Line = Schemas['ExtraToCollect'];
  type Props = { list: Schemas['OrderedExtras']; shown: Shown; search: string; onchange: () => Promise<void> };
  let { list, shown, search, onchange }: Props = $props();
  const work = new Work();
  let refusal = $state('');

  const found = $derived(extrasOf(list, search));

  async function tick(box: HTMLInputElement, party: Party, line: Line): Promise<void> {
    const undo = !box.checked;
    refusal = '';
    await work.do(async () => {
      const { verdict } = await collect(shown.showtime.id, { ticket: party.ticket, lines: named([line]), undo });
      if (verdict === 'collected' || verdict === 'undone') return;
      refusal = `${line.name}: ${sayIf(`interval.verdict.${verdict}`) ?? sayIf(`verdict.${verdict}`) ?? verdict}`;
    });
    if (work.problem) box.checked = undo;
    await onchange();
  }
</script>

<section class="card" data-list="extras">
  <header><h2>{t('foh.extras')}</h2></header>
  {#if !search}
    <table class="list-table" data-totals>
      <thead>
        <tr>
          <th scope="col">{t('interval.prepare')}</th>
          <th scope="col" class="n">{t('interval.ordered')}</th>
          <th scope="col" class="n">{t('interval.left')}</th>
        </tr>
      </thead>
      <tbody>
        {#each list.totals as { name, quantity, collected } (name)}
          <tr>
            <th scope="row">{name}</th>
            <td class="n strong">{quantity}</td>
            <td class="n">{quantity - collected}</td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
  {#if work.problem || refusal}
    <div class="trouble no-print">
      {#if work.problem}<Refusal problem={work.problem} />{:else}<p class="note bad" role="alert">{refusal}</p>{/if}
    </div>
  {/if}
  <ul class="plain">
    {#each found as party (party.order)}
      <li data-party={party.booking_reference}>
        <div>
          <strong>{party.buyer || t('foh.nameless')}</strong>
          <div class="small">
            {#if may('orders')}
              <a href="/admin/order/{party.order}"><Exact text={party.booking_reference} /></a>
            {:else}<Exact text={party.booking_reference} />{/if}
          </div>
        </div>
        <div><Exact text={seatsIn(party.places).join(' · ')} /></div>
        <div>
          {#each party.lines as line (`${line.order}/${line.line}`)}
            <label class="check">
              <input
                type="checkbox"
                checked={!!line.collected_at}
                disabled={!may('door')}
                onchange={({ currentTarget }) => tick(currentTarget, party, line)}
              />
              <span>
                {line.quantity} × {line.name}
                {#if line.collected_at}
                  <span class="tag ok">
                    <Filled text={t('interval.at')} time={time(line.collected_at, shown.zone)} />
                  </span>
                {/if}
              </span>
            </label>
          {/each}
        </div>
      </li>
    {/each}
  </ul>
</section>

<style>
  ul {
    margin: 0;
  }
  li {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 13rem), 1fr));
    align-items: center;
    gap: 0 var(--s4);
    padding: var(--s2) var(--s4);
    break-inside: avoid;
  }
  li + li,
  table ~ ul {
    border-block-start: 1px solid var(--hair);
  }
  li,
  tbody th {
    overflow-wrap: anywhere;
  }
  li a {
    white-space: nowrap;
  }
  .check {
    display: flex;
  }
  .trouble {
    position: sticky;
    inset-block-start: 4rem;
    padding: var(--s2) var(--s4) 0;
  }
</style>
