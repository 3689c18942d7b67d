<!-- Ends a link that may have reached the wrong person, and sends a new one. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { type Owner, replaceCodes } from './replace-codes';
  import ReplaceCodesCheckbox from './ReplaceCodesCheckbox.svelte';
  import { t } from 'texts:admin-links';

  type Props = {
    of: 'order' | 'right' | 'customer';
    id: string;
    email?: string | null;
    owner?: Owner;
    ondone?: () => unknown;
  };
  let { of, id, email, owner, ondone }: Props = $props();
  const amount = $derived(of === 'customer' ? 'all' : 'one');
  let isAsking = $state(false);
  let isDone = $state(false);
  let replacesCodes = $state(false);

  function request(headers: Record<string, string>) {
    if (of === 'order') return client.POST('/api/v1/orders/{order}/link', { params: { path: { order: id } }, headers });
    if (of === 'right')
      return client.POST('/api/v1/seat-rights/{right}/code', { params: { path: { right: id } }, headers });
    return client.POST('/api/v1/customers/{customer}/links', { params: { path: { customer: id } }, headers });
  }
  async function replace(headers: Record<string, string>): Promise<void> {
    await given(request(headers));
    if (owner && replacesCodes) await replaceCodes(owner);
    await ondone?.();
    isAsking = false;
    isDone = true;
  }
  function ask(): void {
    isAsking = true;
    isDone = replacesCodes = false;
  }
</script>

<button class="button quiet" type="button" onclick={ask}>{t(`links.${amount}.replace`)}…</button>
<span class={['small', { vh: !isDone }]} role="status">{isDone ? t(`links.${amount}.done`) : ''}</span>
{#if isAsking}
  <ActionDialog
    title={t(`links.${of}.sure`)}
    does={t(`links.${amount}.replace`)}
    grave
    run={replace}
    onno={() => (isAsking = false)}
  >
    <p>{t(`links.${of}.ends`)}</p>
    <p>{email ? t(`links.${of}.sent`, { email }) : t('links.unsent')}</p>
    {#if owner}<ReplaceCodesCheckbox owners={[owner]} why="link" bind:checked={replacesCodes} />{/if}
  </ActionDialog>
{/if}

<style>
  p {
    overflow-wrap: anywhere;
  }
</style>
