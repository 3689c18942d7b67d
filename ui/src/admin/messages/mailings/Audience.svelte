<!-- Writing to people with tickets for a showtime: to whom, how it looks to one of them, and how far what was sent is. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { type Problem, problemOf } from '$lib/api/problem';
  import { day, time } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { go } from '$lib/navigation/router.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import { dateTime } from '$admin/kit/time/days';
  import { type Shown, shown } from '$admin/shared/showtimes/programme';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Performances from '$admin/catalogue/blocks/ShowtimeScopePicker.svelte';
  import { word as house } from 'texts:admin-house';
  import NoMailServer from '$admin/messages/outbox/NoMailServerNotice.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { repeat } from '$admin/kit/repeat.svelte';
  import ChooseEvent from './MailingEventPicker.svelte';
  import { word } from 'texts:admin-audience';

  let { id }: { id: string } = $props();
  const LOOK_EVERY_MS = 2_000;
  const LISTED = 100;

  let one: Shown | undefined = $state.raw();
  let counts: Schemas['AudienceCounts'] | undefined = $state.raw();
  let sent: Schemas['Message'][] = $state.raw([]);
  let problem: Problem | undefined = $state.raw();
  let preview: Schemas['MessagePreview'] | undefined = $state.raw();
  let going = $state(false);
  /** `section` or `tier` with its id, `not_scanned`, or nothing for everybody. */
  let to = $state('');
  let subject = $state('');
  let text = $state('');
  const work = new Work();

  const params = $derived({ path: { showtime: id } });
  let showtimes = $derived([id]);
  const isOnlyThis = $derived(showtimes.join() === id);
  /** A message belongs to the first of its performances. */
  const first = $derived(showtimes.includes(id) ? id : (showtimes[0] ?? id));
  const body = $derived.by((): Schemas['SendMessage'] => {
    const name = to.slice(to.indexOf('=') + 1);
    const audience = to.startsWith('section=') ? { section: name } : to.startsWith('tier=') ? { tier: name } : to ? { not_scanned: true } : {};
    return { subject: subject.trim(), text: text.trim(), ...(isOnlyThis ? { audience } : { showtimes }) };
  });
  const counted = (name: string, n: number) => word('audience.count', { name, n });
  function named({ section, tier, not_scanned: late }: Schemas['Audience']): string {
    if (section) return section;
    if (tier) return counts?.tiers.find((of) => of.id === tier)?.name ?? tier;
    return word(late ? 'audience.not_scanned' : 'audience.everybody');
  }
  /** The API's `sent` also covers e-mails that only reached the outbox. */
  function statusOf({ state, waiting, accepted }: Schemas['Message']): Schemas['MessageState'] | 'waiting' | 'unsent' {
    if (state !== 'sent') return state;
    return waiting ? 'waiting' : accepted ? 'sent' : 'unsent';
  }

  repeat(LOOK_EVERY_MS, async () => {
    if (!id) return;
    try {
      one ??= await shown(id);
      counts ??= await given(client.GET('/api/v1/showtimes/{showtime}/audience', { params }));
      const page = await given(client.GET('/api/v1/showtimes/{showtime}/messages', { params: { ...params, query: { limit: LISTED } } }));
      [sent, problem] = [page.items.toReversed(), undefined];
    } catch (error) {
      problem = problemOf(error);
    }
  });
  const show = () => work.do(async () => {
    going = false;
    preview = await given(client.POST('/api/v1/showtimes/{showtime}/messages/preview', { params: { path: { showtime: first } }, body }));
  });
  const send = () => work.do(async () => {
    try {
      const made = await given(client.POST('/api/v1/showtimes/{showtime}/messages', { params: { path: { showtime: first } }, body }));
      [sent, subject, text, going] = [[made, ...sent], '', '', true];
      if (first !== id) go(`/admin/audience/${first}`);
    } finally {
      preview = undefined;
    }
  });
  const stop = (message: string) => work.do(async () => {
    const now = await given(client.POST('/api/v1/messages/{message}/stop', { params: { path: { message } } }));
    sent = sent.map((of) => (of.id === message ? now : of));
  });
</script>

