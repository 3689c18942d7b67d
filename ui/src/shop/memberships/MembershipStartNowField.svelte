<!-- The right to withdraw from a membership. Savings may only be set off if the buyer has asked for an immediate start. -->
<script lang="ts">
  import { t } from 'texts:members';

  let { organization, isGift = false }: { organization: string; isGift?: boolean } = $props();
  const id = $props.id();
  let box: HTMLInputElement | undefined = $state();
  let isMissing = $state(false);

  /** Says whether the box has yet to be ticked, and then leads to it. */
  export function finish(): boolean {
    isMissing = !!box && !box.checked;
    if (isMissing) box?.focus();
    return isMissing;
  }
</script>

<div class="small">
  <a href="/withdraw?of={organization}" target="_blank">{t('members.offer.withdrawal')}</a>
  {#if !isGift}
    <label class="check">
      <input
        type="checkbox"
        required
        aria-invalid={isMissing}
        aria-describedby={isMissing ? id : undefined}
        bind:this={box}
        onchange={() => (isMissing = false)}
      />
      {t('members.start')}
    </label>
    {#if isMissing}<p {id} class="note bad">{t('members.start.missing')}</p>{/if}
  {/if}
</div>

<style>
  label {
    margin-block-start: var(--s2);
  }
</style>
