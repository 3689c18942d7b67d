<!-- Blocked seats, such as house seats, which the desk can sell after a question. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { every } from '$lib/api/every';
  import Exact from '$lib/components/Exact.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import type { Sale } from './sale.svelte';
  import { t } from 'texts:admin+admin-desk';

  let { sale }: { sale: Sale } = $props();
  type Block = Schemas['Block'];
  const { house, showtime } = $derived(sale.desk);
  const work = new Work();
  let blocks: Block[] = $state.raw([]);
  let isOpen = $state(false);
  let asked: { block: Block; label: string; take: () => void } | undefined = $state.raw();
  const mine = $derived([...sale.mine].map((seat) => house.ids[seat]));

  async function load(): Promise<void> {
    const path = { showtime: showtime.id };
    blocks = await every((query) =>
      given(client.GET('/api/v1/showtimes/{showtime}/blocks', { params: { path, query } })),
    );
  }
  $effect(() => {
    // Seats leave their block when they are held, and return if the sale is given up.
    if (isOpen) sale.desk.version();
    void work.do(load);
  });

  function ask(block: Block, label: string, take: () => void): void {
    if (sale.busy) return;
    asked = { block, label, take };
    if (sale.block?.id === block.id) agree();
  }
  function agree(): void {
    if (!asked) return;
    const { block, take } = asked;
    if (sale.block?.id !== block.id) sale.block = { id: block.id, places: [], areas: [] };
    asked = undefined;
    take();
  }

  export async function chooseSeat(seat: number): Promise<void> {
    const id = house.ids[seat] ?? '';
    const find = () => blocks.find(({ places }) => places.some((place) => place.id === id));
    if (!find()) await work.do(load);
    const block = find();
    if (!block) return;
    ask(block, house.labels[seat] ?? '', () => {
      sale.block?.places.push(id);
      sale.toggle(seat);
    });
  }

  function chooseArea(block: Block, area: string): void {
    const offer = sale.offers.find((one) => one.area === area);
    if (!offer) return;
    ask(block, offer.name, () => {
      sale.block?.areas.push(area);
      sale.setCount(offer, 0, (sale.counts(offer)[0] ?? 0) + 1);
    });
  }
  /** The server takes standing places from the first block that has any. */
  const firstWith = (area: string) => blocks.find(({ areas }) => areas?.some((one) => one.area === area));
</script>

{#if work.problem}<Refusal problem={work.problem} retry={() => work.do(load)} />{/if}
{#if blocks.length || isOpen}
  <details bind:open={isOpen}>
    <summary>{t('desk.blocked')}</summary>
    {#each isOpen ? blocks : [] as block (block.id)}
      <h3>{block.reason || t('house.no.reason')}</h3>
      <div class="chips">
        {#each block.places as { id, label } (id)}
          <button
            class="button small"
            type="button"
            aria-pressed={mine.includes(id)}
            onclick={() => chooseSeat(house.ids.indexOf(id))}
          >
            <Exact text={label} />
          </button>
        {/each}
        {#each (block.areas ?? []).filter(({ area }) => firstWith(area) === block) as { area, quantity } (area)}
          <button class="button small" type="button" onclick={() => chooseArea(block, area)}>
            {house.areas.find(({ id }) => id === area)?.name}, {t('desk.left', { n: quantity })}
          </button>
        {/each}
      </div>
    {/each}
  </details>
{/if}
{#if asked}
  <Confirm
    title={t('desk.blocked.sure')}
    does={t('desk.blocked.do')}
    ready={!sale.usesBlock}
    onyes={agree}
    onno={() => (asked = undefined)}
  >
    <p>{t('desk.blocked.more', { place: asked.label, reason: asked.block.reason || t('house.no.reason') })}</p>
    <p>{t(sale.usesBlock ? 'desk.blocked.other' : 'desk.override.log')}</p>
  </Confirm>
{/if}

<style>
  summary {
    min-block-size: var(--control);
    color: var(--accent);
    font-weight: 550;
    text-decoration: none;
  }
  h3 {
    margin-block: var(--s2);
  }
  [aria-pressed='true'] {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
</style>
