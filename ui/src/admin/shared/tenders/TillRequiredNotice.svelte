<!-- Says that cash needs a till. It is opened in another tab, so that nothing on this page is lost. -->
<script lang="ts">
  import { repeat } from '$admin/kit/repeat.svelte';
  import type { OwnTill } from './till.svelte';
  import { t } from 'texts:admin-paying';

  let { till }: { till: OwnTill } = $props();
  const EVERY_MS = 2_000;
  repeat(EVERY_MS, () => till.load());
</script>

<p class="note warn small" role="status" data-till-required>
  {t('tender.till.required')}
  <a href="/admin/till" target="_blank">{t('tender.till.required.open')}</a>
</p>

<style>
  p {
    margin: 0;
  }
</style>
