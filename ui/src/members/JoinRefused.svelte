<!-- An order that joins is only short of allowance if its address has the membership already. -->
<script lang="ts">
  import LinkForm from './LinkForm.svelte';
  import { tell } from './words';

  let { organization, address }: { organization: string; address: string } = $props();
</script>

<div class="stack" data-join-refused>
  <p class="note bad" role="alert">{tell('joined.refused')}</p>
  <LinkForm {organization} {address} />
</div>
