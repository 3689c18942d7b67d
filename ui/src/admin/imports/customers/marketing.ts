// What a heading says about marketing. It allows marketing only if every one of its words is understood.
import type { CHANNELS } from '$domain/marketing/channels';
import { fold } from '$admin/kit/fold';

export type Channel = (typeof CHANNELS)[number];
export type Marketing =
  | { kind: 'consent' | 'wording' | 'status'; channel: Channel }
  /** It is `isPlain` if every word is understood. */
  | { kind: 'refusal'; channel: Channel | 'all'; isPlain: boolean }
  | { kind: 'unsure' };

const ROLES = {
  email: /^(e?mails|email(s|ing|ed)?|eposta\w*|enews\w*)$/,
  post: /^(post|postal|posta(yla)?|briefe?|briefpost|letters?|directmail|mektup)$/,
  phone: /^((tele)?phone[ds]?|calls?|calling|telemarketing|telefon(la|isch)?|anrufen?|arama|ara[mn]\w+)$/,
  sms: /^(sms|texts?|texting|textmessages?)$/,
  mail: /^mail$/,
  newsletter: /^(newsletters?|e?bulten\w*)$/,
  marketing: /^(marketing|mailings?|promotions?|offers|werbung|werbe|verteiler|pazarlama|reklam|ileti|prospection)$/,
  contact: /^(contact(ed)?|solicit\w*|kontakt(ieren)?|iletisim)$/,
  optin: /^(optin|subscribed?|subscriber|subscription|abonniert|abo|abone(lik\w*)?)$/,
  allows: /^(accepts?|allow(s|ed)?|consent(s|ed)?|permissions?|ok|einwilligung|zustimmung|erlaubt|izni|izin|onayi?)$/,
  unsubscribed: /^(unsub\w*|cleaned|abgemeldet|abmeld\w*|abbestell\w*|ausgetragen)$/,
  optout:
    /^(optout|dnc|deceased|suppress(ed|ion)?|b(lo|la)cklist(ed)?|karaliste\w*|sperrliste|verstorben|robinson\w*|vefat)$/,
  objects:
    /^(object(ions?|ed)|withdrawn|revoked|revocation|wider(spr|ruf)\w*|sperr(e|vermerk)|gesperrt|ret|itiraz\w*)$/,
  ends: /^(cancel\w*|remov\w+|left|leave|ended|gekundigt|kundig\w+|entfern\w+|streichen|gestrichen|ayril\w+)$/,
  forbids:
    /^(donot|refus\w+|declin\w+|object\w+|withdr\w+|revoked|stop|block(ed)?|exclu\w+|kein\w*|wider(spr|ruf)\w+|sperr\w*|gesperrt|verbot|abgelehnt|unerwunscht|isteme\w+|istemiyor\w*|gonder(il)?me(sin|yin)?|re[dt]|reddi|iptali?|yasa[gk]i?|engel\w*|cik(ti|is|an|ma)\w*)$/,
  unwanted: /^unwanted$/,
  reassures: /^(anytime|jederzeit)$/,
  not: /^(no|not|non|never|without|nicht|ohne|yok|degil)$/,
  time: /^(time|timestamp|dated?|since|at|datum|am|seit|tarihi?)$/,
  wording: /^(wording|wortlaut|metni|metin)$/,
  status: /^(status|durumu?)$/,
  register: /^iys$/,
  technical: /^(ip|url|link|token|count|rate)$/,
  filler:
    /^(by|via|to|for|is|has|the|our|me|and|or|any|all|bulk|user|member|send|receives?|wants?|given|per|und|oder|senden|erhalten|erwunscht|ile|ve|ticari|par|\d+)$/,
};
const UNKNOWN_WORDS_MAX = 2;
/** A cross or another sign in a heading may turn its meaning round. */
const SIGN = /(?![✓✔☑✅])[\p{So}×¬≠]/u;
type Role = keyof typeof ROLES | 'unknown';

const PHRASES: [RegExp, string][] = [
  [/\b(yes (or )?no|y n|true false|ja (oder )?nein|j n|evet hayir|e h)\b/g, ''],
  [/\be (?=mail|posta|news|bulten)/g, 'e'],
  [/\b(email|post|phone|sms|newsletter|marketing|no)(?=opt|consent|marketing|email|newsletter)/g, '$1 '],
  [/\bopt(ed|s)? ?(in|out)s?\b/g, 'opt$2'],
  [/\b(do(es)? ?not|dont|doesnt) ?/g, 'donot '],
  [/\btext (?=message)/g, 'text'],
  [/\b(direct|postal|snail) mail\b|\bcourrier\b/g, 'post'],
  [/\b(per|keine) mail\b/g, '$1 email'],
  [/\bclean (?=time|campaign)/g, 'cleaned '],
  [/\b(kara|black|block) (?=list)/g, '$1'],
  [/^(customer|contact|list|kunden|kontakt|musteri) ?(?=status|durum)/, ''],
  [/\bno of\b/g, 'count'],
  // In "Contact no" and "Subscriber no." it is a number.
  [/ no\b(?! (any|bulk|more|further|e?mail|post|news|market|contact|call|phone|sms|text))/g, ' number'],
  [/\bany time\b|\bistediginiz zaman\b/g, 'anytime'],
  [/\b(donot|not) (want|wish|like)\b|\b(prefer|rather) not\b|\b(mochte|wunsche?t?) kein\w*/g, 'unwanted'],
  [/\b(aranmasin|aramayin)\b/g, 'arama donot'],
  // German joins words, as in "Werbesperre" and "Telefonwerbung".
  [
    /\b(werbe|newsletter|email|post|brief|telefon|kontakt|sms)(?=werbung|kundig|sperr|verbot|wider|einwill|abmeld)/g,
    '$1 ',
  ],
];

