<!-- One envelope on the list to post. -->
<script lang="ts">
  import { dayShort, list } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { houseZone } from '$admin/kit/time/days';
  import { type Envelope, isPosted } from './letters';
  import { t } from 'texts:admin-post';

  type Props = { envelope: Envelope; ontick: (box: HTMLInputElement) => void; onprint: () => void };
  let { envelope, ontick, onprint }: Props = $props();
  const { id, names, address, letters } = $derived(envelope);
  const [{ customer, posted_at }] = $derived(letters);
  const reasons = $derived([...new Set(letters.map(({ reason }) => t(`post.reason.${reason}`)))]);
</script>

<tr data-envelope>
  <th scope="row" class="whole">
    <label class="check">
      <input type="checkbox" checked={isPosted(envelope)} onchange={({ currentTarget }) => ontick(currentTarget)} />
      <strong id="envelope-{id}">{list(names)}</strong>
    </label>
    {#if posted_at}
      <div class="small dim"><Filled text={t('post.posted_on')} when={dayShort(posted_at, houseZone)} /></div>
    {/if}
  </th>
  <td class="whole">
    <a href="/admin/customer/{customer}"><Exact text={address.split('\n').join(', ')} /></a>
  </td>
  <td class="whole">
    {#each letters as letter (letter.id)}
      <div>
        {#if letter.order}<a href="/admin/order/{letter.order}">{letter.subject}</a>{:else}{letter.subject}{/if}
      </div>
    {/each}
    <div class="small dim">{reasons.join(' · ')}</div>
  </td>
  <td class="n">
    <button class="button" type="button" aria-describedby="envelope-{id}" onclick={onprint}>
      {t('post.print')}
    </button>
  </td>
</tr>

<style>
  .whole {
    white-space: normal;
    overflow-wrap: anywhere;
  }
</style>
