<!-- Who gets a report by e-mail, and how often. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { languageName } from '$lib/i18n/format';
  import { LANGUAGES, language } from '$lib/i18n/words.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { shared } from '$admin/kit/money/words';
  import { houseZone } from '$admin/kit/time/days';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { REPORT_RECIPIENTS_MAX } from '$admin/kit/limits';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { addressesOf } from '$admin/identity/staff/addresses';
  import { tell } from 'texts:admin';
  import { word } from 'texts:admin-reports';
  import Zones from './Zones.svelte';

  const work = new Work();
  let schedule: Schemas['ReportSchedule'] | undefined = $state();
  let text = $state('');
  let tried = $state(false);
  let saved = $state(false);

  const { good, wrong } = $derived(addressesOf(text));
  const error = $derived(wrong.length ? word('reports.schedule.wrong', { addresses: wrong.join(', ') }) : good.length > REPORT_RECIPIENTS_MAX ? word('reports.schedule.many', { n: REPORT_RECIPIENTS_MAX }) : '');

  const load = () => work.do(async () => {
    const found = await given(client.GET('/api/v1/report-schedule'));
    schedule = found.to.length ? found : { ...found, time_zone: houseZone, language: language() };
    text = found.to.join('\n');
  });
  onMount(load);

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    [tried, saved] = [true, false];
    if (!schedule || error) return;
    const body = { ...schedule, to: good };
    void work.do(async () => {
      await given(client.PUT('/api/v1/report-schedule', { body }));
      saved = true;
    });
  }
</script>

<Head title={word('reports.schedule')} back={{ href: '/admin/reports', name: tell('nav.takings') }} />
{#if work.problem}<Refusal problem={work.problem} retry={schedule ? undefined : load} />{/if}
{#if schedule}
  <form class="slip stack" onsubmit={submit} oninput={() => (saved = false)}>
    <p class="dim">{word('reports.schedule.lead')}</p>
    <div class="field">
      <label for="schedule-to">{word('reports.schedule.to')}</label>
      <textarea id="schedule-to" rows="4" autocapitalize="off" spellcheck="false" aria-invalid={tried && !!error} aria-describedby="schedule-note" bind:value={text}></textarea>
      <span id="schedule-note" class={tried && error ? 'wrong' : 'hint'} aria-live="polite">{(tried && error) || word('reports.schedule.hint', { n: REPORT_RECIPIENTS_MAX })}</span>
    </div>
    <div class="fields">
      <label class="field"><span>{word('reports.schedule.every')}</span>
        <select bind:value={schedule.every}><option value="day">{word('reports.schedule.day')}</option><option value="week">{word('reports.schedule.week')}</option></select></label>
      <Zones value={schedule.time_zone} onchange={(zone) => schedule && (schedule.time_zone = zone)} />
      <label class="field"><span>{word('reports.language')}</span><select bind:value={schedule.language}>{#each Object.keys(LANGUAGES) as tag (tag)}<option value={tag}>{languageName(tag)}</option>{/each}</select></label>
    </div>
    <p class="row">
      <button class="button main" disabled={work.busy}>{shared('books.save')}</button>
      <span role="status">{saved ? word(good.length ? 'reports.schedule.on' : 'reports.schedule.off', { n: good.length }) : ''}</span>
    </p>
  </form>
{:else if !work.problem}
  <div class="skeleton" aria-hidden="true"><div></div></div>
{/if}

<style>
  form { max-inline-size: 44rem; }
</style>
