//! Begins the gallery: `npm run dev`, then `/design/`. No build has it.
import { mount } from 'svelte';
import '../src/app.css';
import '../src/seats/seats.css';
import '../src/admin/admin.css';
import 'texts:admin';
import { loadWords } from '../src/i18n/words.svelte';
import Gallery from './Gallery.svelte';

await loadWords();
mount(Gallery, { target: document.getElementById('app') as HTMLElement });
