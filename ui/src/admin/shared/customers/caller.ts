// The person whom a clerk sells to or reserves for, and what their customer record can gain from it.
import type { Schemas } from '$lib/api/client';
import { CHANNELS } from '$domain/marketing/channels';
import { fold } from '$admin/kit/fold';
import type { Details } from './customer';

export type Channel = Schemas['MarketingChannel'];
type Contact = { email: string; phone: string };

export type Answer = Required<Schemas['MarketingAnswer']> & {
  /** The time of the answer that the clerk saw and chose to replace. */
  replaces?: string;
};

export type Caller = Contact & {
  name: string;
  language: string;
  customer?: string;
  answers: Answer[];
  /** The details that were filled in from a record or a reservation, and not typed now. */
  known?: Contact;
  /** The name in the record that the clerk picked. */
  pickedName?: string;
  /** The clerk has said that this is none of the people who have the typed e-mail address. */
  isOtherPerson?: boolean;
  /** The channels on which a yes was for another address or number than the picked customer's. */
  toAskAgain?: Channel[];
};

export const unknownCaller = (language: string): Caller => ({ name: '', email: '', phone: '', language, answers: [] });

export function callerOf(
  from: Partial<Pick<Schemas['Reservation'], 'name' | 'email' | 'phone' | 'customer'>>,
  language: string,
): Caller {
  const known = { email: from.email ?? '', phone: from.phone ?? '' };
  return { ...known, name: from.name ?? '', language, customer: from.customer ?? undefined, answers: [], known };
}

type Known = Details & Pick<Schemas['Customer'], 'id' | 'language'>;

/** `language` is for a customer who has not bought anything yet. */
export const callerFor = (customer: Known | undefined, language: string): Caller => ({
  ...callerOf({ ...customer, email: customer?.emails[0], customer: customer?.id }, customer?.language ?? language),
  pickedName: customer?.name,
});

const wordsIn = (name = ''): string[] => fold(name).match(/[\p{L}\p{N}]+/gu) ?? [];

/** Words may be added to a picked customer's name. Any other name is a stranger's, who keeps only what was typed. */
export function renamed(caller: Caller, name: string): Caller {
  const isSamePerson = wordsIn(caller.pickedName).every((word) => wordsIn(name).includes(word));
  if (isSamePerson) return { ...caller, name, isOtherPerson: false };
  return { ...unknownCaller(caller.language), ...typedContact(caller), name };
}

export const ifNameDiffers = (caller: Caller): 'other_person' | 'ask' =>
  caller.isOtherPerson ? 'other_person' : 'ask';

/** The caller as an order names them, if they have given any details. */
export function buyerOf(caller: Caller): Schemas['OrderBody']['buyer'] {
  const [name, email, phone] = [caller.name.trim(), caller.email.trim(), caller.phone.trim()];
  if (!name && !email && !phone) return undefined;
  // An address alone puts nothing on anybody's record, so there is nothing to ask.
  const mayAsk = name || phone || caller.answers.some(({ granted }) => granted);
  const question = mayAsk ? ifNameDiffers(caller) : undefined;
  return { name, email, phone: phone || undefined, language: caller.language, if_name_differs: question };
}

/** The caller has turned out to be this customer. A no that they have just given still counts. */
export function recognised(caller: Caller, customer: Known | undefined): Caller {
  const isSamePerson = customer && (!caller.customer || caller.customer === customer.id);
  const answers = isSamePerson ? caller.answers.filter(({ granted }) => !granted) : [];
  return { ...callerFor(customer, caller.language), answers };
}

const digitsOf = (phone: string): string => phone.replace(/\D/g, '');

/** Whether the address or number that the caller gave for a channel is the record's, or will be added to it. */
function isReachedAlike(caller: Caller, record: Details, channel: Channel): boolean {
  const { emails, phone } = { ...record, ...additionsTo(record, caller) };
  if (channel === 'email') return emails.some((one) => one.toLowerCase() === caller.email.trim().toLowerCase());
  return channel !== 'post' && !!digitsOf(phone) && digitsOf(phone) === digitsOf(caller.phone);
}

