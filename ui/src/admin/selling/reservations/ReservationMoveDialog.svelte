<!-- Moves a reservation to another performance of its event. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { cluster } from '$lib/api/clock';
  import { dayShort, money, time } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { includedReductions } from '$domain/orders/reductions';
  import Confirm from '$admin/kit/Confirm.svelte';
  import { placesIn, ticketsIn } from '$admin/shared/desk/places';
  import ExchangeSeatPicker from '$admin/selling/exchanges/ExchangeSeatPicker.svelte';
  import { Paged } from '$admin/kit/paged.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { momentOf } from '$admin/kit/time/wall';
  import ReservationDeadlineFields from './ReservationDeadlineFields.svelte';
  import { Move } from './move.svelte';
  import { t } from 'texts:admin-exchange+admin-reservations';

  type Reservation = Schemas['Reservation'];
  type Props = { reservation: Reservation; ondone: (moved: Reservation) => void; onno: () => void };
  let { reservation, ondone, onno }: Props = $props();
  let move = $state(new Move(untrack(() => reservation)));
  const { hold: old, name, title, starts_at, zone } = untrack(() => reservation);
  const hold = $derived(move.target?.hold);
  let day = $state('');
  let chosen = $state('');
  const when = (at: string, where: string) => `${dayShort(at, where)}, ${time(at, where)}`;

  const list = new Paged(async (page) => {
    const params = { path: { showtime: old.showtime } };
    const { event, organization } = await given(client.GET('/api/v1/showtimes/{showtime}', { params }));
    // A date field passes through the years 0002, 0020 and 0202 while somebody types.
    const typed = /^2\d{3}-/.test(day) ? Date.parse(momentOf(`${day}T00:00`, zone)) : 0;
    const from = new Date(Math.max(typed, cluster.now())).toISOString();
    const query = { ...page, event, organization, from, state: 'on_sale,closed' };
    return given(client.GET('/api/v1/showtimes', { params: { query } }));
  });
  const dates = $derived(list.items?.filter(({ id }) => id !== old.showtime));
  void list.load();

  function choose(id: string): void {
    chosen = id;
    void move.choose(dates?.find((date) => date.id === id));
  }
  function search(): void {
    choose('');
    void list.load();
  }
  async function confirm(): Promise<void> {
    const moved = await move.confirm();
    if (moved) ondone(moved);
  }
</script>

<Confirm
  title={t('reserve.move.title', { name })}
  does={t('reserve.move.do')}
  busy={move.isBusy}
  ready={move.isReady}
  onyes={confirm}
  {onno}
>
  <div class="columns" inert={move.isSent}>
    <div class="stack">
      <p><strong>{title}</strong>, <Exact text={when(starts_at, zone)} /><br /><Exact text={placesIn([old])} /></p>
      {#if list.next || day}
        <label class="field">
          <span>{t('swap.from')}</span><input type="date" bind:value={day} onchange={search} />
        </label>
      {/if}
      <label class="field">
        <span>{t('swap.performance')}</span>
        <select bind:value={() => chosen, choose}>
          <option value="">{t('reserve.move.choose')}</option>
          {#each dates ?? [] as date (date.id)}
            <option value={date.id} translate="no">{when(date.starts_at, date.zone ?? 'UTC')}</option>
          {/each}
        </select>
      </label>
      {#if list.next}<button class="button" type="button" onclick={() => list.more()}>
          {t('swap.more')}
        </button>{/if}
      {#if list.problem}<Refusal problem={list.problem} retry={search} />
      {:else if dates?.length === 0}<p class="dim">{t('swap.none')}</p>{/if}
      {#if move.date}<ReservationDeadlineFields
          bind:deadline={move.deadline}
          dates={[move.date]}
          zone={move.date.zone}
        />{/if}
      <table class="receipt" aria-live="polite">
        <tbody>
          <tr><th scope="row">{t('reserve.move.old')}</th><td><Exact text={money(old.total)} /></td></tr>
          <tr class="all">
            <th scope="row">{t('reserve.move.new')}</th>
            <td><Exact text={move.preview ? money(move.preview.receipt.total) : '–'} /></td>
          </tr>
          {#each includedReductions(move.preview?.receipt ?? {}) as line, n (n)}
            <tr class="small dim"><th scope="row">{line.name}</th><td><Exact text={line.amount} /></td></tr>
          {/each}
        </tbody>
      </table>
    </div>
    <div class="stack seats">
      {#if move.target}{#key move.target}<ExchangeSeatPicker bind:target={move.target} oldTypes={move.oldTypes} />{/key}
      {:else}<p class="dim">{t('swap.seats.hint')}</p>{/if}
    </div>
  </div>
  {#if hold && ticketsIn(hold) !== ticketsIn(old)}
    <p class="note warn" role="status">{t('swap.count', { n: ticketsIn(hold), old: ticketsIn(old) })}</p>
  {/if}
  {#if move.problem}<Refusal
      problem={move.problem}
      retry={hold && !move.preview ? () => move.refresh() : undefined}
    />{/if}
</Confirm>

<style>
  :global(dialog.sheet):has(.columns) {
    inline-size: min(68rem, 100vw - 2 * var(--s4));
  }
  .columns {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-items: start;
    gap: var(--s5);
  }
  @media (min-width: 62em) {
    .columns {
      grid-template-columns: 24rem minmax(0, 1fr);
    }
    .seats {
      position: relative;
      grid-auto-rows: max-content;
      max-block-size: max(20rem, 100vh - 15rem);
      overflow-y: auto;
    }
  }
</style>
