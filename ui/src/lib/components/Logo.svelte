<!-- An organisation's logo. Where a transparent one would be hard to see, a plain one is drawn in the colour of the text,
     and any other gets an outline in it. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import type { Tone } from './logo-tone';

  /** `paper` is what it lies on in light and in dark mode, if that is not the page's own ground. */
  type Props = { file: Schemas['FileJson']; alt: string; paper?: readonly string[] };
  let { file, alt, paper = [] }: Props = $props();
  let measured: { url: string; tone: Tone | undefined } | undefined = $state.raw();
  const tone = $derived(measured?.url === file.url ? measured.tone : undefined);

  function onload({ currentTarget }: Event): void {
    const { url } = file;
    if (!url.endsWith('.png')) return;
    import('./logo-tone')
      .then(({ measure }) => (measured = { url, tone: measure(currentTarget as HTMLImageElement) }))
      // The logo is then shown as it is.
      .catch(() => undefined);
  }
  const inkOn = (ground: string) => (tone && !tone.showsOn(ground) ? 'currentColor' : 'transparent');
</script>

<span
  class={{ plain: tone?.isPlain, outlined: tone && !tone.isPlain }}
  style:--file="url({file.url})"
  style:--on-light={inkOn(paper[0] || '#fffdfc')}
  style:--on-dark={inkOn(paper[1] || '#150e12')}
>
  <img
    src={file.url}
    {alt}
    class={{ wide: file.width > 6 * file.height }}
    width={file.width}
    height={file.height}
    {onload}
  />
</span>

<style>
  span {
    --logo-ink: light-dark(var(--on-light), var(--on-dark));
    position: relative;
    display: block;
    inline-size: fit-content;
  }
  img {
    block-size: 40px;
    inline-size: auto;
    max-inline-size: min(180px, 36vw);
    object-fit: contain;
    border-radius: var(--r-paper);
  }
  .wide {
    max-inline-size: min(20rem, 42vw);
  }
  .plain::after {
    content: '';
    position: absolute;
    inset: 0;
    background: var(--logo-ink);
    mask-image: var(--file);
    mask-size: contain;
    mask-position: center;
    mask-repeat: no-repeat;
  }
  .outlined img {
    filter: drop-shadow(1px 0 0 var(--logo-ink)) drop-shadow(-1px 0 0 var(--logo-ink))
      drop-shadow(0 1px 0 var(--logo-ink)) drop-shadow(0 -1px 0 var(--logo-ink));
  }
</style>
