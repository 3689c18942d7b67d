//! Makes a photograph as small as the server keeps it before it is sent, so that one from a phone is there in a moment; and a JPEG of
//! formats that the server does not read, if the browser does.
const TAKEN = ['image/jpeg', 'image/png', 'image/webp'];
/** The server keeps none wider. */
const WIDTH_MAX = 1920;
/** What is smaller goes as it is. */
const SMALL_BYTES = 1 << 20;
const QUALITY = 0.92;

export async function fit(file: File): Promise<Blob> {
  if (TAKEN.includes(file.type) && file.size <= SMALL_BYTES) return file;
  // What the browser cannot read either goes as it is: the server says what is wrong with it.
  const picture = await createImageBitmap(file).catch(() => undefined);
  if (!picture) return file;
  const canvas = document.createElement('canvas');
  const scale = Math.min(WIDTH_MAX / picture.width, 1);
  [canvas.width, canvas.height] = [Math.round(picture.width * scale), Math.round(picture.height * scale)];
  const on = canvas.getContext('2d');
  if (!on) return file;
  on.imageSmoothingQuality = 'high';
  // JPEG has no holes.
  on.fillStyle = '#ffffff';
  on.fillRect(0, 0, canvas.width, canvas.height);
  on.drawImage(picture, 0, 0, canvas.width, canvas.height);
  picture.close();
  const made = await new Promise<Blob | null>((done) => canvas.toBlob(done, 'image/jpeg', QUALITY));
  return made && (made.size < file.size || !TAKEN.includes(file.type)) ? made : file;
}
