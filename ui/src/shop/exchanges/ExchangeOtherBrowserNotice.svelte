<!-- The payment page leads back without the order's token, so another browser cannot tell how the exchange has ended. -->
<script lang="ts">
  import { tell } from './exchange-text';
</script>

<h1>{tell('change.elsewhere')}</h1>
<p>{tell('change.elsewhere.more')}</p>
<p>{tell('change.elsewhere.old')}</p>

<style>
  h1 {
    margin-block-end: var(--s4);
    font-size: var(--t-2xl);
    line-height: 1.08;
  }
</style>
