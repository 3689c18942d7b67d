<!-- Blocks or releases seats for one or more performances, after a preview that names what is skipped. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { Once } from '$lib/api/idempotency';
  import Exact from '$lib/components/Exact.svelte';
  import { Work } from '$lib/components/work.svelte';
  import type { Area } from '$domain/seat-map/house';
  import { inWords } from '$domain/showtimes/rows';
  import Confirm from '$admin/kit/Confirm.svelte';
  import { sumOf } from '$admin/shared/desk/basket';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import ShowtimeScopePicker from '$admin/catalogue/blocks/ShowtimeScopePicker.svelte';
  import { type Performance, whenOf } from '$admin/catalogue/blocks/showtime-scope';
  import { type BlockChange, releaseMinutes } from '$admin/catalogue/blocks/selection';
  import { t } from 'texts:admin+admin-house';

  type Props = {
    current: Performance;
    change: BlockChange;
    areas: Area[];
    blocks: Schemas['Block'][];
    ondone: (text: string) => void;
    onno: () => void;
  };
  let { current, change, areas, blocks, ondone, onno }: Props = $props();
  type Effect = Schemas['BlockEffect'];
  const work = new Work();
  let chosen = $state.raw([untrack(() => current)]);
  const verb = $derived(change.release ? 'release' : 'block');
  const HOURS_MAX = 365 * 24;
  const minutesBefore = untrack(
    () => blocks.find(({ reason }) => reason === change.parts[0]?.reason)?.release_minutes_before ?? null,
  );
  let hours = $state(minutesBefore === null ? null : Number((minutesBefore / 60).toFixed(2)));
  const minutes = $derived(change.release ? undefined : releaseMinutes(hours, minutesBefore));
  const bodies = $derived(
    change.parts.map((part) => ({
      ...part,
      release: change.release,
      release_minutes_before: minutes,
      showtimes: chosen.map(({ id }) => id),
    })),
  );
  /** Releasing standing places twice would release twice as many, so a second try repeats the same requests. */
  const requests = $derived(bodies.map((body) => ({ body, once: new Once() })));
  const isValid = $derived(chosen.length > 0 && (hours === null || (hours >= 0 && hours <= HOURS_MAX)));
  const previewed = new Query(() => (isValid ? bodies : undefined), look);
  const preview = $derived(previewed.current);
  const wanted = $derived(sumOf(change.parts.map((part) => part.places.length + quantityOf(part.areas))));
  const total = $derived(changesIn(preview ?? []));
  const isRetimed = $derived(!!preview?.some(({ retimed }) => retimed));
  const savesOnlyTime = $derived(!total && (isRetimed || !!change.isAboutTime));

  function quantityOf(places: Schemas['AreaBody'][]): number {
    return sumOf(places.map(({ quantity }) => quantity));
  }
  function changesIn(effects: Effect[]): number {
    return sumOf(effects.map(({ changes }) => changes ?? 0));
  }
  const takenIn = (effects: Effect[]) => sumOf(effects.map((one) => one.taken.length + quantityOf(one.taken_areas)));
  const at = (effects: Effect[], { id }: Performance) => effects.filter(({ showtime }) => showtime === id);
  const nameTaken = (effects: Effect[]) =>
    effects
      .flatMap(({ taken, taken_areas }) => [
        ...inWords(taken.map(({ label }) => label)),
        ...taken_areas.map(
          ({ area, quantity }) => `${quantity} × ${areas.find(({ id }) => id === area)?.name ?? area}`,
        ),
      ])
      .join(' · ');

  function skipped(effects: Effect[]): string[] {
    if (effects.some((one) => one.too_late)) return [t('blocking.too_late')];
    const missing = sumOf(effects.map((one) => one.missing));
    const rest = wanted - changesIn(effects) - takenIn(effects) - missing;
    return [
      takenIn(effects) ? t('blocking.taken', { places: nameTaken(effects) }) : '',
      missing ? t('blocking.missing', { n: missing }) : '',
      // A missing area counts as one however many places were asked for, so the rest is then unknown.
      rest > 0 && !missing && !change.isAboutTime ? t(`blocking.${verb}.rest`, { n: rest }) : '',
      effects.some((one) => one.retimed) ? t(minutes === null ? 'blocking.untimed' : 'blocking.retimed') : '',
    ].filter(Boolean);
  }

  async function look(asked: typeof bodies): Promise<Effect[]> {
    work.problem = undefined;
    const params = { query: { preview: true } };
    const answers = await Promise.all(asked.map((body) => given(client.POST('/api/v1/blocks', { params, body }))));
    return answers.flatMap(({ showtimes }) => showtimes);
  }

  const apply = () =>
    work.do(async () => {
      const [expected, effects]: [Effect[], Effect[]] = [preview ?? [], []];
      for (const { body, once } of requests) {
        effects.push(
          ...(await once.send((headers) => given(client.POST('/api/v1/blocks', { headers, body })))).showtimes,
        );
      }
      if (change.release) return ondone(t('house.released'));
      // Somebody may have bought a seat since the preview.
      const late = chosen.filter((one) => takenIn(at(effects, one)) > takenIn(at(expected, one)));
      const notes = late.map(
        (one) => `${whenOf(one)}: ${t('blocking.taken', { places: nameTaken(at(effects, one)) })}.`,
      );
      // The release time may have passed since then, too.
      const isTooLate = (all: Effect[], one: Performance) => at(all, one).some((effect) => effect.too_late);
      const missed = chosen.filter((one) => isTooLate(effects, one) && !isTooLate(expected, one));
      notes.push(...missed.map((one) => `${whenOf(one)}: ${t('blocking.too_late')}.`));
      const lost = takenIn(effects) - takenIn(expected) + changesIn(missed.flatMap((one) => at(expected, one)));
      const done = savesOnlyTime ? t('blocking.time.saved') : t('house.blocked', { n: changesIn(expected) - lost });
      ondone([...(missed.length < chosen.length ? [done] : []), ...notes].join(' '));
    });
