<!-- A box that appears while a form is filled in, and offers to do more when it is saved. -->
<script lang="ts">
  /** There is no box without a `label`. */
  type Props = { label: string | undefined; more: string; checked: boolean };
  let { label, more, checked = $bindable() }: Props = $props();
</script>

<div aria-live="polite" class={{ vh: !label }}>
  {#if label}
    <label class="note check">
      <input type="checkbox" bind:checked />
      <span><strong>{label}</strong><br />{more}</span>
    </label>
  {/if}
</div>

<style>
  label {
    align-items: start;
    margin: 0;
    overflow-wrap: anywhere;
  }
  input {
    margin-block-start: 0.2rem;
  }
</style>
