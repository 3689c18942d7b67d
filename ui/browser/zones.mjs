// Staff pages must show the house's days, so their scenarios put the browser where it is another day.
import { api } from './demo.mjs';

export const dayIn = (timeZone) => new Date().toLocaleDateString('sv-SE', { timeZone });

/** The device a day ahead of `zone` or, in the hours when no place is, a day behind. */
export function onAnotherDay(device, zone = 'Europe/Vienna') {
  const timezoneId = ['Pacific/Kiritimati', 'Pacific/Pago_Pago'].find((other) => dayIn(other) !== dayIn(zone));
  return { ...device, timezoneId };
}

/** Makes a house count its days where none ends during the scenario, and returns that zone. */
export async function avoidMidnight(house) {
  const hour = new Date().getUTCHours();
  const time_zone = hour < 11 ? 'Asia/Tokyo' : 'America/New_York';
  const settings = await api(house, 'GET', '/api/v1/accounting-settings');
  await api(house, 'PUT', '/api/v1/accounting-settings', { ...settings, time_zone });
  return time_zone;
}
