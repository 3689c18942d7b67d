<!-- What an order answered, to be corrected. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { type Problem, problemOf } from '$lib/api/problem';
  import { now } from '$lib/api/now.svelte';
  import { dayAndTime } from '$lib/i18n/format';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import Questions from './Questions.svelte';
  import { changed, type Field, keyOf, ofOrder } from './questions';
  import { say } from 'texts:answers';

  /** `buyer` is absent for staff, whom no deadline binds. Once no date `isAhead`, the buyer is shown only the names. */
  let { order, title, buyer, headers = {}, onsaved }: { order: Schemas['Order']; title?: string; buyer?: { isAhead: boolean }; headers?: Record<string, string>; onsaved: (order: Schemas['Order']) => void } = $props();
  const of = $derived(ofOrder(order));
  // What is typed outlives an order that is read again.
  // svelte-ignore state_referenced_locally
  let answers = $state({ ...of.answers });
  let wrong: Record<string, string> = $state({});
  let refusal: Problem | undefined = $state.raw();
  let busy = $state(false);
  let isSaved = $state(false);

  const isName = ({ question }: Field) => question.kind === 'name';
  function isBuyers(field: Field): boolean {
    const ticket = order.tickets[field.ticket ?? -1];
    return (!ticket || ticket.state === 'valid') && (isName(field) ? !ticket?.holder : !!buyer?.isAhead);
  }
  const fields = $derived(buyer ? of.fields.filter(isBuyers) : of.fields);
  const names = $derived(buyer ? fields.filter(isName) : []);
  const closesAt = ({ event, question, ticket = -1 }: Field) => order.asked?.find((one) => one.event === event && one.question.id === question.id)?.closes_at?.[ticket] ?? '';
  const closed = $derived(names.filter((field) => Date.parse(closesAt(field)) <= now()).map(({ key }) => key));
  function hintOf(field: Field): string {
    if (closed.includes(field.key)) return say('names.closed');
    const zone = order.items.find(({ showtime }) => showtime === order.tickets[field.ticket ?? -1]?.showtime)?.zone ?? 'UTC';
    return closesAt(field) && say('names.until', { when: dayAndTime(closesAt(field), zone) });
  }
  const editable = $derived(fields.filter(({ key }) => !closed.includes(key)));
  const news = $derived(changed(editable, answers, of.answers));
  // svelte-ignore state_referenced_locally
  let isOpen = $state(names.some((field) => editable.includes(field) && !of.answers[field.key]));

  async function save(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    [busy, wrong, refusal, isSaved] = [true, {}, undefined, false];
    try {
      onsaved(await given(client.PATCH('/api/v1/orders/{order}', { params: { path: { order: order.id } }, headers, body: { answers: news } })));
      isSaved = true;
    } catch (error) {
      const problem = problemOf(error);
      const field = of.fields.find((one) => one.key === keyOf(problem.event ?? '', problem.question ?? '', problem.ticket));
      if (field) wrong = { [field.key]: say('answer.needed', { question: field.question.text }) };
      else refusal = problem;
    }
    busy = false;
  }
</script>

{#if fields.length}<details class="no-print" bind:open={isOpen} data-answers><summary><h2>{title ?? say(!names.length ? 'answers' : names.length < fields.length ? 'names.and_answers' : 'names')}</h2></summary>
  <form class="stack" onsubmit={save} novalidate>
    <Questions {fields} bind:answers {wrong} {closed} hints={Object.fromEntries(names.map((field) => [field.key, hintOf(field)]))} />
    {#if refusal}<ProblemBox problem={refusal} />{/if}
    {#if editable.length}<p class="row"><button class="button" disabled={busy || !news.length}>{say('save')}</button>
      <span class="small" role="status">{#if isSaved && !news.length}{say(names.length ? 'names.saved' : 'answers.saved')}{/if}</span></p>{/if}
  </form>
</details>{/if}

<style>
  summary h2 { display: inline; margin: 0; font: inherit; letter-spacing: inherit; }
</style>
