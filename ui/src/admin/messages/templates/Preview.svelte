<!-- An e-mail as somebody would get it: as a page on a desk or on a phone, or as plain text. The page comes in a frame that runs nothing. -->
<script lang="ts">
  import { type Schemas } from '$lib/api/client';
  import Exact from '$lib/components/Exact.svelte';
  import { tell } from 'texts:admin-messages';

  type Props = { mail: Schemas['TemplatePreview']; page: string; shown: number; isLetter: boolean; orders: Schemas['Order'][]; onorder: (order: string) => void };
  /** `shown` counts what was saved: the page is loaded anew with each. */
  let { mail, page, shown, isLetter, orders, onorder }: Props = $props();
  const WAYS = ['mail', 'phone', 'text'] as const;
  let way: (typeof WAYS)[number] = $state('mail');
  /** The page that is seen stays until the next has been loaded. */
  let seen = $state(0);
  const frames = $derived([...new Set([seen, shown])].filter(Boolean));
</script>

<div class="row views">
  {#if !isLetter}
    <div class="either" role="group" aria-label={tell('messages.see')}>
      {#each WAYS as one (one)}<button type="button" aria-pressed={way === one} onclick={() => (way = one)}>{tell(`see.${one}`)}</button>{/each}
    </div>
  {/if}
  {#if orders.length}
    <label class="row as"><span class="small dim">{tell('see.as')}</span>
      <select class="input" value={mail.order} onchange={(e) => onorder(e.currentTarget.value)}>
        {#each orders as order (order.id)}<option value={order.id}>{order.buyer.name || order.buyer.email || order.booking_reference}</option>{/each}
      </select></label>
  {:else if !mail.order}
    <span class="small dim">{tell('see.example')}</span>
  {/if}
</div>
<article class:phone={way === 'phone'}>
  <header>
    <p><span class="dim">{tell('see.from')}</span> <Exact text={mail.from} /></p>
    {#if mail.to && !isLetter}<p><span class="dim">{tell('see.to')}</span> <Exact text={mail.to} /></p>{/if}
    <h3 data-subject><Exact text={mail.subject} /></h3>
  </header>
  {#if way === 'text' || isLetter}
    <pre translate="no" tabindex="-1">{mail.text}</pre>
  {:else}
    <div class="frames">
      {#each frames as frame (frame)}
        <iframe sandbox="" title={tell('messages.see')} src={page} aria-hidden={frame !== seen && seen ? 'true' : undefined} class:coming={frame !== seen && seen} onload={() => (seen = frame)}></iframe>
      {/each}
    </div>
  {/if}
</article>

<style>
  .views { justify-content: space-between; margin-block-end: var(--s4); }
  .as { min-inline-size: 0; }
  .as select { min-block-size: 2.75rem; inline-size: auto; max-inline-size: min(16rem, 100%); font-size: var(--t-s); padding-block: 0.3rem; }
  article { background: var(--card); border-radius: var(--r-control); overflow: hidden; box-shadow: 0 1px 2px rgb(0 0 0 / 0.14); margin-inline: auto; }
  article.phone { max-inline-size: 23.5rem; }
  header { padding: var(--s3) var(--s4); border-block-end: 1px solid var(--hair); font-size: var(--t-s); overflow-wrap: anywhere; }
  header p { margin: 0; }
  h3 { margin-block-start: var(--s2); font: 650 var(--t-m)/1.35 var(--text); letter-spacing: 0; }
  .frames { display: grid; }
  iframe { grid-area: 1 / 1; inline-size: 100%; block-size: 44rem; border: 0; }
  .coming { visibility: hidden; }
  pre { margin: 0; padding: var(--s4); font: var(--t-s)/1.55 ui-monospace, 'SF Mono', 'Cascadia Mono', Consolas, 'DejaVu Sans Mono', monospace; white-space: pre-wrap; overflow-wrap: anywhere; }
</style>
