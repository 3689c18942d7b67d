//! Builds the manual from `docs/` into `dist/manual/`, which every node serves at `/manual/`.
import { cpSync, existsSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { addToDist, UI } from '../cache.mjs';
import { filesIn } from '../pack.mjs';
import { deadLinks } from './dead-links.mjs';
import { CONTENTS, pageOf } from './pages.mjs';

const root = join(UI, '..');
const changelog = join(root, 'CHANGELOG.md');
if (!existsSync(join(root, CONTENTS)) || !existsSync(changelog)) {
  throw new Error('The manual is built from docs/ and CHANGELOG.md, which must be beside ui/.');
}
const sources = [...filesIn(join(root, 'docs')), changelog].filter((file) => pageOf(relative(root, file)));
const icon = join(UI, 'public/favicon.svg');
const inputs = [...sources, ...filesIn(import.meta.dirname), icon, join(UI, 'src/lib/styles/fonts/bricolage.woff2')];

await addToDist('manual', inputs, async (out, scratch) => {
  const [srcDir, outDir] = [join(scratch, 'pages'), join(out, 'manual')];
  // Each page becomes a module that imports Vue, so it has to be in a folder from which the UI's packages are found.
  for (const file of sources) cpSync(file, join(srcDir, pageOf(relative(root, file))));
  cpSync(icon, join(srcDir, 'public/favicon.svg'));

  process.env.USHER_MANUAL_PAGES = srcDir;
  const { build } = await import('vitepress');
  await build(import.meta.dirname, {
    outDir,
    // By default these are in `build/`, where they would count as sources of the UI.
    onAfterConfigResolve: (config) => {
      Object.assign(config, { tempDir: join(scratch, 'server'), cacheDir: join(scratch, 'vite') });
    },
  });

  const pages = filesIn(outDir).filter((file) => file.endsWith('.html'));
  const dead = deadLinks(new Map(pages.map((file) => [relative(outDir, file), readFileSync(file, 'utf8')])));
  if (dead.length > 0) throw new Error(`The manual has dead links:\n${dead.join('\n')}`);
});
