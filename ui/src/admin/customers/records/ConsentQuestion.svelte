<!-- The question about marketing on one channel, or the answer that already counts. -->
<script lang="ts">
  import { tick } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { dateOnly } from '$admin/kit/time/days';
  import type { Answer, Channel } from '$admin/shared/customers/caller';
  import MarketingRefusalNotice from './MarketingRefusalNotice.svelte';
  import { t } from 'texts:admin-customers';

  type Props = {
    channel: Channel;
    earlier: Schemas['MarketingConsent'] | undefined;
    answer: Answer | undefined;
    onanswer: (answer: Answer | undefined) => void;
  };
  let { channel, earlier, answer, onanswer }: Props = $props();
  const id = $props.id();
  const name = $derived(t(`cus.channel.${channel}`));
  const wording = $derived(answer?.wording ?? t(`cus.ask.${channel}`));
  const choices = $derived([
    [undefined, t(earlier ? 'cus.answer.keep' : 'cus.answer.none')],
    [true, t('cus.state.granted')],
    [false, t('cus.state.refused')],
  ] as const);
  let isChanging = $state(false);
  let question: HTMLElement | undefined = $state();

  async function change(): Promise<void> {
    isChanging = true;
    await tick();
    question?.querySelector('input')?.focus();
  }
  function choose(granted: boolean | undefined): void {
    isChanging = true;
    onanswer(granted === undefined ? undefined : { channel, granted, wording, replaces: earlier?.at });
  }
</script>

<div data-consent={channel}>
  {#if earlier}
    <div class="row">
      {name}
      <span class={['tag', { ok: earlier.state === 'granted' }]}>{t(`cus.state.${earlier.state}`)}</span>
      <span class="small dim">{dateOnly(earlier.at)}</span>
      {#if !isChanging && !answer}
        <button class="button quiet push" type="button" aria-label="{t('cus.change')}: {name}" onclick={change}>
          {t('cus.change')}
        </button>
      {/if}
    </div>
    <MarketingRefusalNotice consent={earlier} />
  {/if}
  {#if !earlier || isChanging || answer}
    <fieldset bind:this={question}>
      <legend><q>{wording}</q></legend>
      <div class="row">
        {#each choices as [granted, label] (label)}
          <label class="check">
            <input
              type="radio"
              name={id}
              checked={answer?.granted === granted}
              onchange={() => choose(granted)}
            />{label}
          </label>
        {/each}
      </div>
    </fieldset>
  {/if}
</div>

<style>
  fieldset .row {
    gap: 0 var(--s4);
  }
</style>
