<!-- In every foot: the language, and house lights up or down. -->
<script lang="ts">
  import { device } from '$lib/api/storage';
  import { LANGUAGES, type Language, language, loadWords, say } from '$lib/i18n/words.svelte';

  let { languages = Object.keys(LANGUAGES) }: { languages?: Language[] } = $props();
  let theme = $state(document.documentElement.dataset.theme ?? '');
  function setTheme(to: string): void {
    theme = to;
    if (to) document.documentElement.dataset.theme = to;
    else delete document.documentElement.dataset.theme;
    device.set('usher.theme', to);
  }
</script>

<label>{say('language')}
  <select class="choice" value={language()} onchange={(e) => loadWords(e.currentTarget.value)}>
    {#each languages as code (code)}<option value={code} lang={code}>{LANGUAGES[code]}</option>{/each}
  </select>
</label>
<label>{say('theme')}
  <select class="choice" value={theme} onchange={(e) => setTheme(e.currentTarget.value)}>
    <option value="">{say('theme.auto')}</option><option value="light">{say('theme.light')}</option><option value="dark">{say('theme.dark')}</option>
  </select>
</label>

<style>
  .choice { min-block-size: 2.75rem; padding: 0.3rem 0.5rem; border: 0; border-radius: var(--r-control); background: transparent; font-weight: 600; }
  /* An iPhone zooms in on a field with smaller text. */
  @media (pointer: coarse) { .choice { font-size: 1rem; } }
  /* Safari would draw a grey box. Forced colours remove gradients, so there the browser's own arrow stays. */
  .choice {
    appearance: none; padding-inline-end: 1.4rem;
    background: linear-gradient(45deg, transparent 50%, currentColor 50%) right 13px center / 5px 5px no-repeat, linear-gradient(-45deg, transparent 50%, currentColor 50%) right 8px center / 5px 5px no-repeat;
  }
  @media (forced-colors: active) { .choice { appearance: auto; } }
  /* The list that opens is the browser's own. */
  option { background: var(--card); color: var(--ink); }
</style>
