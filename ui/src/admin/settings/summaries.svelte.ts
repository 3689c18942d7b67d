// The settings' current values, shared by the Settings page and the count in the menu.
import { viewer } from '../session.svelte';
import { type SettingName, settingsFor } from './list';
import { READERS, type Summary } from './readers';
import { word } from 'texts:admin-settings';

export const summaries: Partial<Record<SettingName, Summary>> = $state({});

async function read(name: SettingName): Promise<void> {
  try {
    summaries[name] = await READERS[name]();
  } catch {
    summaries[name] = { value: word('settings.unknown') };
  }
}

export async function refresh(only?: SettingName[]): Promise<void> {
  const names = settingsFor(viewer()).map(({ name }) => name);
  await Promise.all(names.filter((name) => only?.includes(name) ?? true).map(read));
}

export const needingAttention = () =>
  settingsFor(viewer()).filter(({ name }) => (summaries[name]?.tag ?? 'off') !== 'off');
