/** Adds a rectangle to the path. Its corners stay square before Safari 16. */
export function roundedRect(context: CanvasPath, x: number, y: number, width: number, height: number, radius: number) {
  if (context.roundRect) context.roundRect(x, y, width, height, radius);
  else context.rect(x, y, width, height);
}
