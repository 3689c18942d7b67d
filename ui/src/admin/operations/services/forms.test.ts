import { expect, test } from 'vitest';
import * as backup from './backup';
import * as mail from './mail';

test('a Microsoft directory becomes a token URL and back', () => {
  const form = {
    ...mail.toForm(),
    ...mail.PRESETS['Microsoft 365'],
    user: 'a@example.org',
    tenant: 't',
    clientId: 'c',
  };
  const { server } = mail.toRequest(form);
  expect(server.oauth?.token_url).toBe('https://login.microsoftonline.com/t/oauth2/v2.0/token');
  expect(mail.toForm(server)).toEqual(form);
});

test('the saved password is kept only for the same server and user', () => {
  const form = { ...mail.toForm(), host: 'smtp.example', user: 'ada' };
  const { server } = mail.toRequest(form);
  const changes = [{ perDay: 5, sender: 'b@example.org' }, { host: 'other.example' }, { port: 25 }, { user: 'bob' }];
  expect(changes.map((change) => mail.keepsSecret({ ...form, ...change }, server))).toEqual([
    true,
    false,
    false,
    false,
  ]);
});

test('a bucket is understood with and without its schemes', () => {
  const target = (bucket: string, endpoint: string) =>
    backup.toRequest({ ...backup.toForm({}), bucket, endpoint }).target;
  expect(target('b/usher', 's3.example')).toEqual(target('s3://b/usher', 'https://s3.example'));
});

test('the restore command names the target', () => {
  expect(backup.restoreCommand({ location: "/mnt/Ada's" })).toContain("restore '/mnt/Ada'\\''s'");
  expect(backup.restoreCommand({ location: 's3://b', endpoint: 'https://s3.example', access_key_id: 'K' })).toContain(
    'restore s3://b --endpoint https://s3.example --access-key-id K',
  );
});

test('an untrusted certificate is told apart from a server that cannot be reached', () => {
  expect(mail.causeOf('unreachable', 'Connection error: invalid peer certificate: UnknownIssuer')).toBe('certificate');
  expect(mail.causeOf('unreachable', 'Connection refused')).toBe('unreachable');
});
