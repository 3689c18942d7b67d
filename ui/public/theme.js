// Before anything is asked for or drawn. Tiny and blocking, so that nothing flashes. In ES5, so that any browser can read it.
(function () {
  // Some mail filters write a link's `#` as `%23`. What stands behind it is for this page alone: no request may carry it.
  var whole = location.href.replace(/%(?:25)*23(?=u(?:ht|tt|sl|wt|mt|gm)_)/, '#');
  if (whole !== location.href) history.replaceState(null, '', whole);
  function kept(name) {
    try {
      return localStorage.getItem(name);
    } catch (error) {
      // A browser that keeps nothing gets the defaults.
    }
  }
  // House lights, and the language.
  var theme = kept('usher.theme');
  if (theme) document.documentElement.dataset.theme = theme;
  // The build fills in the list. `src/lib/i18n/match.ts` chooses in the same way.
  var offered = [/* languages */];
  var language = kept('usher.language');
  (navigator.languages || [navigator.language]).forEach(function (tag) {
    var whole = String(tag).toLowerCase();
    var related = offered.filter(function (one) { return one.split('-')[0] === whole.split('-')[0]; });
    language = language || related.filter(function (one) { return one.toLowerCase() === whole; })[0] || related[0];
  });
  if (language) document.documentElement.lang = language;
  // The newest features that the pages cannot do without. `src/widget/main.ts` has a similar test.
  if (!(Array.prototype.findLast && CSS.supports('height', '1dvh'))) {
    document.documentElement.setAttribute('data-too-old', '');
    addEventListener('DOMContentLoaded', function () {
      document.head.appendChild(document.createElement('script')).src = '/old-browser.js';
    });
    return;
  }
  // The colours of what the node wrote into the page, which may have no inline styles. `main.ts` removes them with it.
  var style = document.querySelector('meta[name=usher-style]');
  if (style && document.adoptedStyleSheets) {
    var sheet = new CSSStyleSheet();
    sheet.replaceSync(':root{' + style.content.replaceAll(';', '!important;') + '}');
    document.adoptedStyleSheets = [sheet];
  }
  // The first use of `Intl` takes a phone a tenth of a second. A page with nothing to paint yet has that to spare while its scripts load.
  if (!style) setTimeout(function () { new Intl.DateTimeFormat().format(); });
})();
