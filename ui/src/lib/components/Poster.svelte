<!-- A picture as WebP in the width that is needed, in its own mean colour until it is there. Where it is cropped, what staff chose stays in view. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';

  let { image, sizes, eager = false }: { image: Schemas['EventImage']; sizes: string; eager?: boolean } = $props();
  const files = $derived(image.files ?? []);
  const widest = $derived(files[files.length - 1]);
</script>

{#if widest}
  <img class="poster" src={widest.url} srcset={files.map((f) => `${f.url.replace('.jpg', '.webp')} ${f.width}w`).join(', ')} {sizes} width={widest.width} height={widest.height} alt={image.alt ?? ''} loading={eager ? 'eager' : 'lazy'} fetchpriority={eager ? 'high' : 'auto'} decoding={eager ? 'sync' : 'async'} style:background-color={image.color} style:object-position={image.focus && `${image.focus.x}% ${image.focus.y}%`} />
{/if}
