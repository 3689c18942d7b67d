// What the value in a column about marketing says.
import { whole } from '$admin/shared/spreadsheets/columns';
import { fold } from '$admin/kit/fold';

/**
 * `yes` and `no` answer the heading's question.
 * The others mean the same under any heading, and `never` refuses every channel.
 * `ended` may also be said of an order, so it refuses only in a column about marketing.
 */
export type Answer = 'yes' | 'no' | 'in' | 'out' | 'never' | 'ended' | 'open' | 'date' | 'unreadable';

const WORDS: Partial<Record<Answer, string>> = {
  yes: 'y yes true 1 x ✓ ✔ on checked active j ja wahr aktiv e evet dogru var aktif oui vrai',
  no: 'n no false 0 off unchecked inactive nein falsch inaktiv h hayir yanlis yok pasif non faux',
  in: 'subscribed optin optedin granted angemeldet abonniert eingewilligt abone izinli onay onayli',
  out: `unsubscribed unsubscribe optout optedout refused declined withdrawn suppressed blocked blocklisted blacklisted
    cleaned bounced complained donotemail donotsend dontsend donotmail leftthelist leftlist objected revoked nothanks nothankyou
    abgemeldet abbestellt ausgetragen abgelehnt widerrufen widersprochen gesperrt bereinigt neindanke nichtsenden widerruf widerspruch
    aboneliktencikti abonelikiptal ret red reddetti istemiyor izinsiz temizlendi gonderme gonderilmesin karaliste`,
  never: 'donotcontact nocontact nomarketing deceased keinewerbung werbesperre verstorben vefat',
  ended: `cancelled canceled removed deleted left stopped gekundigt entfernt geloscht ausgetreten
    ayrildi cikti cikarildi silindi iptal iptaledildi`,
  open: `pending unconfirmed nonsubscribed notsubscribed neversubscribed transactional archived unknown notasked
    ausstehend unbestatigt unbekannt beklemede bilinmiyor`,
};
const ANSWERS = new Map(
  Object.entries(WORDS).flatMap(([answer, words]) => words.split(/\s+/).map((word) => [word, answer as Answer])),
);
/** Spreadsheets store a day as a number of five digits. */
const DATE = /^(\d{1,4}[./-]\d{1,2}[./-]\d{1,4}\b|\d{5}([.,]\d+)?$)/;

export const answerOf = (text: string): Answer =>
  ANSWERS.get(text) ??
  ANSWERS.get(fold(whole(text)).replace(/[\s_,-]/g, '')) ??
  (DATE.test(text) ? 'date' : 'unreadable');

const ACTIVE = /^(ok|valid|current|confirmed|member|subscriber|bestatigt|gultig|mitglied|abonnent|onaylandi|uye)$/;
/** Whether a status leaves a consent in another column standing. */
export const isActive = (status: string): boolean =>
  ['yes', 'in'].includes(answerOf(status)) || ACTIVE.test(fold(status));
