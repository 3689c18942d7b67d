<!-- What somebody is to be here: each role with what it may do. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { ROLES } from '$admin/shared/session/rights';
  import { tell } from 'texts:admin';
  import { word } from 'texts:admin-staff';

  let { role = $bindable(), legend }: { role: Schemas['Role']; legend: string } = $props();
</script>

<fieldset>
  <legend>{legend}</legend>
  {#each ROLES as one (one)}
    <label class="check"><input type="radio" name="role" value={one} bind:group={role} /><span><span class="strong">{tell(`member.${one}`)}</span><br /><span class="small dim">{word(`staff.may.${one}`)}</span></span></label>
  {/each}
</fieldset>

<style>
  fieldset { border: 0; padding: 0; margin: 0; }
  legend { font-size: var(--t-xs); font-weight: 600; padding: 0; }
  .check { align-items: start; padding-block: var(--s1); }
  .check input { margin-block-start: 0.2em; }
</style>
