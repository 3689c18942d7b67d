import type { Snippet } from 'svelte';
import { printer, printOut } from '../printing/printer.svelte';
import type { Shown } from '../programme';
import Paper from './Paper.svelte';

/** Prints a list about one performance on A4, whatever paper this device uses for tickets. */
export const printSheet = (title: string, shown: Shown, children: Snippet): Promise<void> =>
  printOut(Paper, { title, shown, children }, { ...printer(), paper: 'a4' });
