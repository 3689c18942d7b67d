<!-- A question about the file, with a few answers of which none is chosen for the user. -->
<script lang="ts" generics="T extends string | boolean">
  import type { Snippet } from 'svelte';
  import LineNumberList from './LineNumberList.svelte';

  type Props = {
    name: string;
    question: string;
    detail?: string;
    lines?: number[];
    options: [T, string][];
    value: T | undefined;
    onanswer: (value: T) => void;
    children?: Snippet;
  };
  let { name, question, detail, lines, options, value, onanswer, children }: Props = $props();
  const id = $props.id();
</script>

<div class={['note', { warn: value === undefined }]} role="radiogroup" aria-labelledby={id} data-question={name}>
  <p {id}><strong>{question}</strong></p>
  {#if detail}<p>{detail}</p>{/if}
  {#if lines?.length}<div><LineNumberList {lines} /></div>{/if}
  {@render children?.()}
  <div class="row">
    {#each options as [option, label] (label)}
      <label class="check">
        <input type="radio" name={id} checked={option === value} onchange={() => onanswer(option)} />
        <span>{label}</span>
      </label>
    {/each}
  </div>
</div>

<style>
  .note {
    margin-block: 0;
    overflow-wrap: anywhere;
  }
  .row {
    column-gap: var(--s5);
  }
</style>
