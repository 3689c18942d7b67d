<!-- Finds people who have no ticket to show. It searches the list on this device, so it also works offline. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { time } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { bySurname } from '$admin/kit/surnames';
  import { houseLanguage } from '$admin/shared/session/session.svelte';
  import type { OfflineDoor } from './offline-door.svelte';
  import { american, readings } from './scanned';
  import { t } from 'texts:admin';
  import { accessName } from './access-label';
  import { searchIn } from './search';
  import SeatLabel from './SeatLabel.svelte';

  type Props = {
    door: OfflineDoor;
    zone: string;
    way: Schemas['Way'];
    hasSeats: boolean;
    onundo: (ticket: Schemas['DoorTicket']) => void;
    onpass: (ticket: Schemas['DoorTicket']) => void;
    oncode: (text: string, keys: string) => void;
  };
  let { door, zone, way, hasSeats, onpass, onundo, oncode }: Props = $props();
  const PAGE = 10;
  let query = $state('');
  let keys = '';
  let most = $state(PAGE);
  const search = $derived(searchIn(door.tickets));
  const found = $derived(query.trim() ? bySurname(search(query), houseLanguage()) : undefined);

  // A long list takes a moment to prepare, which is better spent before the first key.
  let hasFocus = $state(false);
  $effect(() => {
    if (hasFocus) void search;
  });

  /** A hand scanner types wherever the focus was left, also behind a name. */
  function onsubmit(event: Event): void {
    event.preventDefault();
    const [text = '', pressed = ''] = [query, keys].map((typed) => /USHER1.*/i.exec(typed)?.[0]);
    keys = '';
    if (!readings(text, pressed).length) return;
    query = '';
    oncode(text, pressed);
  }
</script>

<form role="search" {onsubmit}>
  <label class="field">
    <span>{t(hasSeats ? 'door.find' : 'door.find.standing')}</span>
    <input
      type="search"
      autocomplete="off"
      spellcheck="false"
      bind:value={query}
      bind:focused={hasFocus}
      onfocus={() => door.renew()}
      onkeydown={(event) => (keys += american(event))}
      oninput={() => (most = PAGE)}
    />
  </label>
  <p class="small dim" role="status">
    {#if found}{t(!door.ready ? 'door.find.no_list' : found.length ? 'door.find.count' : 'door.find.none', {
        n: found.length,
      })}{/if}
    {#if found && door.isOver}{t('door.find.over')}{/if}
  </p>
  <ul class="plain">
    {#each found?.slice(0, most) ?? [] as one (one.ticket)}
      {const { startsAt, inside } = $derived(door.about(one.ticket))}
      {const type = $derived(one.ticket_type_name === one.label ? '' : one.ticket_type_name)}
      <li data-found>
        <span id="found-{one.ticket}">
          <strong>
            <Exact text={[one.name, one.package_name, type].filter(Boolean).join(' · ')} />
          </strong><br />
          {#if one.buyer}<span class="small">{t('door.buyer', { name: one.buyer })}</span><br />{/if}
          {#if startsAt}<Exact text="{time(startsAt, zone)} · " />{/if}<SeatLabel label={one.label} />
          {#if accessName(one.attributes)}<strong class="tag">{accessName(one.attributes)}</strong>{/if}
          {#each one.memberships ?? [] as name, nth (nth)}<span class="tag" data-member>{name}</span>{/each}
          <span class="small dim"><SeatLabel label={one.number} /></span>
        </span>
        {#if inside && way === 'in'}<span class="inside">
            <span class="tag ok">{t('door.who.inside')}</span>
            <button
              class="button quiet"
              type="button"
              aria-describedby="found-{one.ticket}"
              onclick={() => onundo(one)}
            >
              {t('door.undo.short')}
            </button>
          </span>
        {:else if !inside && way === 'out'}<span class="tag">{t('verdict.not_inside')}</span>
        {:else}<button class="button" type="button" aria-describedby="found-{one.ticket}" onclick={() => onpass(one)}>
            {t(`door.let.${way}`)}
          </button>{/if}
      </li>
    {/each}
  </ul>
  {#if found && found.length > most}<button class="button" type="button" onclick={() => (most *= 2)}>
      {t('door.find.more')}
    </button>{/if}
</form>

<style>
  form {
    margin-block-start: var(--s4);
  }
  p {
    margin-block: var(--s1) 0;
  }
  .inside {
    display: grid;
    justify-items: center;
  }
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--s3);
    padding-block: var(--s2);
    border-block-end: 1px solid var(--hair);
    overflow-wrap: anywhere;
  }
</style>
