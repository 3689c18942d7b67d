<!-- The dates of a subscription, each with its poster. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Poster from '$lib/components/Poster.svelte';
  import { whenOf } from './subscription-text';
  import type { Offer } from '$domain/subscriptions/offer';
  import { t } from 'texts:subscriptions';

  type Shown = Offer['dates'][number] & { postponed?: boolean };
  let { dates, about }: { dates: Shown[]; about?: Snippet<[Shown]> } = $props();
</script>

<ol class="plain">
  {#each dates as date (date.showtime)}
    {const image = $derived(date.images?.[0])}
    <li class={{ out: date.status !== 'included' }}>
      {#if image?.files?.length}<Poster image={{ ...image, alt: '' }} sizes="(min-width: 44rem) 22vw, 5rem" />{/if}
      <div class="small">
        <b><Exact text={whenOf(date)} /></b>
        <!-- A hidden event has no title here, unless its date is no longer included. Its page cannot be read either way. -->
        {#if date.title && date.status === 'included'}
          <h3><a href="/e/{date.event}">{date.title}</a></h3>
        {:else if date.title}
          <h3>{date.title}</h3>
        {/if}
        {#if date.summary}<p class="dim">{date.summary}</p>{/if}
        {#if date.status !== 'included'}<p class="tag">{t(`season.out.${date.status}`)}</p>
        {:else if date.other_venue}<p class="tag warn">
            {t('season.elsewhere', { venue: date.venue_name ?? '' })}
          </p>{/if}
        {@render about?.(date)}
      </div>
    </li>
  {/each}
</ol>

<style>
  ol {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: var(--s4);
  }
  li {
    display: flex;
    align-items: center;
    gap: var(--s4);
    line-height: 1.4;
  }
  div {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    justify-items: start;
    gap: 2px;
  }
  p {
    margin: 0;
  }
  ol :global(.poster) {
    flex: none;
    inline-size: 80px;
    aspect-ratio: 4 / 5;
    object-fit: cover;
    border-radius: var(--r-paper);
  }
  .out :global(.poster) {
    opacity: 0.45;
  }
  b {
    font-weight: 600;
  }
  h3 {
    max-inline-size: 100%;
  }
  h3 a:not(:hover) {
    text-decoration: none;
  }
  @media (min-width: 44rem) {
    ol {
      grid-template-columns: repeat(auto-fill, minmax(max(8.5rem, 21%), 1fr));
      gap: var(--s6) var(--s5);
    }
    li {
      flex-direction: column;
      align-items: stretch;
      gap: var(--s3);
    }
    ol :global(.poster) {
      inline-size: 100%;
    }
  }
</style>
