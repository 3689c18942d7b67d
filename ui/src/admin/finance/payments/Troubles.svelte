<!-- What the payment company did not do and nobody can settle but staff: tried again, or said what came of it. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { type Problem, problemOf } from '$lib/api/problem';
  import { dayShort, time } from '$lib/i18n/format';
  import Confirm from '$admin/kit/Confirm.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { houseZone } from '$admin/kit/time/days';
  import FailureCause from '$admin/shared/payments/PaymentFailureCause.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { repeat } from '$admin/kit/repeat.svelte';
  import { tell } from 'texts:admin';

  const EVERY_MS = 10_000;
  type Task = Schemas['Task'];

  let tasks: Task[] = $state.raw([]);
  let disputed: { orders: Schemas['DisputedOrder'][]; more: boolean } | undefined = $state.raw();
  let more = $state(false);
  let refused: Problem | undefined = $state.raw();
  let asks: { task: Task; done: boolean } | undefined = $state.raw();
  let note = $state('');
  let busy = $state(false);

  /** The states of the tasks' refunds. A task alone does not say whether its refund has failed or is only stuck. */
  let refunds: Record<string, string | undefined> = $state({});
  const read = new Set<string>();
  async function readRefunds(): Promise<void> {
    for (const { id, order, refund, trouble } of tasks) {
      const version = JSON.stringify([id, trouble]);
      if (!refund || read.has(version)) continue;
      const found = await given(client.GET('/api/v1/orders/{order}', { params: { path: { order } } })).catch(() => undefined);
      refunds[id] = found?.refunds.find((one) => one.id === refund)?.state;
      if (found) read.add(version);
    }
  }

  async function look(): Promise<void> {
    // Whoever may not sell has nothing to do with it.
    const found = await given(client.GET('/api/v1/tasks', { params: { query: { state: 'trouble' } } })).catch(() => undefined);
    if (found) [tasks, more] = [found.items, Boolean(found.next_cursor)];
    const open = found && (await given(client.GET('/api/v1/disputes', { params: { query: { state: 'to_do' } } })).catch(() => undefined));
    if (open) disputed = { orders: open.items, more: Boolean(open.next_cursor) };
    await readRefunds();
  }
  repeat(EVERY_MS, look);

  async function settle(change: () => Promise<unknown>): Promise<void> {
    [busy, refused] = [true, undefined];
    try {
      await change();
    } catch (error) {
      refused = problemOf(error);
    }
    [busy, asks, note] = [false, undefined, ''];
    read.clear();
    await look();
  }
  const again = ({ id }: Task) => settle(() => given(client.POST('/api/v1/tasks/{task}/retry', { params: { path: { task: id } } })));
  const resolve = () => settle(async () => asks && given(client.POST('/api/v1/tasks/{task}/resolve', { params: { path: { task: asks.task.id } }, body: { done: asks.done, note: note.trim() } })));
</script>

{#await import('./PaymentAlertWatcher.svelte') then { default: AlertWatcher }}<AlertWatcher />{/await}
{#if refused}<Refusal problem={refused} />{/if}
{#if disputed?.orders.length}{#await import('./Disputes.svelte') then { default: Disputes }}<Disputes {...disputed} />{/await}{/if}
{#if tasks.length}
  <section class="note bad" aria-labelledby="troubles">
    <h2 id="troubles">{more ? tell('trouble.many', { n: tasks.length }) : tell('trouble', { n: tasks.length })}</h2>
    <ul class="plain">
      {#each tasks as task (task.id)}
        <li data-task={task.id}>
          <p><strong>{tell(`duty.${task.duty}` as 'duty.refund')}</strong> · <a href="/admin/order/{task.order}">{tell('trouble.order')}</a><br />
            <span class="small">{dayShort(task.since, houseZone)}, <Exact text={time(task.since, houseZone)} />{#if !task.trouble?.for_good}{' · '}{tell('trouble.goes.on')}{/if}</span></p>
          <FailureCause why={task.trouble?.why ?? ''} />
          <p class="row"><button class="button small" type="button" disabled={busy} onclick={() => again(task)}>{tell('trouble.again')}</button>
            <button class="button small" type="button" disabled={busy} onclick={() => (asks = { task, done: true })}>{tell('trouble.done')}</button>
            {#if refunds[task.id] === 'failed'}<a class="button small" href="/admin/order/{task.order}?payout={task.refund}">{tell('trouble.payout')}</a>
            {:else if !task.refund || refunds[task.id]}<button class="button small" type="button" disabled={busy} onclick={() => (asks = { task, done: false })}>{tell('trouble.undone')}</button>{/if}</p>
        </li>
      {/each}
    </ul>
  </section>
{/if}
{#if asks}
  {@const does = tell(asks.done ? 'trouble.done' : 'trouble.undone')}
  <Confirm title={tell(`duty.${asks.task.duty}` as 'duty.refund')} {does} {busy} onyes={resolve} onno={() => { asks = undefined; note = ''; }}>
    <p>{tell('trouble.sure')}</p>
    <label class="field"><span>{tell('trouble.note')}</span><input maxlength="500" bind:value={note} /></label>
  </Confirm>
{/if}

<style>
  section { margin-block: var(--s4); }
  li { padding-block: var(--s3); border-block-end: 1px solid var(--hair); }
  li > p:first-child { margin-block-end: 0; }
  li > .row { margin-block-start: var(--s2); }
  li:last-child { border: 0; }
</style>
