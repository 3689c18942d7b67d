<!-- What a venue is called and where it is. Made, changed, and taken away while it has no plans. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { stored, visit } from '$lib/api/storage';
  import { toldStaff } from '$lib/api/problem';
  import { language } from '$lib/i18n/words.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { go } from '$lib/navigation/router.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { rereadHouse } from '$admin/shared/session/session.svelte';
  import { plansOf } from './trial.svelte';
  import { bodyOf, countries, FIELDS, merged, placeOf, type Written, written, zoneFor, zones } from '$admin/shared/plans/venue';
  import { word } from './words';

  let { id }: { id: string } = $props();
  /** What is written, and the venue as it was when that began. */
  const KEPT = $derived(`usher.venue.${id}`);
  const isNew = $derived(id === 'new');
  const path = $derived({ params: { path: { venue: id } } });

  let venue: Schemas['Venue'] | undefined = $state.raw();
  let base: Written = written();
  let form = $state(written());
  let both: Partial<Written> = $state.raw({});
  let version = '';
  let ready = $state(false);
  let plans = $state(1);
  let removing = $state(false);
  const work = new Work();
  const geo = $derived(placeOf(form.place));
  const lost = $derived(!!form.place.trim() && !geo);

  /** Reads the venue, and puts what was written onto it. */
  async function read(): Promise<void> {
    const asked = client.GET('/api/v1/venues/{venue}', path);
    venue = await given(asked);
    version = (await asked).response.headers.get('etag') ?? '';
    const kept = ready ? { base, form: $state.snapshot(form) } : stored<{ base: Written; form: Written } | undefined>(KEPT, undefined, visit);
    const theirs = written(venue);
    ({ form, both } = kept ? merged(kept.base, kept.form, theirs) : { form: theirs, both: {} });
    base = theirs;
  }
  const load = () => work.do(async () => {
    if (isNew) form = { ...form, ...stored<{ form: Written } | undefined>(KEPT, undefined, visit)?.form };
    else {
      await read();
      plans = (await plansOf(id)).length;
    }
    ready = true;
  });
  onMount(() => void load());
  $effect(() => {
    const now = $state.snapshot(form);
    if (ready) visit.set(KEPT, FIELDS.some((field) => now[field] !== base[field]) ? JSON.stringify({ base, form: now }) : undefined);
  });

  /** Back to all venues, to this one among them. */
  const leave = (to = isNew ? '' : id) => {
    ready = false;
    visit.set(KEPT);
    go(`/admin/venues${to && `#${to}`}`);
  };
  const save = () => work.do(async () => {
    if (lost) return;
    const body = bodyOf(form);
    if (isNew) return leave((await given(client.POST('/api/v1/venues', { body }))).id);
    const asked = client.PATCH('/api/v1/venues/{venue}', { ...path, headers: { 'if-match': version }, body });
    if ((await asked).response.status === 412) return read();
    await given(asked);
    await rereadHouse();
    leave();
  });
  const remove = () => work.do(async () => {
    removing = false;
    await given(client.DELETE('/api/v1/venues/{venue}', path));
    leave('');
  });
  /** What the server says of a field. */
  const wrong = (field: keyof Written): string | undefined => {
    const at = work.problem?.pointer?.split('/')[1];
    return work.problem && at === (field === 'place' ? 'geo' : field) ? toldStaff(work.problem) : undefined;
  };
  const shown = (field: keyof Written, value: string) => (field === 'country' ? (countries(language()).find(({ code }) => code === value)?.name ?? value) : value) || '–';
</script>

{#snippet beside(field: keyof Written)}
  {#if wrong(field)}<span class="wrong" role="alert">{wrong(field)}</span>{/if}
  {#if both[field] !== undefined && both[field] !== form[field]}
    <span class="wrong">{word('venues.theirs', { value: shown(field, both[field] ?? '') })} <button class="button quiet" type="button" onclick={() => (form[field] = both[field] ?? '')}>{word('venues.theirs.take')}</button></span>
  {/if}
{/snippet}

<Head title={isNew ? word('venues.new') : (venue?.name ?? word('venues.change'))} back={{ href: '/admin/venues', name: word('venues') }}>
  {#if !isNew}<a class="button" href="/admin/venue/{id}">{word('venues.notes')}</a>{/if}
</Head>
{#if work.problem && !FIELDS.some(wrong)}<Refusal problem={work.problem} retry={ready ? undefined : load} />{/if}
{#if Object.keys(both).length}<div class="note warn" role="alert"><p>{word('venues.both')}</p></div>{/if}
{#if ready}
  <form class="card" onsubmit={(e) => { e.preventDefault(); void save(); }}>
    <div class="in stack">
      <label class="field"><span>{word('venues.name')}</span><input bind:value={form.name} required maxlength="200" autocomplete="off" />{@render beside('name')}</label>
      <div class="fields">
        <label class="field"><span>{word('venues.address')}</span><input bind:value={form.address} maxlength="200" autocomplete="off" />{@render beside('address')}</label>
        <label class="field"><span>{word('venues.city')}</span><input bind:value={form.city} maxlength="200" autocomplete="off" />{@render beside('city')}</label>
        <label class="field"><span>{word('venues.postcode')}</span><input bind:value={form.postcode} maxlength="64" autocomplete="off" />{@render beside('postcode')}</label>
        <label class="field"><span>{word('venues.country')}</span><select bind:value={form.country} onchange={(e) => { if (isNew) form.zone = zoneFor(e.currentTarget.value, form.zone); }}><option value="">–</option>{#each countries(language()) as { code, name } (code)}<option value={code}>{name}</option>{/each}</select>{@render beside('country')}</label>
        <label class="field"><span>{word('venues.zone')}</span><select bind:value={form.zone} required>{#each zones(form.zone) as zone (zone)}<option>{zone}</option>{/each}</select><span class="hint">{word('venues.zone.hint')}</span>{@render beside('zone')}</label>
      </div>
      <label class="field"><span>{word('venues.place')}</span><input bind:value={form.place} autocomplete="off" placeholder="48.2107, 16.3822" aria-invalid={lost} />
        {#if lost}<span class="wrong" role="alert">{word('venues.place.wrong')}</span>{:else}<span class="hint">{word('venues.place.hint')}</span>{/if}{@render beside('place')}</label>
      {#if geo}<p><a href="https://www.openstreetmap.org/?mlat={geo.latitude}&mlon={geo.longitude}#map=17/{geo.latitude}/{geo.longitude}" target="_blank" rel="noreferrer">{word('venues.place.look')}</a></p>{/if}
      <p class="row"><button class="button main" disabled={work.busy}>{word(isNew ? 'venues.make' : 'venues.save')}</button><button class="button" type="button" onclick={() => leave()}>{word('venues.cancel')}</button>
        {#if !isNew && !plans}<button class="button stop push" type="button" onclick={() => (removing = true)}>{word('venues.delete')}</button>{/if}</p>
    </div>
  </form>
{/if}
{#if removing}<Confirm title={word('venues.delete.sure', { name: venue?.name ?? '' })} does={word('venues.delete')} busy={work.busy} onyes={remove} onno={() => (removing = false)}><p>{word('venues.delete.more')}</p></Confirm>{/if}

<style>
  form { max-inline-size: 760px; }
</style>
