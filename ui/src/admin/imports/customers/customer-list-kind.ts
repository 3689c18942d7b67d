// A list of customers, which is the only kind that has consents to marketing.
import { t } from 'texts:admin-customers';
import type { Kind } from '$admin/imports/lists/list-kind';
import { TEMPLATES } from '$admin/imports/lists/template';
import { refusalOnly, refusalsOf } from './refusals';
import type { Row } from './rows';
import { Run } from './customer-import.svelte';

/** `wording` is for the consents that have none of their own. */
export const customers = (settings: { wording: string }): Kind<Row, Run> => ({
  fields: {},
  hasConsents: true,
  template: TEMPLATES.customers,
  rowsOf: ({ person }) => [person],
  start: (rows, mode) => new Run(rows, settings.wording.trim(), mode),
  words: () => ({
    nothing: t('cus.import.nothing'),
    outcomes: {
      created: t('cus.outcome.created'),
      completed: t('cus.outcome.completed'),
      unchanged: t('cus.outcome.unchanged'),
    },
    changed: t('cus.import.changed'),
    hasOneLineEach: true,
  }),
  whyRefused(row, usual) {
    if (!refusalsOf(row).length) return usual;
    return `${usual} ${t(refusalOnly(row) ? 'cus.import.refusal.kept' : 'cus.import.refusal.lost')}`;
  },
  action(n, { hasLeftOutRefusals }) {
    if (n) return t('cus.import.do', { n });
    return hasLeftOutRefusals ? t('cus.import.do.refusals') : undefined;
  },
});
