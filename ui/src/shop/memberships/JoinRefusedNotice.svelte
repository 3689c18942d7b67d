<!-- An order that joins is only short of allowance if its address has the membership already. -->
<script lang="ts">
  import SignInLinkForm from '$domain/account/SignInLinkForm.svelte';
  import { t } from 'texts:members';

  let { address }: { address: string } = $props();
</script>

<div class="stack" data-join-refused>
  <p class="note bad" role="alert">{t('members.joined.refused')}</p>
  <SignInLinkForm {address} />
</div>
