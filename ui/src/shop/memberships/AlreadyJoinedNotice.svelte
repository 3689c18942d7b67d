<!-- Stands in for the offer to join, for somebody who has paid on this device and has yet to open their link. -->
<script lang="ts">
  import SignInLinkForm from '$domain/account/SignInLinkForm.svelte';
  import { forgetJoined } from '$domain/memberships/joined.svelte';
  import { t } from 'texts:members';

  let { organization, showtime }: { organization: string; showtime?: string | undefined } = $props();
</script>

<div class="stack" data-joined>
  <SignInLinkForm {showtime} lead={t('members.joined')} isMain />
  <div>
    <button class="button quiet small" type="button" onclick={() => forgetJoined(organization)}>
      {t('members.member.forget')}
    </button>
  </div>
</div>
