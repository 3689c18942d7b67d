//! Fails if a visitor has to load more than the limits below allow.
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

const LIMITS_KIB = { 'first page': 66, 'seat map': 109, checkout: 97, 'first staff page': 117, widget: 44 };

const dist = join(import.meta.dirname, '../dist');
const { visits } = JSON.parse(readFileSync(join(dist, 'pieces.json'), 'utf8'));
const sentBytes = (file) => statSync(existsSync(`${file}.br`) ? `${file}.br` : file).size;
const totalKib = (files) => files.reduce((sum, file) => sum + sentBytes(join(dist, file)), 0) / 1024;

for (const [what, limit] of Object.entries(LIMITS_KIB)) {
  const size = Math.max(...visits[what].map(totalKib));
  if (size > limit) process.exitCode = 1;
  console.log(`${size > limit ? 'OVER' : '    '} ${what.padEnd(18)} ${size.toFixed(1).padStart(6)} KiB of ${limit}`);
}
