//! What `svelte-check` and the build agree on.
import { vitePreprocess } from '@sveltejs/vite-plugin-svelte';

/** The class that keeps a component's styles to itself: as Svelte makes it, with a shorter prefix, since every rule repeats it. */
const cssHash = ({ hash, css, filename }) => `s${hash(filename === '(unknown)' ? css : filename)}`;

export default { preprocess: vitePreprocess(), compilerOptions: { runes: true, cssHash } };
