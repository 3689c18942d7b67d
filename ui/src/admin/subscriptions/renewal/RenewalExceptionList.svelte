<!-- What staff have to do by hand in a renewal. Each entry names who is affected and leads to the remedy. -->
<script lang="ts">
  import { may } from '$admin/shared/session/session.svelte';
  import { arrearsOf, isPastDeadline, obstacleOf, unsoldIn, whyUntold } from './seat-right-text';
  import { countOf, type Filter, found } from './renewal-figures';
  import { deskLink, type Renewal, type Right, seatsOf } from './renewal';
  import { t } from 'texts:admin-renewal';

  type Props = {
    renewal: Renewal;
    rights: Right[];
    onopen: (right: Right) => void;
    onseats: (right: Right) => void;
    onfilter: (filter: Filter) => void;
    onsingles: () => void;
  };
  let { renewal, rights, onopen, onseats, onfilter, onsingles }: Props = $props();
  const SHOWN = 4;
  const isOpen = $derived(renewal.phase !== 'preparing');
  const impossible = $derived(found(rights, 'impossible', ''));
  const overdue = $derived(found(rights, 'overdue', ''));
  const uninvoiced = $derived(found(rights, 'uninvoiced', ''));
  const cancelling = $derived(found(rights, 'cancelling', ''));
  const owing = $derived(found(rights, 'arrears', ''));
  const unsold = $derived(found(rights, 'unsold', ''));
  // An e-mail may only be on its way, so those who have none come before the others.
  const urgencyOf = (right: Right) => 2 * Number(isPastDeadline(right)) + Number(!right.email);
  const untold = $derived(found(rights, 'untold', '').sort((a, b) => urgencyOf(b) - urgencyOf(a)));
  const needsLettersLater = $derived(renewal.phase === 'preparing' && renewal.letters > 0);
  const singlesFrom = $derived(renewal.single_tickets_from);
  const areSinglesEarly = $derived(
    isOpen &&
      countOf(renewal, 'undecided', 'moving').rights > 0 &&
      (!singlesFrom || Date.parse(singlesFrom) < Date.parse(renewal.new_subscribers_from ?? '')),
  );
  const count = $derived(
    [impossible, overdue, uninvoiced, cancelling, owing, unsold].flat().length +
      Math.max(untold.length, renewal.untold) +
      Number(needsLettersLater) +
      Number(areSinglesEarly),
  );
</script>

