<!-- A customer's answer about marketing for each channel, with its proof, and recording a new one. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { CHANNELS } from '$domain/marketing/channels';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import { dateTime } from '$admin/kit/time/days';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { pathOf, type Profile } from '$admin/shared/customers/customer';
  import MarketingRefusalNotice from './MarketingRefusalNotice.svelte';
  import { t } from 'texts:admin-customers';

  let { customer, onchange }: { customer: Profile; onchange: () => Promise<void> } = $props();
  const work = new Work();
  let asked: Schemas['MarketingChannel'] | undefined = $state();
  let granted: boolean | undefined = $state();
  let wording = $state('');

  function ask(channel: Schemas['MarketingChannel']): void {
    [asked, granted, wording, work.problem] = [channel, undefined, t(`cus.ask.${channel}`), undefined];
  }
  const save = () =>
    work.do(async () => {
      if (!asked || granted === undefined) return;
      const body = { channel: asked, granted, wording };
      await given(client.POST('/api/v1/customers/{customer}/consents', { ...pathOf(customer.id), body }));
      await onchange();
      asked = undefined;
    });
</script>

<section class="slip">
  <h2>{t('cus.consent')}</h2>
  {#each CHANNELS as channel (channel)}
    {@const consent = customer.consents.find((one) => one.channel === channel)}
    {@const name = t(`cus.channel.${channel}`)}
    <div data-consent={channel}>
      <div class="row">
        {name}
        <span class="tag push" class:ok={consent?.state === 'granted'}>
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
  <Confirm
    title="{t('cus.consent')}: {t(`cus.channel.${asked}`)}"
    does={t('save')}
    busy={work.busy}
    onyes={save}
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
    {#if work.problem}<Refusal problem={work.problem} />{/if}
  </Confirm>
{/if}
