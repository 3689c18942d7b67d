<!-- Saves a list in the form that the import reads. The page shows what goes wrong in `work`. -->
<script lang="ts">
  import type { Work } from '$lib/components/work.svelte';
  import { saveConfirmed } from '$admin/shared/session/confirmed-download';

  let { path, label, work, ...rest }: { path: string; label: string; work: Work; 'aria-label'?: string } = $props();
  const save = () => work.do(() => saveConfirmed(path, path.slice(path.lastIndexOf('/') + 1)));
</script>

<button class="button" type="button" disabled={work.busy} onclick={save} {...rest}>{label}</button>
