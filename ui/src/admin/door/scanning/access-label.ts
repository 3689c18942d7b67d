import { t } from 'texts:admin';

/** "Wheelchair space", "Companion seat" or nothing. */
export const accessName = (attributes: string[] = []): string =>
  attributes.includes('wheelchair')
    ? t('door.wheelchair')
    : attributes.includes('companion')
      ? t('door.companion')
      : '';
