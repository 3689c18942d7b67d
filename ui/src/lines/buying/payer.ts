import { say } from '../../i18n/words.svelte';

/** What is wrong with the details of somebody who pays, by field. */
export const mistakesOf = ({ name, email }: { name: string; email: string }): { email?: string; name?: string } => ({
  ...(/^[^@\s]+@[^@\s]+\.[^@\s]+$/.test(email.trim()) ? {} : { email: say('form.email.wrong') }),
  ...(name.trim() ? {} : { name: say('form.name.missing') }),
});
