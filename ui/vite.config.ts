//! How the web UI is built: one page, its scripts under names with a hash of their content, and the service worker under a
//! fixed one. What is copied as it is lies in `public/`.
import { createHash } from 'node:crypto';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig } from 'vitest/config';
import { TARGET } from './build/browsers.mjs';
import { devProxy } from './build/dev-proxy.ts';
import { ALIASES } from './build/imports/rules.mjs';
import { filled } from './build/texts/notices.mjs';
import { texts } from './build/texts/plugin.mjs';

const closed = createHash('sha256').update(filled('closed.html')).digest('hex');
const demo = process.env.USHER ?? 'http://127.0.0.1:8080';

export default defineConfig({
  plugins: [svelte(), texts(), devProxy(demo)],
  define: { CLOSED_VERSION: JSON.stringify(closed.slice(0, 8)) },
  build: {
    target: TARGET,
    // Inlined pieces would need a laxer policy than the server sends.
    assetsInlineLimit: 0,
    // Read by `build/embed.mjs`, which removes it.
    manifest: 'manifest.json',
    modulePreload: { polyfill: false },
    rollupOptions: {
      input: { index: 'index.html', sw: 'src/sw.ts' },
      // A page that is merged with shared code loses its name in the manifest, where `build/pieces.mjs` looks it up.
      experimental: { chunkOptimization: false },
      output: {
        entryFileNames: (chunk) => (chunk.name === 'sw' ? 'sw.js' : 'assets/[name]-[hash].js'),
        // The first script lists the names of many files. So they are short, and in hex, which compresses better than Base64.
        chunkFileNames: 'assets/[hash].js',
        assetFileNames: ({ names }) => (names[0]?.endsWith('.css') ? 'assets/[hash].css' : 'assets/[name]-[hash][extname]'),
        hashCharacters: 'hex',
        // Few files: a browser asks for six at a time, and each time takes a round trip.
        codeSplitting: {
          groups: [
            { name: 'base', test: /node_modules\/(?!fflate|papaparse)|src\/(shop\/(programme\/when|events\/url-state|showtimes\/(directions|letters)|waitlist\/WaitlistLink)|domain\/(showtimes\/(payment-method|sale-status)|seat-map\/(alike|quotas|tiers)|orders\/(Receipt|reductions|taxes))|lib\/(navigation\/router|(api|i18n|components)\/(?!download|Prose|weeks).*\.(ts|svelte)$))/, minShareCount: 2 },
            { name: 'seating', test: /src\/domain\/(live-seats|seat-map)\/(?!SeatList|SeatFeatureIcon|seat-list\.css|best|cart|party|steps)/ },
            // A group takes all that it imports, unless an earlier group has it. Other pages need the store without the picker.
            { name: 'store', test: /src\/shop\/basket\/store/ },
            { name: 'picker', test: /src\/shop\/pages\/SeatSelectionPage/ },
          ],
        },
      },
    },
  },
  resolve: { alias: ALIASES, ...(process.env.VITEST ? { conditions: ['browser'] } : {}) },
  // Vitest would leave one core idle, which is half of a small machine. In this pool each file gets a fresh context instead of a
  // fresh process, which would spend most of its time loading happy-dom. Threads will not do: tests set the time zone.
  test: { testTimeout: 60_000, hookTimeout: 60_000, maxWorkers: '100%', pool: 'vmForks', environment: 'happy-dom', include: ['src/**/*.test.ts', 'build/**/*.test.mjs'] },
});
