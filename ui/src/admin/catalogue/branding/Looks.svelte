<!-- How an organization looks to those who buy: name, colour, mark, texts; with the colour as it will be read. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import type { Problem } from '$lib/api/problem';
  import { say, sayIf } from '$lib/i18n/words.svelte';
  import { readable } from '$lib/components/colour';
  import { Work } from '$lib/components/work.svelte';
  import Links from './ShopLinkFields.svelte';
  import Preview from './BrandingPreview.svelte';
  import { word } from 'texts:admin-branding';
  import FocusOf from './FocusOf.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { organization } from '$admin/shared/session/session.svelte';
  import FileField from '$admin/kit/FileField.svelte';
  import { tell } from 'texts:admin';

  let { id: _ }: { id: string } = $props();
  const TEXTS = ['help', 'accessibility', 'terms', 'privacy'] as const;
  const PICTURES = [
    { part: 'logo', name: 'looks.logo', hint: 'looks.logo.hint' },
    { part: 'poster', name: 'looks.poster', hint: 'looks.poster.hint' },
    { part: 'icon', name: 'looks.icon', hint: 'looks.icon.hint' },
  ] as const;
  type Part = (typeof PICTURES)[number]['part'];
  /** What the pages have without a colour of one's own. */
  const CURTAIN = '#b3202e';

  let brand: Schemas['Brand'] | undefined = $state();
  let version = '';
  let own = $state(false);
  let accent = $state(CURTAIN);
  let texts: Record<(typeof TEXTS)[number], string> = $state({ help: '', accessibility: '', terms: '', privacy: '' });
  let nobody = $state(false);
  const work = new Work();
  const upload = new Work();
  let refused: Partial<Record<Part, Problem | undefined>> = $state({});
  let saved = $state(false);

  function take(answer: { data?: Schemas['Brand']; response: Response }): void {
    if (!answer.data) return;
    brand = { links: [], ...answer.data };
    version = answer.response.headers.get('etag') ?? '';
    own = !!brand.accent;
    accent = brand.accent ?? CURTAIN;
    for (const name of TEXTS) texts[name] = brand.texts?.[name] ?? '';
  }

  const load = () =>
    work.do(async () => {
      const of = organization();
      if (!of) return void (nobody = true);
      const asked = client.GET('/api/v1/organizations/{organization}', { params: { path: { organization: of } } });
      await given(asked);
      take(await asked);
    });
  onMount(load);

  async function choose(part: Part, input: HTMLInputElement): Promise<void> {
    const file = input.files?.[0];
    if (!file) return;
    [saved, refused[part]] = [false, undefined];
    await upload.do(async () => {
      if (!brand) return;
      const headers = { 'content-type': file.type };
      const made = await given(client.POST('/api/v1/images', { params: { query: part === 'poster' ? {} : { transparent: true } }, headers, body: file as never, bodySerializer: (body) => body as unknown as BodyInit }));
      brand[part] = { image: made.id, alt: brand[part]?.alt || (part === 'poster' ? '' : brand.name), files: made.files, color: made.color, focus: made.focus, colors: made.colors };
    });
    refused[part] = upload.problem;
    // Otherwise choosing the same file again, once it has been cropped, would do nothing.
    input.value = '';
  }

  const save = () =>
    work.do(async () => {
      saved = false;
      if (!brand) return;
      const shown = (image: Schemas['EventImage'] | null | undefined) => (image ? { image: image.image, alt: image.alt ?? '' } : null);
      const body = { name: brand.name.trim(), email: (brand.email ?? '').trim(), accent: own ? accent : null, logo: shown(brand.logo), poster: shown(brand.poster), icon: shown(brand.icon), phone: (brand.phone ?? '').trim(), links: (brand.links ?? []).filter(({ url }) => url).map(({ label, url }) => ({ label: label.trim(), url })), texts };
      const asked = client.PATCH('/api/v1/organizations/{organization}', { params: { path: { organization: brand.id } }, headers: { 'if-match': version }, body });
      await given(asked);
      take(await asked);
      saved = true;
    });
  const shown = $derived(([['light', 'looks.light'], ['dark', 'looks.dark']] as const).map(([on, key]) => ({ on, key, ...readable(accent, on) })));
</script>