{#snippet what(id: string, sign: 'bad' | 'warn', title: string, more: string)}
  <span class="sign {sign}" aria-hidden="true">{sign === 'bad' ? '×' : '!'}</span>
  <div class="what" id="exception-{id}">
    <strong>{title}</strong>
    <div class="small dim">{more}</div>
  </div>
{/snippet}
{#snippet action(id: string, label: string, onclick: () => unknown)}
  <button class="button" type="button" aria-describedby="exception-{id}" {onclick}>{label}</button>
{/snippet}
{#snippet rest(all: Right[], filter: Filter)}
  {#if all.length > SHOWN}<li>
      <button class="button quiet" type="button" onclick={() => onfilter(filter)}>
        {t('renew.show_all', { n: all.length })}
      </button>
    </li>{/if}
{/snippet}

<section class="card" data-exceptions>
  <header>
    <h2>{t('renew.exceptions')}</h2>
    <span class="dim push">{count}</span>
  </header>
  <ul class="plain todo">
    {#each impossible.slice(0, SHOWN) as right (right.id)}
      <li>
        {@render what(right.id, 'bad', `${right.name}, ${seatsOf(right)}`, obstacleOf(right))}
        {#if may('sell')}{@render action(right.id, t('renew.reseat'), () => onseats(right))}{/if}
      </li>
    {/each}
    {@render rest(impossible, 'impossible')}
    {#each overdue.slice(0, SHOWN) as right (right.id)}
      <li>
        {@render what(right.id, 'bad', `${right.name}, ${seatsOf(right)}`, t('renew.overdue'))}
        {#if may('sell')}<a class="button" href={deskLink(right)} aria-describedby="exception-{right.id}">
            {t('renew.pay')}
          </a>{/if}
      </li>
    {/each}
    {@render rest(overdue, 'overdue')}
    {#each uninvoiced.slice(0, SHOWN) as right (right.id)}
      <li>
        {@render what(right.id, 'warn', `${right.name}, ${seatsOf(right)}`, t('renew.uninvoiced'))}
        <a class="button" href="/admin/order/{right.order?.id}" aria-describedby="exception-{right.id}">
          {t('renew.order')}
        </a>
      </li>
    {/each}
    {@render rest(uninvoiced, 'uninvoiced')}
    {#each cancelling.slice(0, SHOWN) as right (right.id)}
      <li>
        {@render what(right.id, 'warn', `${right.name}, ${seatsOf(right)}`, t('renew.cancelling'))}
        {#if may('sell')}<a class="button" href="/admin/withdrawals" aria-describedby="exception-{right.id}">
            {t('renew.resolve')}
          </a>{/if}
      </li>
    {/each}
    {@render rest(cancelling, 'cancelling')}
    {#each owing.slice(0, SHOWN) as right (right.id)}
      {const id = $derived(`${right.id}-arrears`)}
      <li>
        {@render what(id, 'warn', `${right.name}, ${seatsOf(right)}`, arrearsOf(right))}
        {#if may('sell')}{@render action(id, t('renew.resolve'), () => onopen(right))}{/if}
      </li>
    {/each}
    {@render rest(owing, 'arrears')}
    {#each unsold.slice(0, SHOWN) as right (right.id)}
      {#each right.unsold ?? [] as date (date.showtime)}
        {const id = $derived(`${right.id}-${date.showtime}`)}
        <li>
          {@render what(id, 'warn', right.name, unsoldIn(date))}
          <a class="button" href="/admin/house/{date.showtime}" aria-describedby="exception-{id}">
            {t('renew.unsold.open')}
          </a>
        </li>
      {/each}
    {/each}
    {@render rest(unsold, 'unsold')}
    {#if renewal.untold}
      <li>
        {@render what('post', 'warn', t('renew.untold', { n: renewal.untold }), t('renew.untold.more'))}
        {#if may('sell') && untold.some((right) => right.has_postal_address)}
          <a class="button" href="/admin/post" aria-describedby="exception-post">{t('renew.letters.print')}</a>
        {/if}
      </li>
    {/if}
    {#each untold.slice(0, SHOWN) as right (right.id)}
      <li data-untold>
        {@render what(
          right.id,
          isPastDeadline(right) ? 'bad' : 'warn',
          `${right.name}, ${seatsOf(right)}`,
          whyUntold(right),
        )}
        {#if may('sell')}{@render action(right.id, t('renew.resolve'), () => onopen(right))}{/if}
      </li>
    {/each}
    {@render rest(untold, 'untold')}
    {#if needsLettersLater}
      <li>
        {@render what('letters', 'warn', t('renew.letters', { n: renewal.letters }), t('renew.letters.later'))}
        {@render action('letters', t('renew.letters.who'), () => onfilter('letter'))}
      </li>
    {/if}
    {#if areSinglesEarly}
      <li>
        {@render what(
          'singles',
          'warn',
          t(singlesFrom ? 'renew.singles.early' : 'renew.singles.unset'),
          t('renew.singles.early.more'),
        )}
        {#if may('manage')}{@render action('singles', t('renew.singles.set'), onsingles)}{/if}
      </li>
    {/if}
    {#if !count}<li><span class="sign ok" aria-hidden="true">✓</span>{t('renew.exceptions.none')}</li>{/if}
  </ul>
</section>

<style>
  li {
    flex-wrap: wrap;
    row-gap: var(--s1);
  }
  .what {
    flex: 1 1 11rem;
    min-inline-size: 0;
    overflow-wrap: anywhere;
  }
  .what + .button {
    margin-inline-start: auto;
  }
</style>
