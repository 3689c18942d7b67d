<!-- Asks which character set a file has, by showing its names as each one reads them. Key it by the file. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { t } from 'texts:admin-text-files';
  import Exact from '$lib/components/Exact.svelte';
  import { type CharsetChoice, CHARSETS } from './text';

  type Props = { choice: CharsetChoice; disabled?: boolean; onchoose: (charset: string) => void };
  let { choice, disabled, onchoose }: Props = $props();
  const id = $props.id();
  // The question starts closed only for a bank statement, whose character set the server remembers.
  // The question stays open after an answer, because the arrow keys choose each reading that they pass.
  let open = $state(untrack(() => !choice.chosen));
  let fieldset: HTMLElement | undefined = $state();
  const chosen = $derived(choice.readings.find(({ charset }) => charset === choice.chosen));

  async function change(): Promise<void> {
    open = true;
    await tick();
    fieldset?.querySelector<HTMLElement>(':checked')?.focus();
  }

  function nameOf(charset: string): string {
    const known = CHARSETS.find((one) => one === charset);
    return known ? t(`text_file.charset.${known}`) : charset;
  }
</script>

<div class={['question', 'note', { warn: !chosen }]} data-question="charset">
  {#if open || !chosen}
    <fieldset bind:this={fieldset} {disabled} aria-describedby="{id}-none">
      <legend>{t('text_file.ask')}</legend>
      {#each choice.readings as { charset, sample } (charset)}
        <label class="check">
          <input
            type="radio"
            name={id}
            value={charset}
            checked={charset === choice.chosen}
            onchange={() => onchoose(charset)}
          />
          <span><Exact text={sample} /> <span class="dim small">({nameOf(charset)})</span></span>
        </label>
      {/each}
      <p id="{id}-none">{t('text_file.ask.none')}</p>
    </fieldset>
  {:else}
    <p>
      {t('text_file.remembered', { charset: nameOf(chosen.charset) })}
      <strong><Exact text={chosen.sample} /></strong>
    </p>
    <button class="button" type="button" {disabled} onclick={change}>{t('text_file.change')}</button>
  {/if}
</div>

<style>
  .question {
    display: grid;
    justify-items: start;
    gap: var(--s2);
    overflow-wrap: anywhere;
  }
  fieldset {
    display: grid;
    gap: var(--s1);
  }
  legend {
    font-weight: 600;
  }
  p {
    margin: 0;
  }
</style>
