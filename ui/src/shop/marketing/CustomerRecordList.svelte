<!-- What each organisation knows about the people with the proved address, and the address's marketing choices. -->
<script lang="ts">
  import { type OwnRecord, readRecords } from '$shop/account/session';
  import { client, given, type Schemas } from '$lib/api/client';
  import { grouped } from '$lib/components/group-by';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { CHANNELS } from '$domain/marketing/channels';
  import { t } from 'texts:marketing';

  const work = new Work();
  let records: OwnRecord[] = $state.raw([]);
  let savedFor = $state('');
  let saving: Promise<void> = work.do(async () => (records = await readRecords()));

  function answer(
    organization: string,
    channel: Schemas['MarketingChannel'],
    wording: string,
    box: HTMLInputElement,
  ): void {
    const request = { params: { path: { organization } }, body: { channel, wording, granted: box.checked } };
    // Answers are sent in turn, so that the last click is the one that counts.
    saving = saving.then(async () => {
      savedFor = '';
      await work.do(() => given(client.POST('/api/v1/account/customer-records/{organization}/consents', request)));
      if (work.problem) box.checked = !request.body.granted;
      else savedFor = organization;
    });
  }
</script>

{#each grouped(records, ({ organization }) => organization) as [organization, people] (organization)}
  {const name = $derived(people[0]?.organization_name ?? '')}
  {const consents = $derived(people.flatMap((person) => person.consents))}
  <h2>{t('record.title', { name })}</h2>
  {#each people as { id, details } (id)}
    <p class="details">
      {[details.name, ...details.emails, details.phone, details.postal_address, details.access_needs]
        .filter(Boolean)
        .join('\n')}
    </p>
  {/each}
  <p class="small dim">{t('record.change')}</p>
  <h3>{t('record.news')}</h3>
  {#each CHANNELS as channel (channel)}
    {const wording = $derived(t(`record.${channel}`, { name }))}
    <label class="check">
      <input
        type="checkbox"
        checked={consents.some((one) => one.channel === channel && one.state === 'granted')}
        onchange={(event) => answer(organization, channel, wording, event.currentTarget)}
      />
      {wording}
    </label>
  {/each}
  <p role="status">{savedFor === organization ? t('record.saved') : ''}</p>
{/each}
{#if work.problem}<ProblemBox problem={work.problem} />{/if}

<style>
  .details {
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
  .check {
    display: flex;
    margin-block: 0.75rem;
  }
</style>
