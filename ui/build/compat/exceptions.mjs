//! Features that a supported browser lacks, and why each may be used all the same.

const EVERYWHERE = [
  // The build converts these, or adds a prefix.
  /^(light-dark\(\)$|mask-|print-color-adjust|user-select)/,
  // A page works and reads the same without these.
  /^(cursor|resize|text-wrap|content-visibility|contain-intrinsic-|font-family|size-adjust|(a|de)scent-override)/,
  /^(autocapitalize|fetchpriority|playsinline|imageSmoothingQuality|:-webkit-)/,
  /^(forced-color-adjust|@media \((forced-colors|scripting)\))/,
  // Safari 15.4 lacks these in flex containers only, and we use them in grids.
  /^align-content: (start|end)$/,
  // The manual says that Safari needs 18.2 to choose the paper size.
  /^(@page|size)$/,
  // Names of our own that a browser interface has too. Calls of these are still reported.
  /^(bytes|difference|isActive)$/,
];

/** These files test for the feature first, or have a fallback. */
const GUARDED = {
  'public/theme.js': /CSSStyleSheet|replaceSync|adoptedStyleSheets/,
  'src/shop/account/passkeys.ts': /^PublicKeyCredential\./,
  'src/admin/catalogue/plan-editor/Sheet.svelte': /getCoalescedEvents/,
  'src/admin/door/scanning/signal.ts': /vibrate|audioSession/,
  'src/admin/shared/plans/venue.ts': /getTimeZones/,
  'src/main.ts': /adoptedStyleSheets/,
  'src/shop/messages/browser.ts': /^Notification\.|applicationServerKey|getSubscription/,
  'src/shop/pages/Event.svelte': /navigator\.share/,
  'src/shop/orders/SingleTicketView.svelte': /wakeLock/,
  'src/lib/components/weeks.ts': /getWeekInfo/,
  'src/domain/seat-map/rounded-rect.ts': /roundRect/,
  'src/sw.ts': /showNotification/,
  'src/widget/main.ts': /CSSStyleSheet|replaceSync|adoptedStyleSheets/,
  // The inert plan is also invisible.
  'src/shop/seat-picker/SeatPicker.svelte': /^inert$/,
  // Without container queries, the widget keeps its narrow layout and a thin strip of a poster stays.
  'src/widget/widget.css': /^@?container/,
  'src/shop/seat-picker/picker.css': /^@?container/,
};

export const isExcepted = (name, file) => [...EVERYWHERE, GUARDED[file]].some((pattern) => pattern?.test(name));
