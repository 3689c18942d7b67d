<!-- The payment page leads back without the order's token, so another browser cannot tell how the exchange has ended. -->
<script lang="ts">
  import { t } from 'texts:exchange';
</script>

<h1>{t('change.elsewhere')}</h1>
<p>{t('change.elsewhere.more')}</p>
<p>{t('change.elsewhere.old')}</p>

<style>
  h1 {
    margin-block-end: var(--s4);
    font-size: var(--t-2xl);
    line-height: 1.08;
  }
</style>
