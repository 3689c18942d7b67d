//! Describes elements and keeps the page in step with the description. Svelte's runtime would take a third of the widget's size.
//! Children are matched by position, so an element that stays keeps its focus. Text is only ever inserted as text.

type Props = Record<string, unknown>;
type Described = { tag: string; props: Props; children: Child[] };
/** `false` and `undefined` keep a position empty. An element that exists already is inserted as it is. */
export type Child = Described | Element | string | false | undefined;

/** `tag.class.class`. Handlers, `value` and `checked` are set as properties, everything else as attributes. With another `key`,
    the element is replaced. */
export function h(name: string, props: Props = {}, ...children: Child[]): Described {
  const [tag = '', ...classes] = name.split('.');
  return { tag, props: { class: classes.join(' ') || undefined, ...props }, children };
}

export const icon = (path: string): Child => h('svg.icon', { viewBox: '0 0 24 24', 'aria-hidden': 'true' }, h('path', { d: path }));
/** Amounts, times and names of seats, which a browser's translation must leave alone. */
export const exact = (text: string): Child => h('span', { translate: 'no' }, text);

type Shown = { child: Child; node: ChildNode };
const shown = new WeakMap<Node, Shown[]>();
const isDescribed = (child: Child): child is Described => typeof child === 'object' && !(child instanceof Element);

function update(element: Element, { props, children }: Described, before: Props): void {
  // First the children: a select takes only a value that one of its options has.
  patch(element, children);
  for (const name of Object.keys({ ...before, ...props })) {
    const value = props[name];
    const own = element as unknown as Props;
    if (/^(on|value$|checked$)/.test(name)) {
      if (own[name] !== value) own[name] = value;
    } else if (name !== 'key' && value !== before[name]) {
      if (value === undefined || (value === false && !name.startsWith('aria-'))) element.removeAttribute(name);
      else element.setAttribute(name, String(value));
    }
  }
}

function nodeFor(child: Child, old: Shown | undefined): ChildNode {
  if (child instanceof Element) return child;
  if (!isDescribed(child)) return old && old.child === child ? old.node : new Text(child || '');
  const same = old && isDescribed(old.child) && old.child.tag === child.tag && old.child.props.key === child.props.key ? old.child : undefined;
  const element = same ? (old?.node as Element) : document.createElementNS(`http://www.w3.org/${/^(svg|path)$/.test(child.tag) ? '2000/svg' : '1999/xhtml'}`, child.tag);
  update(element, child, same?.props ?? {});
  return element;
}

/** Makes these the children of an element. */
export function patch(parent: Element, children: Child[]): void {
  const before = shown.get(parent) ?? [];
  const now = children.map((child, at) => ({ child, node: nodeFor(child, before[at]) }));
  shown.set(parent, now);
  const stale = before.filter(({ node }, at) => node !== now[at]?.node);
  // A browser that translates the page has swapped our text for its own.
  if (stale.some(({ node }) => node.parentNode !== parent)) return parent.replaceChildren(...now.map(({ node }) => node));
  now.forEach(({ node }, at) => {
    const old = before[at]?.node;
    if (!old) parent.append(node);
    else if (old !== node) old.replaceWith(node);
  });
  for (const { node } of before.slice(now.length)) node.remove();
}
