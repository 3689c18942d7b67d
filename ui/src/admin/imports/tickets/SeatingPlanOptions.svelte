<!-- A venue's seating plans, as the options of a menu. -->
<script lang="ts">
  import { type VenuePlan, versionOf } from './choose-plan';
  import { t } from 'texts:admin-moving';

  let { plans }: { plans: VenuePlan[] } = $props();
</script>

{#each plans as plan (plan.id)}
  {const version = $derived(versionOf(plan, plans))}
  <option value={plan.id}>{version ? t('moving.plan.version', { name: plan.name, version }) : plan.name}</option>
{/each}
