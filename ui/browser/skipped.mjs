import { appendFileSync } from 'node:fs';

/** Says that a check did not run, also in the file `USHER_SKIPPED`, which `cargo xtask test` prints at its end. */
export function reportSkipped(what, why) {
  const line = `SKIPPED: ${what}, because ${why}`;
  console.log(line);
  if (process.env.USHER_SKIPPED) appendFileSync(process.env.USHER_SKIPPED, `${line}\n`);
}

/** Ends a scenario that cannot run here. The message is the reason. */
export class Skipped extends Error {}