<Head title={word('audience')} window={one ? `${word('audience')}: ${one.event.title}` : undefined} />
{#if !id}
  <ChooseEvent />
{:else if problem && !counts}
  <Refusal {problem} retry={() => location.reload()} />
{:else if one && counts}
  <p class="lead"><a href="/admin/house/{id}">{one.event.title}</a>, {day(one.showtime.starts_at, one.zone)}, <Exact text={time(one.showtime.starts_at, one.zone)} /></p>
  <NoMailServer />
  {#if work.problem}<Refusal problem={work.problem} />{/if}
  {#if going}<div class="note" role="status"><p>{word('audience.going')}</p></div>{/if}
  <div class="scope"><Performances current={one.showtime} onchange={(chosen) => (showtimes = chosen.map((of) => of.id))} /></div>
  {#if !showtimes.length}
    <p class="dim">{house('scope.none')}</p>
  {:else if counts.people || !isOnlyThis}
    <form class="stack" onsubmit={(e) => { e.preventDefault(); void show(); }}>
      {#if !isOnlyThis}<p>{word('audience.run')}</p>{:else}
      <label class="field"><span>{word('audience.to')}</span>
        <select bind:value={to}>
          <option value="">{counted(word('audience.everybody'), counts.people)}</option>
          <option value="not_scanned">{counted(word('audience.not_scanned'), counts.not_scanned)}</option>
          {#each [{ kind: 'section', parts: counts.sections }, { kind: 'tier', parts: counts.tiers }] as { kind, parts } (kind)}
            {#if parts.length > 1}
              <optgroup label={word(kind === 'tier' ? 'audience.tiers' : 'audience.sections')}>
                {#each parts as part (part.id)}<option value="{kind}={part.id}">{counted(part.name, part.people)}</option>{/each}
              </optgroup>
            {/if}
          {/each}
        </select></label>
      {/if}
      <label class="field"><span>{word('audience.subject')}</span><input bind:value={subject} required maxlength="200" /></label>
      <label class="field"><span>{word('audience.text')}</span><textarea class="input" rows="8" bind:value={text} required maxlength="5000"></textarea><span class="hint">{word('audience.text.hint')}</span></label>
      <button class="button main" disabled={work.busy}>{word('audience.preview')}</button>
    </form>
  {:else}
    <p class="dim">{word('audience.nobody')}</p>
  {/if}
  <h2 class="rule">{word('audience.sent')}</h2>
  <ul class="plain sent">
    {#each sent as message (message.id)}
      {@const status = statusOf(message)}
      <li data-message={status}>
        <div class="row between"><strong>{message.subject}</strong><span class="tag" class:ok={status === 'sent'} class:warn={status === 'waiting' || status === 'unsent'}>{word(`audience.is.${status}`)}</span></div>
        <p class="small dim">{named(message.audience)}{message.showtime_count > 1 ? `, ${word('audience.performances', { n: message.showtime_count })}` : ''} · {dateTime(message.at, one.zone)} · <span data-sent={message.accepted}>{word('audience.progress', { sent: message.accepted, people: message.people })}</span>{#if message.failed}&nbsp;· {word('audience.failed', { n: message.failed })}{/if}</p>
        {#if message.state === 'sending'}
          <span class="bar" aria-hidden="true"><i style:inline-size="{(message.accepted / Math.max(1, message.people)) * 100}%"></i></span>
          <button class="button small" type="button" disabled={work.busy} aria-label={word('audience.stop.of', { subject: message.subject })} onclick={() => stop(message.id)}>{word('audience.stop')}</button>
        {/if}
        <details><summary>{word('audience.text')}</summary><p class="text">{message.text}</p></details>
      </li>
    {:else}<li class="dim">{word('audience.none')}</li>{/each}
  </ul>
  {#if preview}
    <Confirm title={preview.people ? word('audience.sure', { n: preview.people }) : word(isOnlyThis ? 'audience.nobody' : 'audience.run.nobody')} does={word('audience.send', { n: preview.people })} busy={work.busy} ready={preview.people > 0} onyes={send} onno={() => (preview = undefined)}>
      <NoMailServer />
      {#if preview.example}
        <p>{word('audience.sure.more')}</p>
        <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
        <div class="email" role="region" aria-label={word('audience.email')} tabindex="0"><strong>{preview.example.subject}</strong><p class="text">{preview.example.text}</p></div>
      {/if}
    </Confirm>
  {/if}
{:else}
  <div class="skeleton" aria-hidden="true"><div></div><div></div></div>
{/if}

<style>
  form { max-inline-size: 760px; }
  .scope { margin-block-end: var(--s3); }
  .between { justify-content: space-between; }
  .sent li { padding-block: var(--s3); border-block-end: 1px solid var(--hair); overflow-wrap: anywhere; }
  .sent li > * + * { margin-block-start: var(--s2); }
  .bar i { background: var(--ink); }
  .text { white-space: pre-line; overflow-wrap: anywhere; max-inline-size: 66ch; }
  .email { max-block-size: 40vh; overflow-y: auto; padding: var(--s3) var(--s4); background: var(--soft); border-radius: var(--r-control); }
</style>
