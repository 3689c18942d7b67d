// The wheelchair symbol as lines, because the fonts' own is a speck at the size of a seat in a whole house.

/** Fills a seat of `size` whose middle is at `x`, `y`. */
export function drawWheelchair(
  context: CanvasRenderingContext2D,
  x: number,
  y: number,
  size: number,
  ink: string,
): void {
  context.save();
  context.translate(x, y);
  context.scale(size / 20, size / 20);
  [context.strokeStyle, context.lineWidth, context.lineCap, context.lineJoin] = [ink, 2.2, 'round', 'round'];
  context.stroke(new Path2D('M-2-7a.8.8 0 1 0 .1 0M-2-4v5h6l3 5M-2-2h4M-5-1A4.500 4.500 0 1 0 2 5'));
  context.restore();
}
