// Which of a customer's details a heading names.
import { meant } from '$admin/shared/spreadsheets/table';
import { wordsOf } from './marketing';

const HEADINGS = {
  name: `name fullname displayname householdname customer contact kunde kundenname anzeigename adsoyad adisoyadi
    musteri musteriadi nom`,
  first_name: `firstname givenname forename middlename additionalname fname vorname weiterevornamen zweitervorname
    ad adi isim ikinciad prenom`,
  last_name: 'lastname surname familyname lname nachname familienname zuname soyad soyadi soyisim',
  salutation: 'salutation anrede hitap hitapsekli civilite',
  title: 'title nameprefix honorific academictitle titel akadtitel akademischertitel akademischergrad unvan unvani',
  number: `customernumber customerno customernr customerid customerref customerreference clientnumber clientno
    patronnumber patronno patronid subscribernumber subscriberno kundennummer kundennr kundenid kdnr kdnummer
    adressnummer adressnr abonnentennummer abonnentennr musterino musterinumarasi musterikodu aboneno abonenumarasi`,
  company: `company companyname businessname organisation organization organisationname organizationname institution
    currentemployer school firma unternehmen schule kurum sirket okul`,
  institution: 'contacttype',
  emails: 'email emails emailaddress mail emailadresse mailadresse eposta epostaadresi epostalar',
  phone: `phone phones phonenumber phoneno telephone telephonenumber tel telno mobile mobilephone mobilenumber mobileno
    phonemobile phonephone cell cellphone landline carphone companyphone contactnumber contactno smsphonenumber
    telefon telefonnummer telefonnr telnr handy handynummer mobil mobiltelefon mobilnummer festnetz haupttelefon
    autotelefon telefonfirma telefonu ceptelefonu cep cepno telefonno telefonnumarasi gsm`,
  postal_address: `address addressline postaladdress street streetaddress formatted extendedaddress supplementaladdress
    pobox adresse anschrift postanschrift strasse str strassehausnummer strassenr adresszusatz postfach
    adres adresi postaadresi sokak cadde mahalle ilce postakutusu adressepostale`,
  house_number: 'housenumber houseno hausnummer hausnr kapino binano',
  postcode: 'postcode postalcode zip zipcode zippostalcode plz postleitzahl postakodu',
  town: 'town city towncity ort stadt wohnort plzort sehir sehri il',
  region: `county countyofresidence state province provincecode stateprovince region bundesland kanton bundeslandkanton
    bolge eyalet`,
  country: 'country countrycode countryregion land landregion ulke ulkesi ulkebolge',
  access_needs: 'access accessneeds accessrequirements accessibility barrierefreiheit erisimihtiyaclari',
  tags: `tag tags labels groups groupmembership categories keywords schlagwort schlagworter schlagworte kategorien
    stichworter etiket etiketler kategoriler etiquettes`,
  notes: 'note notes comment comments notiz notizen bemerkung bemerkungen kommentar not notlar aciklama',
};
export type Detail = keyof typeof HEADINGS;
export const DETAILS = Object.keys(HEADINGS) as Detail[];
export const MEANT = meant(
  Object.fromEntries(DETAILS.map((one) => [one, HEADINGS[one].replace(/\s+/g, ' ')])) as Record<Detail, string>,
);
export const NAME_PARTS: string[] = ['name', 'first_name', 'last_name'] satisfies Detail[];
export const ADDRESS_PARTS: string[] = [
  'postal_address',
  'house_number',
  'postcode',
  'town',
  'region',
  'country',
] satisfies Detail[];

/** Words that say which of several addresses or phone numbers a column holds. */
const PLACES = meant({
  home: 'home private personal privat ev',
  work: 'business work geschaftlich dienstlich is',
  other: 'other alternative alternate secondary weitere weiterer weiteres diger autres',
  billing: 'billing rechnung fatura',
  shipping: 'shipping delivery lieferung teslimat',
  mailing: 'mailing',
});
/** Words that say whose details a column holds. */
const PEOPLE = meant({ attendee: 'attendee teilnehmer katilimci', buyer: 'buyer purchaser kaufer alici' });
const FILLER = /^(primary|default|main|preferred|day|daytime|evening|value|your|customer|contact|birincil|\d+)$/;

const firstOf = <T>(words: string[], known: ReadonlyMap<string, T>) =>
  words.map((word) => known.get(word)).find(Boolean);

export function detailOf(heading: string): Detail | undefined {
  const words = wordsOf(heading.replace(/weiteres\/[er]\b/i, 'weiteres'));
  const exact = MEANT.get(words.join(''));
  if (exact) return exact;
  const core = words.filter((word) => !PLACES.has(word) && !PEOPLE.has(word) && !FILLER.test(word));
  const detail = MEANT.get(core.join(''));
  if (detail) {
    const isOtherName =
      [...NAME_PARTS, 'title'].includes(detail) && ['work', 'other'].includes(firstOf(words, PLACES) ?? '');
    return isOtherName ? undefined : detail;
  }
  // As in "Address 1 - City" and "Default Address Phone".
  const part = /^(address|adresse|adresi?)$/.test(core[0] ?? '') ? MEANT.get(core.slice(1).join('')) : undefined;
  return part && [...ADDRESS_PARTS, 'phone', 'company'].includes(part) ? part : undefined;
}

/** "Address 2 - City" belongs to a second address, whereas "Address 2" is the second line of the first. */
export function placeOf(heading: string): string {
  const words = wordsOf(heading);
  const isNumbered = /^(address|adresse|adres) \d+ \D/.test(words.join(' '));
  return firstOf(words, PLACES) ?? (isNumbered ? (words[1] ?? '') : '');
}

export const personOf = (heading: string): string => firstOf(wordsOf(heading), PEOPLE) ?? '';
