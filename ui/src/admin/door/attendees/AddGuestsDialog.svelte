<!-- Takes a pasted guest list, shows what each line will become, and gives the guests their tickets. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import Exact from '$lib/components/Exact.svelte';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import DataTable from '$admin/kit/DataTable.svelte';
  import Field from '$admin/kit/Field.svelte';
  import { GUESTS_AT_ONCE_MAX, NAME_CHARS_MAX } from '$admin/kit/limits';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { seatsIn } from '$admin/shared/desk/places';
  import { t } from 'texts:admin-attendees';

  type Props = { showtime: Schemas['Showtime']; onadded: (guests: number) => void; onclose: () => void };
  let { showtime, onadded, onclose }: Props = $props();
  const TYPING_MS = 300;
  const id = $props.id();
  let text = $state('');
  let reason = $state(t('guests.reason.usual'));
  let area = $state('');
  let hasLeftOut = $state(false);
  const isTooLong = $derived(text.split('\n').filter((line) => line.trim()).length > GUESTS_AT_ONCE_MAX);
  const request = $derived({ text, area: area || undefined });

  async function send(body: Schemas['NewGuests'], headers = {}): Promise<Schemas['GuestLine'][]> {
    const params = { path: { showtime: showtime.id } };
    return (await given(client.POST('/api/v1/showtimes/{showtime}/guest-list', { params, headers, body }))).lines;
  }
  const preview = new Query(
    () => (text.trim() && !isTooLong ? request : undefined),
    (body) => send({ ...body, reason: t('guests.reason.usual'), preview: true }),
    { waitMs: TYPING_MS },
  );
  const plan = Query.of(() =>
    given(client.GET('/api/v1/plans/{plan}/geometry', { params: { path: { plan: showtime.plan ?? '' } } })),
  );
  const areas = $derived(plan.value?.areas ?? []);
  const coming = $derived((!preview.problem && preview.value?.filter(({ outcome }) => outcome === 'added')) || []);

  async function add(headers: Record<string, string>): Promise<void> {
    const { text: sent } = request;
    const lines = await send({ ...request, reason: reason.trim(), preview: false }, headers);
    onadded(lines.filter(({ outcome }) => outcome === 'added').length);
    const leftOut = lines.filter(({ outcome }) => outcome === 'no_room' || outcome === 'unreadable');
    if (!leftOut.length) return onclose();
    [text, hasLeftOut] = [leftOut.map(({ line }) => sent.split('\n')[line - 1]).join('\n'), true];
  }
</script>

<ActionDialog
  title={t('guests.add')}
  does={coming.length ? t('guests.add.do', { n: coming.length }) : t('guests.add')}
  ready={preview.isCurrent && coming.length > 0}
  request={{ ...request, reason }}
  run={add}
  onno={onclose}
>
  {#if hasLeftOut}<p class="note warn" role="alert">{t('guests.left_out')}</p>{/if}
  <div class="field">
    <label for={id}>{t('guests.lines')}</label>
    <textarea {id} rows="5" spellcheck="false" aria-invalid={isTooLong} aria-describedby="{id}-hint" bind:value={text}
    ></textarea>
    <span id="{id}-hint" class={isTooLong ? 'wrong' : 'hint'}>
      {isTooLong ? t('guests.too_long', { n: GUESTS_AT_ONCE_MAX }) : t('guests.lines.hint')}
    </span>
  </div>
  <Field label={t('guests.reason')} required pattern=".*\S.*" maxlength={NAME_CHARS_MAX} bind:value={reason} />
  {#if areas.length > 1}
    <label class="field">
      <span>{t('guests.area')}</span>
      <select bind:value={area}>
        <option value="">{t('guests.area.any')}</option>
        {#each areas as one (one.id)}<option value={one.id}>{one.name}</option>{/each}
      </select>
    </label>
  {/if}
  {#if preview.problem}<Refusal problem={preview.problem} retry={preview.reload} />
  {:else if preview.value}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="preview" role="group" aria-label={t('guests.preview')} tabindex="0">
      <DataTable
        class=""
        data-preview
        rows={preview.value}
        columns={[t('form.name'), { name: t('guests.tickets'), class: 'n' }, t('guests.preview')]}
      >
        {#snippet row({ name, tickets, outcome, places })}
          <tr>
            <th scope="row"><Exact text={name} /></th>
            <td class="n">{outcome === 'unreadable' ? '' : tickets}</td>
            <td>
              {#if outcome === 'added'}<Exact text={seatsIn([...new Set(places)]).join(' · ')} />
              {:else}<span class={['tag', { warn: outcome !== 'listed' }]}>{t(`guests.${outcome}`)}</span>{/if}
            </td>
          </tr>
        {/snippet}
      </DataTable>
    </div>
    <p role="status">{t('guests.total', { n: coming.reduce((sum, { tickets }) => sum + tickets, 0) })}</p>
  {/if}
</ActionDialog>

<style>
  .preview {
    max-block-size: 16rem;
    overflow-y: auto;
  }
  th[scope='row'] {
    inline-size: 45%;
    overflow-wrap: anywhere;
  }
  .preview :global(:is(th, td)) {
    padding-inline: var(--s1);
  }
  .tag {
    white-space: normal;
  }
  p {
    margin-block: 0;
  }
</style>
