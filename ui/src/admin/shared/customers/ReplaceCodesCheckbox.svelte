<!-- Where links end, offers to replace the codes of credit and upcoming tickets too, if there are any. -->
<script lang="ts">
  import FollowUpCheckbox from './FollowUpCheckbox.svelte';
  import { hasCredit, hasTickets, type Owner } from './replace-codes';
  import { t } from 'texts:admin-links';

  type Props = { owners: Owner[]; why: 'address' | 'link'; checked: boolean };
  let { owners, why, checked = $bindable() }: Props = $props();
  const effects = $derived([
    ...(owners.some(hasTickets) ? [t('links.codes.tickets')] : []),
    ...(owners.some(hasCredit) ? [t('links.codes.credit')] : []),
  ]);
</script>

<FollowUpCheckbox
  label={effects.length ? t(`links.codes.${why}`) : undefined}
  more={[...effects, t('links.codes.otherwise')].join(' ')}
  bind:checked
/>