</script>

<Confirm
  title={change.release ? t('house.release.title') : t(change.isAboutTime ? 'blocking.time.title' : 'blocking.title')}
  does={change.release
    ? t('blocking.release', { n: total })
    : savesOnlyTime
      ? t('blocking.time.save')
      : t('house.block', { n: total })}
  busy={work.busy}
  ready={total > 0 || isRetimed}
  onyes={apply}
  {onno}
>
  <p>
    {t('house.reason')}:
    <strong>{change.parts.map(({ reason }) => reason || t('house.no.reason')).join(', ')}</strong>
  </p>
  {#if !change.release}
    {const [before, after] = $derived(t('blocking.hours').split('{hours}'))}
    <div>
      <label class="row">
        {before}
        <input
          class="input"
          type="number"
          min="0"
          max={HOURS_MAX}
          step="any"
          aria-describedby="release-hint"
          bind:value={hours}
        />
        {after}
      </label>
      <span class="small dim" id="release-hint">{t('blocking.hours.hint')}</span>
    </div>
  {/if}
  <!-- Another venue may use the same ids for quite different seats. -->
  {#if may('manage')}<ShowtimeScopePicker {current} sameVenue onchange={(now) => (chosen = now)} />{/if}
  {#if !chosen.length}<p class="dim">{t('scope.none')}</p>{/if}
  {#if preview}
    {const effects = $derived(preview)}
    {const rows = $derived(
      chosen.map((one) => ({ one, n: changesIn(at(effects, one)), notes: skipped(at(effects, one)) })),
    )}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="table-scroll" role="group" aria-label={t('blocking.preview')} tabindex="0">
      <table class="list-table">
        <thead>
          <tr>
            <th scope="col">{t('blocking.performance')}</th><th scope="col" class="n">{t('guests.seats')}</th>
          </tr>
        </thead>
        <tbody>
          <!-- What is skipped comes first, so that a long run does not hide it. -->
          {#each rows.sort((a, b) => b.notes.length - a.notes.length) as { one, n, notes } (one.id)}
            <tr>
              <td>
                <Exact text={whenOf(one)} />{#each notes as note (note)}<strong class="small">{note}</strong>{/each}
              </td><td class="n">{n}</td>
            </tr>
          {/each}
        </tbody>
      </table>
    </div>
  {/if}
  {#if previewed.problem}<Refusal problem={previewed.problem} retry={previewed.reload} />
  {:else if work.problem}<Refusal problem={work.problem} />{/if}
</Confirm>

<style>
  input {
    inline-size: 5.5rem;
  }
  .table-scroll {
    max-block-size: 35vh;
    overflow-y: auto;
  }
  td strong {
    display: block;
    color: var(--warn);
  }
</style>
