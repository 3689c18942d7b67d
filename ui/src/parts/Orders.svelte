<!-- Orders as one looks for them: by the day, and by what is played. A gift voucher has the day on which it was ordered. -->
<script lang="ts">
  import { date, type Money, money, time } from '../i18n/format';
  import { say } from '../i18n/words.svelte';
  import Exact from './Exact.svelte';

  let { orders }: { orders: { href: string; title: string; startsAt: string; zone: string; gift?: { value: Money } }[] } = $props();
</script>

<ol class="plain">
  {#each orders as { href, title, startsAt, zone, gift } (href)}
    <li>
      <span class="day" aria-hidden="true">{date(startsAt, zone, { day: 'numeric' }).replace(/\D/g, '')}</span>
      <div><a {href}>{#if gift}{say('gift')}, <Exact text={money(gift.value)} />{title && ' · '}{/if}{title}</a><br /><span class="small dim">{date(startsAt, zone, { weekday: 'long', day: 'numeric', month: 'long', year: 'numeric' })}, <Exact text={time(startsAt, zone)} /></span></div>
      <svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d="M5 12h14m-6-6 6 6-6 6" /></svg>
    </li>
  {/each}
</ol>

<style>
  li { position: relative; display: flex; align-items: center; gap: var(--s3); padding-block: var(--s4); border-block-start: 1px solid var(--hair); }
  li:last-child { border-block-end: 1px solid var(--hair); }
  .day { min-inline-size: 3.4rem; font: 750 2.75rem/1 var(--display); letter-spacing: -0.04em; }
  div { flex: 1; min-inline-size: 0; }
  a { font-weight: 650; text-decoration: none; }
  li:hover a { text-decoration: underline; }
  /* All of the row is the link. */
  a::after { content: ''; position: absolute; inset: 0; }
  @media (max-width: 18em) { li { flex-wrap: wrap; } div { flex-basis: 100%; order: 1; } }
</style>
