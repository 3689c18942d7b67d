<!-- Programs of others that the house has connected: what each may do, and ending one. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import { every } from '$lib/api/every';
  import { dateOnly } from '$admin/kit/time/days';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { tell } from 'texts:admin';
  import type { App } from './app';
  import { word } from 'texts:admin-apps';

  const work = new Work();
  let apps: App[] | undefined = $state.raw();
  let ends: App | undefined = $state.raw();

  const may = (app: App) => (app.scopes ?? []).map((scope) => (scope === 'cluster' ? scope : tell(`scope.${scope}`))).join(' · ') || word('apps.may.none');
  const load = () => work.do(async () => {
    apps = await every((query) => given(client.GET('/api/v1/clients', { params: { query } })));
  });
  void load();
  const end = () => work.do(async () => {
    const one = ends;
    ends = undefined;
    await given(client.DELETE('/api/v1/clients/{client}', { params: { path: { client: one?.id ?? '' } } }));
    apps = apps?.filter((other) => other !== one);
  });
</script>

<Head title={word('apps')}><a class="button main" href="/admin/apps/new">{word('apps.new')}</a></Head>
{#if work.problem}<Refusal problem={work.problem} retry={apps ? undefined : load} />{/if}
{#if apps?.length}
  <section class="card">
    <table class="list-table cards">
      <thead><tr><th scope="col">{word('apps.name')}</th><th scope="col">{word('apps.may')}</th><th scope="col">{word('apps.since')}</th><th scope="col"><span class="vh">{word('apps.actions')}</span></th></tr></thead>
      <tbody>
        {#each apps as app (app.id)}
          <tr data-app={app.name}>
            <th scope="row" class="whole"><a href="/admin/apps/{app.id}">{app.name}</a>{#if app.secret_expires_at}<br /><span class="tag warn">{word('apps.expires', { date: dateOnly(app.secret_expires_at) })}</span>{/if}</th>
            <td class="whole grow">{may(app)}</td><td class="day" data-name={word('apps.since')}>{dateOnly(app.created_at)}</td>
            <td><span class="acts"><button type="button" disabled={work.busy} aria-label={word('apps.end.of', { name: app.name })} onclick={() => (ends = app)}>{word('apps.end')}</button></span></td>
          </tr>
        {/each}
      </tbody>
    </table>
  </section>
{:else if apps}<div class="card empty"><h2>{word('apps.none')}</h2><p>{word('apps.none.more')}</p></div>
{:else if !work.problem}<div class="skeleton" aria-hidden="true"><div></div><div></div></div>{/if}
{#if ends}
  <Confirm title={word('apps.sure', { name: ends.name })} does={word('apps.end')} busy={work.busy} onyes={end} onno={() => (ends = undefined)}><p>{word('apps.sure.more')}</p></Confirm>
{/if}

<style>
  th { overflow-wrap: anywhere; }
  tbody td { padding-block: var(--s2); }
  .tag { white-space: normal; }
  .day { white-space: nowrap; }
</style>
