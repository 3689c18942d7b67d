<!-- What an event asks, a field for each question and ticket. -->
<script lang="ts">
  import { say } from '$lib/i18n/words.svelte';
  import { inWords } from '$domain/showtimes/rows';
  import type { Answers, Field } from './questions';

  /** `wrong` and `hints` are by the field's key. The fields that are `closed` can only be read. */
  let { fields, answers = $bindable(), wrong = {}, hints = {}, closed = [] }: { fields: readonly Field[]; answers: Answers; wrong?: Record<string, string>; hints?: Record<string, string>; closed?: string[] } = $props();
  const choices = ({ question }: Field) => (question.kind === 'yes_no' ? [['yes', say('yes')], ['no', say('no')]] : (question.choices ?? []).map((one) => [one, one]));
</script>

{#each fields as field, n (field.key)}
  {@const { key, question } = field}
  {@const about = { id: key, 'aria-invalid': !!wrong[key], 'aria-describedby': wrong[key] ? `${key}-wrong` : hints[key] ? `${key}-hint` : undefined }}
  {#if field.ticket !== fields[n - 1]?.ticket}<h3>{inWords([field.label ?? ''])[0]}</h3>{/if}
  <div class="field"><label for={key}>{question.text}{#if !question.required}&nbsp;<span class="dim">({say('optional')})</span>{/if}</label>
    {#if question.kind === 'name'}<input {...about} bind:value={answers[key]} maxlength="200" autocomplete="off" autocapitalize="words" spellcheck="false" readonly={closed.includes(key)} />
    {:else if question.kind === 'text'}<input {...about} bind:value={answers[key]} maxlength="500" />
    {:else}<select {...about} bind:value={answers[key]}><option value=""></option>{#each choices(field) as [value, text] (value)}<option {value}>{text}</option>{/each}</select>{/if}
    {#if hints[key]}<span class="hint" id="{key}-hint">{hints[key]}</span>{/if}
    {#if wrong[key]}<span class="wrong" id="{key}-wrong">{wrong[key]}</span>{/if}</div>
{/each}
