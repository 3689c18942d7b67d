<!-- A number of what is chosen: it is taken when one leaves the field or presses Enter, and says what is allowed. Empty if several differ. -->
<script lang="ts">
  import { word } from 'texts:admin-plan';
  type Props = { name: string; value: number | undefined; min?: number; max?: number; step?: number; hint?: string; onset: (value: number) => void };
  let { name, value, min = -1_000_000, max = 1_000_000, step = 1, hint, onset }: Props = $props();
  const shown = $derived(value === undefined ? '' : String(Math.round(value * 100) / 100));
  let wrong = $state(false);
  const id = $props.id();
  function take(event: Event & { currentTarget: HTMLInputElement }): void {
    const field = event.currentTarget;
    wrong = field.value === '' ? field.validity.badInput : !(field.valueAsNumber >= min && field.valueAsNumber <= max);
    if (!wrong && field.value !== '' && field.value !== shown) onset(field.valueAsNumber);
    if (!wrong && field.value === '') field.value = shown;
  }
</script>

<label class="field">
  <span>{name}</span>
  <input type="number" inputmode="decimal" {min} {max} step={step === 1 ? 'any' : step} value={shown} onchange={take} onkeydown={(e) => e.key === 'Enter' && take(e)} aria-invalid={wrong} aria-describedby={wrong || hint ? id : undefined} />
  {#if wrong}<span class="wrong" {id}>{word('plan.between', { min, max })}</span>{:else if hint}<span class="hint" {id}>{hint}</span>{/if}
</label>

<style>
  input { text-align: end; font-variant-numeric: tabular-nums; }
</style>
