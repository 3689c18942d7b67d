<!-- An input with its label, and a hint that an error replaces. -->
<script lang="ts" generics="Value extends string | number | null">
  import type { HTMLInputAttributes } from 'svelte/elements';
  import { t } from 'texts:base';

  type Props = Omit<HTMLInputAttributes, 'value'> & {
    label: string;
    value: Value;
    hint?: string;
    wrong?: string;
    /** What the server found wrong. Unlike `wrong`, it does not come while somebody types, so it takes the focus. */
    refused?: string;
    optional?: boolean;
    /** For host names, keys and codes, which a phone must not capitalise or correct. */
    verbatim?: boolean;
  };
  let { label, value = $bindable(), hint, wrong, refused, optional, verbatim, ...attributes }: Props = $props();
  const VERBATIM = { autocapitalize: 'none', spellcheck: false, maxlength: 256 } as const;
  const id = $props.id();
  const error = $derived(refused || wrong);
  let input: HTMLInputElement | undefined = $state();

  $effect(() => {
    if (refused) input?.focus();
  });
</script>

<div class="field">
  <label for={id}>
    {label}
    {#if optional}<span class="dim">{t('optional')}</span>{/if}
  </label>
  <input
    {id}
    autocomplete="off"
    aria-invalid={!!error}
    aria-describedby={error || hint ? `${id}-note` : undefined}
    {...verbatim && VERBATIM}
    {...attributes}
    bind:this={input}
    bind:value
  />
  {#if error || hint}<span id="{id}-note" class={error ? 'wrong' : 'hint'}>{error || hint}</span>{/if}
</div>
