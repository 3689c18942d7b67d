//! Lives with the browser's own translation of the page. That puts `<font>` elements where texts were, and what changes later
//! would change where nobody sees it: a cart would show the sum of yesterday. So a text stays in the page, empty, in front of its
//! translation. Once it changes, all texts of its element are there again, and the browser translates them anew.
//! What must not be translated at all is in `Exact`.

/** What stands for a text, and what that said. */
type Stand = { font: Element; words: string };

/** Follows all below an element for as long as the page stands. */
export function followTranslation(root: Element): void {
  const stands = new WeakMap<Node, Stand>();
  const texts = new WeakMap<Node, Text>();
  const isText = (node: Node): node is Text => node.nodeType === Node.TEXT_NODE;
  const isFont = (node: Node | null | undefined): node is Element => node?.nodeName === 'FONT' && node.parentNode?.nodeName !== 'FONT' && node.isConnected;

  /** The text is there again, in its own words unless it has new ones. */
  function back(text: Text, isNew: boolean): void {
    const stand = stands.get(text);
    if (!stand) return;
    stands.delete(text);
    stand.font.remove();
    if (!isNew) text.data = stand.words;
  }
  function replace(text: Text, font: Element): void {
    const words = text.data;
    // Some translators take the text into their element.
    if (font.contains(text)) text.replaceWith(text.cloneNode());
    text.data = '';
    font.before(text);
    stands.set(text, { font, words });
    texts.set(font, text);
  }

  const observer = new MutationObserver((records) => {
    const changed = new Set(records.filter(({ type }) => type === 'characterData').map(({ target }) => target));
    for (const text of changed) {
      if (stands.has(text)) for (const one of text.parentNode?.childNodes ?? []) if (isText(one)) back(one, changed.has(one));
    }
    const fonts = records.flatMap(({ addedNodes }) => [...addedNodes]).filter(isFont);
    for (const { target, removedNodes, addedNodes, previousSibling, nextSibling } of records) {
      for (const node of removedNodes) {
        const text = texts.get(node);
        const stand = text && stands.get(text);
        if (!stand && !isText(node)) continue;
        const isNew = (near: Node | null): near is Element => isFont(near) && near.parentNode === target && !texts.has(near);
        const font = [...addedNodes, previousSibling, nextSibling].find(isNew) ?? fonts.find(isNew);
        if (stand?.font === node) {
          // Translated into yet another language, or not at all any more.
          if (!font) back(text as Text, false);
          else {
            stand.font = font;
            texts.set(font, text as Text);
          }
        } else if (isText(node)) {
          if (stands.has(node)) back(node, false);
          else if (font && node.data.trim()) replace(node, font);
        }
      }
    }
    // What was done here is no news.
    observer.takeRecords();
  });
  observer.observe(root, { childList: true, characterData: true, subtree: true });
}
