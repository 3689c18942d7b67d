<!-- Reads codes with the camera, also after the screen was locked for a while: browsers take the picture away then. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { reader } from './reader';
  import { tell } from 'texts:admin';

  /** `old`: whether tickets from another ticket system are among them, with codes of any kind. */
  let { old = false, oncode, onend }: { old?: boolean; oncode: (text: string) => void; onend: () => void } = $props();
  /** Between two looks; a phone reads one in less. */
  const LOOK_EVERY_MS = 120;
  /** Safari mutes the camera while the screen is locked, and does not always unmute it afterwards. */
  const MUTED_LOOKS_MAX = 15;

  let video: HTMLVideoElement | undefined = $state();
  let trouble: 'denied' | 'none' | undefined = $state();

  onMount(() => {
    let stream: MediaStream | undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let over = false;
    /** Shows what the camera sees; says whether it sees anything. */
    const open = async (): Promise<boolean> => {
      stream?.getTracks().forEach((track) => track.stop());
      try {
        stream = await navigator.mediaDevices.getUserMedia({ video: { facingMode: 'environment', width: { ideal: 1280 } } });
      } catch (error) {
        trouble = (error as { name?: string }).name === 'NotAllowedError' ? 'denied' : 'none';
        return false;
      }
      if (over || !video) {
        stream.getTracks().forEach((track) => track.stop());
        return false;
      }
      video.srcObject = stream;
      // Not waited for: it begins with the first picture, and until then there is nothing to be read.
      video.play().catch(() => undefined);
      return true;
    };
    (async () => {
      if (!(await open())) return;
      const read = await reader(old);
      let mutedLooks = 0;
      const look = async () => {
        const tracks = document.hidden ? undefined : stream?.getTracks();
        mutedLooks = tracks?.some((track) => track.muted) ? mutedLooks + 1 : 0;
        if (mutedLooks > MUTED_LOOKS_MAX || tracks?.every((track) => track.readyState === 'ended')) {
          mutedLooks = 0;
          if (!(await open())) return;
        } else if (tracks && video?.paused) video.play().catch(() => undefined);
        const text = video && !document.hidden ? await read(video).catch(() => undefined) : undefined;
        if (over) return;
        if (text) oncode(text);
        timer = setTimeout(look, LOOK_EVERY_MS);
      };
      await look();
    })().catch(() => (trouble = 'none'));
    return () => {
      over = true;
      clearTimeout(timer);
      stream?.getTracks().forEach((track) => track.stop());
    };
  });
</script>

{#if trouble}
  <div class="note warn" role="alert"><h2>{tell(`camera.${trouble}`)}</h2><p>{tell('camera.type')}</p></div>
{:else}
  <div class="view"><video bind:this={video} playsinline muted aria-label={tell('camera')}></video><i aria-hidden="true"></i></div>
{/if}
<p><button class="button small" type="button" onclick={onend}>{tell('camera.stop')}</button></p>

<style>
  .view { position: relative; background: #000; border-radius: 2px; overflow: hidden; aspect-ratio: 4 / 3; }
  video { inline-size: 100%; block-size: 100%; object-fit: cover; display: block; }
  i { position: absolute; inset: 18% 26%; border: 3px solid #fff; border-radius: 8px; opacity: 0.8; }
</style>
