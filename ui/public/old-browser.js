// `theme.js` loads this in browsers that cannot run the pages. Both keep to ES5, so that those can read them.
(function () {
  var TEXTS = {
    en: [
      'Your browser is too old to book tickets here',
      'Please update it or use another device. You need at least iOS 15.4, Safari 15.4, Firefox 115 or Chrome 109.',
      'You can also book with the box office.',
    ],
    de: [
      'Ihr Browser ist zu alt, um hier Tickets zu buchen',
      'Bitte aktualisieren Sie ihn oder verwenden Sie ein anderes Gerät. Sie brauchen mindestens iOS 15.4, Safari 15.4, Firefox 115 oder Chrome 109.',
      'Tickets bekommen Sie auch an der Kasse.',
    ],
    tr: [
      'Tarayıcınız buradan bilet almak için çok eski',
      'Lütfen tarayıcınızı güncelleyin veya başka bir cihaz kullanın. En az iOS 15.4, Safari 15.4, Firefox 115 veya Chrome 109 gerekir.',
      'Biletlerinizi gişeden de alabilirsiniz.',
    ],
  };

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
  add(notice, 'p', texts[1] + ' ' + texts[2]);
  if (house.name) add(notice, 'p', house.name + '\n' + (seller.address || ''));
  if (seller.phone) add(add(notice, 'p'), 'a', seller.phone).href = 'tel:' + seller.phone.replace(/\(0\)|[^+\d]/g, '');
  if (house.email) add(add(notice, 'p'), 'a', house.email).href = 'mailto:' + house.email;
  document.body.insertBefore(notice, document.body.firstChild);
})();
