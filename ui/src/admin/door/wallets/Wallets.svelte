<!-- Apple Wallet and Google Wallet: the credentials with which an organization makes passes. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { pemOf } from './pem';
  import Wallet from './Wallet.svelte';
  import FileField from '$admin/kit/FileField.svelte';
  import { word } from 'texts:admin-wallets';

  let { id: _ }: { id: string } = $props();
  const work = new Work();
  let settings: Schemas['Wallets'] | undefined = $state.raw();
  const load = () => work.do(async () => (settings = await given(client.GET('/api/v1/wallets'))));
  onMount(load);

  const file = (form: FormData, name: string) => form.get(name) as File;
  async function saveApple(form: FormData): Promise<void> {
    const body = { certificate: await pemOf(file(form, 'certificate')), intermediate: await pemOf(file(form, 'intermediate')), private_key: await file(form, 'key').text() };
    settings = await given(client.PUT('/api/v1/wallets/apple', { body }));
  }
  async function saveGoogle(form: FormData): Promise<void> {
    settings = await given(client.PUT('/api/v1/wallets/google', { body: { issuer_id: form.get('issuer') as string, service_account_key: await file(form, 'key').text() } }));
  }
  const remove = async (wallet: Schemas['WalletName']) => void (settings = await given(client.DELETE(`/api/v1/wallets/${wallet}`)));
</script>

<Head title={word('wallets')} sub={word('wallets.more')} />
{#if work.problem}<Refusal problem={work.problem} retry={load} />{/if}
{#if settings}
  <div class="cols even">
    <Wallet name="apple" wallet={settings.apple} save={saveApple} {remove}>
      <FileField label={word('wallets.apple.certificate')} name="certificate" accept=".cer,.crt,.pem" required />
      <FileField label={word('wallets.apple.intermediate')} name="intermediate" accept=".cer,.crt,.pem" required />
      <FileField label={word('wallets.apple.key')} name="key" accept=".key,.pem" required />
    </Wallet>
    <Wallet name="google" wallet={settings.google} save={saveGoogle} {remove}>
      <label class="field"><span>{word('wallets.google.issuer')}</span><input name="issuer" inputmode="numeric" autocomplete="off" required /></label>
      <FileField label={word('wallets.google.key')} name="key" accept=".json" required />
    </Wallet>
  </div>
{/if}
