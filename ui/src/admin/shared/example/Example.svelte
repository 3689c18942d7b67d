<!-- Says that there is an example, and removes it: with numbers of what goes, and the names of what stays. -->
<script lang="ts">
  import { list } from '$lib/i18n/format';
  import { language } from '$lib/i18n/words.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { repeat } from '$admin/kit/repeat.svelte';
  import { example, look, remove } from './example.svelte';
  import { word } from 'texts:admin-example';

  /** `ongone`: once nothing is left of it. */
  let { ongone }: { ongone: () => void } = $props();
  const LOOK_EVERY_MS = 1_000;
  const PARTS = ['events', 'showtimes', 'orders', 'tickets'] as const;
  let asks = $state(false);
  const work = new Work();
  const there = $derived(example());
  const count = (of: number | string[]) => new Intl.NumberFormat(language()).format(typeof of === 'number' ? of : of.length);

  repeat(LOOK_EVERY_MS, async () => {
    if (there?.removing && !(await look())) ongone();
  });
  /** The numbers are those of this moment. */
  const ask = () => work.do(async () => {
    if (await look()) asks = true;
    else ongone();
  });
  const sure = () => work.do(async () => {
    await remove();
    asks = false;
    if (!(await look())) ongone();
  });
</script>

{#if there}
  <section class="note warn row" aria-labelledby="example" data-example={there.removing ? 'removing' : 'there'}>
    <p><strong id="example">{word(there.removing ? 'example.removing' : 'example.there')}</strong> <span role="status">{word(there.removing ? 'example.removing.more' : 'example.there.more')}</span></p>
    {#if !there.removing}<button class="button push" type="button" disabled={work.busy} onclick={ask}>{word('example.remove')}</button>{/if}
  </section>
{/if}
{#if work.problem}<Refusal problem={work.problem} />{/if}
{#if asks && there}
  <Confirm title={word('example.sure')} does={word('example.remove')} grave busy={work.busy} onyes={sure} onno={() => (asks = false)}>
    <dl class="figures">{#each PARTS as part (part)}<div><dt>{word(`example.${part}`)}</dt><dd data-part={part}>{count(there[part])}</dd></div>{/each}</dl>
    <p>{word('example.sure.more')}</p>
    {#if there.guests.length}<p><strong>{word('example.stays', { titles: list(there.guests.map((guest) => guest.title)) })}</strong></p>{/if}
  </Confirm>
{/if}

<style>
  .note { align-items: center; }
  .note p { flex: 1 1 20rem; margin: 0; }
  .figures { margin: 0; }
</style>
