<!-- Pages of words: help, accessibility, terms, privacy, the legal notice, with how to reach the house; and what is shown where there is nothing. -->
<script lang="ts">
  import { say, sayIf, type Key } from '$lib/i18n/words.svelte';
  import { brand, houseName, inLanguage, phone, sellerLine } from '$lib/components/brand.svelte';
  import Title from '$lib/components/Title.svelte';
  import { tell } from 'texts:help';

  let { id }: { id: string } = $props();
  const title = $derived(say((id === 'none' ? 'notfound.title' : `nav.${id}`) as Key));
  type Own = 'help' | 'accessibility' | 'terms' | 'privacy';
  const seller = $derived(sellerLine() || brand()?.name || tell('text.seller'));
  /** A programme of several organizations has no profile that says what they sell. */
  const sells = (what: 'sells_packages' | 'sells_memberships') => !brand() || brand()?.[what];
  const moreHelp = $derived(id === 'help' ? [sells('sells_packages') ? tell('text.help.subscriptions') : '', sells('sells_memberships') ? tell('text.help.memberships') : ''] : []);
  const builtIn = $derived([(brand() && sayIf(`text.${id}.own`)) || sayIf(`text.${id}`, { seller, contact: tell(brand() ? 'text.contact.own' : 'text.contact') }), ...moreHelp, brand()?.sells_continuing ? sayIf(`text.${id}.continuing`) : '', brand()?.sells_gifts || brand()?.sells_memberships ? sayIf(`text.${id}.withdrawal`) : ''].join('\n'));
  /** Headings and texts in turn, with a line between paragraphs: the organization's own, if it has any. */
  const parts = $derived((brand()?.texts?.[id as Own] || builtIn).split('\n').filter((part) => part.trim()));
</script>

<Title text={title} />
<h1>{title}</h1>
{#if id === 'none'}
  <p class="say">{say('notfound.more')}</p>
  <p class="row go"><a class="button main" href="/">{say('back.programme')}</a><a class="button" href="/find">{say('nav.find')}</a></p>
{:else}
  <div class="columns">
    <div class="prose">
      {#if id === 'legal'}{#await import('$shop/legal/LegalNotice.svelte') then { default: LegalNotice }}<LegalNotice />{/await}{/if}
      {#each parts as part, i (i)}
        {#if part.startsWith('# ')}<h2>{part.slice(2)}</h2>{:else}<p>{part}</p>{/if}
      {/each}
    </div>
    <aside class="panel" aria-labelledby="contact">
      <h2 id="contact">{tell('contact')}</h2>
      {#if brand()?.email || phone()}<p>{tell('contact.more')}</p><p><strong>{houseName()}</strong></p>
        {#if phone()}<p><a href={phone()?.href} translate="no">{phone()?.text}</a></p>{/if}
        {#if brand()?.email}<p><a href="mailto:{brand()?.email}">{brand()?.email}</a></p>{/if}
      {:else}<p>{tell(brand() ? 'contact.none.own' : 'contact.none')}</p>{/if}
      {#each brand()?.links ?? [] as { label, url }, n (n)}<p><a href={url}>{inLanguage(label)}</a></p>{/each}
      <p class="lost">{tell('tickets.lost')}<br /><a href="/find">{say('nav.find')}</a></p>
    </aside>
  </div>
{/if}

<style>
  .go { margin-block-start: var(--s5); }
  .columns { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--s6) var(--s8); margin-block-start: var(--s6); }
  @media (min-width: 62rem) { .columns { grid-template-columns: minmax(0, 1.65fr) minmax(0, 1fr); align-items: start; } }
  .prose { max-inline-size: 38em; }
  .prose h2 { margin-block: var(--s6) var(--s3); }
  .prose h2:first-child { margin-block-start: 0; }
  .panel p { margin: var(--s3) 0 0; overflow-wrap: anywhere; }
</style>
