//! Where the map is looked at from, and the fingers, wheel and buttons that move it. Nothing needs dragging: buttons and the
//! list reach everything. A tap chooses only where a seat is large enough to be meant.
import type { View } from './canvas';

/** A seat is meant from so many pixels on; below, a tap goes nearer. */
const MEANT_FROM = 24;
/** A seat is read from so many pixels on. */
const READ_FROM = 20;
/** So much larger than all of it would be, the plan counts as zoomed in. */
const ZOOMED_FROM = 1.1;
/** What is so near to the window's edge, in pixels, is not seen well. */
const EDGE = 24;
const GLIDE_MS = 200;
const TAP_MOVES_MAX = 8;

export type Looked = {
  /** The view has changed; a gesture runs or not. */
  onView(view: View, moving: boolean): void;
  /** A tap where seats are large enough, in the plan's own unit. */
  onTap(x: number, y: number, view: View): void;
  /** The pointer rests there, in the plan's own unit; nothing when it has gone. */
  onHover(at: { x: number; y: number } | undefined): void;
};

export class Camera {
  view: View = { scale: 1, x: 0, y: 0 };
  private width = 1;
  private height = 1;
  /** Pixels at the top and the bottom that lie under something: no seat begins there. */
  private top = 0;
  private bottom = 0;
  /** Pixels at the right that a control takes while the plan is zoomed in. */
  right = 0;
  private readonly pointers = new Map<number, { x: number; y: number }>();
  private travelled = 0;
  private spread = 0;
  private gliding = 0;
  /** Where a glide leads, so that it still arrives if the window changes meanwhile. */
  private target: [number, number, number] | undefined;
  private resting: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly element: HTMLElement, private readonly bounds: readonly [number, number, number, number], private readonly seat: number, private readonly looked: Looked) {
    element.addEventListener('pointerdown', this.down);
    element.addEventListener('pointermove', this.move);
    element.addEventListener('pointerup', this.up);
    element.addEventListener('pointercancel', this.cancel);
    element.addEventListener('pointerleave', (event) => event.pointerType === 'mouse' && looked.onHover(undefined));
    element.addEventListener('wheel', this.wheel, { passive: false });
  }

  private fitScale(): number {
    const [left, top, right, bottom] = this.bounds;
    return Math.min(this.width / (right - left), Math.max(1, this.height - this.top - this.bottom) / (bottom - top)) * 0.96;
  }

  /** The window has another size. A plan that was shown whole stays whole. */
  resize(width: number, height: number, top: number, bottom: number): void {
    const wasWhole = this.width === 1 || Math.abs(this.view.scale / this.fitScale() - 1) < 1e-6;
    // A turned phone keeps its middle. If only one side changes, as when a bar grows, nothing moves under the finger.
    const [dx, dy] = [(width - this.width) / 2, (height - this.height) / 2];
    const kept = dx && dy ? { ...this.view, x: this.view.x + dx, y: this.view.y + dy } : this.view;
    [this.width, this.height, this.top, this.bottom] = [width, height, top, bottom];
    if (this.target) this.lookAt(...this.target, true);
    else if (wasWhole) this.fit(true);
    else this.set(kept, false);
  }

  /** Shows a part of the plan, no nearer than seats need to be chosen. */
  frame([left, top, right, bottom]: readonly [number, number, number, number]): void {
    const margin = this.seat * 4;
    const scale = Math.min((this.width - this.right) / (right - left + margin), (this.height - this.top - this.bottom) / (bottom - top + margin), (MEANT_FROM + 4) / this.seat);
    if (scale < this.fitScale() * ZOOMED_FROM) this.fit();
    else this.lookAt((left + right) / 2, (top + bottom) / 2, scale);
  }

  /** Shows all of it. */
  fit(at_once = false): void {
    const [left, top, right, bottom] = this.bounds;
    this.lookAt((left + right) / 2, (top + bottom) / 2, this.fitScale(), at_once);
  }

  /** Puts a point into the middle, or as near to it as the house fills the window. */
  lookAt(x: number, y: number, scale: number, at_once = false): void {
    const [left, top, right, bottom] = this.bounds;
    const to = { scale: this.clamp(scale), x: 0, y: 0 };
    const place = (at: number, low: number, high: number, from: number, room: number) => {
      const [first, last] = [from + room * 0.96 - high * to.scale, from + room * 0.04 - low * to.scale];
      return first > last ? (first + last) / 2 : Math.max(first, Math.min(last, from + room / 2 - at * to.scale));
    };
    to.x = place(x, left, right, 0, this.width - (to.scale < this.fitScale() * ZOOMED_FROM ? 0 : this.right));
    to.y = place(y, top, bottom, this.top, this.height - this.top - this.bottom);
    this.stop();
    if (at_once || matchMedia('(prefers-reduced-motion: reduce)').matches) return this.set(to, false);
    this.target = [x, y, scale];
    this.glide(to);
  }

  private stop(): void {
    cancelAnimationFrame(this.gliding);
    this.target = undefined;
  }

  /** Has a point in sight, and large enough to be read unless that does not matter; moves only if it is not. */
  reveal(x: number, y: number, large = true): void {
    const inside = (at: number, to: number, from = 0) => at > from + EDGE && at < to - EDGE;
    const { scale } = this.view;
    const seen = inside(x * scale + this.view.x, this.width - (this.part() ? this.right : 0)) && inside(y * scale + this.view.y, this.height - this.bottom, this.top);
    if (!seen || (large && this.seat * scale < READ_FROM)) this.lookAt(x, y, large ? this.near() : scale);
  }

  /** Nearer or farther, around the middle. */
  zoom(factor: number): void {
    this.lookAt((this.width / 2 - this.view.x) / this.view.scale, ((this.height + this.top - this.bottom) / 2 - this.view.y) / this.view.scale, this.view.scale * factor);
  }

  /** A scale at which seats can be pointed at. */
  near(): number {
    return Math.max(this.view.scale, (MEANT_FROM + 4) / this.seat);
  }

  private clamp(scale: number): number {
    const fit = this.fitScale();
    return Math.max(fit * 0.8, Math.min(Math.max(fit * 2, 50 / this.seat), scale));
  }

  private set(view: View, moving: boolean): void {
    // Something of the house always stays in sight.
    const [left, top, right, bottom] = this.bounds;
    const keep = (at: number, low: number, high: number, room: number) => Math.max(room / 2 - high * view.scale, Math.min(room / 2 - low * view.scale, at));
    this.view = { scale: view.scale, x: keep(view.x, left, right, this.width), y: keep(view.y, top, bottom, this.height) };
    clearTimeout(this.resting);
    if (moving) this.resting = setTimeout(() => this.looked.onView(this.view, false), 120);
    this.looked.onView(this.view, moving);
  }

  private glide(to: View): void {
    const from = { ...this.view };
    const began = performance.now();
    const step = (now: number) => {
      const t = Math.min(1, (now - began) / GLIDE_MS);
      const ease = 1 - (1 - t) ** 3;
      const mix = (a: number, b: number) => a + (b - a) * ease;
      this.set({ scale: mix(from.scale, to.scale), x: mix(from.x, to.x), y: mix(from.y, to.y) }, t < 1);
      if (t < 1) this.gliding = requestAnimationFrame(step);
      else this.stop();
    };
    this.gliding = requestAnimationFrame(step);
  }

  private around(factor: number, px: number, py: number): void {
    const scale = this.clamp(this.view.scale * factor);
    const f = scale / this.view.scale;
    this.set({ scale, x: px - (px - this.view.x) * f, y: py - (py - this.view.y) * f }, true);
  }

  private readonly wheel = (event: WheelEvent) => {
    event.preventDefault();
    this.stop();
    this.around(Math.exp(-event.deltaY * (event.ctrlKey ? 0.01 : 0.0015)), event.offsetX, event.offsetY);
  };

  private readonly down = (event: PointerEvent) => {
    this.stop();
    this.element.setPointerCapture(event.pointerId);
    this.pointers.set(event.pointerId, { x: event.offsetX, y: event.offsetY });
    if (this.pointers.size === 1) this.travelled = 0;
    this.spread = 0;
  };

  private readonly move = (event: PointerEvent) => {
    const before = this.pointers.get(event.pointerId);
    const at = { x: event.offsetX, y: event.offsetY };
    if (!before) {
      if (event.pointerType === 'mouse') this.looked.onHover({ x: (at.x - this.view.x) / this.view.scale, y: (at.y - this.view.y) / this.view.scale });
      return;
    }
    this.pointers.set(event.pointerId, at);
    if (this.pointers.size === 1) {
      this.travelled += Math.abs(at.x - before.x) + Math.abs(at.y - before.y);
      if (this.travelled > TAP_MOVES_MAX) this.set({ ...this.view, x: this.view.x + at.x - before.x, y: this.view.y + at.y - before.y }, true);
      return;
    }
    const [a, b] = [...this.pointers.values()];
    if (!a || !b) return;
    const spread = Math.hypot(a.x - b.x, a.y - b.y);
    if (this.spread) this.around(spread / this.spread, (a.x + b.x) / 2, (a.y + b.y) / 2);
    this.spread = spread;
    this.travelled = Number.POSITIVE_INFINITY;
  };

  private readonly cancel = (event: PointerEvent) => {
    this.pointers.delete(event.pointerId);
    this.spread = 0;
  };

  private readonly up = (event: PointerEvent) => {
    this.cancel(event);
    if (this.travelled > TAP_MOVES_MAX || this.pointers.size) return;
    const [x, y] = [(event.offsetX - this.view.x) / this.view.scale, (event.offsetY - this.view.y) / this.view.scale];
    this.looked.onTap(x, y, this.view);
  };

  /** What is seen of the house, in shares of it: left, top, width, height; nothing while all of it is. */
  part(): [number, number, number, number] | undefined {
    const [left, top, right, bottom] = this.bounds;
    const { scale, x, y } = this.view;
    if (scale < this.fitScale() * ZOOMED_FROM) return undefined;
    const [width, height] = [(right - left) * scale, (bottom - top) * scale];
    return [-(x + left * scale) / width, -(y + top * scale) / height, this.width / width, this.height / height];
  }

  /** Whether a tap means a seat. */
  means(): boolean {
    return this.seat * this.view.scale >= MEANT_FROM - 0.5;
  }
}
