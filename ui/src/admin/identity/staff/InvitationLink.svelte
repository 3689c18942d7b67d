<!-- Copies an invitation's link, or shows it where the browser has no clipboard. -->
<script lang="ts">
  import { copy } from '$lib/components/copy';
  import { t } from 'texts:admin-staff';

  let { link }: { link: string } = $props();
  const url = $derived(new URL(link, location.origin).href);
  let isCopied: boolean | undefined = $state();
</script>

<div>
  <button class="button" type="button" onclick={async () => (isCopied = await copy(url))}>
    {t('staff.link.copy')}
  </button>
  <span class="small dim" role="status">{isCopied ? t('staff.link.copied') : ''}</span>
  {#if isCopied === false}<input
      class="input"
      readonly
      aria-label={t('staff.link')}
      value={url}
      onfocus={(event) => event.currentTarget.select()}
    />{/if}
</div>
