// Before anything is asked for or drawn. Tiny and blocking, so that nothing flashes.
{
  // Some mail filters write a link's `#` as `%23`. What stands behind it is for this page alone: no request may carry it.
  const whole = location.href.replace(/%(?:25)*23(?=u(?:ht|tt|sl|wt)_)/, '#');
  if (whole !== location.href) history.replaceState(null, '', whole);
  const kept = (name) => {
    try {
      return localStorage.getItem(name);
    } catch {
      // A browser that keeps nothing gets the defaults.
    }
  };
  // House lights, and the language.
  const theme = kept('usher.theme');
  if (theme) document.documentElement.dataset.theme = theme;
  const language = kept('usher.language') || (navigator.languages || []).map((l) => l.slice(0, 2)).find((l) => ['en', 'de', 'tr'].includes(l));
  if (language) document.documentElement.lang = language;
  // The colours of what the node wrote into the page, which may have no inline styles. `main.ts` removes them with it.
  const style = document.querySelector('meta[name=usher-style]');
  if (style) {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(`:root{${style.content.replaceAll(';', '!important;')}}`);
    document.adoptedStyleSheets = [sheet];
  }
}
