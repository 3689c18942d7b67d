<!-- The links from an organisation's shop to the rest of its website. -->
<script lang="ts">
  import { tick } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { LINKS_MAX } from '$admin/kit/limits';
  import { mistakeIn, withScheme } from './web-address';
  import { t } from 'texts:admin-branding';

  let { links = $bindable() }: { links: NonNullable<Schemas['Brand']['links']> } = $props();
  let element: HTMLElement | undefined = $state();

  async function change(to: typeof links, focus: string): Promise<void> {
    links = to;
    await tick();
    [...(element?.querySelectorAll<HTMLElement>(focus) ?? [])].at(-1)?.focus();
  }
  /** The link whose address is being typed, and is not judged yet. */
  let typing: (typeof links)[number] | undefined = $state.raw();
  function wrongIn(address: string): string {
    const mistake = mistakeIn(withScheme(address.trim()));
    return mistake ? t(`branding.link.wrong.${mistake.kind}`, mistake) : '';
  }
</script>

<fieldset class="slip stack" bind:this={element}>
  <legend><h2>{t('branding.links')}</h2></legend>
  <p class="small dim">{t('branding.links.hint')}</p>
  {#each links as link, n (link)}
    {const wrong = $derived(wrongIn(link.url))}
    {const isMarked = $derived(!!wrong && typing !== link)}
    <div class="link" role="group" aria-label={t('branding.link', { nth: n + 1 })}>
      <label class="field">
        <span>{t('branding.link.label')}</span>
        <input bind:value={link.label} required={!!link.url} maxlength="64" data-label />
      </label>
      <label class="field">
        <span>{t('branding.link.url')}</span>
        <input
          type="url"
          placeholder="https://"
          maxlength="500"
          bind:value={link.url}
          oninput={() => (typing = link)}
          onchange={() => ([link.url, typing] = [withScheme(link.url.trim()), undefined])}
          aria-invalid={isMarked}
          aria-describedby={isMarked ? `link-wrong-${n}` : undefined}
          {@attach (input) => input.setCustomValidity(wrong)}
          required={!!link.label}
        />
      </label>
      <button
        class="button small"
        type="button"
        onclick={() =>
          change(
            links.filter((other) => other !== link),
            'button',
          )}
      >
        {t('remove')}
      </button>
      {#if isMarked}<div class="field mistake">
          <span class="wrong" id="link-wrong-{n}" role="alert">{wrong}</span>
        </div>{/if}
    </div>
  {/each}
  {#if links.length < LINKS_MAX}
    <button
      class="button small"
      type="button"
      onclick={() => change([...links, { label: '', url: '' }], '[data-label]')}
    >
      {t('branding.link.add')}
    </button>
  {/if}
</fieldset>

<style>
  .link {
    display: flex;
    flex-wrap: wrap;
    align-items: flex-end;
    gap: var(--s2);
  }
  .field {
    flex: 1 1 9rem;
  }
  .mistake {
    flex-basis: 100%;
  }
</style>
