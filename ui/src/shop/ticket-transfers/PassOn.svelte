<!-- A ticket is transferred to somebody else, who gets it by e-mail or by a link. -->
<script lang="ts">
  import { type Snippet, tick } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { say } from 'texts:order';
  import { copy } from '$lib/components/copy';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { tell } from 'texts:pass';

  /** Who passes on a ticket that was passed on to them is told nothing of its order. With `isBare`, the caller unfolds the form. */
  type Props = { tickets: Schemas['Ticket'][]; hasTransferred?: boolean; headers: Record<string, string>; onpassed: (ticket: string, order?: Schemas['Order']) => unknown; nameOf: (ticket: Schemas['Ticket']) => string; more?: string; isBare?: boolean; children?: Snippet };
  let { tickets, hasTransferred = false, headers, onpassed, nameOf, more, isBare = false, children }: Props = $props();
  const work = new Work();
  let [which, name, email] = $state(['', '', '']);
  let passed: { ticket: string; name: string; link: string } | undefined = $state.raw();
  let confirmation: HTMLElement | undefined = $state();
  let copied = $state(false);
  const ticket = $derived(tickets.find((one) => one.id === which) ?? tickets[0]);

  const pass = (event: Event) => {
    event.preventDefault();
    const id = ticket?.id;
    if (id) void work.do(async () => {
      const answer = await given(client.POST('/api/v1/tickets/{ticket}/transfer', { params: { path: { ticket: id } }, headers, body: { name: name.trim(), ...(email.trim() ? { email: email.trim() } : {}) } }));
      passed = { ticket: id, name: name.trim(), link: `${location.origin}/t/${id}#${answer.token}` };
      [which, name, email, copied] = ['', '', '', false];
      await onpassed(id, 'id' in answer ? answer : undefined);
      await tick();
      confirmation?.focus();
    });
  };
</script>

{#snippet content()}
  <!-- The link of a ticket that was taken back opens nothing. -->
  {#if passed && !tickets.some(({ id }) => id === passed?.ticket)}
    <div class="note good" role="status" tabindex="-1" bind:this={confirmation}><p>{tell('pass.done', { name: passed.name })}<br /><a href={passed.link}>{passed.link}</a></p><p><button class="button small" type="button" onclick={async () => { copied = await copy(passed?.link ?? ''); }}>{copied ? say('link.copied') : tell('pass.copy')}</button></p></div>
  {/if}
  {#if hasTransferred}<p class="small">{tell('pass.once')}</p>{/if}
  {@render children?.()}
  {#if ticket}
    <form class="stack" onsubmit={pass}>
      <p class="small">{more ?? tell('pass.more')}</p>
      {#if tickets.length > 1}<label class="field"><span>{tell('pass.which')}</span><select bind:value={which}>{#each tickets as one, n (one.id)}<option value={n ? one.id : ''}>{nameOf(one)}</option>{/each}</select></label>{/if}
      <label class="field"><span>{tell('pass.name')}</span><input maxlength="200" required autocomplete="off" bind:value={name} /></label>
      <label class="field"><span>{tell('pass.email')} <span class="dim">({say('optional')})</span></span><input type="email" maxlength="200" autocomplete="off" bind:value={email} /><span class="hint">{tell('pass.email.hint')}</span></label>
      {#if work.problem}<ProblemBox problem={work.problem.reason === 'ticket-transferred' ? { ...work.problem, code: 'pass.transferred' } : work.problem} />{/if}
      <p><button class="button" disabled={work.busy}>{tell('pass.do')}</button></p>
    </form>
  {/if}
{/snippet}

{#if isBare}{@render content()}{:else}<details class="no-print"><summary>{tell('pass')}</summary>{@render content()}</details>{/if}
