<!-- The settings of a queue. They can be changed while it runs. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { word } from 'texts:admin-queue';

  type Settings = Schemas['QueueSettings'];
  /** `onsave` says whether it worked. */
  let { settings, busy, onsave }: { settings: Settings; busy: boolean; onsave: (change: Partial<Settings>) => Promise<boolean> } = $props();
  /** Each number with its bounds. */
  const NUMBERS = [['pace', 1, 60_000], ['turn_seconds', 10, 3_600], ['gather_minutes', 1, 10_080], ['per_address', 1, 1_000_000], ['members_share', 1, 100], ['partners_share', 0, 100]] as const;
  const PROOFS = ['off', 'normal', 'hard'] as const;

  // The figures are read again every few seconds, which must not undo what is being typed.
  let form = $state(untrack(() => ({ ...settings })));
  let isSaved = $state(false);
  let isEdited = false;
  let element: HTMLFormElement | undefined = $state();

  /** Points out a wrong setting, if there is one. */
  export const isValid = () => !!element?.reportValidity();

  /** Saves what was edited, along with a change of the queue's state. */
  export async function save(change: Partial<Settings> = {}): Promise<void> {
    if (!isValid()) return;
    const { enabled: _enabled, paused: _paused, ...edited } = form;
    const hasSettings = isEdited || !Object.keys(change).length;
    isEdited = false;
    const worked = await onsave(hasSettings ? { ...edited, ...change } : change);
    isEdited ||= hasSettings && !worked;
    isSaved = hasSettings && !isEdited;
  }
</script>

<form class="card" bind:this={element} onsubmit={(e) => { e.preventDefault(); void save(); }} oninput={() => ([isSaved, isEdited] = [false, true])}>
  <header><h2>{word('queue.settings')}</h2></header>
  <div class="in grid">
    {#each NUMBERS as [name, min, max] (name)}
      <div class="field"><label for={name}>{word(`queue.${name}`)}</label><input id={name} type="number" required {min} {max} aria-describedby="{name}-hint" bind:value={form[name]} /><span class="hint" id="{name}-hint">{word(`queue.${name}.hint`)}</span></div>
    {/each}
    <div class="field"><label for="code">{word('queue.code')}</label><input id="code" maxlength="32" autocomplete="off" aria-describedby="code-hint" bind:value={form.members_code} /><span class="hint" id="code-hint">{word('queue.code.hint')}</span></div>
    <div class="field"><label for="proof">{word('queue.proof')}</label>
      <select id="proof" aria-describedby="proof-hint" bind:value={form.proof}>{#each PROOFS as level (level)}<option value={level}>{word(`queue.proof.${level}`)}</option>{/each}</select>
      <span class="hint" id="proof-hint">{word('queue.proof.hint')}</span></div>
  </div>
  <footer class="row"><button class="button" disabled={busy}>{word('queue.save')}</button><span role="status">{isSaved ? word('queue.saved') : ''}</span></footer>
</form>

<style>
  .grid { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(100%, 17rem), 1fr)); gap: var(--s4) var(--s5); }
</style>
