<!-- An order that joins is only short of allowance if its address has the membership already. -->
<script lang="ts">
  import SignInLinkForm from '$domain/account/SignInLinkForm.svelte';
  import { tell } from '$domain/memberships/membership-text';

  let { address }: { address: string } = $props();
</script>

<div class="stack" data-join-refused>
  <p class="note bad" role="alert">{tell('joined.refused')}</p>
  <SignInLinkForm {address} />
</div>
