//! How the mail server and the backup are doing, as a word and a colour, and how times are shown beside them.
import type { Schemas } from '$lib/api/client';
import { date } from '$lib/i18n/format';
import { houseZone } from '$admin/kit/time/days';
import { t } from 'texts:admin-services';

export type Standing = { text: string; tone: 'ok' | 'warn' | 'bad' | '' };

export const when = (at: string, timeStyle: 'short' | 'medium' = 'short'): string =>
  date(at, houseZone, { dateStyle: 'medium', timeStyle });

export function mailStanding({ source, server, pause, secret_lost: isLost }: Schemas['MailStatus']): Standing {
  if (source === 'disabled') return { text: t('services.disabled'), tone: 'warn' };
  if (!server) return { text: t('services.off'), tone: 'warn' };
  if (pause || (source === 'saved' && isLost)) return { text: t('services.mail.paused'), tone: 'bad' };
  return { text: t('services.on'), tone: 'ok' };
}

export function backupStanding({ condition, verification }: Schemas['BackupStatus']): Standing {
  if (condition === 'off') return { text: t('services.off'), tone: 'warn' };
  if (condition === 'ok' && verification?.problem) return { text: t('services.backup.damaged'), tone: 'bad' };
  const tone = condition === 'ok' ? 'ok' : condition === 'failing' ? 'bad' : 'warn';
  return { text: t(`services.backup.is.${condition}`), tone };
}
