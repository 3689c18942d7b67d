<!-- Asks which of the people with an e-mail address is meant, or whether the buyer is a new one. -->
<script lang="ts">
  import type { Answer, WhoIsMeant } from './person-choice.svelte';
  import { t } from 'texts:members';

  let { who }: { who: WhoIsMeant } = $props();
  const group = $props.id();
  const known = $derived(who.question?.customers ?? []);
  const isChosen = ({ if_name_differs, name }: Answer) =>
    who.answer?.if_name_differs === if_name_differs && who.answer?.name === name;
  let fieldset: HTMLElement | undefined = $state();

  // Paying without an answer is refused again, which leads back here.
  $effect(() => {
    if (who.question) fieldset?.focus();
  });
</script>

{#snippet choice(text: string, answer: Answer)}
  <label class="check">
    <input type="radio" name={group} checked={isChosen(answer)} onchange={() => (who.answer = answer)} />
    {text}
  </label>
{/snippet}

<fieldset class="note warn" tabindex="-1" bind:this={fieldset} data-who>
  <legend><strong>{t('members.who.title')}</strong> {t('members.who.lead')}</legend>
  {#each known as { id, name } (id)}
    {@render choice(name, { if_name_differs: 'same_person', name })}
  {/each}
  {@render choice(t('members.who.other', { name: who.typed().name.trim() }), { if_name_differs: 'other_person' })}
  <p class="small">{t('members.who.correct')}</p>
</fieldset>

<style>
  /* A floated legend lies inside the box instead of on its edge. */
  legend {
    float: left;
    inline-size: 100%;
    padding: 0;
  }
  .check {
    clear: both;
    padding-block: var(--s1);
    overflow-wrap: anywhere;
  }
</style>
