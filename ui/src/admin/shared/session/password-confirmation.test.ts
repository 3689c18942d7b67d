import { expect, test } from 'vitest';
import { purposeOf } from './password-confirmation.svelte';

test.each([
  ['/api/v1/bank-account', 'announced_change'],
  ['/api/v1/organizations/{organization}/retention', 'announced_change'],
  ['/api/v1/organizations/{organization}/access-takeovers', 'change'],
  ['/api/v1/keys', 'change'],
  ['/api/v1/clients', 'change'],
])('an e-mail to the owners is promised only if one is sent: %s', (path, purpose) => {
  expect(purposeOf(path)).toBe(purpose);
});
