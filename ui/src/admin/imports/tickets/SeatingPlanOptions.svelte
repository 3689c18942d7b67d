<!-- A venue's seating plans, as the options of a menu. -->
<script lang="ts">
  import { type VenuePlan, versionOf } from './choose-plan';
  import { word } from './words';

  let { plans }: { plans: VenuePlan[] } = $props();
</script>

{#each plans as plan (plan.id)}
  {@const version = versionOf(plan, plans)}
  <option value={plan.id}>{version ? word('moving.plan.version', { name: plan.name, version }) : plan.name}</option>
{/each}
