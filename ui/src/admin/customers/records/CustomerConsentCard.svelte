<!-- A customer's answer about marketing for each channel, with its proof, and recording a new one. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { CHANNELS } from '$domain/marketing/channels';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { dateTime } from '$admin/kit/time/days';
  import { pathOf, type Profile } from '$admin/shared/customers/customer';
  import MarketingRefusalNotice from './MarketingRefusalNotice.svelte';
  import { t } from 'texts:admin-customers';

  let { customer, onchange }: { customer: Profile; onchange: () => Promise<void> } = $props();
  let asked: Schemas['MarketingChannel'] | undefined = $state();
  let granted: boolean | undefined = $state();
  let wording = $state('');

  function ask(channel: Schemas['MarketingChannel']): void {
    [asked, granted, wording] = [channel, undefined, t(`cus.ask.${channel}`)];
  }
  async function save(headers: Record<string, string>): Promise<void> {
    if (!asked || granted === undefined) return;
    const body = { channel: asked, granted, wording };
    await given(client.POST('/api/v1/customers/{customer}/consents', { ...pathOf(customer.id), headers, body }));
    await onchange();
    asked = undefined;
  }
</script>

<section class="slip">
  <h2>{t('cus.consent')}</h2>
  {#each CHANNELS as channel (channel)}
    {const consent = $derived(customer.consents.find((one) => one.channel === channel))}
    {const name = $derived(t(`cus.channel.${channel}`))}
    <div data-consent={channel}>
      <div class="row">
        {name}
        <span class={['tag push', { ok: consent?.state === 'granted' }]}>
          {t(`cus.state.${consent?.state ?? 'none'}`)}
        </span>
        <button class="button quiet" type="button" aria-label="{t('cus.change')}: {name}" onclick={() => ask(channel)}>
          {t('cus.change')}
        </button>
      </div>
      {#if consent?.refused_by}
        <MarketingRefusalNotice {consent} />
      {:else if consent}
        <div class="small dim">
          {t(`cus.source.${consent.source}`)}, {dateTime(consent.at)}
          {#if consent.wording}<br /><q>{consent.wording}</q>{/if}
        </div>
      {/if}
    </div>
  {/each}
</section>
{#if asked}
  <ActionDialog
    title="{t('cus.consent')}: {t(`cus.channel.${asked}`)}"
    does={t('save')}
    request={[granted, wording]}
    run={save}
    onno={() => (asked = undefined)}
  >
    <label class="field">
      <span>{t('cus.wording')}</span><textarea rows="2" required={granted} maxlength="1000" bind:value={wording}
      ></textarea>
    </label>
    {#each [true, false] as value (value)}
      <label class="check">
        <input type="radio" name="granted" required {value} bind:group={granted} />{t(
          value ? 'cus.said.yes' : 'cus.said.no',
        )}
      </label>
    {/each}
    <MarketingRefusalNotice consent={customer.consents.find(({ channel }) => channel === asked)} />
  </ActionDialog>
{/if}
