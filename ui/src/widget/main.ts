//! `<usher-tickets event="evt_…">`, for other websites: defines the element, and keeps its styles and the site's apart.
import { patch } from './dom';
import { forgetOldBaskets } from './kept';
import { startAt } from './nodes';
import { Widget } from './widget';
import css from './widget.css?inline';
import { speakLike } from './words';

const NAME = 'usher-tickets';
let sheet: CSSStyleSheet | undefined;

/** Sites change what `rem` means, so sizes are made relative to the browser's own font size, which `plain` has. */
function addStyles(root: ShadowRoot, plain: Element): void {
  const rem = parseFloat(getComputedStyle(plain).fontSize) || 16;
  const text = css.replace(/([\d.]+)rem\b/g, (_, size: string) => `${Number(size) * rem}px`);
  if (root.adoptedStyleSheets) {
    if (!sheet) (sheet = new CSSStyleSheet()).replaceSync(text);
    root.adoptedStyleSheets = [sheet];
    return;
  }
  // Before Safari 16.4. If the site's policy forbids inline styles, its link to the event shows instead of the widget.
  const style = root.appendChild(Object.assign(document.createElement('style'), { textContent: text }));
  if (!style.sheet) root.replaceChildren(document.createElement('slot'));
}

class Tickets extends HTMLElement {
  static observedAttributes = ['event', 'category', 'organization', 'lang', 'theme'];
  private readonly root = this.attachShadow({ mode: 'open' });
  private readonly frame = document.createElement('div');
  private widget: Widget | undefined;

  connectedCallback(): void {
    if (!this.root.firstChild) {
      // Nothing is inherited from the site through this element.
      const plain = document.createElement('div');
      plain.style.cssText = 'all: initial; display: block; direction: ltr';
      this.frame.className = 'widget';
      // It loads its event meanwhile, and shows once it has its texts.
      this.frame.style.visibility = 'hidden';
      this.root.appendChild(plain).append(this.frame);
      addStyles(this.root, plain);
    }
    if (!this.frame.isConnected) return;
    this.dress();
    const [event = '', category, organization] = ['event', 'category', 'organization'].map((name) => this.getAttribute(name)?.trim() || undefined);
    this.widget ??= new Widget(event, this.frame, event ? undefined : { category, organization });
  }

  disconnectedCallback(): void {
    this.widget?.stop();
    this.widget = undefined;
    patch(this.frame, []);
  }

  attributeChangedCallback(name: string, before: string | null, now: string | null): void {
    if (!this.widget || before === now) return;
    if (name !== 'lang' && name !== 'theme') this.disconnectedCallback();
    this.connectedCallback();
    this.widget?.redraw();
  }

  private dress(): void {
    void speakLike(this, () => {
      this.frame.style.visibility = '';
      this.widget?.redraw();
    });
    this.frame.dataset.theme = this.getAttribute('theme') ?? 'light';
  }
}

// A page may have the script more than once: with each snippet, or from several nodes. The first that arrives is used.
// A browser that is too old keeps the link to the event's page, which tells it so.
if (CSS.supports('height', '1dvh') && !customElements.get(NAME)) {
  startAt((document.currentScript as HTMLScriptElement).src);
  forgetOldBaskets();
  customElements.define(NAME, Tickets);
}
