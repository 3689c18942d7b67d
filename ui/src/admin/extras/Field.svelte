<!-- A line of text in a form, with a hint that an error replaces. -->
<script lang="ts">
  import type { HTMLInputAttributes } from 'svelte/elements';

  type Props = HTMLInputAttributes & { label: string; text: string; hint?: string; wrong?: string };
  let { label, text = $bindable(), hint = '', wrong = '', ...attributes }: Props = $props();
  const id = $props.id();
</script>

<div class="field">
  <label for={id}>{label}</label>
  <input
    {id}
    autocomplete="off"
    aria-invalid={!!wrong}
    aria-describedby="{id}-note"
    {...attributes}
    bind:value={text}
  />
  <span id="{id}-note" class={wrong ? 'wrong' : 'hint'} hidden={!wrong && !hint}>{wrong || hint}</span>
</div>
