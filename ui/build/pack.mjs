//! Compresses built files with Brotli, so that the node never has to.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync, constants } from 'node:zlib';

/**
 * Lists the files in a folder and in all its subfolders.
 * @param {string} folder
 * @returns {string[]}
 */
export const filesIn = (folder) =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .sort();

/**
 * Writes `FILE.br` beside a file, unless that saves almost nothing.
 * @param {string} file
 * @param {number} quality Up to 11, which takes about twenty times as long as 9 and saves a tenth more.
 */
export function pack(file, quality) {
  const bytes = readFileSync(file);
  const params = { [constants.BROTLI_PARAM_QUALITY]: quality, [constants.BROTLI_PARAM_SIZE_HINT]: bytes.length };
  const packed = brotliCompressSync(bytes, { params });
  if (packed.length < bytes.length * 0.95) writeFileSync(`${file}.br`, packed);
}
