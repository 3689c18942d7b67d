//! Apple hands out certificates in binary form (DER), and the API takes text (PEM).

/** More than any certificate has. */
const BYTES_MAX = 16_384;

/** A certificate's file as PEM, whichever form it has. */
export async function pemOf(file: Blob): Promise<string> {
  const start = file.slice(0, BYTES_MAX);
  const text = await start.text();
  if (text.includes('-----BEGIN')) return text;
  const base64 = btoa(String.fromCharCode(...new Uint8Array(await start.arrayBuffer())));
  return `-----BEGIN CERTIFICATE-----\n${base64}\n-----END CERTIFICATE-----\n`;
}
