<!-- Asks before a party that needs a wheelchair space goes on without one. -->
<script lang="ts">
  import { freeSpaces, hasSpaces } from '$domain/seat-map/wheelchair-need';
  import Ask from '$shop/waitlist/Ask.svelte';
  import type { Selection } from './selection.svelte';
  import { t } from 'texts:seats';

  type Props = {
    selection: Selection;
    onspaces: () => void;
    onwithout: () => void;
    onneedless?: () => void;
    oncancel: () => void;
  };
  let { selection, onspaces, onwithout, onneedless, oncancel }: Props = $props();
  const isFewer = $derived(selection.chosenSpaces > 0);
  const hasFree = $derived(freeSpaces(selection.house).some((seat) => !selection.seats.has(seat)));
  const reason = $derived(hasFree ? '' : `${t(`pick.space.none.${hasSpaces(selection.house) ? 'date' : 'plan'}`)}.`);
</script>

<Ask
  title={t(isFewer ? 'pick.space.ask.fewer' : 'pick.space.ask')}
  more="{isFewer
    ? t('pick.space.ask.some', { n: selection.chosenSpaces, all: selection.spaces })
    : t('pick.space.ask.more')} {reason}"
  not={t(hasFree ? 'pick.space.show' : 'pick.space.back')}
  does={t(isFewer ? 'pick.space.anyway.fewer' : 'pick.space.anyway')}
  onno={hasFree ? onspaces : oncancel}
  onyes={onwithout}
  {oncancel}
>
  {#if onneedless}<button class="button quiet" type="button" onclick={onneedless}>
      {t('pick.space.needless')}
    </button>{/if}
</Ask>
