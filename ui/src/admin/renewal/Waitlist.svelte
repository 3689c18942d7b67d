<!-- The customers who wait for a subscription, in the order in which they are offered seats that come free. -->
<script lang="ts">
  import { say } from '../../i18n/words.svelte';
  import type { House } from '../../seats/house';
  import Choose from '../customers/Choose.svelte';
  import type { Customer } from '../customers/customer';
  import { may } from '../session.svelte';
  import { tell } from 'texts:admin';
  import { wantedBy } from './describe';
  import type { LiveRenewal } from './live.svelte';
  import { joinWaitlist, type Right } from './renewal';
  import { word } from 'texts:admin-renewal';

  let { live, rights, onopen }: { live: LiveRenewal; rights: Right[]; onopen: (right: Right) => void } = $props();
  const PAGE = 5;
  const SEATS_MAX = 10;
  let most = $state(PAGE);
  let wanted: { quantity: number; accessible: number; tier: string } | undefined = $state();
  const waiting = $derived(rights.filter(({ state }) => state === 'waiting'));
  const tiers: House['tiers'] = $derived(live.house?.tiers ?? []);

  async function add({ id }: Customer): Promise<void> {
    if (!wanted) return;
    await joinWaitlist(live.id, { ...wanted, customer: id, tier: wanted.tier || undefined });
    await live.reload();
    wanted = undefined;
  }
</script>

<section class="card" data-waitlist>
  <header>
    <h2>{tell('waitlist')}</h2>
    <span class="dim">{waiting.length}</span>
    {#if may('sell')}<button
        class="button push"
        type="button"
        onclick={() => (wanted = { quantity: 2, accessible: 0, tier: '' })}
      >
        {word('renew.wait.add')}
      </button>{/if}
  </header>
  <ol class="plain todo">
    {#each waiting.slice(0, most) as right, at (right.id)}
      <li>
        <span class="dim num">{at + 1}</span>
        <button class="button quiet" type="button" onclick={() => onopen(right)}>{right.name || right.email}</button>
        <span class="small dim push">{wantedBy(right, tiers)}</span>
      </li>
    {:else}<li class="dim">{word('renew.wait.none')}</li>{/each}
  </ol>
  {#if waiting.length > most}<footer>
      <button class="button" type="button" onclick={() => (most += PAGE * 4)}>{say('more')}</button>
    </footer>{/if}
</section>
{#if wanted}
  <Choose
    title={word('renew.wait.title')}
    does={word('renew.wait.do')}
    hint={word('renew.wait.hint')}
    onchosen={add}
    onno={() => (wanted = undefined)}
  >
    <div class="fields">
      <label class="field">
        <span>{word('renew.seats')}</span><input
          type="number"
          required
          min="1"
          max={SEATS_MAX}
          bind:value={wanted.quantity}
        />
      </label>
      <label class="field">
        <span>{word('renew.wait.accessible')}</span><input
          type="number"
          required
          min="0"
          max={wanted.quantity}
          bind:value={wanted.accessible}
        />
      </label>
      <label class="field">
        <span>{word('renew.band')}</span>
        <select bind:value={wanted.tier}>
          <option value="">{word('renew.any')}</option>
          {#each tiers as { id, name } (id)}<option value={id}>{name}</option>{/each}
        </select>
      </label>
    </div>
  </Choose>
{/if}

<style>
  li {
    gap: var(--s1);
  }
  li .button {
    text-align: start;
  }
  li .push {
    text-align: end;
  }
</style>