/** The clerk has picked a suggested name. What was typed for another customer does not pass to this one. */
export function suggested(caller: Caller, customer: Known): Caller {
  const picked = recognised(caller, customer);
  if (caller.customer && caller.customer !== customer.id) return picked;
  const { email, phone } = typedContact(caller);
  const stays = ({ channel, granted }: Answer) =>
    !granted || !!caller.customer || isReachedAlike(caller, customer, channel);
  return {
    ...picked,
    email: email || picked.email,
    phone: phone || picked.phone,
    answers: caller.answers.filter(stays),
    toAskAgain: caller.answers.filter((answer) => !stays(answer)).map(({ channel }) => channel),
  };
}

/** The clerk has answered who is meant. A number given under another name is for this booking, not for the record. */
export function meant(caller: Caller, customer: Known): Caller {
  if (!caller.name.trim()) return suggested(caller, customer);
  return recognised(caller, { ...customer, phone: caller.phone.trim() || customer.phone });
}

function isCompleted(detail: keyof Contact, before: string, now: string): boolean {
  if (detail === 'email') return now.trim().toLowerCase().startsWith(before.trim().toLowerCase());
  return digitsOf(now).startsWith(digitsOf(before));
}

/** A yes does not pass to another address or number, which may be somebody else's. */
export function setContact(caller: Caller, detail: keyof Contact, text: string): void {
  if (!caller.customer && !isCompleted(detail, caller[detail], text)) {
    const channels: Channel[] = detail === 'email' ? ['email'] : ['phone', 'sms'];
    caller.answers = caller.answers.filter(({ channel, granted }) => !granted || !channels.includes(channel));
  }
  if (detail === 'email') caller.isOtherPerson = false;
  caller[detail] = text;
}

export const hasDetails = ({ name, email, phone }: Caller): boolean => !!(name || email || phone);

/** Leaves out what was filled in, because an old reservation must not bring back a detail that has been removed. */
export function typedContact({ email, phone, known }: Caller): Contact {
  const typed = (now: string, before = '') => (now.trim() === before ? '' : now.trim());
  return { email: typed(email, known?.email), phone: typed(phone, known?.phone) };
}

/** The typed details that a record lacks. Those that it has are never replaced. */
export function additionsTo(record: Details, caller: Caller): Partial<Details> {
  const { email, phone } = typedContact(caller);
  return { ...(email && !record.emails.length && { emails: [email] }), ...(phone && !record.phone && { phone }) };
}

/** The server makes a record from an e-mail address, or from a name with a phone number. */
export const getsRecord = ({ customer, name, email, phone }: Caller): boolean =>
  !!(customer || email.trim() || (name.trim() && /\d/.test(phone)));

/** The channels for which the caller's record will have a contact detail. */
export function channelsOf(caller: Caller, record?: Details): Channel[] {
  if (!getsRecord(caller)) return [];
  const { emails, phone, postal_address } = record
    ? { ...record, ...additionsTo(record, caller) }
    : { emails: [caller.email.trim()], phone: caller.phone, postal_address: '' };
  const hasPhone = /\d/.test(phone);
  const isReachable = { email: !!emails[0], post: !!postal_address, phone: hasPhone, sms: hasPhone };
  return CHANNELS.filter((channel) => isReachable[channel]);
}

/** A typed address may turn out to belong to somebody who has said no, which the clerk could not see. */
export const liftsUnseenRefusal = (answer: Answer, consents: Schemas['MarketingConsent'][]): boolean =>
  answer.granted &&
  consents.some(
    ({ channel, state, at, refused_by }) =>
      channel === answer.channel && state === 'refused' && !refused_by && at !== answer.replaces,
  );
