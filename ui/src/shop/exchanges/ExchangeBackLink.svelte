<script lang="ts">
  let { href, text }: { href: string; text: string } = $props();
</script>

<a class="button quiet small" {href}>
  <svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d="M19 12H5m6-7-7 7 7 7" /></svg>{text}
</a>
