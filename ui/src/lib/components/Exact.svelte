<!-- What a browser's translation must leave as it is: sums, times, names of places. -->
<script lang="ts">
  let { text }: { text: string } = $props();
</script>

<!-- Browsers would break the line between a minus sign and a currency symbol. -->
<span translate="no" style:white-space={text[0] === '−' ? 'nowrap' : undefined}>{text}</span>
