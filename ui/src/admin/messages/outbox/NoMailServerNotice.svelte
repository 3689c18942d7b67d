<!-- Says that e-mails stay in the outbox, if they do. -->
<script lang="ts">
  import { hasMailServer } from '$lib/i18n/words.svelte';
  import { t } from 'texts:admin-outbox';
</script>

{#if !hasMailServer()}<div class="note warn" data-no-mail><p>{t('outbox.no_server')}</p></div>{/if}
