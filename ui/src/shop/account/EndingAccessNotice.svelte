<!-- Names the API keys and other access that end in one organisation if a member of its staff deletes their account. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import Exact from '$lib/components/Exact.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { readGivenAccess } from '$domain/account/given-access';
  import { t } from 'texts:given-access';

  let { user, house }: { user: string; house: Schemas['Membership'] } = $props();
  const work = new Work();
  let ending: Schemas['GivenAccess'][] = $state.raw([]);

  const load = () =>
    work.do(async () => {
      const items = await readGivenAccess({ organization: house.organization, user });
      ending = items.filter((access) => access.ends);
    });
  onMount(() => void load());
</script>

{#if work.problem}
  <ProblemBox problem={work.problem} retry={load} />
{:else if ending.length}
  <div class="note warn" role="status" data-ending-access>
    <p>{t('given_access.account.ends', { house: house.name })}</p>
    <ul>
      {#each ending as access (access.id)}
        <li><Exact text={access.name} /> ({t(`given_access.kind.${access.kind}`)})</li>
      {/each}
    </ul>
    {#if ending.some(({ kind }) => kind === 'api_key' || kind === 'app')}<p>{t('given_access.stops_selling')}</p>{/if}
    <p>{t('given_access.account.keep')}</p>
  </div>
{/if}

<style>
  li {
    overflow-wrap: anywhere;
  }
</style>
