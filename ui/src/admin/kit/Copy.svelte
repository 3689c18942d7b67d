<!-- A button that copies a text, and says whether that worked. -->
<script lang="ts">
  import { copy } from '$lib/components/copy';
  import { shared } from './money/words';

  let { text, label }: { text: string; label: string } = $props();
  let copied: boolean | undefined = $state();
</script>

<button class="button quiet" type="button" onclick={async () => (copied = await copy(text))}>{label}</button>
<span class="small dim" role="status">{copied === undefined ? '' : shared(copied ? 'books.copied' : 'books.copied.not')}</span>