<Head title={tell('looks')}>
  <span role="status">{!saved ? '' : Object.values(refused).some(Boolean) ? word('branding.saved.without') : tell('looks.saved')}</span>
  {#if brand}<button class="button main" form="branding" disabled={work.busy || upload.busy}>{tell('looks.save')}</button>{/if}
</Head>
<p class="lead">{tell('looks.lead')}</p>
{#if nobody}<p class="note">{tell('looks.none')}</p>{/if}
{#if work.problem}<Refusal problem={work.problem} retry={brand ? undefined : load} />{/if}
{#if brand}
  <form id="branding" class="cols even" oninput={() => (saved = false)} onsubmit={(e) => { e.preventDefault(); void save().then(() => work.problem && scrollTo(0, 0)); }}>
    <div class="stack">
      <div class="slip stack">
        <label class="field"><span>{tell('looks.name')}</span><input bind:value={brand.name} required maxlength="200" /></label>
        <label class="field"><span>{tell('looks.email')}</span><input type="email" bind:value={brand.email} maxlength="200" /></label>
        <label class="field"><span>{word('branding.phone')}</span><input type="tel" bind:value={brand.phone} maxlength="64" /><span class="hint">{word('branding.phone.hint')}</span></label>
      </div>
      <fieldset class="slip stack">
        <legend><h2>{tell('looks.accent')}</h2></legend>
        <p class="small dim">{tell('looks.accent.hint')}</p>
        <label class="check"><input type="checkbox" bind:checked={own} />{tell('looks.accent.own')}</label>
        {#if own}
          <div class="row">
            <input type="color" aria-label={tell('looks.accent')} bind:value={accent} />
            {#each shown as one (one.on)}
              <span class="ground {one.on}"><span class="button" style:background-color={one.accent} style:border-color={one.accent} style:color={one.ink}>{say('choose.seats')}</span><span class="small">{tell(one.key)}</span></span>
            {/each}
          </div>
        {/if}
      </fieldset>
      {#each PICTURES as { part, name, hint } (part)}
        {@const image = brand[part]}
        {@const problem = refused[part]}
        <fieldset class="slip stack">
          <legend><h2>{tell(name)}</h2></legend>
          {#if image?.files?.[0]}
            <div class="row">
              <img class="mark" src={image.files[0].url} alt={image.alt} />
              <button class="button small" type="button" onclick={() => brand && (brand[part] = null)}>{tell('looks.logo.take')}</button>
            </div>
            {#if part !== 'icon'}<label class="field"><span>{tell('looks.alt')}</span><input bind:value={image.alt} maxlength="400" /></label>{/if}
            {#if part === 'poster' && brand.poster}<FocusOf bind:image={brand.poster} />{/if}
          {/if}
          <FileField label={tell('looks.file')} accept="image/jpeg,image/png,image/webp" disabled={work.busy || upload.busy} aria-invalid={!!problem} onchange={(e) => choose(part, e.currentTarget)} hint={tell(hint)} />
          {#if problem}<div {@attach (note) => note.scrollIntoView({ block: 'nearest' })}><Refusal {problem} /></div>{/if}
        </fieldset>
      {/each}
    </div>
    <div class="stack">
      <Preview {brand} phone={brand.phone || (brand.seller?.phone ?? '')} />
      {#if brand.links}<Links bind:links={brand.links} />{/if}
      <fieldset class="slip stack">
        <legend><h2>{tell('looks.texts')}</h2></legend>
        <p class="small dim">{tell('looks.texts.hint')}</p>
        {#each TEXTS as name (name)}
          <label class="field"><span>{sayIf(`nav.${name}`)}</span><textarea class="input" rows="6" bind:value={texts[name]} maxlength="20000"></textarea></label>
        {/each}
      </fieldset>
    </div>
  </form>
{/if}

<style>
  input[type='color'] { inline-size: 64px; block-size: 48px; padding: 0; border: 1px solid var(--line); background: none; }
  .ground { display: inline-flex; flex-wrap: wrap; max-inline-size: 100%; align-items: center; gap: var(--s3); padding: var(--s3) var(--s4); border-radius: 2px; }
  .light { background: #fffdfc; color: #21141a; }
  .dark { background: #150e12; color: #faf0ee; }
  .mark { background: repeating-conic-gradient(#bbb 0 25%, #999 0 50%) 0 0 / 16px 16px; max-block-size: 80px; inline-size: auto; max-inline-size: min(280px, 100%); }
</style>
