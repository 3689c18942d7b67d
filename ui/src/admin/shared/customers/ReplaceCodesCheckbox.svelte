<!-- Where links end, offers to replace the codes of credit and upcoming tickets too, if there are any. -->
<script lang="ts">
  import FollowUpCheckbox from './FollowUpCheckbox.svelte';
  import { hasCredit, hasTickets, type Owner } from './replace-codes';
  import { word } from 'texts:admin-links';

  type Props = { owners: Owner[]; why: 'address' | 'link'; checked: boolean };
  let { owners, why, checked = $bindable() }: Props = $props();
  const effects = $derived([
    ...(owners.some(hasTickets) ? [word('links.codes.tickets')] : []),
    ...(owners.some(hasCredit) ? [word('links.codes.credit')] : []),
  ]);
</script>

<FollowUpCheckbox
  label={effects.length ? word(`links.codes.${why}`) : undefined}
  more={[...effects, word('links.codes.otherwise')].join(' ')}
  bind:checked
/>
