<!-- An order that joins is only short of allowance if its address has the membership already. -->
<script lang="ts">
  import AskForLink from '../account/AskForLink.svelte';
  import { tell } from './words';

  let { address }: { address: string } = $props();
</script>

<div class="stack" data-join-refused>
  <p class="note bad" role="alert">{tell('joined.refused')}</p>
  <AskForLink {address} />
</div>
