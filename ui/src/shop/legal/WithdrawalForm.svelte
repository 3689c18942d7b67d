<!-- The fields of a withdrawal or cancellation. The law prescribes its button's words, and allows no step before it. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { readKnownBuyer } from '$shop/account/session';
  import { client, given, type Schemas } from '$lib/api/client';
  import { knownAs } from '$lib/api/kept';
  import { now } from '$lib/api/now.svelte';
  import { Once } from '$lib/api/idempotency';
  import { dayKey, localZone } from '$lib/i18n/format';
  import { language } from '$lib/i18n/words.svelte';
  import { brand, wear } from '$lib/components/brand.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import WithdrawalEffectText from '$domain/legal/WithdrawalEffectText.svelte';
  import { loadAllProfiles } from '$domain/legal/seller';
  import { readMember } from '$domain/memberships/membership-api';
  import { memberToken } from '$domain/memberships/proof';
  import { asSender } from './sender';
  import { t } from 'texts:withdraw';

  type Notice = Schemas['Termination'];
  type Props = {
    kind: Notice['kind'];
    /** Without one, the form asks which house is meant. */
    organization: string | undefined;
    order: Schemas['Order'] | undefined;
    token: string;
    /** The end that a cancellation starts with. */
    ends: 'term' | 'now';
    onsent: (notice: Notice) => void;
  };
  let { kind, organization, order, token, ends: firstEnds, onsent }: Props = $props();
  const CONTRACTS = {
    withdrawal: ['gift_voucher', 'membership', 'subscription'],
    cancellation: ['subscription', 'membership'],
  } as const;
  const TYPING_MS = 400;
  const work = new Work();
  const { buyer, booking_reference = '' } = untrack(() => order) ?? {};
  const entered = $state({ name: buyer?.name ?? '', email: buyer?.email ?? '', reference: booking_reference });
  const ending = $state({ ends: untrack<string>(() => firstEnds), day: '', reason: '' });
  let house = $state('');
  let chosen: Notice['contract'] | undefined = $state();
  let isProved = $state(!!buyer);
  let preview: Notice | undefined = $state.raw();
  let isPreviewing = $state(false);
  const once = new Once();

  function isLikely(one: Notice['contract']): unknown {
    const { sells_gifts, sells_memberships, sells_packages, sells_continuing } = brand() ?? {};
    if (one === 'subscription') {
      return kind === 'cancellation' && (order ? order.season_tickets?.length : sells_packages || sells_continuing);
    }
    if (order) return order.lines?.some((line) => line.kind === one);
    return one === 'membership' ? sells_memberships : sells_gifts;
  }
  const likely = $derived(CONTRACTS[kind].filter(isLikely));
  const contract = $derived(chosen ?? (likely.length === 1 ? likely[0] : undefined));
  const ends = $derived(ending.ends === 'day' ? ending.day : ending.ends);
  const body = $derived(
    contract && {
      organization: organization ?? house,
      kind,
      contract,
      ...entered,
      ...(kind === 'cancellation' && { ends, reason: ending.reason }),
      order: order?.id,
    },
  );

  const post = (body: Schemas['NewTermination'], key = {}) =>
    asSender(token, (proof) => given(client.POST('/api/v1/terminations', { headers: { ...proof, ...key }, body })));

  onMount(async () => {
    if (order) return;
    const reading = knownAs() ? readKnownBuyer() : memberToken() ? readMember(organization) : undefined;
    const known = await reading?.catch(() => undefined);
    if (!known?.email) return;
    entered.name ||= known.name;
    entered.email ||= known.email;
    isProved = true;
  });

  $effect(() => {
    const asked = kind === 'withdrawal' && isProved && body && { ...body, preview: true };
    isPreviewing = !!asked;
    if (!asked) return;
    let isCurrent = true;
    const timer = setTimeout(async () => {
      // A notice can be sent without a preview, so a failure is not shown.
      const answer = await post(asked).catch(() => undefined);
      if (isCurrent) [preview, isPreviewing] = [answer, false];
    }, TYPING_MS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  });

  async function send(submitted: SubmitEvent): Promise<void> {
    submitted.preventDefault();
    if (work.busy || !body) return;
    const whole = { ...body, language: language(), expected_refund: preview?.effect?.refund.amount ?? 0 };
    await work.do(async () => onsent(await once.send((key) => post(whole, key), whole)));
  }
</script>

<form class="panel stack" onsubmit={send}>
  {#if !organization}
    <label class="field">
      <span>{t('withdraw.house')}</span>
      <select required bind:value={house} onchange={() => wear(house)}>
        {#await loadAllProfiles() then houses}
          {#each houses as { id, name } (id)}<option value={id}>{name}</option>{/each}
        {:catch}<option value="">{t('problem.title')}</option>{/await}
      </select>
    </label>
  {/if}
  <fieldset>
    <legend><strong>{t('withdraw.contract')}</strong></legend>
    {#each CONTRACTS[kind] as one (one)}
      <label class="check">
        <input type="radio" name="contract" required checked={one === contract} onchange={() => (chosen = one)} />
        {t(`withdraw.contract.${one}`)}
      </label>
    {/each}
  </fieldset>
  <label class="field">
    <span>{t('form.name')}</span>
    <input autocomplete="name" required maxlength="200" bind:value={entered.name} />
  </label>
  <div class="field">
    <label for="email">{t('form.email')}</label>
    <input
      id="email"
      type="email"
      autocomplete="email"
      required
      maxlength="200"
      aria-describedby="email-about"
      bind:value={entered.email}
    />
    <span class="hint" id="email-about">{t('withdraw.email')}</span>
  </div>
  <label class="field">
    <span>
      {t('withdraw.reference')}
      {#if !order}<span class="dim">({t('optional')})</span>{/if}
    </span>
    <input autocomplete="off" maxlength="200" readonly={!!order} bind:value={entered.reference} />
  </label>
  {#if kind === 'cancellation'}
    <fieldset>
      <legend><strong>{t('withdraw.ends')}</strong></legend>
      {#each ['term', 'now', 'day'] as const as value (value)}
        <label class="check">
          <input type="radio" name="ends" {value} bind:group={ending.ends} />
          {t(`withdraw.ends.${value}`)}
        </label>
      {/each}
      {#if ending.ends === 'day'}
        <input
          class="input"
          type="date"
          required
          min={dayKey(new Date(now()).toISOString(), localZone)}
          aria-label={t('withdraw.day')}
          bind:value={ending.day}
        />
      {/if}
    </fieldset>
    <div class="field">
      <label for="reason">{t('withdraw.reason')} <span class="dim">({t('optional')})</span></label>
      <input
        id="reason"
        autocomplete="off"
        maxlength="500"
        aria-describedby="reason-about"
        bind:value={ending.reason}
      />
      <span class="hint" id="reason-about">{t('withdraw.reason.hint')}</span>
    </div>
  {/if}
  <div role="status" data-preview>
    {#if preview?.effect}
      <p class="note"><WithdrawalEffectText notice={preview} /> {t('withdraw.final')}</p>
    {:else if preview?.obstacle}
      <p class="note warn">{t(`withdraw.obstacle.${preview.obstacle}`)} {t('withdraw.anyway')}</p>
    {/if}
  </div>
  {#if work.problem}<ProblemBox problem={work.problem} />{/if}
  <button class="button main wide" disabled={isPreviewing}>{t(`withdraw.send.${kind}`)}</button>
</form>

<style>
  form {
    margin-block: var(--s5);
  }
  [role='status'] {
    margin: 0;
  }
</style>
