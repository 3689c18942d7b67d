<!-- What somebody sees by the link of a ticket that is no longer theirs. -->
<script lang="ts">
  import { tell } from 'texts:pass';

  let { isTakenBack = false } = $props();
</script>

<h1 data-transferred>{tell(isTakenBack ? 'pass.taken_back' : 'pass.over')}</h1>
<p class="say">{tell(isTakenBack ? 'pass.taken_back.more' : 'pass.over.more')}</p>
