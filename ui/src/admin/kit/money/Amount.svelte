<!-- A field for an amount of money. `wrong` is an error that the page has found in an otherwise valid amount. -->
<script lang="ts">
  import { amountOf, textOf } from './amounts';
  import { shared } from './words';

  type Props = { label: string; currency: string; text: string; hint?: string; wrong?: string; readonly?: boolean };
  let { label, currency, text = $bindable(), hint = '', wrong = '', readonly = false }: Props = $props();
  const id = $props.id();
  const error = $derived(text.trim() && amountOf(text, currency) === undefined ? shared('books.amount.wrong', { example: textOf(2_050, currency) }) : wrong);
</script>

<div class="field">
  <label for={id}>{label} <span class="dim">({currency})</span></label>
  <input {id} inputmode="decimal" autocomplete="off" {readonly} aria-invalid={!!error} aria-describedby="{id}-note" bind:value={text} />
  <span id="{id}-note" class={error ? 'wrong' : 'hint'} hidden={!error && !hint}>{error || hint}</span>
</div>

<style>
  input { text-align: end; font-variant-numeric: tabular-nums; }
  input[readonly] { background: var(--soft); }
</style>
