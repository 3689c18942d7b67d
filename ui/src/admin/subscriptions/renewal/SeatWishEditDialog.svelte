<!-- Takes down the seats that a subscriber would rather have, their favourite first. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { House } from '$domain/seat-map/house';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { seatsIn } from '$admin/shared/desk/places';
  import { WISHES_MAX } from '$admin/kit/limits';
  import SubscriptionSeatPicker from './SubscriptionSeatPicker.svelte';
  import { answer, type Right, seatsOf, type Wish } from './renewal';
  import { t } from 'texts:admin+admin-renewal';

  let { right, house, ondone, onno }: { right: Right; house: House; ondone: () => Promise<void>; onno: () => void } =
    $props();
  type Named = Wish & { label: string };
  let wishes: Named[] = $state.raw(untrack(() => right.wishes ?? []));
  let isExact = $state(false);
  let [tier, section] = $state(['', '']);
  let places: string[] = $state([]);

  const sections = $derived(house.sections.filter(({ seats }) => seats.length));
  const next = $derived.by((): Named | undefined => {
    if (wishes.length >= WISHES_MAX) return undefined;
    if (isExact) {
      const labels = places.map((id) => house.labels[house.ids.indexOf(id)] ?? '');
      return places.length === right.seats.length ? { places, label: seatsIn(labels).join(' · ') } : undefined;
    }
    const names = [house.tiers.find(({ id }) => id === tier)?.name, sections.find(({ id }) => id === section)?.name];
    const label = names.filter(Boolean).join(' · ');
    return label ? { tier: tier || undefined, section: section || undefined, label } : undefined;
  });
  /** A choice that is filled in counts even if staff have not added it to the list. */
  const all = $derived(next ? [...wishes, next] : wishes);

  function add(): void {
    [wishes, tier, section, places] = [all, '', '', []];
  }
  async function save(headers: Record<string, string>): Promise<void> {
    const wanted = all.map(({ places, tier, section }) => (places?.length ? { places } : { tier, section }));
    await answer(right.id, { decision: 'move', wishes: wanted }, headers);
    await ondone();
  }
</script>

<ActionDialog
  title={t('renew.wishes.title', { name: right.name })}
  titleId="wishes-title"
  does={t('renew.wishes.do', { n: all.length })}
  ready={all.length > 0}
  request={all}
  run={save}
  {onno}
>
  <p>{t('renew.now', { seats: seatsOf(right) })} {t('renew.wishes.lead')}</p>
  {#if wishes.length}
    <ol class="plain todo card">
      {#each wishes as wish, at (wish)}
        <li>
          <span id="wish-{at}"><strong>{at + 1}.</strong> {wish.label}</span>
          <button
            class="button quiet push"
            type="button"
            aria-describedby="wish-{at}"
            onclick={() => (wishes = wishes.filter((other) => other !== wish))}
          >
            {t('waitlist.remove')}
          </button>
        </li>
      {/each}
    </ol>
  {/if}
  {#if wishes.length < WISHES_MAX}
    <h3>{t('renew.wishes.nth', { nth: wishes.length + 1 })}</h3>
    <div class="either">
      <button type="button" aria-pressed={!isExact} onclick={() => (isExact = false)}>
        {t('renew.wishes.part')}
      </button>
      <button type="button" aria-pressed={isExact} onclick={() => (isExact = true)}>
        {t('renew.wishes.exact')}
      </button>
    </div>
    {#if isExact}<SubscriptionSeatPicker subscription={right.package} count={right.seats.length} bind:chosen={places} />
    {:else}
      <div class="fields">
        <label class="field">
          <span>{t('renew.band')}</span>
          <select bind:value={tier}>
            <option value="">{t('renew.any')}</option>
            {#each house.tiers as { id, name } (id)}<option value={id}>{name}</option>{/each}
          </select>
        </label>
        <label class="field">
          <span>{t('renew.section')}</span>
          <select bind:value={section}>
            <option value="">{t('renew.any')}</option>
            {#each sections as { id, name } (id)}<option value={id}>{name}</option>{/each}
          </select>
        </label>
      </div>
    {/if}
    {#if wishes.length < WISHES_MAX - 1}<button
        class="button"
        type="button"
        aria-disabled={!next}
        onclick={() => next && add()}
      >
        {t('renew.wishes.add')}
      </button>{/if}
  {/if}
</ActionDialog>
