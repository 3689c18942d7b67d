// `build/texts/plugin.mjs` makes this module from the folders in `locales/`.
declare module 'virtual:languages' {
  /** Each language's own name by its tag, with English first. */
  export const LANGUAGES: Record<string, string>;
  /** The tags of the languages that have texts for staff. */
  export const STAFF_LANGUAGES: string[];
  export function importTexts(language: string, name: string): Promise<{ default: Record<string, string> }>;
}
