<!-- A gift as it is given away, in the house's colour. The child says how to use it. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { houseName } from '$lib/components/brand.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import './paying.css';

  type Props = { title: string; worth: string; message: string | null | undefined; children: Snippet };
  let { title, worth, message, children }: Props = $props();
</script>

<div class="gift" data-voucher>
  <div>
    <svg class="icon" viewBox="0 0 48 40" aria-hidden="true">
      <path
        d="M24 16C18 3 6 1 4 8s8 11 20 8zm0 0C30 3 42 1 44 8s-8 11-20 8zm0 0C19 11 13 8 10 9m14 7c5-5 11-8 14-7m-14 7c-6 4-11 10-14 18l5-1 3 5c1-8 3-15 6-22zm0 0c6 4 11 10 14 18l-5-1-3 5c-1-8-3-15-6-22z"
      />
    </svg>
    <h2>{title}</h2>
    <strong>{houseName()}</strong>
    <p class="worth"><Exact text={worth} /></p>
  </div>
  <div class="stack">
    {#if message}<p class="say" translate="no">{message}</p>{/if}
    {@render children()}
  </div>
</div>
