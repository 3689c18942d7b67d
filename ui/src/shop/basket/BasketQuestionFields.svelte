<!-- One event's questions at the checkout. The first ticket has the buyer's name until they give it another. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Answers } from '$domain/orders/questions';
  import Questions from '$domain/orders/Questions.svelte';
  import type { EventFields } from './questions';
  import { t } from 'texts:basket+answers';

  type Props = {
    asked: EventFields;
    namesEvent: boolean;
    buyer: string;
    answers: Answers;
    wrong: Record<string, string>;
  };
  let { asked, namesEvent, buyer, answers = $bindable(), wrong = $bindable() }: Props = $props();
  const { title, fields } = $derived(asked);
  const names = $derived(fields.filter(({ question }) => question.kind === 'name'));
  const first = $derived(names[0]?.key);
  const heading = $derived(!names.length ? 'answers' : names.length < fields.length ? 'names.and_answers' : 'names');

  let offered = untrack(() => buyer);
  function offer(key: string, name: string): void {
    if ((answers[key] ?? offered) === offered) answers[key] = name;
    if (answers[key]?.trim() === name.trim() && name.trim()) delete wrong[key];
    offered = name;
  }
  $effect(() => {
    const [key, name] = [first, buyer];
    if (key) untrack(() => offer(key, name));
  });
</script>

<h2>{namesEvent ? t('answers.for', { title }) : t(heading)}</h2>
<Questions {fields} bind:answers {wrong} />
