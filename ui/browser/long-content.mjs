// An organisation with something on every staff page, and names as long as real ones get.
import { api, linkTo } from './demo.mjs';
import { newHouse } from './season.mjs';

const NAME = 'Landestheater Niederösterreich';
const TITLE = 'Der aufhaltsame Aufstieg des Arturo Ui (Wiederaufnahme)';
const BANDS = ['Parkett Mitte', 'Balkon, eingeschränkte Sicht'];
const ADDRESS = 'Rathausplatz 11\n3100 St. Pölten';
const CUSTOMER = { name: 'Dr. Annegret Müller-Lüdenscheidt', email: 'annegret.mueller-luedenscheidt@example.org' };
const euros = (amount) => ({ amount: amount * 100, currency: 'EUR' });
const inHours = (hours) => new Date(Date.now() + hours * 3_600_000).toISOString();

async function addHall(call, name) {
  const venue = await call('POST', '/venues', {
    name,
    address: 'Rathausplatz 11',
    city: 'St. Pölten',
    country: 'AT',
    zone: 'Europe/Vienna',
  });
  const zones = BANDS.map((category, zone) => ({
    name: category.split(',')[0],
    zone_id: `z${zone}`,
    position: { x: 20, y: 40 + zone * 130 },
    areas: [],
    rows: [1, 2, 3].map((row) => ({
      row_number: String(row),
      position: { x: 0, y: row * 25 },
      seats: Array.from({ length: 16 }, (_, seat) => ({
        seat_guid: `z${zone}r${row}s${seat}`,
        seat_number: String(seat + 1),
        category,
        position: { x: seat * 22, y: 0 },
      })),
    })),
  }));
  const plan = await call('POST', `/venues/${venue.id}/plans`, {
    name: 'Bestuhlung mit Orchestergraben',
    size: { width: 400, height: 280 },
    categories: BANDS.map((band) => ({ name: band, color: '#1878CC' })),
    zones,
  });
  return { venue: venue.id, plan: plan.id };
}

async function addProgramme(call) {
  const [hall, studio] = [await addHall(call, 'Großes Haus am Rathausplatz'), await addHall(call, 'Theaterwerkstatt')];
  const { id: event } = await call('POST', '/events', { title: TITLE });
  const price_tiers = BANDS.map((name, index) => ({ id: `band${index}`, name, price: euros(128), categories: [name] }));
  const add = (more) =>
    call('POST', `/events/${event}/showtimes`, {
      plan: hall.plan,
      price_tiers,
      taxes: [{ name: 'Umsatzsteuer', kind: 'vat', basis_points: 1300, included: true }],
      state: 'on_sale',
      ...more,
    });
  const { id: showtime } = await add({ starts_at: inHours(2) });
  const { id: later } = await add({ starts_at: inHours(6), on_sale_from: inHours(1) });
  await add({ starts_at: inHours(9), plan: studio.plan, state: 'draft' });
  await call('PATCH', `/events/${event}`, { state: 'published' });
  await call('PATCH', `/showtimes/${later}`, { starts_at: inHours(5) });
  const { settings } = await call('GET', `/showtimes/${later}/queue/settings`);
  await call('PUT', `/showtimes/${later}/queue/settings`, { ...settings, enabled: true });
  await call('POST', '/blocks', {
    showtimes: [showtime],
    places: ['z1r3s0', 'z1r3s1'],
    reason: 'Dienstplätze für Feuerwehr und Theaterarzt',
  });
  const { id: soldOut } = await add({ starts_at: inHours(26), max_places_per_order: 96 });
  const places = [0, 1].flatMap((zone) => Array.from({ length: 48 }, (_, n) => `z${zone}r${(n % 3) + 1}s${n % 16}`));
  await call('POST', `/showtimes/${soldOut}/holds`, { places });
  await call('POST', `/showtimes/${soldOut}/waitlist`, { quantity: 2, buyer: CUSTOMER });
  const { id: voucher } = await call('POST', '/vouchers', {
    code: 'FREUNDESKREIS-PREMIERE',
    discount: { basis_points: 1500 },
    max_uses: 1200,
  });
  return { ...hall, event, showtime, later, soldOut, voucher };
}

async function addSales(call, showtime) {
  const change = async (path, values) => call('PUT', path, { ...(await call('GET', path)), ...values });
  await change('/invoice-settings', {
    seller: { name: `${NAME} Betriebs GmbH`, address: ADDRESS, tax_id: 'ATU12345678' },
    prefix: 'LTN-',
  });
  await change('/bank-account', { holder: NAME, iban: 'AT611904300234573201', currency: 'EUR' });
  const hold = async (quantity) =>
    (await call('POST', `/showtimes/${showtime}/holds`, { best_available: { quantity } })).id;
  const sell = async (quantity, method) =>
    (
      await call('POST', '/orders', {
        holds: [await hold(quantity)],
        buyer: CUSTOMER,
        payment: { method: 'box_office', tenders: [{ method }] },
      })
    ).id;
  const openTill = async () =>
    (await call('POST', '/tills', { desk: 'Abendkasse im Hauptfoyer', currency: 'EUR', float: 0 })).id;

  const closedTill = await openTill();
  await sell(2, 'cash');
  await call('POST', `/tills/${closedTill}/close`, {
    counted: [{ value: 5000, count: 5 }],
    expected: 25_600,
    reason: 'Wechselgeld falsch herausgegeben',
  });
  const till = await openTill();
  await call('POST', `/orders/${await sell(3, 'cash')}/refunds`, {});
  const order = await sell(10, 'invoice');
  await call('POST', `/orders/${order}/invoices`, {
    buyer: { name: 'Bundesrealgymnasium Waidhofen an der Ybbs', address: ADDRESS },
  });
  await call('POST', '/reservations', { hold: await hold(4), ...CUSTOMER, minutes_before: 30 });
  await call('POST', '/orders', {
    gift: { amount: 25_000, message: 'Zum 70. Geburtstag, vom Freundeskreis' },
    payment: { method: 'box_office', kind: 'cash' },
  });
  const [{ id: gift }] = (await call('GET', '/gift-vouchers')).items;
  return { closedTill, till, order, gift };
}

