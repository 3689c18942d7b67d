<!-- What an order answered, to be corrected. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { type Problem, problemOf } from '$lib/api/problem';
  import { say } from '$lib/i18n/words.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import Questions from './Questions.svelte';
  import { changed, keyOf, ofOrder } from './questions';

  let { order, title = say('answers'), headers = {}, onsaved }: { order: Schemas['Order']; title?: string; headers?: Record<string, string>; onsaved: (order: Schemas['Order']) => void } = $props();
  const of = $derived(ofOrder(order));
  // What is typed outlives an order that is read again.
  // svelte-ignore state_referenced_locally
  let answers = $state({ ...of.answers });
  let wrong: Record<string, string> = $state({});
  let refusal: Problem | undefined = $state.raw();
  let busy = $state(false);
  const news = $derived(changed(of.fields, answers, of.answers));

  async function save(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    [busy, wrong, refusal] = [true, {}, undefined];
    try {
      onsaved(await given(client.PATCH('/api/v1/orders/{order}', { params: { path: { order: order.id } }, headers, body: { answers: news } })));
    } catch (error) {
      const problem = problemOf(error);
      const field = of.fields.find((one) => one.key === keyOf(problem.event ?? '', problem.question ?? '', problem.ticket));
      if (field) wrong = { [field.key]: say('answer.needed', { question: field.question.text }) };
      else refusal = problem;
    }
    busy = false;
  }
</script>

<details class="no-print"><summary><h2>{title}</h2></summary>
  <form class="stack" onsubmit={save} novalidate>
    <Questions fields={of.fields} bind:answers {wrong} />
    {#if refusal}<ProblemBox problem={refusal} />{/if}
    <p><button class="button" disabled={busy || !news.length}>{say('save')}</button></p>
  </form>
</details>

<style>
  summary h2 { display: inline; margin: 0; font: inherit; letter-spacing: inherit; }
</style>
