<!-- Says what a sale or reservation adds to the customer's record, and asks for consent to marketing. -->
<script lang="ts">
  import { tick } from 'svelte';
  import {
    additionsTo,
    type Answer,
    type Caller,
    type Channel,
    channelsOf,
    getsRecord,
    typedContact,
  } from '$admin/shared/customers/caller';
  import ConsentQuestion from './ConsentQuestion.svelte';
  import { type Profile, readCustomer } from '$admin/shared/customers/customer';
  import { t } from 'texts:admin-customers';

  let { caller, onanswers }: { caller: Caller; onanswers: (answers: Answer[]) => void } = $props();
  const id = $derived(caller.customer);
  const reading = $derived(id ? readCustomer(id) : undefined);
  const typed = $derived(typedContact(caller));

  const isToAskAgain = $derived(
    caller.toAskAgain?.some((channel) => !caller.answers.some((answer) => answer.channel === channel)),
  );

  let questions: HTMLElement | undefined = $state();

  // The questions that a typed number or address brings up may be below the edge of the window.
  $effect(() => {
    if (typed.phone || typed.email) void tick().then(reveal);
  });
  function reveal(): void {
    const field = document.activeElement;
    if (!field?.matches('[type=tel], [type=email]') || !field.closest('form')?.contains(questions ?? null)) return;
    // With a phone's keyboard open there may be no room for both, and then the field comes first.
    questions?.scrollIntoView({ block: 'nearest' });
    field.scrollIntoView({ block: 'nearest' });
  }

  function hintsFor(record: Profile | undefined): string[] {
    if (!record) return caller.phone && !caller.name.trim() && !getsRecord(caller) ? [t('cus.record.needs_name')] : [];
    const [{ phone, emails }, additions] = [record, additionsTo(record, caller)];
    const hints = [];
    if (additions.phone) hints.push(t('cus.record.adds_phone'));
    else if (typed.phone && typed.phone !== phone) hints.push(t('cus.record.keeps_phone', { phone }));
    if (additions.emails) hints.push(t('cus.record.adds_email'));
    else if (typed.email && !emails.some((one) => one.toLowerCase() === typed.email.toLowerCase())) {
      hints.push(t('cus.record.keeps_email', { email: emails[0] ?? '' }));
    }
    return hints;
  }

  function setAnswer(channel: Channel, answer: Answer | undefined): void {
    const others = caller.answers.filter((one) => one.channel !== channel);
    onanswers(answer ? [...others, answer] : others);
  }
</script>

{#await reading then record}
  {const channels = $derived(channelsOf(caller, record))}
  {#each hintsFor(record) as hint (hint)}<p class="small dim">{hint}</p>{/each}
  {#if isToAskAgain}
    <p class="note warn small" role="alert" {@attach (note) => note.scrollIntoView({ block: 'nearest' })}>
      {t('cus.record.ask_again')}
    </p>
  {/if}
  {#if channels.length}
    <fieldset bind:this={questions} data-questions>
      <legend>{t('cus.consent')}</legend>
      <div class="stack">
        {#each channels as channel (`${id} ${channel}`)}
          <ConsentQuestion
            {channel}
            earlier={record?.consents.find((one) => one.channel === channel && one.state !== 'unconfirmed')}
            answer={caller.answers.find((one) => one.channel === channel)}
            onanswer={(answer) => setAnswer(channel, answer)}
          />
        {/each}
      </div>
    </fieldset>
  {/if}
{:catch}
  <p class="small dim">{t('cus.record.unread')}</p>
{/await}

<style>
  p {
    margin: 0;
    overflow-wrap: anywhere;
  }
  legend {
    margin-block-end: var(--s1);
    font-size: var(--t-xs);
    font-weight: 600;
  }
  .stack {
    gap: var(--s2);
  }
</style>
