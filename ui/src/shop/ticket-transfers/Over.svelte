<!-- What somebody sees by the link of a ticket that they have transferred. -->
<script lang="ts">
  import { tell } from 'texts:pass';
</script>

<h1 data-transferred>{tell('pass.over')}</h1>
<p class="say">{tell('pass.over.more')}</p>
