<!-- The API keys of one's organization: which there are and whether they are used, new ones, ending one. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { say } from '$lib/i18n/words.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { operates } from '$admin/shared/session/session.svelte';
  import Copy from '$admin/kit/Copy.svelte';
  import { dateTime, houseZone } from '$admin/kit/time/days';
  import { momentOf } from '$admin/kit/time/wall';
  import { tell } from 'texts:admin';

  let { id: _ }: { id: string } = $props();
  type Scope = Schemas['Scope'];
  const SCOPES: Scope[] = ['read', 'catalogue', 'sell', 'scan', 'keys', 'members', 'audit'];
  const PAGE = 100;

  let items: Schemas['ApiKey'][] | undefined = $state.raw();
  let next: string | undefined = $state();
  let made: Schemas['ApiKey'] | undefined = $state.raw();
  let ends: Schemas['ApiKey'] | undefined = $state.raw();
  const work = new Work();
  let [name, expires] = $state(['', '']);
  let scopes: Scope[] = $state(['read']);

  const at = (moment: string | null | undefined, none: string) => (moment ? dateTime(moment) : none);
  async function load(cursor?: string): Promise<void> {
    const answer = await given(client.GET('/api/v1/keys', { params: { query: { limit: PAGE, ...(cursor ? { cursor } : {}) } } }));
    items = [...(cursor ? (items ?? []) : []), ...answer.items];
    next = answer.next_cursor ?? undefined;
  }
  void work.do(load);
  const create = (event: Event) => {
    event.preventDefault();
    void work.do(async () => {
      const expires_at = expires ? momentOf(`${expires}T23:59:59`, houseZone) : null;
      made = await given(client.POST('/api/v1/keys', { body: { name: name.trim(), scopes, expires_at } }));
      [name, expires] = ['', ''];
      await load();
    });
  };
  const end = () => work.do(async () => {
    await given(client.DELETE('/api/v1/keys/{key}', { params: { path: { key: ends?.id ?? '' } } }));
    ends = undefined;
    await load();
  });
</script>

<Head title={tell('keys')} sub={tell('keys.sub')} />
{#if work.problem}<Refusal problem={work.problem} />{/if}
{#if made}<div class="note good" role="status"><h2>{made.name}</h2><p><code class="secret">{made.secret}</code> <Copy text={made.secret ?? ''} label={tell('keys.copy')} /></p><p>{tell('keys.once')}</p></div>{/if}
{#if items}
  <div class="table-scroll" tabindex="-1">
    <table class="list-table cards">
      <thead><tr><th scope="col">{tell('keys.name')}</th><th scope="col">{tell('keys.may')}</th><th scope="col">{tell('keys.maker')}</th><th scope="col">{tell('keys.used')}</th><th scope="col">{tell('keys.ends')}</th><th scope="col"><span class="vh">{tell('keys.end')}</span></th></tr></thead>
      <tbody>
        {#each items as key (key.id)}
          <tr><td>{key.name}<br /><code class="small dim">{key.prefix}…</code></td><td class="whole">{key.scopes.map((scope) => tell(`keys.scope.${scope}`)).join(', ')}</td><td data-name={tell('keys.maker')}>{key.made_by?.name ?? tell('keys.maker.unknown')}</td><td data-name={tell('keys.used')}>{at(key.last_used_at, tell('keys.never'))}</td><td data-name={tell('keys.ends')}>{key.expired ? tell('keys.expired') : at(key.expires_at, tell('keys.lasts'))}</td>
            <td>{#if key.scopes.includes('cluster') && !operates()}<span class="small dim">{tell('keys.operators')}</span>{:else}<button class="button small" type="button" disabled={work.busy} onclick={() => (ends = key)} aria-label="{tell('keys.end')}: {key.name}">{tell('keys.end')}</button>{/if}</td></tr>
        {/each}
      </tbody>
    </table>
  </div>
  {#if next}<p><button class="button" type="button" disabled={work.busy} onclick={() => work.do(() => load(next))}>{say('more')}</button></p>{/if}
{/if}
<form class="card new" onsubmit={create}>
  <header><h2>{tell('keys.new')}</h2></header>
  <div class="in cols even">
    <div class="stack">
      <label class="field"><span>{tell('keys.name')}</span><input required maxlength="200" bind:value={name} /></label>
      <label class="field"><span>{tell('keys.ends')}</span><input type="date" bind:value={expires} /><span class="hint">{tell('keys.ends.hint')}</span></label>
    </div>
    <fieldset><legend>{tell('keys.may')}</legend>{#each SCOPES as scope (scope)}<label class="check"><input type="checkbox" value={scope} bind:group={scopes} /> {tell(`scope.${scope}` as 'scope.read')}</label>{/each}</fieldset>
  </div>
  <footer><button class="button main" disabled={work.busy || !scopes.length}>{tell('keys.make')}</button></footer>
</form>
{#if ends}
  <Confirm title={tell('keys.sure', { name: ends.name })} does={tell('keys.end')} busy={work.busy} onyes={end} onno={() => (ends = undefined)}><p>{tell('keys.sure.more')}</p></Confirm>
{/if}

<style>
  .new { margin-block-start: var(--gap); }
  .secret { overflow-wrap: anywhere; font-size: 1.1rem; }
  fieldset { border: 0; padding: 0; margin-inline: 0; }
  legend { font-weight: 600; }
</style>
