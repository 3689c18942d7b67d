<!-- Whether the buyer is told by text message as well. -->
<script lang="ts">
  import { tell } from 'texts:messages';

  let { wanted = $bindable(), wrong }: { wanted: boolean; wrong: string | undefined } = $props();
</script>

<label class="check"><input type="checkbox" bind:checked={wanted} /> {tell('messages.sms')}</label>
{#if wrong}<p class="wrong" id="phone-wrong">{wrong}</p>{/if}
