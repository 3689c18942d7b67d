import { tell } from 'texts:admin';

/** "Wheelchair space", "Companion seat" or nothing. */
export const accessName = (attributes: string[] = []): string =>
  attributes.includes('wheelchair')
    ? tell('door.wheelchair')
    : attributes.includes('companion')
      ? tell('door.companion')
      : '';
