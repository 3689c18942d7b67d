<!-- Everybody on a waitlist is invited to another date of the event before its public sale begins. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { type Problem, problemOf } from '$lib/api/problem';
  import { date, day, time } from '$lib/i18n/format';
  import Confirm from '$admin/kit/Confirm.svelte';
  import { houseZone } from '$admin/kit/time/days';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { repeat } from '$admin/kit/repeat.svelte';
  import { momentOf, wallOf } from '$admin/kit/time/wall';
  import { tell } from 'texts:admin-extra';

  type Extra = Schemas['ExtraDate'];
  let { showtime, people, tickets }: { showtime: string; people: number; tickets: number } = $props();
  const READ_EVERY_MS = 4_000;

  let dates: Extra[] | undefined = $state.raw();
  let chosen = $state('');
  let until = $state('');
  let asking = $state(false);
  let busy = $state(false);
  let refused: Problem | undefined = $state.raw();
  const path = $derived({ params: { path: { showtime } } });
  const invited = $derived((dates ?? []).filter((one) => one.until));
  const possible = $derived((dates ?? []).filter((one) => one.latest));
  const extra = $derived(possible.find((one) => one.showtime === chosen) ?? possible[0]);
  const latest = $derived(extra?.latest ?? '');
  const zone = $derived(extra?.zone ?? houseZone);
  const ends = $derived(until || wallOf(latest, zone));
  const named = (one: Extra) => `${day(one.starts_at, one.zone)}, ${time(one.starts_at, one.zone)}`;
  const moment = (at: string, zone: string) => date(at, zone, { weekday: 'long', day: 'numeric', month: 'long', hour: 'numeric', minute: '2-digit' });

  async function load(): Promise<void> {
    try {
      dates = (await given(client.GET('/api/v1/showtimes/{showtime}/waitlist/invitations', path))).items;
    } catch (error) {
      refused = problemOf(error);
    }
  }
  repeat(READ_EVERY_MS, load);

  async function invite(): Promise<void> {
    if (!extra) return;
    busy = true;
    refused = undefined;
    try {
      await given(client.POST('/api/v1/showtimes/{showtime}/waitlist/invitations', { ...path, body: { showtime: extra.showtime, until: momentOf(ends, zone) } }));
      await load();
    } catch (error) {
      refused = problemOf(error);
    }
    [busy, asking] = [false, false];
  }
</script>

{#if people || invited.length}
  <section data-extra>
    <h2 class="rule">{tell('invite')}</h2>
    {#if refused}<Refusal problem={refused} />{/if}
    {#each invited as one (one.showtime)}
      <div class="note good" role="status" data-invited={one.inviting ? 'going' : 'done'}><p><strong><a href="/admin/waitlist/{one.showtime}">{named(one)}</a></strong><br />{one.inviting ? tell('invite.going') : tell('invite.done', { people: one.people, tickets: one.tickets, until: moment(one.until ?? '', one.zone) })}</p></div>
    {/each}
    {#if extra && people}
      <p>{tell('invite.lead')}</p>
      <form class="row" onsubmit={(e) => { e.preventDefault(); asking = true; }}>
        <label class="field"><span>{tell('invite.date')}</span>
          <select class="input" value={extra.showtime} onchange={(e) => { [chosen, until] = [e.currentTarget.value, '']; }}>{#each possible as one (one.showtime)}<option value={one.showtime}>{named(one)}</option>{/each}</select></label>
        <label class="field"><span>{tell('invite.until')}</span><input type="datetime-local" required max={wallOf(latest, zone)} value={ends} onchange={(e) => (until = e.currentTarget.value)} /><span class="hint">{tell('invite.until.hint', { time: moment(latest, zone) })}</span></label>
        <button class="button" disabled={busy}>{tell('invite.ask')}</button>
      </form>
      <p class="dim" data-sum>{tell('invite.sum', { people, tickets, free: extra.free })}</p>
    {:else if people && dates}
      <p class="dim">{tell('invite.none')}</p>
    {/if}
  </section>
{/if}
{#if asking && extra}
  <Confirm title={tell('invite.title', { n: people, date: named(extra) })} does={tell('invite.send')} {busy} onyes={invite} onno={() => (asking = false)}>
    <p>{tell('invite.more', { until: moment(momentOf(ends, zone), extra.zone) })}</p>
    <p>{tell('invite.sum', { people, tickets, free: extra.free })}</p>
  </Confirm>
{/if}

<style>
  section { margin-block: var(--s5); }
  form { align-items: start; gap: var(--s3) var(--s4); flex-wrap: wrap; }
  form .button { margin-block-start: 1.7rem; }
</style>
