<!-- Stands in for the offer to join, for somebody who has paid on this device and has yet to open their link. -->
<script lang="ts">
  import AskForLink from '../account/AskForLink.svelte';
  import { forgetJoined } from './joined.svelte';
  import { tell } from './words';

  let { organization, showtime }: { organization: string; showtime?: string | undefined } = $props();
</script>

<div class="stack" data-joined>
  <AskForLink {showtime} lead={tell('joined')} isMain />
  <div>
    <button class="button quiet small" type="button" onclick={() => forgetJoined(organization)}>
      {tell('member.forget')}
    </button>
  </div>
</div>
