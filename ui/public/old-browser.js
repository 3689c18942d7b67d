// `theme.js` loads this in browsers that cannot run the pages. Both keep to ES5, so that those can read them.
(function () {
  // The build fills in a title and a text for each language.
  var TEXTS = {/* texts */};

  function organization() {
    var responses = JSON.parse(document.getElementById('boot').textContent);
    for (var path in responses) if (/\/organizations\/[^/]+$/.test(path)) return responses[path];
    return {};
  }

  function add(parent, tag, text) {
    var element = parent.appendChild(document.createElement(tag));
    element.textContent = text || '';
    return element;
  }

  var texts = TEXTS[document.documentElement.lang] || TEXTS.en;
  var house = organization();
  var seller = house.seller || {};
  var notice = document.createElement('div');
  notice.setAttribute('role', 'alert');
  notice.style.cssText = 'padding:24px;background:#ffefd2;color:#21141a;font:17px/1.5 sans-serif;white-space:pre-line';
  add(notice, 'h2', texts[0]);
  add(notice, 'p', texts[1]);
  if (house.name) add(notice, 'p', house.name + '\n' + (seller.address || ''));
  if (seller.phone) add(add(notice, 'p'), 'a', seller.phone).href = 'tel:' + seller.phone.replace(/\(0\)|[^+\d]/g, '');
  if (house.email) add(add(notice, 'p'), 'a', house.email).href = 'mailto:' + house.email;
  document.body.insertBefore(notice, document.body.firstChild);
})();
