//! Begins the gallery: `npm run dev`, then `/design/`. No build has it.
import { mount } from 'svelte';
import '$lib/styles/app.css';
import '$domain/seat-map/seats.css';
import '$admin/shell/frame/admin.css';
import 'texts:admin';
import { loadWords } from '$lib/i18n/words.svelte';
import Gallery from './Gallery.svelte';

await loadWords();
mount(Gallery, { target: document.getElementById('app') as HTMLElement });
