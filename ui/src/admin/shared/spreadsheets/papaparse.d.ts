// What we use of Papa Parse. Its published types would bring Node's globals into every page.
declare module 'papaparse' {
  type Row = { data: string[]; errors: unknown[] };
  const Papa: {
    parse(text: string, options: { delimiter: string; newline: string; step: (row: Row) => void }): void;
    unparse(
      rows: readonly (readonly unknown[])[],
      options: { newline?: string; escapeFormulae?: RegExp; quotes?: (cell: unknown) => boolean },
    ): string;
  };
  export default Papa;
}
