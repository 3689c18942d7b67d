<!-- How a service is doing. -->
<script lang="ts">
  import type { Standing } from './status-text';

  let { standing }: { standing: Standing } = $props();
</script>

<span class="tag {standing.tone}">{standing.text}</span>
