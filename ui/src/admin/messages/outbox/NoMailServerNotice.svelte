<!-- Says that e-mails stay in the outbox, if they do. -->
<script lang="ts">
  import { hasMailServer } from '$lib/i18n/words.svelte';
  import { word } from 'texts:admin-outbox';
</script>

{#if !hasMailServer()}<div class="note warn" data-no-mail><p>{word('outbox.no_server')}</p></div>{/if}
