// Saves a file that shows which columns a list can have.
import { language } from '$lib/i18n/words.svelte';
import { download } from '$lib/components/download';

/** It has `headings` in the languages that the reader knows. */
export type Template = { name: string; headings: Record<string, string> & { en: string }; examples: string[] };

export const linesOfTemplate = ({ headings, examples }: Template, language: string): string[] => [
  headings[language] ?? headings.en,
  ...examples,
];

export function saveTemplate(template: Template): void {
  const text = `\ufeff${linesOfTemplate(template, language()).join('\r\n')}\r\n`;
  download(new Blob([text], { type: 'text/csv' }), template.name);
}

const PERSON = {
  en: 'name,email,phone,postal_address,customer_number',
  de: 'Name,E-Mail,Telefon,Adresse,Kundennummer',
  tr: 'Ad soyad,E-posta,Telefon,Adres,Müşteri numarası',
};
const ADA = 'Ada Lovelace,ada@example.org,01632 960001,"3 Mill Road, Ely",417';

export const TEMPLATES = {
  customers: {
    name: 'customers.csv',
    headings: {
      en: `${PERSON.en},tags,notes,newsletter`,
      de: `${PERSON.de},Schlagwörter,Notizen,Newsletter`,
      tr: `${PERSON.tr},Etiketler,Notlar,Bülten`,
    },
    examples: [`${ADA},Volunteer,Prefers the aisle,no`],
  },
  tickets: {
    name: 'tickets.csv',
    headings: {
      en: 'Order number,Ticket code,Event,Date,Time,Venue,Section,Row,Seat number,Ticket type,Price,Name,Email',
      de: 'Bestellnummer,Ticketcode,Veranstaltung,Datum,Uhrzeit,Spielort,Bereich,Reihe,Platz,Ticketart,Preis,Name,E-Mail',
      tr: 'Sipariş no,Bilet kodu,Etkinlik,Tarih,Saat,Mekân,Bölüm,Sıra,Koltuk,Bilet türü,Fiyat,Ad soyad,E-posta',
    },
    examples: [
      'AB123,7315530012345,Hamlet,2026-12-31,19:30,Playhouse,Stalls,A,1,Adult,45.00,Ada Lovelace,ada@example.org',
      'AB123,7315530012352,Hamlet,2026-12-31,19:30,Playhouse,Stalls,A,2,Child,20.00,Ada Lovelace,ada@example.org',
    ],
  },
  programme: {
    name: 'programme.csv',
    headings: {
      en: 'Event,Date,Time,Venue,Price',
      de: 'Veranstaltung,Datum,Uhrzeit,Spielort,Preis',
      tr: 'Etkinlik,Tarih,Saat,Mekân,Fiyat',
    },
    examples: ['Metropolis,2031-03-05,18:00,Screen 1,9.50', 'Nosferatu,2031-03-05,20:45,Screen 1,9.50'],
  },
  subscribers: {
    name: 'subscribers.csv',
    headings: {
      en: `subscription,${PERSON.en},place,ticket_type,since,paid,language`,
      de: `Abo,${PERSON.de},Sitzplatz,Ticketart,Abonnent seit,Bezahlt,Sprache`,
      tr: `Abonelik,${PERSON.tr},Yer,Bilet türü,Abonelik tarihi,Ödendi,Dil`,
    },
    examples: [
      `Thursdays,${ADA},Stalls A 7,Adult,2009-09-01,no,en`,
      `Thursdays,${ADA},Stalls A 8,Adult,2009-09-01,no,en`,
    ],
  },
  members: {
    name: 'members.csv',
    headings: {
      en: `scheme,${PERSON.en},number,valid_until,language`,
      de: `Mitgliedsart,${PERSON.de},Mitgliedsnummer,Gültig bis,Sprache`,
      tr: `Üyelik türü,${PERSON.tr},Üye numarası,Son gün,Dil`,
    },
    examples: [`Friends,${ADA},F-0457,2031-12-31,en`],
  },
  gifts: {
    name: 'gift-vouchers.csv',
    headings: {
      en: 'Code,State,Currency,Balance,Note,Name,Email,Phone,Postal address,Customer number',
      de: `Code,Status,Währung,Guthaben,Notiz,${PERSON.de}`,
      tr: `Kod,Durum,Para birimi,Bakiye,Not,${PERSON.tr}`,
    },
    examples: ['7K4M-92XD-PQ3T,active,,35.50,Raffle prize,,,,,', `,active,,12.00,Cancelled concert,${ADA}`],
  },
} satisfies Record<string, Template>;
