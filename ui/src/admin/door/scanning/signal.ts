//! What a verdict sounds and feels like, for a door where nobody looks at the screen: one high tone lets in, two low ones do not.
let audio: AudioContext | undefined;

/** To be called from a click or a key, without which browsers stay silent. */
export function allowSound(): void {
  try {
    // An iPhone's silent switch mutes Web Audio, unless the page says that it plays media.
    const { audioSession } = navigator as { audioSession?: { type: string } };
    if (audioSession) audioSession.type = 'playback';
    audio ??= new AudioContext();
    audio.resume().catch(() => undefined);
  } catch {
    // A verdict is also seen and read.
  }
}

function tone(frequency: number, from: number, seconds: number): void {
  if (!audio) return;
  const [of, gain] = [audio.createOscillator(), audio.createGain()];
  of.frequency.value = frequency;
  gain.gain.setValueAtTime(0.25, audio.currentTime + from);
  gain.gain.exponentialRampToValueAtTime(0.001, audio.currentTime + from + seconds);
  of.connect(gain).connect(audio.destination);
  of.start(audio.currentTime + from);
  of.stop(audio.currentTime + from + seconds);
}

/** A tone that comes later than this would be taken for the next ticket's. */
const LATE_MS = 1_000;

export function signal(ok: boolean): void {
  const asked = performance.now();
  const sound = () => {
    if (performance.now() - asked > LATE_MS) return;
    if (ok) return tone(1_046, 0, 0.18);
    tone(220, 0, 0.22);
    tone(196, 0.26, 0.3);
  };
  // Safari interrupts the sound when the screen is locked, and a scan by camera has no click that would resume it.
  if (audio?.state === 'running') sound();
  else audio?.resume().then(sound, () => undefined);
  navigator.vibrate?.(ok ? 60 : [120, 80, 120]);
}
