//! The seating plan on a canvas. It is hidden from screen readers, which have the list and the best seats instead.
import { say } from '$lib/i18n/words.svelte';
import { Camera } from '$domain/seat-map/camera';
import { SeatCanvas } from '$domain/seat-map/canvas';
import { GridIndex } from '$domain/seat-map/grid-index';
import { approach, areaAt, areaLabel, paletteOf, sectionLabel } from '$domain/seat-map/surface';
import type { Choice } from './choice';
import { type Child, h, icon } from './dom';
import { seatInWords } from './list';

export class Plan {
  private readonly element = document.createElement('canvas');
  private readonly canvas: SeatCanvas;
  private readonly camera: Camera;
  private readonly index: GridIndex;
  private readonly sizes = new ResizeObserver(() => this.resize());
  private queued = false;
  private moving = false;

  /** `frame` is an element in the page that has the widget's colours. */
  constructor(private readonly choice: Choice, private readonly frame: HTMLElement, private readonly onarea: (area: number) => void) {
    const { house } = choice;
    const { element } = this;
    element.setAttribute('aria-hidden', 'true');
    // The wheel scrolls the site's page. With Ctrl, and by pinching, it zooms.
    element.addEventListener('wheel', (event) => event.ctrlKey || event.stopImmediatePropagation(), { passive: true });
    this.index = new GridIndex(house.x, house.y, house.bounds, house.pitch * 2);
    this.canvas = new SeatCanvas(element, house, this.index, paletteOf(frame), {
      get mine() { return choice.mine; },
      focused: -1,
      shows: choice.shows,
      sectionLabel: (section) => sectionLabel(house, section),
      areaLabel: (area) => areaLabel(house, area),
      stage: () => say('stage'),
    });
    this.camera = new Camera(element, house.bounds, house.seat, {
      onView: (_, moving) => {
        this.moving = moving;
        this.paint();
      },
      onTap: (x, y) => this.tap(x, y),
      onHover: (at) => {
        const seat = at ? this.index.nearest(at.x, at.y, house.pitch * 0.6) : -1;
        element.title = seat < 0 ? '' : seatInWords(choice, seat);
      },
    });
    this.sizes.observe(element);
  }

  stop(): void {
    this.sizes.disconnect();
  }

  private resize(): void {
    const { clientWidth: width, clientHeight: height } = this.element;
    if (!width || !height) return;
    this.canvas.resize(width, height, devicePixelRatio);
    this.camera.resize(width, height, 0, 0);
    const [chosen] = this.choice.mine;
    if (chosen !== undefined) this.reveal(chosen);
  }

  private paint(): void {
    if (this.queued) return;
    this.queued = true;
    requestAnimationFrame(() => {
      this.queued = false;
      if (this.element.clientWidth) this.canvas.draw(this.camera.view, this.moving);
    });
  }

  private tap(x: number, y: number): void {
    const { house } = this.choice;
    const area = areaAt(house, x, y);
    if (area) this.onarea(area.index);
    else if (!this.camera.means()) approach(house, this.camera, x, y);
    else this.choice.toggle(this.index.nearest(x, y, house.pitch * 0.75));
  }

  /** A seat has changed. */
  touch(seat: number): void {
    this.canvas.touch(seat);
    this.paint();
  }

  /** Counts have changed. */
  refresh(): void {
    this.canvas.refresh();
    this.paint();
  }

  /** Colours, language or the filter have changed. */
  redraw(): void {
    this.canvas.redraw(paletteOf(this.frame));
    this.paint();
  }

  showAll(): void {
    this.camera.fit();
  }

  reveal(seat: number): void {
    this.camera.reveal(this.choice.house.x[seat] as number, this.choice.house.y[seat] as number, false);
  }

  view(hidden: boolean): Child {
    const { camera, choice: { status } } = this;
    const button = (name: string, path: string, onclick: () => void) => h('button.round', { 'aria-label': name, onclick }, icon(path));
    return h('div', { hidden },
      h('div.map', {}, this.element),
      h('div.below', {},
        h('span.small.dim', { 'data-status': status, role: 'status' }, say(`live.${status}`)),
        button(say('zoom.fit'), 'M4 9V4h5M15 4h5v5M20 15v5h-5M9 20H4v-5', () => camera.fit()),
        button(say('zoom.in'), 'M12 5v14M5 12h14', () => camera.zoom(1.6)),
        button(say('zoom.out'), 'M5 12h14', () => camera.zoom(1 / 1.6))));
  }
}
