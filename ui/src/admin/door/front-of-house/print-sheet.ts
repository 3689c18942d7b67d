import type { Snippet } from 'svelte';
import { printer, printOut } from '$admin/shared/printing/printer.svelte';
import type { Shown } from '$admin/shared/showtimes/programme';
import FrontOfHousePrintout from './FrontOfHousePrintout.svelte';

/** Prints a list about one performance on A4, whatever paper this device uses for tickets. */
export const printSheet = (title: string, shown: Shown, children: Snippet): Promise<void> =>
  printOut(FrontOfHousePrintout, { title, shown, children }, { ...printer(), paper: 'a4' });
