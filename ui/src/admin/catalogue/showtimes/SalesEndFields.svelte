<!-- When sales end. `minutes` counts back from the start, so it is negative for an end after the start. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { t } from 'texts:admin-dates';

  let { minutes = $bindable() }: { minutes: string } = $props();
  /** 31 days. */
  const AFTER_MAX = 44_640;
  const BEFORE_MAX = 100_000;
  let isAfter = $state(untrack(() => minutes.startsWith('-')));
  const amount = $derived(minutes.replace('-', ''));

  function set(entered: string, after: boolean): void {
    isAfter = after || entered.startsWith('-');
    minutes = (isAfter && entered ? '-' : '') + entered.replace('-', '');
  }
</script>

<label class="field">
  <span>{t('dates.ends.minutes')}</span>
  <input
    type="number"
    min="0"
    max={isAfter ? AFTER_MAX : BEFORE_MAX}
    placeholder="0"
    bind:value={() => amount, (entered) => set(String(entered ?? ''), isAfter)}
  />
  <span class="hint">{t('dates.ends.hint')}</span>
</label>
<label class="field">
  <span>{t('dates.ends.side')}</span>
  <select bind:value={() => isAfter, (after) => set(amount, after)}>
    <option value={false}>{t('dates.ends.before')}</option>
    <option value={true}>{t('dates.ends.after')}</option>
  </select>
</label>