async function addLines(call, { event, showtime }) {
  const variant = 'Grüner Veltliner Federspiel';
  const { id: extra } = await call('POST', '/extras', {
    name: 'Pausengetränk im Hauptfoyer',
    price: euros(6.5),
    vat_rate: 1300,
    variants: [{ name: variant }, { name: 'Winzersekt', price: euros(12) }],
    events: [event],
  });
  const name = 'Restaurierung des historischen Bühnenvorhangs';
  const { id: fund } = await call('POST', '/funds', { name, amounts: [500, 2_500, 100_000] });
  const hold = await call('POST', `/showtimes/${showtime}/holds`, { best_available: { quantity: 2 } });
  const { id: scheme } = await call('POST', '/membership-schemes', {
    name: 'Freundeskreis des Großen Hauses',
    price: euros(120),
    vat_rate: 0,
    discount: { basis_points: 1_500 },
    waives_fees: true,
  });
  const { id: linesOrder } = await call('POST', '/orders', {
    holds: [hold.id],
    extras: [{ id: extra, variant, quantity: 2 }],
    donations: [{ fund, amount: 2_500 }],
    memberships: [{ scheme }],
    buyer: CUSTOMER,
    payment: { method: 'box_office', tenders: [{ method: 'card' }] },
  });
  return { extra, linesOrder, scheme };
}

async function addSubscription(call, { showtime, later }) {
  const { id: subscription } = await call('POST', '/packages', {
    pass: false,
    name: 'Premierenabonnement Großes Haus, Donnerstag',
    showtimes: [showtime, later],
    prices: BANDS.flatMap((_, index) => [
      { tier: `band${index}`, price: euros(218) },
      { tier: `band${index}`, ticket_type: 'young', name: 'Jugendliche bis 26 Jahre', price: euros(109) },
    ]),
    exchanges: { until_minutes_before_start: 60, max: 3, free: 1, fee: 250 },
    state: 'on_sale',
  });
  const hold = await call('POST', `/packages/${subscription}/holds`, {
    best_available: { quantity: 7, tier: 'band1' },
  });
  const { id: seasonOrder } = await call('POST', '/orders', {
    holds: [hold.id],
    buyer: CUSTOMER,
    payment: { method: 'box_office', tenders: [{ method: 'card' }] },
  });
  return { subscription, seasonOrder };
}

async function importStatement(house) {
  const credit = [
    inHours(0).slice(0, 10),
    '1250.00',
    CUSTOMER.name,
    'DE89370400440532013000',
    'Theaterkarten Betriebsausflug Arturo Ui',
  ];
  const response = await fetch(`${house.url}/api/v1/bank-statements?outgoing=none`, {
    method: 'POST',
    headers: { authorization: `Bearer ${house.key}`, 'content-type': 'application/octet-stream' },
    body: `Booking date;Amount;Payer;IBAN;Reference\n${credit.join(';')}`,
  });
  if (!response.ok) throw new Error(await response.text());
}

/** Returns the ids of what was created, and a member for the owner's role and each of `roles`. */
export async function longContent(demo, roles) {
  const { id, house, owner } = await newHouse(demo, NAME);
  const call = (method, path, body) =>
    api(house, method, `/api/v1${path}${method === 'GET' ? '?consistency=linearizable' : ''}`, body);
  const invite = (name, role) =>
    call('POST', `/organizations/${id}/invitations`, {
      email: `${name}.${id.slice(-6)}@landestheater.example.org`,
      role,
    });
  const members = { owner };
  for (const role of roles) {
    const { email } = await invite(role, role);
    const [, token] = (await linkTo(demo, email)).split('#');
    await api(demo, 'POST', '/api/v1/account/links/follow', {
      token,
      name: 'Maximiliane Oberhuber-Schwarz',
      password: owner.password,
    });
    members[role] = { email, password: owner.password };
  }
  await invite('publikumsdienst', 'scanner');
  const programme = await addProgramme(call);
  const sales = await addSales(call, programme.showtime);
  const lines = await addLines(call, programme);
  const season = await addSubscription(call, programme);
  await importStatement(house);
  const { customer } = await call('GET', `/orders/${sales.order}`);
  const phone = '+43 660 1234567';
  await call('PATCH', `/customers/${customer}`, {
    phone,
    tags: ['Förderverein'],
    access_needs: 'Rollstuhlplatz mit Begleitperson, bitte den Seiteneingang aufschließen',
  });
  await call('POST', '/customers', { name: 'Maximiliane Oberhuber-Schwarz', phone });
  return { members, ids: { ...programme, ...sales, ...lines, ...season, customer } };
}
