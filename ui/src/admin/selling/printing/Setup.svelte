<!-- The printer settings of this device, with a preview and a test print. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { asAddress } from '$lib/api/pictures';
  import { day, time } from '$lib/i18n/format';
  import { say } from '$lib/i18n/words.svelte';
  import { openAtTop } from '$admin/kit/open-dialog';
  import { houseZone } from '$admin/kit/time/days';
  import { tell } from 'texts:admin';
  import { FIELDS, isCodeCut, layoutOf, PAPERS, SIDE, SIZE, standard } from '$admin/shared/printing/layout';
  import { printer, printOut, setPrinter } from '$admin/shared/printing/printer.svelte';
  import { houseName, type Printed } from './tickets';
  import Tickets from './Tickets.svelte';
  import { word } from 'texts:admin-printing';

  let { onclose }: { onclose: () => void } = $props();
  const PX_PER_MM = 96 / 25.4;
  /** The corners of a QR code, which no door will accept. */
  const CODE = '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 25 25"><path fill="#ddd" d="M0 0h25v25H0z"/><path fill="none" stroke="#000" d="M2.5 2.5h6v6h-6zM16.5 2.5h6v6h-6zM2.5 16.5h6v6h-6z"/><path d="M4 4h3v3H4zM18 4h3v3h-3zM4 18h3v3H4z"/></svg>';
  const [today, zone] = [new Date().toISOString(), houseZone];
  const sample: Printed = { house: houseName(), title: word('printing.sample'), when: `${day(today, zone)}, ${time(today, zone)}`, seat: say('seat.name', { row: 'G', seat: '12' }), price: word('printing.free'), number: 'K7TM-4QXP-H3D', code: asAddress(CODE) };

  let sheet: HTMLDialogElement | undefined = $state();
  let room = $state(0);
  let draft = $state(structuredClone(printer()));
  const layout = $derived(layoutOf(draft));
  const zoom = $derived(Math.min(1, room / (PX_PER_MM * { a4: 186, roll: 80, stock: layout.width }[layout.paper])) || 1);
  onMount(() => sheet && openAtTop(sheet));

  function save(event: Event): void {
    event.preventDefault();
    setPrinter(layout);
    sheet?.close();
  }
</script>

<dialog class="sheet" bind:this={sheet} {onclose} aria-labelledby="printer-title">
  <form class="stack" onsubmit={save}>
    <h2 id="printer-title">{word('printing.setup')}</h2>
    <fieldset class="field"><legend>{word('printing.paper')}</legend>
      <div class="papers">{#each PAPERS as paper (paper)}<label class="check"><input type="radio" name="paper" value={paper} bind:group={draft.paper} />{word(`printing.paper.${paper}`)}</label>{/each}</div>
    </fieldset>
    <div class="preview" role="img" aria-label={word('printing.preview')}><div bind:clientWidth={room}><div class="sample" style:zoom><Tickets tickets={[sample]} {layout} /></div></div></div>
    {#if layout.paper === 'stock'}
      {#if isCodeCut(layout)}<div class="note warn" role="alert"><p>{word('printing.cut')}</p></div>{/if}
      <div class="sides">
        {#each ['width', 'height'] as const as side (side)}<label class="field"><span>{word(`printing.${side}`)}</span><input type="number" required step="any" {...SIDE} bind:value={draft[side]} /></label>{/each}
      </div>
      <table>
        <thead><tr><td></td><th scope="col">{word('printing.x')}</th><th scope="col">{word('printing.y')}</th><th scope="col">{word('printing.size')}</th></tr></thead>
        <tbody>
          {#each FIELDS as field (field)}
            {@const name = word(`printing.field.${field}`)}
            <tr><th scope="row"><label class="check"><input type="checkbox" bind:checked={draft.fields[field].shown} />{name}</label></th>
              {#each ['x', 'y', 'size'] as const as measure (measure)}
                <td><input class="input" type="number" required step="any" {...measure === 'size' ? SIZE : { min: 0, max: SIDE.max }} aria-label="{name}: {word(`printing.${measure}`)}" disabled={!draft.fields[field].shown} bind:value={draft.fields[field][measure]} /></td>
              {/each}</tr>
          {/each}
        </tbody>
      </table>
      <p class="small dim">{word('printing.size.hint')} <button class="button quiet" type="button" onclick={() => (draft = { ...standard(), paper: 'stock', afterSale: draft.afterSale })}>{word('printing.reset')}</button></p>
    {/if}
    <label class="check"><input type="checkbox" bind:checked={draft.afterSale} />{word('printing.after')}</label>
    <p class="small dim">{word('printing.hint')}</p>
    <p class="row"><button class="button main">{say('save')}</button><button class="button" type="button" onclick={() => printOut(Tickets, { tickets: [sample], layout }, layout)}>{word('printing.test')}</button><button class="button quiet" type="button" onclick={() => sheet?.close()}>{tell('confirm.no')}</button></p>
  </form>
</dialog>

<style>
  .sheet { inline-size: min(40rem, calc(100vw - 2 * var(--s4))); }
  .papers { display: flex; flex-wrap: wrap; gap: 0 var(--s5); }
  .preview { padding: var(--s3); border-radius: var(--r-control); background: var(--soft); overflow: hidden; }
  .sample { inline-size: fit-content; margin-inline: auto; box-shadow: 0 0 0 1px var(--hair); }
  .sides { display: grid; grid-template-columns: 1fr 1fr; gap: var(--s3); }
  th { text-align: start; font-weight: 400; }
  thead th { font-size: var(--t-xs); color: var(--ink-2); padding-inline-start: var(--s1); }
  td { inline-size: 21%; padding: 2px 0 2px var(--s1); }
</style>
