<script lang="ts">
  import type { Snippet } from 'svelte';
  import { cluster } from '$lib/api/clock';
  import { dayAndTime } from '$lib/i18n/format';
  import { whenOf } from '$admin/catalogue/blocks/showtime-scope';
  import type { Shown } from '$admin/shared/showtimes/programme';
  import { t } from 'texts:admin-front-of-house';

  let { title, shown, children }: { title: string; shown: Shown; children: Snippet } = $props();
  const printedAt = new Date(cluster.now()).toISOString();
</script>

<article>
  <h1>{title}: {shown.event.title}</h1>
  <p>
    <strong>{whenOf(shown.showtime)}</strong>
    <span>{t('foh.printed', { when: dayAndTime(printedAt, shown.zone) })}</span>
  </p>
  {@render children()}
</article>

<style>
  /* Paper is white even if the screen is dark. */
  article {
    --card: #fff;
    --soft: #eee;
    --ink: #000;
    --ink-2: #444;
    --ok: #000;
    --ok-soft: #eee;
    --warn-soft: #eee;
    --bad: #000;
    --bad-soft: #eee;
    --gap: 3mm;
    --hair: #999;
    --s2: 1mm;
    --s3: 1.5mm;
    --control: 5mm;
    --figure: 14pt;
    font-size: 9.5pt;
  }
  h1 {
    margin: 0;
    font-size: 16pt;
  }
  p {
    display: flex;
    justify-content: space-between;
    max-inline-size: none;
    margin-block: 1mm 3mm;
  }
  article :global(a[href]) {
    color: inherit;
    text-decoration: none;
  }
</style>
