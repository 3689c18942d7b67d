<!-- The recovery sheet on paper. -->
<script lang="ts">
  let { text }: { text: string } = $props();
</script>

<pre>{text}</pre>

<style>
  pre {
    font-size: 11pt;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
</style>
