<!-- Tickets as they come out of the printer, at their real size. Always black on white. -->
<script lang="ts">
  import { FIELDS, type Layout, roomFor } from '$admin/shared/printing/layout';
  import type { Printed } from './tickets';

  let { tickets, layout }: { tickets: Printed[]; layout: Layout } = $props();
  const TEXTS = FIELDS.filter((field) => field !== 'code');
  const code = $derived(layout.fields.code);
</script>

{#each tickets as ticket (ticket.number)}
  {#if layout.paper === 'stock'}
    <article class="stock" data-ticket translate="no" style:width="{layout.width}mm" style:height="{layout.height}mm">
      {#each TEXTS.filter((field) => layout.fields[field].shown) as field (field)}
        {@const { x, y, size } = layout.fields[field]}
        <div data-field={field} style:left="{x}mm" style:top="{y}mm" style:font-size="{size}pt" style:max-width="{roomFor(layout, field)}mm">{ticket[field]}</div>
      {/each}
      {#if code.shown}<img src={ticket.code} alt="" style:left="{code.x}mm" style:top="{code.y}mm" style:width="{code.size}mm" />{/if}
    </article>
  {:else}
    <article class="flow {layout.paper}" data-ticket translate="no">
      <div>{#each TEXTS as field (field)}<div data-field={field}>{ticket[field]}</div>{/each}</div>
      <img src={ticket.code} alt="" />
    </article>
  {/if}
{/each}

<style>
  article { background: #fff; color: #000; font: 10pt/1.25 var(--text); break-inside: avoid; }
  img { max-width: none; aspect-ratio: 1; image-rendering: pixelated; }
  [data-field='title'], [data-field='seat'] { font-weight: 700; }
  .stock, .roll { contain: paint; }
  :is(.stock, .roll):not(:last-of-type) { break-after: page; }

  .stock { position: relative; }
  .stock > * { position: absolute; }
  .stock > div { white-space: nowrap; overflow: hidden; text-overflow: ellipsis; }

  .flow { display: grid; gap: 4mm; align-items: center; overflow-wrap: anywhere; }
  .flow > div { display: grid; gap: 1.5mm; }
  .flow [data-field='title'] { font-size: 15pt; }
  .flow [data-field='seat'] { font-size: 13pt; }
  .a4 { grid-template-columns: minmax(0, 1fr) auto; width: 186mm; padding: 5mm 8mm; border: 1px dashed #666; }
  .a4 + .a4 { margin-top: 2mm; }
  .a4 img { width: 41mm; }
  .roll { width: 80mm; padding: 5mm 6mm; justify-items: center; text-align: center; }
  .roll img { width: 50mm; }
</style>
