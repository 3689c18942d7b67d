/** Staff who cannot sell get only the end of a gift voucher's code, such as "…7KQ2". */
export const isMasked = (code: string): boolean => code.startsWith('…');
