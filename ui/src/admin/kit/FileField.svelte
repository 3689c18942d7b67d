<!-- A file input that looks like the other buttons and speaks the page's language. -->
<script lang="ts">
  import type { HTMLInputAttributes } from 'svelte/elements';
  import { t } from 'texts:admin';

  type Props = HTMLInputAttributes & { label: string; hint?: string; error?: string };
  let { label, hint, error, ...input }: Props = $props();
  let files: FileList | null | undefined = $state();
</script>

<label class="field">
  <span>{label}</span>
  <span class="choice">
    <input type="file" aria-invalid={!!error} {...input} bind:files />
    <span class="button" aria-hidden="true">{t('file.choose')}</span>
    <!-- Without a name the file is used at once, and the page shows the result. -->
    {#if input.name}<span class="small dim" aria-hidden="true">{files?.[0]?.name}</span>{/if}
  </span>
  {#if hint}<span class="hint">{hint}</span>{/if}
  {#if error}<span class="wrong">{error}</span>{/if}
</label>

<style>
  .choice {
    position: relative;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2);
    overflow-wrap: anywhere;
  }
  input {
    position: absolute;
    inset: 0;
    inline-size: 100%;
    opacity: 0;
    cursor: pointer;
  }
  input:focus-visible + .button {
    outline: 2px solid var(--focus);
    outline-offset: 2px;
  }
  input:disabled + .button {
    color: var(--ink-2);
    background: var(--soft);
  }
</style>
