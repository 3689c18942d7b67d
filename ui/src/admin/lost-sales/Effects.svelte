<!-- What a decision will do to these sales. -->
<script lang="ts">
  import { type Decision, isChange, type Sale } from './sales';
  import { word } from './words';

  type Effect = Parameters<typeof word>[0];
  let { sales, decision }: { sales: Sale[]; decision: Decision } = $props();

  function effectsOn({ kind, payment, email, keeps_codes: keepsCodes, booking_reference: reference }: Sale): Effect[] {
    if (decision === 'reopen') return ['lost.reopen.more'];
    if (isChange(kind)) return ['lost.change.dismiss'];
    if (decision === 'dismiss') return [kind === 'refund' ? 'lost.dismiss.refund' : 'lost.dismiss.more'];
    if (decision === 'refund')
      return ['lost.refund.more', payment === 'desk' ? 'lost.refund.desk' : 'lost.refund.online'];
    if (payment === 'transfer') return ['lost.restore.transfer'];
    const newCodes = kind === 'gift_voucher' ? 'lost.restore.new_voucher' : 'lost.restore.new_tickets';
    const sending = email && reference ? 'lost.restore.sent' : 'lost.restore.unsent';
    return ['lost.restore.more', sending, keepsCodes ? 'lost.restore.same_codes' : newCodes];
  }
  const effects = $derived(sales.flatMap(effectsOn));
</script>

<ul class:plain={effects.length === 1}>
  {#each new Set(effects) as effect (effect)}
    {@const n = effects.filter((other) => other === effect).length}
    <li>
      {word(effect)}
      {#if n < sales.length}<span class="tag">{word('lost.count', { n })}</span>{/if}
    </li>
  {/each}
</ul>

<style>
  ul:not(.plain) {
    padding-inline-start: var(--s4);
  }
</style>
