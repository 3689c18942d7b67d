// Finds signs of a refusal in free text. They are too unsure to be stored as one.
import { answerOf } from './consent-answers';
import { cleaned } from '$admin/shared/spreadsheets/cells';
import { marketingOf, wordsOf } from './marketing';

const WAYS = '(e ?)?mail|news|contact|market|post|letter|call|phone|text|sms';
const SIGNS = [
  'un ?sub|opt(ed|s)? ?out|dnc\\b|b(la|lo)ck ?list|suppress|withdr[ae]w|revoked|object(ed|s to|ion)',
  'deceased|died\\b|passed away|rip\\b',
  `(do(es)? ?not|dont|doesnt|not to|never|no longer|stop)( \\w+){0,3} (send|write|${WAYS})`,
  `no (more |further )?(${WAYS})`,
  '(remov|take|took|left|delete|cancel)\\w*( \\w+){0,4} (list|newsletter|mailing)|newsletter cancel',
  'ab(ge)?meld|abbestell|aus(ge)?tragen|widerr[uo]f|widerspr|gekundigt|gesperrt|sperrvermerk|werbesperr|robinsonlist',
  '(ver|ge)storben|unerwunscht|nicht (mehr )?(erwunscht|anschreiben|anrufen|kontaktieren|mailen|(zu)?senden|schicken)',
  'kein\\w*( \\w+){0,2} (\\w*werbung|(e ?)?mail|news|post|kontakt|anruf|sms)|aus dem verteiler',
  'vefat|istemiyor|istemedi|gonder(il)?me(sin|yin)|ara(nmasin|mayin)|kara ?liste',
  '(abonelik|liste|bulten)[dt]en (cik|ayril)|(abonelik|bulten|izin|izni)\\w* (iptal|yok|geri)|reddetti',
];
const SIGN = new RegExp(`\\b(${SIGNS.join('|')})`);
const DIVIDER_CHARS_MAX = 80;

/** Newsletter tools export each person's link for unsubscribing, which says nothing. */
export const suggestsRefusal = (text: string): boolean =>
  text.includes('†') || SIGN.test(wordsOf(text.replace(/https?:\S+/g, '')).join(' '));

/** A line such as "Unsubscribed:", which says something about the lines below it. */
export function dividerIn(cells: string[]): { text: string; refuses: boolean } | undefined {
  const filled = cells.filter((cell) => cell.trim());
  const text = filled.length === 1 ? cleaned(filled[0] ?? '') : '';
  if (!text || text.length > DIVIDER_CHARS_MAX || text.includes('@')) return undefined;
  const answer = answerOf(wordsOf(text).join(''));
  if (answer === 'in') return { text, refuses: false };
  const marketing = marketingOf(text);
  const refuses =
    ['out', 'never', 'ended'].includes(answer) ||
    (marketing?.kind === 'refusal' && marketing.isPlain) ||
    (/^[-=*#]|:$/.test(text) && suggestsRefusal(text));
  return refuses ? { text, refuses } : undefined;
}
