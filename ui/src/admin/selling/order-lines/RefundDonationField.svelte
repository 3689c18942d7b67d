<!-- In a refund: the customer gives the money to a fund instead. -->
<script lang="ts">
  import { readOpenFunds } from '$admin/catalogue/extras/read-extras';
  import { t } from 'texts:admin-lines';

  let { fund = $bindable(), disabled }: { fund: string | null; disabled: boolean } = $props();
  const reading = readOpenFunds().catch(() => []);
</script>

{#await reading then funds}
  {const [first, second] = $derived(funds)}
  {#if first}
    <label class="check">
      <input type="checkbox" {disabled} bind:checked={() => !!fund, (isOn) => (fund = isOn ? first.id : null)} />
      <span>
        <strong>{t('give_back.donate')}</strong><br />
        <span class="dim">
          {second ? t('give_back.donate.any') : t('give_back.donate.one', { fund: first.name })}
        </span>
      </span>
    </label>
    {#if fund && second}
      <label class="field">
        <span>{t('give_back.fund')}</span>
        <select bind:value={fund}>
          {#each funds as { id, name } (id)}<option value={id}>{name}</option>{/each}
        </select>
      </label>
    {/if}
  {/if}
{/await}
