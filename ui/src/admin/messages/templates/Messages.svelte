<!-- An organization's own words for its e-mails: which, in which language, the text with its variables, and what a buyer gets.
     Drafts save themselves; nobody gets one before it is used. -->
<script module lang="ts">
  import type { Language } from '$lib/i18n/words.svelte';
  /** The language that is written in stays from one e-mail to the next. */
  const last: { language?: Language } = {};
  /** One save after the other: each names the version that the one before it made. The last one may outlive its page. */
  let saving: Promise<void> = Promise.resolve();
</script>

<script lang="ts">
  import { onDestroy, onMount, untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { type Problem, problemOf } from '$lib/api/problem';
  import { time } from '$lib/i18n/format';
  import { LANGUAGES, language as spoken } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import { houseZone } from '$admin/kit/time/days';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { organization, who } from '$admin/shared/session/session.svelte';
  import Condition from './TemplateConditionPicker.svelte';
  import { Fields } from './template-fields';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Preview from './Preview.svelte';
  import Source from './TemplateEditor.svelte';
  import { type Key as MessageKey, tell } from 'texts:admin-messages';

  let { id }: { id: string } = $props();
  const PAUSE_MS = 600;
  const ORDERS = 20;
  const GROUPS: [MessageKey, string[]][] = [
    ['group.orders', ['tickets', 'payment_failed', 'refund']],
    ['group.dates', ['reminder', 'thanks', 'moved', 'postponed', 'cancelled', 'sale_opens']],
    ['group.tickets', ['reseated', 'passed_on', 'void']],
    ['group.waitlist', ['waitlist_confirm', 'waitlist_joined', 'waitlist_offered', 'waitlist_ending', 'waitlist_lapsed', 'waitlist_invited']],
    ['group.post', ['letter']],
  ];
  type Part = 'subject' | 'text' | 'html';
  type Wrong = Problem & { line: number; column: number; word?: string };

  // Each has a page of its own: what is saved when one leaves belongs to this one.
  const occasion = untrack(() => id) || 'tickets';
  const isLetter = occasion === 'letter';
  /** In a letter, the block `shows` is whatever the letter is about. */
  const label: typeof tell = (key, values) => tell(isLetter && key === 'var.shows' ? 'var.news' : key, values);
  let language: Language = $state(last.language ?? spoken());
  let list: Schemas['TemplateOccasion'][] = $state.raw([]);
  let template: Schemas['Template'] | undefined = $state.raw();
  let version = '';
  let wording: Record<Part, string> = $state({ subject: '', text: '', html: '' });
  let mail: Schemas['TemplatePreview'] | undefined = $state.raw();
  let shown = $state(0);
  let orders: Schemas['Order'][] = $state.raw([]);
  let order: string | undefined = $state();
  let wrong: Wrong | undefined = $state.raw();
  /** What was typed since it was saved last. */
  let dirty = $state(false);
  let conflict = $state(false);
  let told: string | undefined = $state();
  let resetting = $state(false);
  const work = new Work();
  let timer: ReturnType<typeof setTimeout> | undefined;

  const of = $derived({ organization: organization() ?? '', occasion, language });
  const at = $derived({ params: { path: of } });
  const known = $derived(list.find((one) => one.occasion === occasion));
  const name = $derived(tell(`is.${occasion}` as MessageKey));
  const page = $derived(`/api/v1/organizations/${of.organization}/templates/${occasion}/${language}/page${order ? `?order=${order}` : ''}`);
  const lineOf = (part: Part) => (wrong?.pointer === `/${part}` ? wrong.line : undefined);
  const lacksEnd = (code: string) => code.split(/\{%[-+]?\s*if\b/).length > code.split(/\{%[-+]?\s*endif\b/).length;
  const stateOf = (one: string) => list.find(({ occasion: of }) => of === one)?.languages ?? [];

  function take({ data, response }: { data?: Schemas['Template']; response: Response }, text = true): void {
    if (!data) return;
    template = data;
    version = response.headers.get('etag') ?? '';
    if (text) wording = { subject: data.wording.subject, text: data.wording.text, html: data.wording.html ?? '' };
  }
  async function look(): Promise<void> {
    mail = await given(client.GET('/api/v1/organizations/{organization}/templates/{occasion}/{language}/preview', { params: { path: of, query: order ? { order } : {} } }));
    shown += 1;
  }
  const overview = async () => {
    list = (await given(client.GET('/api/v1/organizations/{organization}/templates', { params: { path: { organization: of.organization } } }))).items;
  };
  const load = () =>
    work.do(async () => {
      [wrong, conflict, dirty, told] = [undefined, false, false, undefined];
      await overview();
      // The pages may speak a language in which e-mails cannot be edited.
      if (!stateOf(occasion).some((one) => one.language === language)) language = 'en';
      const asked = client.GET('/api/v1/organizations/{organization}/templates/{occasion}/{language}', at);
      await given(asked);
      take(await asked);
      await look();
    });
  onMount(async () => {
    await saving;
    await load();
    // Whoever may not see orders sees made-up data.
    orders = await given(client.GET('/api/v1/orders', { params: { query: { sort: 'newest', state: 'paid', limit: ORDERS } } })).then((found) => found.items, () => []);
  });

  /** Saves what was typed, if there is anything. */
  function save(): Promise<void> {
    clearTimeout(timer);
    saving = saving.then(async () => {
      if (!dirty || conflict) return;
      const body = { ...wording };
      try {
        const asked = client.PUT('/api/v1/organizations/{organization}/templates/{occasion}/{language}', { ...at, headers: { 'if-match': version }, body });
        await given(asked);
        take(await asked, false);
        wrong = undefined;
        dirty = (Object.keys(body) as Part[]).some((part) => body[part] !== wording[part]);
        await look();
      } catch (error) {
        const problem = problemOf(error);
        if ('line' in problem) wrong = problem as Wrong;
        else if (problem.code === 'precondition-failed') conflict = true;
        else work.problem = problem;
      }
    });
    return saving;
  }
  function typed(): void {
    [dirty, told] = [true, undefined];
    work.problem = undefined;
    clearTimeout(timer);
    timer = setTimeout(save, PAUSE_MS);
  }
  // Whoever goes on to another page leaves nothing behind.
  onDestroy(() => void save());

  async function speak(other: Language): Promise<void> {
    await save();
    language = last.language = other;
    await load();
  }
  const use = () =>
    work.do(async () => {
      await save();
      if (wrong || conflict) return;
      const asked = client.POST('/api/v1/organizations/{organization}/templates/{occasion}/{language}/use', { ...at, headers: { 'if-match': version } });
      await given(asked);
      take(await asked);
      await overview();
      told = tell(isLetter ? 'used.letter' : 'used');
    });
  const test = () =>
    work.do(async () => {
      await save();
      if (wrong || conflict) return;
      await given(client.POST('/api/v1/organizations/{organization}/templates/{occasion}/{language}/test', { ...at, body: order ? { order } : {} }));
      told = tell('test.sent', { email: who() });
    });
  const reset = () =>
    work.do(async () => {
      clearTimeout(timer);
      dirty = false;
      await saving;
      const asked = client.DELETE('/api/v1/organizations/{organization}/templates/{occasion}/{language}', at);
      await given(asked);
      take(await asked);
      [resetting, wrong] = [false, undefined];
      await Promise.all([overview(), look()]);
    });

  /** Where a variable goes: the field that was written in last. */
  let writing: Part = $state('text');
  const editors: Partial<Record<Part, ReturnType<typeof Source>>> = $state({});
  const focused = (part: Part) => () => (writing = part);
  let wantsCode = $state(false);
  const fields = $derived.by(() => {
    // The labels are in the language of the page.
    spoken();
    return new Fields([...(known?.parts ?? []), ...(known?.variables ?? [])], label);
  });
  const needsCode = $derived(!fields.canShow(`${wording.subject}\n${wording.text}`));
  const chips = $derived(wantsCode || needsCode ? undefined : fields);
  const status = $derived(wrong ? tell('unsaved.wrong') : dirty ? tell('saving') : template?.changed_at ? tell('saved', { time: time(template.changed_at, houseZone) }) : '');
  const inUse = $derived(template?.draft || dirty ? 'use.draft' : template?.own ? 'use.now' : 'use.original');
</script>

{#snippet mistake(part: Part)}
  {#if wrong && lineOf(part)}
    {@const place = tell(chips && part !== 'html' ? 'wrong.line' : 'wrong.column', { line: wrong.line, column: wrong.column })}
    {@const isUnclosed = chips && part !== 'html' && lacksEnd(wording[part])}
    <p class="wrong" id="wrong-{part}" role="alert">{isUnclosed ? tell('wrong.unclosed', { end: `[${tell('chip.endif')}]` }) : wrong.word ? tell('wrong.unknown', { place, word: wrong.word }) : tell('wrong.other', { place, detail: wrong.detail ?? '' })}</p>
  {/if}
{/snippet}

<Head title={name} window="{tell('messages')}: {name}">
  {#snippet sub()}<span role="status">{status}</span>{/snippet}
  <a class="button quiet" href="/admin/audience">{tell('messages.audience')}</a>
  {#if !isLetter}<button class="button" type="button" disabled={work.busy || !template} onclick={test}>{tell('test')}</button>{/if}
  <button class="button main" type="button" disabled={work.busy || !!wrong || !(template?.draft || dirty)} aria-describedby="in-use" onclick={use}>{tell('use')}</button>
</Head>
<div class="desk">
  <nav aria-label={tell('messages.list')}>
    {#each GROUPS as [group, occasions] (group)}
      <h2>{tell(group)}</h2>
      <ul class="plain">
        {#each occasions as one (one)}
          {@const states = stateOf(one)}
          <li><a href="/admin/messages/{one}" aria-current={one === occasion ? 'page' : undefined}>{tell(`is.${one}` as MessageKey)}
            {#if states.some((s) => s.broken)}<span class="tag warn">{tell('state.broken')}</span>
            {:else if states.some((s) => s.draft)}<span class="small dim">{tell('state.draft')}</span>
            {:else if states.some((s) => s.own)}<span class="small dim">{tell('state.own')}</span>{/if}</a></li>
        {/each}
      </ul>
    {/each}
  </nav>
  <div class="stack">
    <div class="either" role="group" aria-label={tell('messages.language')}>
      {#each stateOf(occasion) as { language: one } (one)}
        <button type="button" lang={one} aria-pressed={one === language} onclick={() => speak(one)}>{LANGUAGES[one] ?? one}</button>
      {/each}
    </div>
    {#if isLetter}<p class="note">{tell('letter.hint')}</p>{/if}
    {#if work.problem}<Refusal problem={work.problem} retry={template ? undefined : load} />{/if}
    {#if told}<div class="note good" role="status"><p>{told}</p></div>{/if}
    {#if conflict}<div class="note warn" role="alert"><h2>{tell('conflict')}</h2><button class="button small" type="button" onclick={load}>{tell('conflict.load')}</button></div>{/if}
    {#if template?.broken}<div class="note warn"><h2>{tell('broken')}</h2><p>{tell('broken.more', { why: template.broken })}</p></div>{/if}
    {#if template}
      <div class="field"><span aria-hidden="true">{tell('subject')}</span>
        <Source bind:this={editors.subject} bind:value={wording.subject} fields={chips} label={tell('subject')} max={200} wrong={lineOf('subject')} describedby="wrong-subject" oninput={typed} onfocus={focused('subject')} />
        {@render mistake('subject')}</div>
      <div class="field"><span aria-hidden="true">{tell('text')}</span>
        <Source bind:this={editors.text} bind:value={wording.text} fields={chips} label={tell('text')} lines={12} max={20_000} wrong={lineOf('text')} describedby="wrong-text text-hint" oninput={typed} onfocus={focused('text')} />
        {@render mistake('text')}
        <span class="hint" id="text-hint">{tell('text.hint')}</span></div>
      <fieldset class="field"><legend>{tell('insert')}</legend>
        <div class="chips">
          {#each [...(writing === 'subject' ? [] : (known?.parts ?? [])), ...(known?.variables ?? [])] as variable (variable)}
            <button class="button" type="button" data-variable={variable} onclick={() => editors[writing]?.insert(variable)}>{label(`var.${variable}` as MessageKey)}</button>
          {/each}
        </div></fieldset>
      <Condition {fields} variables={known?.variables ?? []} onadd={(test, hasElse) => editors[writing]?.wrap(test, hasElse)} />
      {#if needsCode}<p class="small dim">{tell('chip.code.needed')}</p>
      {:else}<label class="check"><input type="checkbox" bind:checked={wantsCode} />{tell('chip.code')}</label>{/if}
      <details open={!!wording.html || undefined} hidden={isLetter}><summary>{tell('html')}</summary>
        <Source bind:this={editors.html} bind:value={wording.html} label={tell('html')} lines={8} max={100_000} wrong={lineOf('html')} describedby="wrong-html html-hint" oninput={typed} onfocus={focused('html')} />
        {@render mistake('html')}
        <p class="small dim" id="html-hint">{tell('html.hint')}</p></details>
      <p class="small dim" id="in-use">{tell(inUse)}</p>
      {#if template.own || template.draft || dirty}<button class="button quiet small" type="button" disabled={work.busy} onclick={() => (resetting = true)}>{tell('reset')}</button>{/if}
    {/if}
  </div>
  <section class="see" aria-label={tell('messages.see')}>
    {#if mail}<Preview {mail} {page} {shown} {isLetter} {orders} onorder={(chosen) => { order = chosen; void work.do(look); }} />{/if}
  </section>
</div>
{#if resetting}
  <Confirm title={tell('reset.title')} does={tell('reset')} busy={work.busy} onyes={reset} onno={() => (resetting = false)}>
    <p><Exact text={name} />, {LANGUAGES[language]}. {tell('reset.more')}</p>
  </Confirm>
{/if}

<style>
  .desk { display: grid; gap: var(--s5); grid-template-columns: minmax(0, 1fr); }
  nav h2 { margin-block: var(--s4) var(--s1); font: 500 var(--t-s)/1.3 var(--text); letter-spacing: 0; color: var(--ink-2); }
  nav h2:first-child { margin-block-start: 0; }
  nav a { display: flex; justify-content: space-between; align-items: center; gap: var(--s2); min-block-size: var(--item); padding-inline: var(--s2); border-radius: var(--r-control); text-decoration: none; }
  nav a:hover { background: var(--soft); }
  nav a[aria-current] { background: var(--accent-soft); color: var(--accent-ink); font-weight: 650; }
  nav a[aria-current] .dim { color: inherit; }
  .wrong { color: var(--bad); font-weight: 600; font-size: var(--t-s); margin-block: var(--s2) 0; }
  .see { background: var(--soft); border-radius: var(--r-panel); padding: var(--s4); align-self: start; min-inline-size: 0; }
  /* On a phone the list of e-mails is a strip above the text. */
  @media (max-width: 47.99rem) { .see { padding: var(--s2); } nav { display: flex; gap: var(--s2) var(--s4); overflow-x: auto; min-inline-size: 0; } nav h2 { display: none; } nav ul { display: flex; flex: none; gap: var(--s2); } nav a { white-space: nowrap; background: var(--soft); } }
  @media (min-width: 48rem) { .desk { grid-template-columns: 13rem minmax(0, 1fr); } .see { grid-column: 1 / -1; } }
  @media (min-width: 75rem) { .desk { grid-template-columns: 13rem minmax(0, 1fr) minmax(0, 1fr); } .see { grid-column: auto; position: sticky; inset-block-start: var(--s4); } }
</style>
