<!-- A membership that was given as a gift. It starts when the recipient says who they are. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { knownAs } from '$lib/api/kept';
  import { language } from '$lib/i18n/words.svelte';
  import { t } from 'texts:members';
  import { openGift } from '$domain/memberships/membership-api';
  import GiftMembershipCard from './GiftMembershipCard.svelte';
  import { WhoIsMeant } from './person-choice.svelte';
  import PersonPicker from './PersonPicker.svelte';
  import { home, wear } from '$lib/components/brand.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import Title from '$lib/components/Title.svelte';
  import { Work } from '$lib/components/work.svelte';

  let { token }: { token: string } = $props();
  const work = new Work();
  const person = $state({ name: '', email: knownAs() ?? '' });
  const who = new WhoIsMeant(() => person);
  let gift: Schemas['GiftMembership'] | undefined = $state.raw();
  let activatedFor = $state('');

  async function ask(member: Schemas['Buyer'] | null = null): Promise<void> {
    gift = await openGift(token, member);
    activatedFor = member?.email ?? '';
    void wear(gift.scheme.organization);
  }
  onMount(() => void work.do(ask));

  async function activate(submitted: SubmitEvent): Promise<void> {
    submitted.preventDefault();
    await work.do(() =>
      ask({ name: person.name.trim(), email: person.email.trim(), language: language(), ...who.fields }),
    );
    if (work.problem && who.takes(work.problem)) work.problem = undefined;
  }
</script>

<Title text={t('members.present.title')} />
<h1 class="no-print">{t('members.present.title')}</h1>
{#if gift}
  <GiftMembershipCard {gift} url="{location.origin}/member#{token}" isOpened />
  {#if gift.open}
    <form class="stack no-print" onsubmit={activate}>
      <label class="field">
        <span>{t('form.name')}</span>
        <input autocomplete="name" maxlength="200" required bind:value={person.name} />
      </label>
      <label class="field">
        <span>{t('form.email')}</span>
        <input type="email" autocomplete="email" maxlength="200" required bind:value={person.email} />
      </label>
      {#if who.question}<PersonPicker {who} />{/if}
      {#if work.problem}<ProblemBox problem={work.problem} />{/if}
      <p class="row">
        <button class="button main" disabled={work.busy}>{t('members.present.activate')}</button>
        <button class="button quiet" type="button" onclick={() => print()}>{t('members.present.print')}</button>
      </p>
      <p class="small"><a href="/privacy?of={gift.scheme.organization}" target="_blank">{t('nav.privacy')}</a></p>
    </form>
  {:else}
    <p class={['note', { good: activatedFor }]} role="alert">
      {activatedFor ? t('members.present.done', { email: activatedFor }) : t('members.present.used')}
    </p>
    <p><a class="button" href={home()}>{t('back.programme')}</a></p>
  {/if}
{:else if work.problem}
  <ProblemBox problem={work.problem} retry={() => work.do(ask)} />
{/if}
