<!-- The country of the seller or the buyer. If none is chosen, the server derives it. -->
<script lang="ts">
  import { language } from '$lib/i18n/words.svelte';
  import { countries } from '$admin/shared/plans/venue';
  import { t } from 'texts:admin-invoices';

  let { value = $bindable(), required = false }: { value: string | null | undefined; required?: boolean } = $props();
  // Kosovo has no code in ISO 3166.
  const choices = $derived(countries(language()).filter(({ code }) => code !== 'XK'));
</script>

<label class="field">
  <span>{t('invoices.country')}</span>
  <select {required} bind:value={() => value ?? '', (code) => (value = code)}>
    <option value="">{t(required ? 'invoices.country.choose' : 'invoices.country.derived')}</option>
    {#each choices as { code, name } (code)}<option value={code}>{name}</option>{/each}
  </select>
</label>
