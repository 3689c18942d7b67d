<!-- Beside Settings in the menu: how many of them need attention. -->
<script lang="ts">
  import { repeat } from '../repeat.svelte';
  import { CAN_WARN } from './readers';
  import { needingAttention, refresh } from './summaries.svelte';
  import { word } from 'texts:admin-settings';

  const EVERY_MS = 120_000;
  const n = $derived(needingAttention().length);
  repeat(EVERY_MS, () => refresh(CAN_WARN));
</script>

{#if n}<span class="sign warn" role="img" aria-label={word('settings.attention', { n })}>{n}</span>{/if}
