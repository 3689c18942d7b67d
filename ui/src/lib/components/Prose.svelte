<!-- An event's description, as the node has rendered it (`api/src/catalogue/events/description.rs`). Never pass other HTML. -->
<script lang="ts">
  let { html }: { html: string } = $props();
</script>

<div>{@html html}</div>

<style>
  div { overflow-wrap: break-word; }
  div > :global(*) { margin-block: var(--s3) 0; }
  div :global(:is(ul, ol)) { padding-inline-start: 1.4em; }
</style>
