<!-- What the basket has from other sellers, who are paid separately, and which of that has lapsed. -->
<script lang="ts">
  import { list } from '$lib/i18n/format';
  import type { Line } from './contents.svelte';
  import { t } from 'texts:elsewhere';

  type Props = { lines: Line[]; onshow: (seller: string) => void; onretry: (line: Line) => void };
  let { lines, onshow, onretry }: Props = $props();
  const active = $derived(lines.filter((line) => line.isActive));
  const sellers = $derived([...new Set(active.map((line) => line.seller))]);
  const titles = (of: string) =>
    list([...new Set(active.filter((line) => line.seller === of).map((line) => line.title))]);
</script>

{#each lines.filter((line) => line.hasLapsed) as line (line)}
  <div class="note warn" data-hold={line.hold.id}>
    <p role="alert" tabindex="-1" data-why>{t('lapsed.elsewhere', { shows: line.title })}</p>
    <button class="button small" type="button" onclick={() => onretry(line)}>{t('lapsed.elsewhere.go')}</button>
  </div>
{/each}
{#each sellers as seller (seller)}
  <div class="note">
    <p>{t('basket.separate', { titles: titles(seller) })}</p>
    <button class="button small" type="button" onclick={() => onshow(seller)}>{t('basket.separate.show')}</button>
  </div>
{/each}

<style>
  div {
    margin: 0;
  }
  [data-why] {
    scroll-margin-block-start: 6rem;
  }
</style>
