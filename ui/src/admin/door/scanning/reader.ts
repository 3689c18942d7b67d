//! Reads codes in pictures: by the browser's own detector where there is one, else by a program that is loaded for it.

/** Pixels across: enough for a code that fills a third of the picture. */
const WIDTH = 640;
/** Barcodes are finer. */
const WIDTH_OLD = 1_280;
/** What other ticket systems print, as browsers and as ZXing call it. */
const OLD = { code_128: 'Code128', code_39: 'Code39', ean_13: 'EAN13', itf: 'ITF', aztec: 'Aztec', pdf417: 'PDF417', data_matrix: 'DataMatrix' } as const;
export type Read = (video: HTMLVideoElement) => Promise<string | undefined>;
type Detector = { detect(of: HTMLVideoElement): Promise<{ rawValue: string }[]> };

async function own(old: boolean): Promise<Read | undefined> {
  const native = (globalThis as { BarcodeDetector?: { new (of: { formats: string[] }): Detector; getSupportedFormats(): Promise<string[]> } }).BarcodeDetector;
  const known = (await native?.getSupportedFormats().catch(() => [] as string[])) ?? [];
  if (!native || !known.includes('qr_code')) return undefined;
  const detector = new native({ formats: ['qr_code', ...(old ? Object.keys(OLD).filter((one) => known.includes(one)) : [])] });
  return async (of) => (await detector.detect(of))[0]?.rawValue;
}

/** ZXing: reads tilted, blurred and badly lit codes. Its program is of this node, as all is. */
async function zxing() {
  const [reader, { default: program }] = await Promise.all([import('zxing-wasm/reader'), import('zxing-wasm/reader/zxing_reader.wasm?url')]);
  reader.prepareZXingModule({ overrides: { locateFile: () => program } });
  return { ...reader, program };
}

/** `old`: whether tickets from another ticket system are to be read, too. */
export async function reader(old = false): Promise<Read> {
  const native = await own(old);
  if (native) return native;
  const { readBarcodes } = await zxing();
  const canvas = document.createElement('canvas');
  const context = canvas.getContext('2d', { willReadFrequently: true });
  return async (of) => {
    if (!context || !of.videoWidth) return undefined;
    canvas.width = Math.min(old ? WIDTH_OLD : WIDTH, of.videoWidth);
    canvas.height = Math.round((canvas.width * of.videoHeight) / of.videoWidth);
    context.drawImage(of, 0, 0, canvas.width, canvas.height);
    const picture = context.getImageData(0, 0, canvas.width, canvas.height);
    return (await readBarcodes(picture, { formats: ['QRCode', ...(old ? Object.values(OLD) : [])], maxNumberOfSymbols: 1 }))[0]?.text;
  };
}

/** The files that reading takes in this browser, for whoever is to read without a network. */
export async function filesToRead(): Promise<string[]> {
  return (await own(false)) ? [] : [(await zxing()).program];
}
