<!-- The widget: the websites that may embed it, and the code to paste into them. -->
<script lang="ts">
  import { client, given, meta, type Schemas } from '$lib/api/client';
  import { every } from '$lib/api/every';
  import { importTexts } from 'virtual:languages';
  import { LANGUAGES, say } from '$lib/i18n/words.svelte';
  import { copy } from '$lib/components/copy';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { organization } from '$admin/shared/session/session.svelte';
  import { tell } from 'texts:admin';
  import { siteOf, snippet } from './snippet';
  import { word } from 'texts:admin-widget';

  let { id: _ }: { id: string } = $props();
  const own = organization() ?? '';
  const path = { params: { path: { organization: own } } };
  /** Staff may reach a node by a name that the public cannot. */
  const published = meta('nodes');
  const node = published.includes(location.origin) ? location.origin : (published[0] ?? location.origin);
  const work = new Work();
  let sites: string[] | undefined = $state.raw();
  let events: Schemas['Event'][] = $state.raw([]);
  let typed = $state('');
  let wrong = $state(false);
  let said = $state('');
  let removing = $state('');
  let chosen = $state({ event: '', lang: '', theme: '' });
  let copied = $state('');
  /** The link's text, in the language that is chosen for the widget. */
  let label = $state('');
  $effect(() => {
    const language = chosen.lang || 'en';
    void importTexts(language, 'notices').then(({ default: words }) => {
      if (language === (chosen.lang || 'en')) label = words['widget.link'] ?? '';
    });
  });
  let category = $state('');
  const categories = $derived([...new Set(events.flatMap((event) => event.category || []))].sort());
  const code = $derived(snippet(node, { ...(!chosen.event && { organization: own, category }), ...chosen }, label));

  const read = async () => (await given(client.GET('/api/v1/organizations/{organization}/sites', path))).origins;
  const load = () => work.do(async () => {
    const [listed, all] = await Promise.all([read(), every((query) => given(client.GET('/api/v1/events', { params: { query: { ...query, organization: own } } })))]);
    events = all.filter((event) => event.state === 'published').sort((a, b) => a.title.localeCompare(b.title));
    sites = listed;
  });
  void load();

  /** Starts from the list as it is now: a colleague may have changed it since the page was opened. */
  const change = (to: (now: string[]) => string[], done: () => void) => work.do(async () => {
    said = '';
    sites = (await given(client.PUT('/api/v1/organizations/{organization}/sites', { ...path, body: { origins: to(await read()) } }))).origins;
    done();
  });
  function add(event: SubmitEvent): void {
    event.preventDefault();
    const site = siteOf(typed);
    wrong = !site;
    if (site) void change((now) => [...now, site], () => ([typed, said] = ['', word('widget.added', { site })]));
  }
  function remove(): void {
    const site = removing;
    removing = '';
    void change((now) => now.filter((one) => one !== site), () => (said = word('widget.removed', { site })));
  }
</script>

<Head title={tell('nav.widget')} />
<p class="lead">{word('widget.lead')}</p>
{#if work.problem}<Refusal problem={work.problem} retry={sites ? undefined : load} />{/if}
{#if sites}
  <div class="cols even">
    <section class="slip stack" aria-labelledby="sites">
      <h2 id="sites">{word('widget.sites')}</h2>
      {#if sites.length}
        <ul class="plain">
          {#each sites as site (site)}
            <li><span translate="no">{site}</span><button class="button quiet" type="button" disabled={work.busy} aria-label="{say('remove')}: {site}" onclick={() => (removing = site)}>{say('remove')}</button></li>
          {/each}
        </ul>
      {:else}<p class="dim">{word('widget.sites.none')}</p>{/if}
      <form class="field" onsubmit={add}>
        <label for="site">{word('widget.site')}</label>
        <div class="adding">
          <input id="site" bind:value={typed} inputmode="url" autocapitalize="off" spellcheck="false" placeholder="https://www.theatre.example" aria-invalid={wrong} aria-describedby="site-hint" />
          <button class="button" class:main={!sites.length} disabled={work.busy}>{word('widget.add')}</button>
        </div>
        <span id="site-hint" class={wrong ? 'wrong' : 'hint'} aria-live="polite">{word(wrong ? 'widget.site.wrong' : 'widget.site.hint')}</span>
      </form>
      <p role="status">{said}</p>
    </section>

    <section class="slip stack" aria-labelledby="code">
      <h2 id="code">{word('widget.code')}</h2>
      {#if events.length}
        <label class="field"><span>{word('widget.event')}</span><select bind:value={chosen.event}><option value="">{word('widget.programme')}</option>{#each events as event (event.id)}<option value={event.id}>{event.title}</option>{/each}</select></label>
        {#if !chosen.event && categories.length}<label class="field"><span>{word('widget.category')}</span><select bind:value={category}><option value="">{word('widget.category.all')}</option>{#each categories as one (one)}<option value={one}>{one}</option>{/each}</select></label>{/if}
        <div class="fields">
          <label class="field"><span>{say('language')}</span><select bind:value={chosen.lang}><option value="">{word('widget.language.page')}</option>{#each Object.entries(LANGUAGES) as [tag, name] (tag)}<option value={tag} lang={tag}>{name}</option>{/each}</select></label>
          <label class="field"><span>{say('theme')}</span><select bind:value={chosen.theme}><option value="">{say('theme.light')}</option><option value="dark">{say('theme.dark')}</option><option value="auto">{word('widget.theme.auto')}</option></select></label>
        </div>
        <label class="field"><span>{word('widget.paste')}</span><textarea readonly rows="6" translate="no" value={code} onfocus={(event) => event.currentTarget.select()}></textarea></label>
        <button class="button" class:main={sites.length} type="button" aria-live="polite" onclick={async () => (copied = (await copy(code)) ? code : '')}>{word(copied === code ? 'widget.copied' : 'widget.copy')}</button>
      {:else}<p class="dim">{word('widget.events.none')}</p>{/if}
    </section>
  </div>
{:else if !work.problem}<div class="skeleton" aria-hidden="true"><div></div><div></div></div>{/if}

{#if removing}<Confirm title={word('widget.sure', { site: removing })} does={say('remove')} grave onyes={remove} onno={() => (removing = '')}><p>{word('widget.sure.more')}</p></Confirm>{/if}

<style>
  li { display: flex; align-items: center; justify-content: space-between; gap: var(--s3); padding-block: var(--s1); border-block-end: 1px solid var(--hair); overflow-wrap: anywhere; }
  .button { flex: none; }
  .adding { display: flex; gap: var(--s2); }
  textarea { font-family: ui-monospace, monospace; word-break: break-all; }
</style>
