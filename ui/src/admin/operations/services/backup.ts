//! The backup form's values, to and from the API, and the command that restores from a target.
import type { Schemas } from '$lib/api/client';

type Target = Schemas['BackupTarget'];

export type BackupForm = {
  kind: 'bucket' | 'folder';
  folder: string;
  /** The bucket's name, and optionally a folder in it. */
  bucket: string;
  endpoint: string;
  region: string;
  accessKeyId: string;
  secret: string;
  virtualHost: boolean;
  keepDays: number | null;
  recoveryKey: string;
};

const S3 = /^s3:\/\//;

export function toForm({
  target,
  keep_days: keepDays,
}: Pick<Schemas['BackupStatus'], 'target' | 'keep_days'>): BackupForm {
  const isFolder = !!target && !S3.test(target.location);
  return {
    kind: isFolder ? 'folder' : 'bucket',
    folder: isFolder ? target.location : '',
    bucket: isFolder ? '' : (target?.location.replace(S3, '') ?? ''),
    endpoint: target?.endpoint ?? '',
    region: target?.region ?? '',
    accessKeyId: target?.access_key_id ?? '',
    secret: '',
    virtualHost: target?.virtual_host ?? false,
    keepDays: keepDays ?? 35,
    recoveryKey: '',
  };
}

export function toRequest(form: BackupForm): Schemas['BackupSettingsBody'] {
  const common = { keep_days: form.keepDays, recovery_key: form.recoveryKey.trim() || null };
  if (form.kind === 'folder') return { ...common, target: { location: form.folder.trim() } };
  const endpoint = form.endpoint.trim();
  const target = {
    location: `s3://${form.bucket.trim().replace(S3, '')}`,
    // Providers show their endpoints without a scheme.
    endpoint: endpoint.includes('://') ? endpoint : `https://${endpoint}`,
    region: form.region.trim() || null,
    access_key_id: form.accessKeyId,
    virtual_host: form.virtualHost,
  };
  return { ...common, target, secret_access_key: form.secret || null };
}

const quoted = (text: string) => (/^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`);

/** As in the manual, with the target filled in. */
export function restoreCommand(target: Target): string {
  const options = { endpoint: target.endpoint, region: target.region, 'access-key-id': target.access_key_id };
  return [
    `sudo usher setup --restore ${quoted(target.location)}`,
    ...Object.entries(options).flatMap(([name, value]) => (value ? `--${name} ${quoted(value)}` : [])),
    ...(target.virtual_host ? ['--virtual-host'] : []),
  ].join(' ');
}

/** Set until somebody at this browser has confirmed that the key is stored, so that closing the tab hides nothing. */
export const KEY_UNCONFIRMED = 'usher.recovery-key-unconfirmed';