/** The words of a heading in lower case and without accents, also those of `DoNotEmail` and `Address1`. */
export const wordsOf = (heading: string): string[] =>
  fold(heading.normalize('NFKC').replace(/(\p{Ll})(?=\p{Lu})/gu, '$1 '))
    .replace(/['’]|\(s\)/g, '')
    .match(/\p{L}+|\d+/gu) ?? [];

function rolesOf(heading: string): Role[] {
  const text = PHRASES.reduce((text, [phrase, word]) => text.replace(phrase, word), wordsOf(heading).join(' '));
  const roles = Object.keys(ROLES) as (keyof typeof ROLES)[];
  const found = (text.match(/\S+/g) ?? []).map((word) => roles.find((role) => ROLES[role].test(word)) ?? 'unknown');
  return SIGN.test(heading) ? [...found, 'unknown'] : found;
}

/** Whether the column says when something happened, so that a date in it is a yes. */
export const namesTime = (heading: string): boolean => rolesOf(heading).includes('time');
/** Whether a yes under this heading could be a refusal. */
export const isNegative = (heading: string): boolean =>
  rolesOf(heading).some((role) =>
    ['unsubscribed', 'optout', 'objects', 'ends', 'forbids', 'unwanted', 'not'].includes(role),
  );
/** Whether a no under this heading could be a refusal. */
export const isPositive = (heading: string): boolean => !isNegative(heading) && !rolesOf(heading).includes('unknown');
/** İYS is the Turkish register of consents, which covers every channel. */
export const namesRegister = (heading: string): boolean => rolesOf(heading).includes('register');

export function channelsNamedIn(heading: string): Channel[] {
  const roles = rolesOf(heading);
  return (['email', 'post', 'phone', 'sms'] as const).filter((channel) => roles.includes(channel));
}

export function marketingOf(heading: string): Marketing | undefined {
  const roles = rolesOf(heading);
  const has = (...wanted: Role[]) => wanted.some((role) => roles.includes(role));
  if (has('technical')) return undefined;
  const named = channelsNamedIn(heading);
  const isPlain = !has('unknown');
  const isOnTopic = has('newsletter', 'marketing', 'optin', 'allows');
  const isOptOut = has('unsubscribed', 'optout');
  // "Subscription cancelled" may be about a season ticket.
  const forbids = has('forbids', 'objects') || (has('ends') && has('newsletter', 'marketing', 'allows'));

  if (isOptOut || forbids || has('unwanted', 'not')) {
    const namesWay = named.length > 0 || has('mail', 'contact');
    if (!isOptOut && !isOnTopic && !namesWay) {
      if (!has('objects')) return undefined;
      if (!isPlain || has('not')) return { kind: 'unsure' };
    }
    // "Not unsubscribed" and "Opt-in/opt-out" do not say what a yes means.
    const pairs = roles.filter((role) => role !== 'filler').join(' ');
    const isTwoWay =
      /(optin|not|forbids|objects) (optout|unsubscribed)|(optout|unsubscribed) (optin|forbids|objects)|not (ends|objects)/.test(
        pairs,
      );
    // "E-mail not verified" and "Non-subscriber" are no refusals.
    const isWeak = !isOptOut && !forbids && !has('unwanted', 'newsletter', 'marketing');
    const isVague = isWeak && (!isPlain || !(namesWay || has('allows')));
    // A form's question may go on with "We do not share your data" or "Unsubscribe at any time".
    const isAside = has('reassures') || roles.filter((role) => role === 'unknown').length > UNKNOWN_WORDS_MAX;
    if (isTwoWay || isVague || (isAside && !has('unwanted'))) return { kind: 'unsure' };
    if (has('mail') && !named.includes('post')) named.push(has('newsletter', 'unsubscribed') ? 'email' : 'post');
    const implied = has('newsletter', 'unsubscribed', 'optin') ? 'email' : 'all';
    return { kind: 'refusal', channel: new Set(named).size > 1 ? 'all' : (named[0] ?? implied), isPlain };
  }

  const channel = named[0] ?? (has('newsletter', 'optin') ? 'email' : undefined);
  const isClear = isPlain && named.length < 2 && !has('mail', 'time', 'reassures', 'ends');
  if (isClear && has('status', 'register') && !isOnTopic) return { kind: 'status', channel: channel ?? 'email' };
  if (!isOnTopic && !has('register')) return undefined;
  // A subscriber may have a season ticket rather than the newsletter.
  const isSeason = !named.length && /^(subscri(ber|ption)|abo|abone(lik)?)$/.test(wordsOf(heading).join(''));
  return isClear && channel && !isSeason
    ? { kind: has('wording') ? 'wording' : 'consent', channel }
    : { kind: 'unsure' };
}
