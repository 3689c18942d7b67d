<!-- What buyers are asked at checkout, in this order. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { drawn } from '$lib/api/client';
  import { QUESTIONS_MAX } from '$admin/kit/limits';
  import Both from './Both.svelte';
  import DeadlineField from './DeadlineField.svelte';
  import type { Editing } from './editing.svelte';
  import { moved, type Question } from './fields';
  import Order from './Order.svelte';
  import { word } from 'texts:admin-event';

  let { editing }: { editing: Editing } = $props();
  const KINDS = ['text', 'choice', 'yes_no'] as const;
  const PER = ['order', 'ticket'] as const;
  let removed: { question: Question; at: number } | undefined = $state.raw();
  /** The question for a name has a tick of its own, and is not in the list. */
  const name = $derived(editing.fields.questions.find(({ kind }) => kind === 'name'));
  const all = $derived(editing.fields.questions.filter((one) => one !== name));
  const isFull = $derived(editing.fields.questions.length >= QUESTIONS_MAX);
  const setAll = (questions: Question[]) => (editing.fields.questions = name ? [name, ...questions] : questions);
  /** Ticking it again brings the same question back, to which the names so far belong. */
  let lastName: Question | undefined;
  function askForName(asks: boolean): void {
    lastName = name ?? lastName ?? { id: all.some(({ id }) => id === 'name') ? `q-${drawn().slice(0, 8)}` : 'name', text: word('event.names.question'), kind: 'name', choices: [], required: true, per: 'ticket', until_minutes_before_start: 0 };
    editing.fields.questions = asks ? [lastName, ...all] : all;
  }
  const nameOf = (question: Question, at: number) => question.text.trim() || word('event.question', { n: at + 1 });
  /** What a question lacks, once somebody has gone on from it. */
  const lack = (question: Question) => editing.lacks.find((one) => one.field === 'questions' && one.at === editing.fields.questions.indexOf(question))?.why;

  async function add(): Promise<void> {
    editing.fields.questions.push({ id: `q-${drawn().slice(0, 8)}`, text: '', kind: 'text', choices: [], required: false, per: 'order' });
    await tick();
    document.getElementById(`question-${all.length - 1}`)?.focus();
  }
  function remove(at: number): void {
    const question = $state.snapshot(all[at]) as Question;
    removed = question.text.trim() ? { question, at } : undefined;
    setAll(all.toSpliced(at, 1));
    document.getElementById('event-questions')?.focus();
  }
  function undo(): void {
    if (removed) setAll(all.toSpliced(removed.at, 0, removed.question));
    removed = undefined;
  }
</script>

<section class="card">
  <header><h2>{word('event.questions')}</h2>{#if !all.length && !name}<span class="dim">{word('event.questions.none')}</span>{/if}</header>
  <div class="in names">
    <label class="check"><input type="checkbox" disabled={isFull && !name} bind:checked={() => !!name, askForName} />{word('event.names')}</label>
    <p class="small dim">{word('event.names.hint')}</p>
    {#if name}<fieldset class="field"><legend>{word('event.names.until')}</legend><DeadlineField label={word('event.names.until')} mayBeAfter minutes={name.until_minutes_before_start ?? 0} onchange={(minutes) => (name.until_minutes_before_start = minutes)} /></fieldset>{/if}
  </div>
  {#if all.length}
    <ol class="plain">
      {#each all as question, at (question.id)}
        {@const wrong = lack(question)}
        <li class="in">
          <div class="field text"><label for="question-{at}">{word('event.question', { n: at + 1 })}</label>
            <input id="question-{at}" maxlength="500" autocomplete="off" bind:value={question.text} aria-invalid={wrong === 'question'} aria-describedby={wrong ? `question-${at}-wrong` : undefined} />
            {#if wrong}<span class="wrong" id="question-{at}-wrong">{word(wrong === 'choices' ? 'event.question.few' : 'event.question.empty')}</span>{/if}</div>
          <span class="order"><Order name={nameOf(question, at)} first={at === 0} last={at === all.length - 1} onmove={(by) => setAll(moved(all, at, by))} onremove={() => remove(at)} /></span>
          <label class="field"><span>{word('event.question.kind')}</span><select bind:value={question.kind}>{#each KINDS as kind (kind)}<option value={kind}>{word(`event.question.${kind}`)}</option>{/each}</select></label>
          <label class="field"><span>{word('event.question.per')}</span><select bind:value={question.per}>{#each PER as per (per)}<option value={per}>{word(`event.question.${per}`)}</option>{/each}</select></label>
          <label class="check"><input type="checkbox" bind:checked={question.required} />{word('event.question.required')}</label>
          {#if question.kind === 'choice'}
            <label class="field text"><span>{word('event.question.choices')}</span><textarea rows={Math.max(question.choices.length + 1, 3)} value={question.choices.join('\n')} oninput={(e) => (question.choices = e.currentTarget.value.split('\n').slice(0, 50).map((one) => one.slice(0, 200)))}></textarea></label>
          {/if}
        </li>
      {/each}
    </ol>
  {/if}
  <footer class="row">
    <button class="button" type="button" id="event-questions" disabled={isFull} onclick={add}>{word('event.questions.add')}</button>
    {#if removed}<span role="status">{word('event.removed', { name: removed.question.text })}</span><button class="button quiet" type="button" onclick={undo}>{word('event.undo')}</button>{/if}
  </footer>
  <div class="both"><Both {editing} field="questions" /></div>
</section>

<style>
  li { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 10rem), 1fr)); gap: var(--s3); align-items: end; padding: var(--s4); border-block-end: 1px solid var(--hair); }
  li:last-child { border: 0; }
  ol { border-block-start: 1px solid var(--hair); }
  .names p { margin: 0; }
  .names fieldset { max-inline-size: 24rem; margin-block-start: var(--s3); }
  .text { grid-column: 1 / -1; }
  .order { grid-column: 1 / -1; justify-self: end; margin-block: calc(-1 * var(--s2)); }
  .both:has(> :global(*)) { padding: 0 var(--s4) var(--s4); }
  @media (min-width: 48em) { li { grid-template-columns: 1fr 1fr 1fr max-content; } .text { grid-column: 1 / 4; } .order { grid-column: 4; grid-row: 1; align-self: start; margin-block: 1.35rem 0; } }
</style>
