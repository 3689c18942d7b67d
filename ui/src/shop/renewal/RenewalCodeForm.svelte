<!-- For somebody with a printed letter, or whose link does not work. -->
<script lang="ts">
  import SignInLinkForm from '$domain/account/SignInLinkForm.svelte';
  import { go, renewalLink } from '$lib/navigation/router.svelte';
  import Title from '$lib/components/Title.svelte';
  import { codeIn } from './renewal-code';
  import { t } from 'texts:renewal';

  /** `wrong` is the code that was refused. */
  let { wrong }: { wrong: string } = $props();
  let typed = $derived(wrong);
  let isEmpty = $state(false);
  let field: HTMLInputElement | undefined = $state();
  const mistake = $derived(isEmpty ? t('renew.code.missing') : wrong && t('renew.code.wrong'));
  $effect(() => void (wrong && field?.focus()));

  function open(event: SubmitEvent): void {
    event.preventDefault();
    const code = codeIn(typed);
    isEmpty = !code;
    if (code && code !== wrong) go(renewalLink(code), true);
    else field?.focus();
  }
</script>

<Title text={t('renew.title')} />
<h1>{t('renew.title')}</h1>
<p class="say">{t('renew.code.lead')}</p>
<form class="stack" onsubmit={open} novalidate>
  <div class="field">
    <label for="code">{t('renew.code')}</label>
    <input
      id="code"
      bind:this={field}
      bind:value={typed}
      autocomplete="off"
      autocapitalize="characters"
      spellcheck="false"
      aria-invalid={!!mistake}
      aria-describedby="code-about"
    />
    <div id="code-about">
      {#if mistake}<span class="wrong" role="alert">{mistake}</span>{/if}
      <span class="hint">{t('renew.code.hint')}</span>
    </div>
  </div>
  <button class="button main">{t('renew.code.open')}</button>
</form>
<h2 class="rule">{t('renew.code.lost')}</h2>
<SignInLinkForm next="/find" />

<style>
  form {
    max-inline-size: 28rem;
    margin-block-start: var(--s5);
  }
</style>
